#include "engine/protocols/partitioning/parameters.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <optional>
#include <set>

namespace lightcone::protocols::partitioning {
namespace {

/// Splits the text at spaces and commas.
std::vector<std::string> splitAtBlanks(std::string_view text)
{
    std::vector<std::string> words;
    while (true) {
        const auto begin = text.find_first_not_of(", ");
        if (begin == std::string_view::npos) {
            return words;
        }
        text.remove_prefix(begin);
        words.emplace_back(text.substr(0, text.find_first_of(", ")));
        text.remove_prefix(words.back().size());
    }
}

std::optional<std::uint32_t> numberOf(std::string_view text)
{
    std::uint32_t number = 0;
    const auto* end = text.data() + text.size();
    const auto [rest, error] = std::from_chars(text.data(), end, number);
    return !text.empty() && error == std::errc{} && rest == end ? std::optional(number)
                                                                : std::nullopt;
}

Result<void> validateTimes(const Parameters& parameters)
{
    if (parameters.lease != Duration(0) && parameters.lease < 2 * parameters.report) {
        return fail(fmt::format("lease: expected 0 or at least two report intervals ({}), or "
                                "leases expire between reports",
                                toText(2 * parameters.report)));
    }
    return {};
}

Result<void> validateThresholds(const Parameters& parameters)
{
    const bool reshapes =
        parameters.splitKeys != 0 || parameters.splitLoad != 0 || parameters.mergeKeys != 0;
    if (reshapes && parameters.strategy != Strategy::Range) {
        return fail("splitKeys, splitLoad, mergeKeys: expected 0 unless strategy=range, the only "
                    "strategy that splits and merges shards automatically");
    }
    if (parameters.splitKeys != 0 && 2 * parameters.mergeKeys > parameters.splitKeys) {
        return fail(fmt::format(
            "mergeKeys: expected at most half of splitKeys ({}), or merged shards are split again",
            parameters.splitKeys));
    }
    if (parameters.balance && isHashed(parameters.strategy)) {
        return fail("balance: expected strategy=range or column, because with the other strategies "
                    "the hash determines where keys are");
    }
    return {};
}

} // namespace

Result<Weights> parseWeights(const Parameters& parameters)
{
    Weights weights;
    const auto stores = parameters.nodes + parameters.spares;
    for (std::uint32_t number = 1; number <= stores; ++number) {
        weights[storeId(parameters, number)] = 1;
    }
    for (const auto& word : splitAtBlanks(parameters.weights)) {
        const auto equals = word.find('=');
        const auto number = word.starts_with('s') && equals != std::string::npos
            ? numberOf(std::string_view(word).substr(1, equals - 1))
            : std::nullopt;
        const auto weight =
            number ? numberOf(std::string_view(word).substr(equals + 1)) : std::nullopt;
        if (!weight || *number == 0 || *number > stores || *weight == 0 || *weight > 16) {
            return fail(fmt::format("weights: expected entries such as s1=2, with a node from s1 "
                                    "to s{} and a weight from 1 to 16, found '{}'",
                                    stores, word));
        }
        weights[storeId(parameters, *number)] = *weight;
    }
    return weights;
}

Result<std::vector<std::string>> parseBounds(const Parameters& parameters)
{
    auto bounds = splitAtBlanks(parameters.bounds);
    for (std::size_t i = 1; i < bounds.size(); ++i) {
        if (bounds[i] <= bounds[i - 1]) {
            return fail(fmt::format("bounds: expected keys in ascending order, found '{}' after "
                                    "'{}'",
                                    bounds[i], bounds[i - 1]));
        }
    }
    return bounds;
}

Result<std::vector<std::vector<std::string>>> parseGroups(const Parameters& parameters)
{
    std::vector<std::vector<std::string>> groups;
    std::set<std::string> known;
    std::string_view rest = parameters.groups;
    while (true) {
        const auto bar = rest.find('|');
        groups.push_back(splitAtBlanks(rest.substr(0, bar)));
        if (groups.back().empty()) {
            return fail("groups: expected columns such as \"name price | text | stock\", found an "
                        "empty group");
        }
        for (const auto& column : groups.back()) {
            if (!known.insert(column).second) {
                return fail(
                    fmt::format("groups: expected each column once, found '{}' twice", column));
            }
        }
        if (bar == std::string_view::npos) {
            return groups;
        }
        rest.remove_prefix(bar + 1);
    }
}

Result<void> validate(const Parameters& parameters)
{
    for (const auto& result : {validateTimes(parameters), validateThresholds(parameters)}) {
        if (!result) {
            return result;
        }
    }
    if (const auto weights = parseWeights(parameters); !weights) {
        return weights.error();
    }
    if (const auto bounds = parseBounds(parameters); !bounds) {
        return bounds.error();
    }
    if (const auto groups = parseGroups(parameters); !groups) {
        return groups.error();
    }
    return {};
}

NodeId routerId(std::uint32_t number)
{
    return NodeId(number);
}

NodeId mapId(const Parameters& parameters)
{
    return NodeId(parameters.routers + 1);
}

NodeId storeId(const Parameters& parameters, std::uint32_t number)
{
    return NodeId(parameters.routers + 1 + number);
}

std::vector<NodeId> storeIds(const Parameters& parameters)
{
    std::vector<NodeId> ids;
    for (std::uint32_t number = 1; number <= parameters.nodes + parameters.spares; ++number) {
        ids.push_back(storeId(parameters, number));
    }
    return ids;
}

} // namespace lightcone::protocols::partitioning
