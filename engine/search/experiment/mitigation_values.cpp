#include "engine/search/experiment/mitigation_values.h"

#include "engine/faults/actions/word_reader.h"

#include <cstdlib>
#include <limits>

namespace lightcone::search::experiment {

std::optional<std::int64_t> countOrTimeOf(const std::string& value)
{
    if (faults::actions::isNumber(value)) {
        return std::strtoll(value.c_str(), nullptr, 10);
    }
    const auto time = parseDuration(value);
    return time ? std::optional<std::int64_t>(time->count()) : std::nullopt;
}

bool isSmallerChange(const Mitigation& one, const Mitigation& other)
{
    const auto own = countOrTimeOf(one.variable.baselineValue);
    const auto near = countOrTimeOf(one.value);
    const auto far = countOrTimeOf(other.value);
    return one.variable.card.name == other.variable.card.name && own && near && far
        && std::min(*own, *far) < *near && *near < std::max(*own, *far);
}

std::set<std::string> otherValuesOf(const Variable& variable, const scenario::parser::Plan& cluster)
{
    std::set<std::string> values{"none"};
    if (variable.card.name != "mistake") {
        const auto proposed = proposedValues(variable, cluster);
        values = {proposed.begin(), proposed.end()};
    }
    if (values.size() > 1 && faults::actions::isNumber(variable.baselineValue)) {
        values.insert("0"); // 0 often turns a mechanism off
        const auto next =
            std::to_string(std::strtoull(variable.baselineValue.c_str(), nullptr, 10) + 1);
        if (const auto larger = clusterWith(variable, next, cluster);
            larger && (*larger)->about.members.size() > cluster.about.members.size()) {
            values.insert(next); // the smallest change that adds a node
        }
    }
    values.erase(variable.baselineValue);
    return values;
}

std::optional<std::string> tenfoldValueOf(const Variable& variable)
{
    const auto own = countOrTimeOf(variable.baselineValue);
    if (!own || *own <= 0 || *own > std::numeric_limits<std::int64_t>::max() / 10) {
        return std::nullopt;
    }
    return faults::actions::isNumber(variable.baselineValue) ? std::to_string(10 * *own)
                                                             : toScenarioText(Duration(10 * *own));
}

} // namespace lightcone::search::experiment
