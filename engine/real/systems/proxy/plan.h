#pragma once

#include "engine/real/systems/system.h"
#include "engine/scenario/parser/plan.h"
#include "engine/sim/actions.h"

#include <filesystem>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace lightcone::real::systems {

/// The faults that a run draws at random.
struct RandomFaults
{
    enum class Kind : std::uint8_t { Crash, Pause, Partition, Cut, Delay, Loss };

    std::vector<Kind> kinds{};
    std::vector<std::string> procedures{}; ///< of System::procedures()
    Duration interval = std::chrono::seconds(5); ///< of a fault, and of the calm after it
    Duration lasts = std::chrono::hours(24); ///< then the cluster is healed for good
};

/// A scenario for a real system, checked completely.
struct RunPlan
{
    const System* system = nullptr;
    scenario::parser::PlanPtr bound{};
    std::map<std::string, std::filesystem::path>
        files{}; ///< by the names in SystemTraits::programs
    RandomFaults faults{};
};

using PlanPtr = std::shared_ptr<const RunPlan>;

/// Starts nothing. Overrides replace settings of the cluster line. system: nullptr for the one that
/// this line names.
Result<PlanPtr> planOf(scenario::parser::Scenario,
                       const std::vector<scenario::parser::Setting>& overrides = {},
                       const System* system = nullptr);

/// The Debian packages whose programs or libraries are not found.
std::vector<std::string> missingPackages(const System&);

/// What an act means to the system. The error says why it can never be done, or whom it does not
/// find. Without `nodes`, roles and queries select no node.
Result<sim::Action> actionOf(const scenario::parser::Act&, const RunPlan&,
                             const analysis::query::ClusterView* nodes = nullptr);

} // namespace lightcone::real::systems
