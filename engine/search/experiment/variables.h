#pragma once

#include "engine/scenario/parser/plan.h"
#include "engine/search/experiment/design.h"

namespace lightcone::search::experiment {

/// Something that an experiment can vary.
struct Variable
{
    enum class Scope : std::uint8_t { Protocol, World, Load, Lines };

    Scope scope = Scope::Protocol;
    /// Has at least one parameter; `words` is empty if the variable is rarely used.
    node::VariableCard card{};
    std::string text{}; ///< a description in one sentence
    std::string baselineValue{}; ///< the value in the scenario; empty if there is none
    std::string zeroMeaning{}; ///< what the value 0 stands for, such as "a majority"; often empty
};

/// Returns the plan of the design's cluster line alone.
Result<scenario::parser::PlanPtr> clusterOf(const ExperimentDesign&);

/// Returns the variables, those with VariableCard::words first. The measure that a variable
/// proposes takes the design's faults into account.
std::vector<Variable> variablesOf(const ExperimentDesign&, const scenario::parser::Plan& cluster);

/// Returns the canonical spelling of the value, or an error if it is not valid for the variable's
/// type.
Result<std::string> canonicalValue(const Variable&, const std::string& value,
                                   const scenario::parser::Plan& cluster);

/// Sets the variable, and the settings that depend on it, in the design. `value` must be canonical.
void applyValue(const Variable&, const std::string& value, const scenario::parser::Plan& cluster,
                ExperimentDesign&);

/// Returns the plan of the cluster line with another value of the variable.
Result<scenario::parser::PlanPtr> clusterWith(const Variable&, const std::string& value,
                                              const scenario::parser::Plan& cluster);

/// Returns true for a variable that describes the circumstances, which an operator cannot choose:
/// the load, the network, the disks, the work of a request, and the lines of the scenario.
bool isCircumstance(const Variable&);

struct WeakenedGuarantee
{
    std::string name;
    std::string risk;
};

/// Returns the guarantees on the protocol's card that are weaker in `after`, in the card's order.
std::vector<WeakenedGuarantee> weakenedGuarantees(const scenario::parser::Plan& before,
                                                  const scenario::parser::Plan& after);

/// Returns a few values around the variable's baseline with which the cluster can start.
std::vector<std::string> proposedValues(const Variable&, const scenario::parser::Plan& cluster);

/// Returns the load's requests per second, or nullopt for a closed loop.
std::optional<double> rateOf(const faults::actions::Load&);

/// Returns the number of clients that an open load needs, so that a slow case does not measure the
/// wait for a free client: one client for each request per second, up to 64.
std::uint32_t clientsFor(const faults::actions::Load&);

} // namespace lightcone::search::experiment
