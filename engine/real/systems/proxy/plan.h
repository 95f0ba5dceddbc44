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

/// The faults that a run injects at random.
struct RandomFaults
{
    enum class Kind : std::uint8_t { Crash, Pause, Partition, Cut, Delay, Loss };

    std::vector<Kind> kinds{};
    std::vector<std::string> procedures{}; ///< names from System::procedures()
    /// The length of a fault, and of the fault-free time after it.
    Duration interval = std::chrono::seconds(5);
    Duration lasts = std::chrono::hours(24); ///< after this time, the cluster stays healed
};

/// A fully validated scenario for a real system.
struct RunPlan
{
    const System* system = nullptr;
    scenario::parser::PlanPtr bound{};
    /// The programs' paths, keyed by the names in SystemTraits::programs.
    std::map<std::string, std::filesystem::path> files{};
    RandomFaults faults{};
};

using PlanPtr = std::shared_ptr<const RunPlan>;

/// Validates the scenario, and returns its plan. Starts nothing. `overrides` replace settings of
/// the cluster line. If `system` is nullptr, the system that the cluster line names is used.
Result<PlanPtr> planOf(scenario::parser::Scenario,
                       const std::vector<scenario::parser::Setting>& overrides = {},
                       const System* system = nullptr);

/// Returns the Debian packages whose programs or libraries are not found.
std::vector<std::string> missingPackages(const System&);

/// Converts a scenario's action to an action on the system. The error says why the action can never
/// be performed, or which node was not found. Without `nodes`, roles and queries select no node.
Result<sim::Action> actionOf(const scenario::parser::Act&, const RunPlan&,
                             const analysis::query::ClusterView* nodes = nullptr);

} // namespace lightcone::real::systems
