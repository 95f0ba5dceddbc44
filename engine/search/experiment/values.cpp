#include "engine/search/experiment/values.h"

#include "engine/trace/parsed_number.h"

#include <fmt/format.h>

namespace lightcone::search::experiment {
namespace {

Result<void> spellOutRanges(Variation& variation, const std::function<bool(std::string)>& isValue)
{
    std::vector<std::string> all;
    for (const auto& value : variation.values) {
        const auto dots = std::min(value.find(".."), value.size());
        const auto first = trace::parsedNumber<std::uint32_t>(value.substr(0, dots));
        const auto last =
            trace::parsedNumber<std::uint32_t>(value.substr(std::min(dots + 2, value.size())));
        if (!first || !last || isValue(value)) {
            all.push_back(value);
            continue;
        }
        if (*first > *last || *last - *first >= maxCases) {
            return fail(fmt::format("expected an ascending range of at most {} numbers, found '{}'",
                                    maxCases, value));
        }
        for (std::uint64_t number = *first; number <= *last; ++number) {
            all.push_back(std::to_string(number));
        }
    }
    variation.values = std::move(all);
    return {};
}

/// Adds the missing percent signs in a list such as "1, 5, 10%". Unlike a time unit, the sign
/// cannot always be added, because a bare 0.5 is a valid probability too. Fails if the list is
/// ambiguous.
Result<void> sharePercent(Variation& variation, const std::function<bool(std::string)>& isValue)
{
    std::vector<std::string> bare;
    std::vector<std::string> shared;
    for (const auto& value : variation.values) {
        const bool hasSign = value.ends_with('%');
        const auto number =
            trace::parsedNumber<double>(value.substr(0, value.size() - (hasSign ? 1 : 0)));
        if (!number) {
            return {};
        }
        if (!hasSign && *number != 0) {
            bare.push_back(value);
        }
        shared.push_back(hasSign ? value : value + "%");
    }
    if (bare.empty() || std::ranges::none_of(variation.values, [](const std::string& each) {
            return each.ends_with('%');
        })) {
        return {};
    }
    if (std::ranges::all_of(bare, isValue)) {
        return fail(fmt::format("'{0}' may mean {0}% or {1:g}%: expected % after each value, as in "
                                "'{2}={3}', or after none",
                                bare.front(), 100 * *trace::parsedNumber<double>(bare.front()),
                                variation.key, valuesText(shared)));
    }
    variation.values = std::move(shared);
    return {};
}

} // namespace

Result<void> expandValues(Variation& variation, const Variable& variable,
                          const scenario::parser::Plan& cluster)
{
    // The values of a load are validated later. A load has no setting that accepts "1..3" as a
    // single value, so ranges are always expanded.
    const bool isChecked =
        variable.scope == Variable::Scope::Protocol || variable.scope == Variable::Scope::World;
    const auto isValue = [&](const std::string& value) {
        return isChecked && canonicalValue(variable, value, cluster).has_value();
    };
    if (variable.scope == Variable::Scope::Lines) {
        return {};
    }
    const auto done = spellOutRanges(variation, isValue);
    return done && isChecked ? sharePercent(variation, isValue) : done;
}

} // namespace lightcone::search::experiment
