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
    std::shared_ptr<const ScenarioRunner> run{}; ///< its last state, if it was just simulated
    std::optional<std::uint64_t> savedHash{}; ///< the trace's hash from the file
    std::optional<std::string> damage{}; ///< what was lost from a damaged file, in one sentence
};

/// Runs a scenario until its last line is done. The error is the scenario's, or says that the work
/// was cancelled.
Result<Recording> recordScenario(const scenario::parser::PlanPtr&, const Progress& = {});

constexpr std::uint64_t maxScenarioBytes = 1 << 20;

/// The text of a scenario file.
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
    std::optional<EventId> firstDifference; ///< nothing if both are identical
};

/// The error says why the run cannot be repeated: it was not simulated, or its protocol is unknown.
Result<ReplayResult> replay(const Recording&, const Progress& = {});

/// What the function `lightconeFileReader` of a module returns, if the module reads a file format.
struct FileReader
{
    Result<Recording> (*open)(const std::filesystem::path&, const Progress&);
};

} // namespace lightcone::session
