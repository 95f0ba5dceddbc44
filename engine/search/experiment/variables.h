#pragma once

#include "engine/scenario/parser/plan.h"
#include "engine/search/experiment/design.h"

namespace lightcone::search::experiment {

/// Something that an experiment can vary.
struct Variable
{
    enum class Scope : std::uint8_t { Protocol, World, Load, Lines };

    Scope scope = Scope::Protocol;
    node::VariableCard card{}; ///< with at least one parameter; without words if few people ask
    std::string text{}; ///< a sentence on it
    std::string baselineValue{}; ///< its value in the scenario; empty if it has none
    bool isOffered = true; ///< if not, only a `vary` line can name it
    std::string zeroMeaning{}; ///< what the value 0 stands for, such as "a majority"; often empty
};

/// The plan of the cluster line alone.
Result<scenario::parser::PlanPtr> clusterOf(const ExperimentDesign&);

/// Those with words come first. The measures that they propose see the design's faults.
std::vector<Variable> variablesOf(const ExperimentDesign&, const scenario::parser::Plan& cluster);

/// The one way to write that value. The error says that it is no value of this type.
Result<std::string> canonicalValue(const Variable&, const std::string& value,
                                   const scenario::parser::Plan& cluster);

/// Sets it, and what moves with it. Requires a canonical value.
void applyValue(const Variable&, const std::string& value, const scenario::parser::Plan& cluster,
                ExperimentDesign&);

/// A few values around its own, with which the cluster can start.
std::vector<std::string> proposedValues(const Variable&, const scenario::parser::Plan& cluster);

/// Requests per second; nothing if the answers set the pace.
std::optional<double> rateOf(const faults::actions::Load&);

/// The clients that an open load needs, so that a slow case does not measure the line in front of
/// them: one for each request of a second, up to 64.
std::uint32_t clientsFor(const faults::actions::Load&);

} // namespace lightcone::search::experiment
