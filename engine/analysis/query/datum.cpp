#include "engine/analysis/query/datum.h"

#include "engine/core/ascii.h"
#include "engine/core/time.h"
#include "engine/describe/utf8.h"
#include "engine/trace/parsed_number.h"

#include <algorithm>
#include <array>

namespace lightcone::analysis::query {

namespace {

using describe::ShapeKind;
using describe::Value;
using DatumKind = Datum::Kind;
using Unit = Datum::Unit;

bool isText(const Datum& datum)
{
    return datum.stored.exists() && datum.stored.kind() == ShapeKind::Text;
}

/// Formats a number without an exponent or trailing zeros: "5", not "5.0" or "5e0".
std::string numberText(const Datum& datum)
{
    constexpr double longest = 9e18;
    if (datum.unit == Unit::Time && datum.number > -longest && datum.number < longest) {
        return toScenarioText(Duration(static_cast<std::int64_t>(datum.number)));
    }
    std::array<char, 400> digits{};
    const auto [end, error] = std::to_chars(digits.data(), digits.data() + digits.size(),
                                            datum.number, std::chars_format::fixed);
    return {digits.data(), end};
}

/// Returns the text of a value. If the text must be built, it is stored in `room`.
std::string_view textOf(const Datum& datum, const describe::NodeNames& names, std::string& room)
{
    switch (datum.kind) {
    case DatumKind::Missing:
        return {};
    case DatumKind::None:
        return "none";
    case DatumKind::Word:
        return wordOf(datum);
    default:
        break;
    }
    if (!datum.word.empty()) {
        return datum.word;
    }
    switch (datum.kind) {
    case DatumKind::Boolean:
        return datum.truth ? "true" : "false";
    case DatumKind::Number:
        room = numberText(datum);
        break;
    case DatumKind::Node:
        room = names.name(datum.node);
        break;
    default:
        room = describe::toText(datum.stored, names);
        break;
    }
    return room;
}

bool sameText(const Datum& a, const Datum& b, const describe::NodeNames& names)
{
    std::string roomOfA;
    std::string roomOfB;
    return textOf(a, names, roomOfA) == textOf(b, names, roomOfB);
}

bool containsText(std::string_view whole, std::string_view part)
{
    const auto same = [](char a, char b) { return ascii::toLower(a) == ascii::toLower(b); };
    return std::search(whole.begin(), whole.end(), part.begin(), part.end(), same) != whole.end()
        || part.empty();
}

/// Returns the record's only map, so that "store.x" can look up x in that map. Returns any other
/// value unchanged.
const Value& contentsOf(const Value& value)
{
    const auto contents =
        value.kind() == ShapeKind::Record ? value.shape()->contents() : std::nullopt;
    return contents && *contents < value.children().size() ? value.children()[*contents] : value;
}

/// Returns whether elements of this shape match only by equality, never as a substring. For
/// example, the set {n10} does not contain node n1.
bool isWhole(const describe::ShapePtr& element)
{
    if (!element) {
        return false;
    }
    switch (element->kind) {
    case ShapeKind::Bool:
    case ShapeKind::Int:
    case ShapeKind::UInt:
    case ShapeKind::Real:
    case ShapeKind::Duration:
    case ShapeKind::Instant:
    case ShapeKind::Node:
        return true;
    default:
        return false;
    }
}

} // namespace

Datum truthDatum(bool truth)
{
    Datum datum;
    datum.kind = DatumKind::Boolean;
    datum.truth = truth;
    return datum;
}

Datum numberDatum(double number, Unit unit)
{
    Datum datum;
    datum.kind = DatumKind::Number;
    datum.unit = unit;
    datum.number = number;
    return datum;
}

Datum wordDatum(std::string_view word)
{
    Datum datum;
    datum.kind = DatumKind::Word;
    datum.word = word;
    return datum;
}

Datum nodeDatum(NodeId node)
{
    Datum datum;
    datum.kind = node ? DatumKind::Node : DatumKind::Missing;
    datum.node = node;
    return datum;
}

Datum datumOf(const Value& given)
{
    Datum datum;
    if (!given.exists()) {
        return datum;
    }
    if (given.isEmptyOptional()) {
        datum.kind = DatumKind::None;
        return datum;
    }
    const auto& value = given.kind() == ShapeKind::Optional ? given.held() : given;
    const auto& held = value.held();
    if (value.kind() == ShapeKind::Variant && held.kind() != ShapeKind::Record
        && held.kind() != ShapeKind::Variant) {
        return datumOf(held); // the variant holds a plain value, such as a number or a string
    }
    switch (value.kind()) {
    case ShapeKind::Bool:
        return truthDatum(value.asBool());
    case ShapeKind::Int:
    case ShapeKind::UInt:
    case ShapeKind::Real:
        return numberDatum(value.asReal(), Unit::Number);
    case ShapeKind::Duration:
    case ShapeKind::Instant:
        return numberDatum(value.asReal(), Unit::Time);
    case ShapeKind::Node:
        datum = nodeDatum(value.asNode());
        datum.kind = value.asNode() ? DatumKind::Node : DatumKind::None;
        return datum;
    case ShapeKind::Enum:
        return wordDatum(value.name());
    default:
        datum.kind = value.kind() == ShapeKind::Text ? DatumKind::Word : DatumKind::Compound;
        datum.stored = value;
        return datum;
    }
}

std::string_view wordOf(const Datum& datum)
{
    return isText(datum) ? std::string_view(datum.stored.asText()) : datum.word;
}

std::optional<double> decimalOf(std::string_view text)
{
    const auto isDigit = [](char c) { return c >= '0' && c <= '9'; };
    const bool hasSign = !text.empty() && (text.front() == '-' || text.front() == '+');
    const auto digits = text.substr(hasSign ? 1 : 0);
    if (digits.empty() || !isDigit(digits.front()) || !isDigit(digits.back())
        || digits.find_first_not_of("0123456789.") != std::string_view::npos) {
        return std::nullopt;
    }
    const auto number = trace::parsedNumber<double>(digits);
    return number && text.front() == '-' ? -*number : number;
}

bool equal(const Datum& a, const Datum& b, const describe::NodeNames& names)
{
    const auto isWritten = [](const Datum& datum) {
        return datum.kind == DatumKind::Word || datum.kind == DatumKind::None;
    };
    if (a.kind == DatumKind::Missing || b.kind == DatumKind::Missing) {
        return false;
    }
    if (a.kind == DatumKind::Compound && b.kind == DatumKind::Compound) {
        return a.stored == b.stored;
    }
    if (isWritten(a) || isWritten(b) || a.kind == DatumKind::Compound
        || b.kind == DatumKind::Compound) {
        return sameText(a, b, names);
    }
    if (a.kind != b.kind) {
        return false;
    }
    switch (a.kind) {
    case DatumKind::Boolean:
        return a.truth == b.truth;
    case DatumKind::Number:
        return a.number == b.number;
    default:
        return a.node == b.node;
    }
}

bool contains(const Datum& whole, const Datum& part, const describe::NodeNames& names)
{
    if (whole.kind == DatumKind::Missing || part.kind == DatumKind::Missing) {
        return false;
    }
    if (whole.kind == DatumKind::None) {
        return equal(whole, part, names);
    }
    std::string room;
    const auto sought = textOf(part, names, room);
    if (whole.kind != DatumKind::Compound) {
        return whole.kind == DatumKind::Word && containsText(wordOf(whole), sought);
    }
    const auto& asked = contentsOf(whole.stored);
    const auto& children = asked.children();
    const bool isMap = asked.kind() == ShapeKind::Map;
    for (std::size_t i = 0; i < children.size(); i += isMap ? 2 : 1) {
        if (equal(datumOf(children[i]), part, names)) {
            return true;
        }
    }
    const bool isOne = part.kind == DatumKind::Number || part.kind == DatumKind::Node;
    return !(isOne && isWhole(isMap ? asked.shape()->key : asked.shape()->of))
        && containsText(describe::toText(asked, names), sought);
}

std::string displayText(const Datum& datum, const describe::NodeNames& names)
{
    constexpr std::size_t longest = 60;
    if (datum.kind == DatumKind::Missing) {
        return "missing";
    }
    std::string room;
    // A string that holds a number is shown without quotes, as a query would write it.
    const auto text = isText(datum) && !decimalOf(wordOf(datum))
        ? describe::toText(datum.stored, names)
        : std::string(textOf(datum, names, room));
    const auto prefix = describe::utf8Prefix(text, longest);
    return std::string(prefix) + (prefix.size() < text.size() ? "…" : "");
}

Datum sizeOf(const Datum& datum)
{
    const auto count = [](std::size_t number) {
        return numberDatum(static_cast<double>(number), Unit::Number);
    };
    if (datum.kind == DatumKind::Word) {
        // Count UTF-8 characters by skipping continuation bytes.
        const auto text = wordOf(datum);
        return count(static_cast<std::size_t>(std::ranges::count_if(
            text, [](char c) { return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U; })));
    }
    if (datum.kind != DatumKind::Compound) {
        return {};
    }
    const auto& value = contentsOf(datum.stored);
    return count(value.children().size() / (value.kind() == ShapeKind::Map ? 2 : 1));
}

} // namespace lightcone::analysis::query
