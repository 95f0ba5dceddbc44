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
    /// The wait without requests before the final reads.
    Duration settle = std::chrono::seconds(10);
    Duration startTimeout = std::chrono::seconds(20); ///< how long a node may take to start
    ClientLoad load{};
    sim::LinkModel network{sim::LatencyModel{}};
    std::vector<PeriodicFault> faults{};
    Duration interval{}; ///< the interval of the periodic faults
    std::set<NemesisFault> nemesis{};
    Duration nemesisInterval = std::chrono::seconds(10); ///< the mean interval
    std::string topology = "grid";
    WorkloadSettings workloadSettings{};
    const Challenge* challenge = nullptr; ///< the challenge whose targets the run must meet
    std::uint32_t repeats = 1; ///< the number of runs that must pass; see repeatRun()
    /// How many repeats run in parallel; if 0, as many as the machine can handle.
    std::uint32_t parallelRuns = 0;
    /// The lines start once all nodes have responded to init.
    scenario::parser::Scenario scenario{};
};

/// Reads a scenario that begins with `cluster program`, finds the program, and validates the
/// scenario's lines. Starts nothing. `overrides` replace settings of the cluster line.
Result<ProgramSettings> settingsOf(scenario::parser::Scenario,
                                   const std::vector<scenario::parser::Setting>& overrides = {});

/// Applies one setting of a cluster line, such as nodes=5. The error does not name the key. Apply
/// `nodes` before `concurrency`, which depends on it.
Result<void> applySetting(ProgramSettings&, const std::string& key, const std::string& value);

/// Parses a rate such as "50/s" or "50". A rate of 0 means no requests.
Result<double> readRate(std::string_view);

/// Returns what is known about a run before its programs start.
trace::RunInfo aboutOf(const ProgramSettings&);

/// The rule that a program violates if it exits, writes a line that is not a message, or ignores
/// init.
constexpr std::string_view programRule = "the programs keep to the protocol";

} // namespace lightcone::real::programs
