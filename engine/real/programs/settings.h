#pragma once

#include "engine/real/programs/challenges/challenges.h"
#include "engine/real/programs/vocabulary.h"
#include "engine/real/programs/workloads/clients.h"
#include "engine/real/programs/workloads/workload.h"
#include "engine/real/programs/world/nemesis.h"
#include "engine/real/programs/world/periodic_faults.h"
#include "engine/real/support/process/program.h"
#include "engine/scenario/parser/scenario.h"
#include "engine/sim/settings.h"

#include <chrono>
#include <set>
#include <string>
#include <vector>

namespace lightcone::real::programs {

struct ProgramSettings
{
    support::process::Program program;
    const Workload* workload = nullptr;
    std::uint32_t nodes = 3;
    std::uint64_t seed = 1;
    Duration time = std::chrono::seconds(10); ///< how long clients send requests
    Duration settle = std::chrono::seconds(10); ///< the quiet wait before the last reads
    Duration startTimeout = std::chrono::seconds(20); ///< how long a node may take to start
    ClientLoad load{};
    sim::LinkModel network{sim::LatencyModel{}};
    std::vector<PeriodicFault> faults{};
    Duration interval{}; ///< of the troubles
    std::set<NemesisFault> nemesis{};
    Duration nemesisInterval = std::chrono::seconds(10); ///< on average
    std::string topology = "grid";
    WorkloadSettings workloadSettings{};
    const Challenge* challenge = nullptr; ///< whose targets the run is to meet
    std::uint32_t repeats = 1; ///< so many runs must pass; see repeatRun()
    std::uint32_t parallelRuns = 0; ///< of these; 0: as many as the machine bears
    scenario::parser::Scenario scenario{}; ///< its lines run when all nodes have answered init
};

/// Reads a scenario that begins with `cluster program`, finds its program and checks its lines. It
/// starts nothing. Overrides replace settings of the cluster line.
Result<ProgramSettings> settingsOf(scenario::parser::Scenario,
                                   const std::vector<scenario::parser::Setting>& overrides = {});

/// Applies one setting of a cluster line, such as nodes=5. The error does not name the key.
/// `concurrency` depends on `nodes`, so it comes after it.
Result<void> applySetting(ProgramSettings&, const std::string& key, const std::string& value);

/// "50/s" or "50"; 0 for no requests at all.
Result<double> readRate(std::string_view);

/// What is known of a run before its programs start.
trace::RunInfo aboutOf(const ProgramSettings&);

/// The rule that a program breaks by ending, by a line that is no message, or by ignoring init.
constexpr std::string_view programRule = "the programs keep to the protocol";

} // namespace lightcone::real::programs
