#pragma once

#include "engine/core/progress.h"
#include "engine/scenario/parser/plan.h"
#include "engine/session/runner/runner.h"
#include "engine/trace/state_source.h"
#include "engine/trace/trace.h"

#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::session {

/// A complete run: just simulated, or read from a file.
struct Recording
{
    trace::TracePtr trace;
    std::shared_ptr<const trace::StateSource> states; ///< nullptr if unknown
    std::shared_ptr<const ScenarioRunner> run{}; ///< the final state, if the run was just simulated
    std::optional<std::uint64_t> savedHash{}; ///< the trace's hash from the file
    std::optional<std::string> damage{}; ///< what was lost from a damaged file, in one sentence
};

/// Runs a scenario until its last line has finished. Returns the scenario's error, or an error if
/// cancelled.
Result<Recording> recordScenario(const scenario::parser::PlanPtr&, const Progress& = {});

constexpr std::uint64_t maxScenarioBytes = 1 << 20;

/// Reads the text of a scenario file.
Result<std::string> scenarioTextOf(const std::string& path);

/// Reads and prepares a scenario file.
Result<scenario::parser::PlanPtr>
loadPlan(const std::string& path, const std::vector<scenario::parser::Setting>& overrides = {});

/// Opens a .lightcone file, or runs a .scenario.
Result<Recording> openRecording(const std::string& path, const Progress& = {});

/// Writes a .lightcone file, including the states.
Result<void> saveRecording(const Recording&, const std::string& path, const Progress& = {});

/// The result of repeating a recorded simulation.
struct ReplayResult
{
    trace::TracePtr replayedTrace;
    std::optional<EventId> firstDifference; ///< nullopt if the traces differ at most in words
    std::string notice{}; ///< see Plan::notice
};

/// Repeats a recorded simulation and compares the traces. Returns an error if the run was not
/// simulated, or if its protocol is unknown.
Result<ReplayResult> replay(const Recording&, const Progress& = {});

/// The entry point of a module that reads a file format. The module's function
/// `lightconeFileReader` returns it.
struct FileReader
{
    Result<Recording> (*open)(const std::filesystem::path&, const Progress&);
};

} // namespace lightcone::session
