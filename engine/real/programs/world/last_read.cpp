#include "engine/real/programs/world/last_read.h"

#include <algorithm>
#include <fmt/format.h>
#include <vector>

namespace lightcone::real::programs {

namespace json = boost::json;

namespace {

constexpr std::size_t longestLastRead = 200;

/// Formats integers as ranges, such as "0-4, 7", so that gaps stand out. Returns JSON if any
/// element is not an integer.
std::string runsOfNumbers(const json::array& elements)
{
    std::vector<std::int64_t> numbers;
    for (const auto& element : elements) {
        if (!element.is_int64()) {
            return jsonText(elements);
        }
        numbers.push_back(element.get_int64());
    }
    std::ranges::sort(numbers);
    numbers.erase(std::unique(numbers.begin(), numbers.end()), numbers.end());
    std::string text;
    for (std::size_t i = 0; i < numbers.size() && text.size() <= longestLastRead; ++i) {
        const auto first = numbers[i];
        while (first >= 0 && i + 1 < numbers.size() && numbers[i + 1] - 1 == numbers[i]) {
            ++i;
        }
        text += text.empty() ? "" : ", ";
        text +=
            first == numbers[i] ? std::to_string(first) : fmt::format("{}-{}", first, numbers[i]);
    }
    return text;
}

} // namespace

std::optional<json::object> lastReadOf(const Message& answer)
{
    const auto type = answer.type();
    const bool listed = answer.body.contains("messages");
    const auto* read = type == "read_ok" ? answer.body.if_contains(listed ? "messages" : "value")
        : type == "poll_ok"              ? answer.body.if_contains("msgs")
        : type == "txn_ok"               ? answer.body.if_contains("txn")
                                         : nullptr;
    if (read == nullptr) {
        return std::nullopt;
    }
    if (type == "read_ok" && read->is_array()) {
        return json::object{
            {"lastRead", truncatedText(runsOfNumbers(read->get_array()), longestLastRead)},
            {"count", std::ssize(read->get_array())}};
    }
    if (listed && read->is_null()) {
        return json::object{{"lastRead", ""}, {"count", 0}};
    }
    if (read->is_int64() || read->is_null()) {
        return json::object{{"lastRead", *read}};
    }
    return json::object{{"lastRead", truncatedText(jsonText(*read), longestLastRead)}};
}

} // namespace lightcone::real::programs
