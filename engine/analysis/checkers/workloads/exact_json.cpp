#include "engine/analysis/checkers/workloads/exact_json.h"

#include "engine/describe/utf8.h"
#include "engine/describe/words.h"
#include "engine/trace/parsed_number.h"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <array>
#include <charconv>
#include <vector>

namespace lightcone::analysis::checkers {

namespace json = boost::json;

namespace {

constexpr char wideMark = '\xff';

/// Rewrites valid JSON so that each number that is not a 64-bit integer becomes a string starting
/// with `wideMark`. Returns an empty string if there is no such number.
std::string withMarkedNumbers(std::string_view text)
{
    std::string marked;
    std::size_t copied = 0;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (text[i] == '"') {
            for (++i; i < text.size() && text[i] != '"'; ++i) {
                i += text[i] == '\\' ? 1 : 0;
            }
        } else if (text[i] == '-' || (text[i] >= '0' && text[i] <= '9')) {
            const auto number = text.substr(i, text.find_first_not_of("0123456789+-.eE", i) - i);
            if (!trace::parsedNumber<std::int64_t>(number)
                && !trace::parsedNumber<std::uint64_t>(number)) {
                marked.append(text.substr(copied, i - copied)).append({'"', wideMark});
                marked.append(number).push_back('"');
                copied = i + number.size();
            }
            i += number.size() - 1;
        }
    }
    return copied == 0 ? marked : marked.append(text.substr(copied));
}

void restoreFractions(json::value& value)
{
    if (auto* elements = value.if_array()) {
        std::ranges::for_each(*elements, &restoreFractions);
    } else if (auto* members = value.if_object()) {
        for (auto& member : *members) {
            restoreFractions(member.value());
        }
    } else if (isWideNumber(value)) {
        const auto digits = std::string_view(value.get_string()).substr(1);
        const auto real = trace::parsedNumber<double>(digits);
        if (real && digits.find_first_of(".eE") != std::string_view::npos) {
            value = *real;
        }
    }
}

template <class Number>
void writeJsonNumber(Number number, std::string& text)
{
    std::array<char, 32> digits{};
    const auto* end = std::to_chars(digits.data(), digits.data() + digits.size(), number).ptr;
    const std::string_view written(digits.data(), end);
    text += written;
    if (std::is_floating_point_v<Number> && written.find_first_of(".e") == std::string_view::npos) {
        text += ".0";
    }
}

void writeJsonString(std::string_view string, std::string& text)
{
    const auto needsEscape = [](unsigned char c) { return c < ' ' || c == '"' || c == '\\'; };
    if (std::ranges::any_of(string, needsEscape)) {
        text += json::serialize(json::string_view(string));
    } else {
        text.append(1, '"').append(string).push_back('"');
    }
}

void writeJsonValue(const json::value& value, bool sorted, std::string& text);

void writeJsonObject(const json::object& object, bool sorted, std::string& text)
{
    std::vector<const json::key_value_pair*> members;
    members.reserve(object.size());
    for (const auto& member : object) {
        members.push_back(&member);
    }
    if (sorted) {
        std::ranges::sort(members, {},
                          [](const auto* each) { return std::string_view(each->key()); });
    }
    text += '{';
    for (const auto* member : members) {
        text += member == members.front() ? "" : ",";
        writeJsonString(member->key(), text);
        text += ':';
        writeJsonValue(member->value(), sorted, text);
    }
    text += '}';
}

void writeJsonValue(const json::value& value, bool sorted, std::string& text)
{
    if (const auto* whole = value.if_int64()) {
        writeJsonNumber(*whole, text);
    } else if (const auto* real = value.if_double()) {
        writeJsonNumber(*real, text);
    } else if (isWideNumber(value)) {
        text += std::string_view(value.get_string()).substr(1);
    } else if (const auto* string = value.if_string()) {
        writeJsonString(*string, text);
    } else if (const auto* object = value.if_object()) {
        writeJsonObject(*object, sorted, text);
    } else if (const auto* elements = value.if_array()) {
        text += '[';
        for (const auto& element : *elements) {
            text += &element == elements->data() ? "" : ",";
            writeJsonValue(element, sorted, text);
        }
        text += ']';
    } else {
        text += json::serialize(value);
    }
}

} // namespace

json::value parseExactly(std::string_view text, boost::system::error_code& error)
{
    json::parse_options options;
    options.max_depth = 64;
    auto value = json::parse(text, error, {}, options);
    if (const auto marked = error ? std::string() : withMarkedNumbers(text); !marked.empty()) {
        options.allow_invalid_utf8 = true; // for the marks; the rest has been validated
        value = json::parse(marked, error, {}, options);
        restoreFractions(value);
    }
    return value;
}

bool isWideNumber(const json::value& value)
{
    const auto* string = value.if_string();
    return string != nullptr && string->starts_with(wideMark);
}

const json::value& memberOf(const json::object& object, std::string_view name)
{
    static const json::value none;
    const auto* found = object.if_contains(name);
    return found != nullptr ? *found : none;
}

std::string jsonText(const json::value& value)
{
    std::string text;
    writeJsonValue(value, false, text);
    return text;
}

std::string jsonText(const json::object& object)
{
    std::string text;
    writeJsonObject(object, false, text);
    return text;
}

std::string canonicalJsonText(const json::value& value)
{
    std::string text;
    writeJsonValue(value, true, text);
    return text;
}

std::string quoteLine(std::string_view line)
{
    constexpr std::size_t maximum = 300;
    if (line.ends_with('\n')) {
        line.remove_suffix(1);
    }
    const auto shown = describe::quoted(describe::utf8Prefix(line, maximum));
    return line.size() > maximum ? shown + "…" : shown;
}

} // namespace lightcone::analysis::checkers
