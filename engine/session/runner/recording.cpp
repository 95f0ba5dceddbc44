#include "engine/session/runner/recording.h"

#include "engine/modules/modules.h"
#include "engine/session/library/real_lesson.h"
#include "engine/session/load_limit.h"
#include "engine/session/runner/repeated_trace.h"
#include "engine/session/runner/simulation_states.h"
#include "engine/session/runner/traced_simulation.h"
#include "engine/session/saving/realign.h"
#include "engine/session/saving/saved_settings.h"
#include "engine/trace/formats/blocks.h"
#include "engine/trace/formats/lightcone_file.h"

#include <fmt/format.h>
#include <fstream>
#include <iterator>

namespace lightcone::session {

namespace {

constexpr std::uint64_t betweenReports = 8192;

/// Returns true if the file starts like an ordinary trace file. The flight recording of a polled
/// system has that format, because it contains no node inputs.
bool isPlainRecording(const std::string& path)
{
    std::string mark(trace::formats::fileMagic.size(), '\0');
    std::ifstream(path, std::ios::binary)
        .read(mark.data(), static_cast<std::streamsize>(mark.size()));
    return mark == trace::formats::fileMagic;
}

/// Gives the recording the lesson's text if their cluster lines and statements are equal. Stage
/// lines create no events, so a lesson can change them without a new recording.
void takeStageLines(Recording& recording, const scenario::parser::Scenario& lesson)
{
    auto about = recording.trace->about();
    const auto recorded = scenario::parser::parseScenario(about.scenario);
    if (recorded && (lesson.stage || recorded->stage) && recorded->cluster == lesson.cluster
        && recorded->lines == lesson.lines) {
        about.scenario = lesson.text;
        recording.trace = recording.trace->fork(EventId(recording.trace->size()), std::move(about));
    }
}

} // namespace

Result<std::string> scenarioTextOf(const std::string& path)
{
    std::ifstream in(path, std::ios::binary);
    if (!in) {
        return Error{"the file cannot be read", path};
    }
    std::string text;
    text.resize(maxScenarioBytes + 1);
    in.read(text.data(), static_cast<std::streamsize>(text.size()));
    text.resize(static_cast<std::size_t>(in.gcount()));
    if (text.size() > maxScenarioBytes) {
        return Error{"the scenario is too large: at most 1 MiB", path};
    }
    return Result<std::string>(boost::system::in_place_value, std::move(text));
}

Result<scenario::parser::PlanPtr> loadPlan(const std::string& path,
                                           const std::vector<scenario::parser::Setting>& overrides)
{
    const auto text = scenarioTextOf(path);
    if (!text) {
        return text.error();
    }
    return prepareStoredScenario(scenario::parser::parseScenario(*text, path), overrides);
}

Result<Recording> recordScenario(const scenario::parser::PlanPtr& plan, const Progress& work)
{
    if (const auto fits = checkLoadsFit(plan->scenario); !fits) {
        return fits.error();
    }
    TracedSimulation simulation(plan);
    std::uint64_t nextReport = betweenReports;
    while (!simulation.run().isOver() && simulation.advance()) {
        if (simulation.run().last().value < nextReport) {
            continue;
        }
        nextReport = simulation.run().last().value + betweenReports;
        work.describe(fmt::format("{} events, {}", simulation.run().last().value,
                                  toText(simulation.run().now())));
        if (work.cancelled()) {
            return fail("cancelled");
        }
    }
    Recording recording;
    recording.trace = simulation.trace();
    recording.states = std::make_shared<SimulationStates>(simulation.view());
    recording.run = std::make_shared<const ScenarioRunner>(simulation.run());
    return recording;
}

Result<Recording> openRecording(const std::string& path, const Progress& work)
{
    if (const auto lesson = realLessonAt(path)) {
        auto recording = openRecording(lesson->recording.string(), work);
        if (recording) {
            takeStageLines(*recording, lesson->scenario);
        }
        return recording;
    }
    if (path.ends_with(".scenario")) {
        const auto plan = loadPlan(path);
        return plan ? recordScenario(*plan, work) : plan.error();
    }
    if (path.ends_with(".flight") && !isPlainRecording(path)) {
        const auto reader = modules::load("cluster", "lightconeFileReader");
        return reader ? static_cast<const FileReader*>(*reader)->open(path, work) : reader.error();
    }
    auto opened = trace::formats::openLightcone(path, work);
    if (!opened) {
        return opened.error();
    }
    Recording recording;
    recording.trace = std::move(opened->trace);
    recording.states = std::move(opened->states);
    recording.savedHash = opened->hash;
    recording.damage = std::move(opened->damage);
    return recording;
}

Result<void> saveRecording(const Recording& recording, const std::string& path,
                           const Progress& work)
{
    trace::formats::SaveOptions options;
    options.states = recording.states.get();
    options.progress = work;
    return trace::formats::saveLightcone(path, *recording.trace, EventId(recording.trace->size()),
                                         options);
}

Result<ReplayResult> replay(const Recording& recording, const Progress& work)
{
    const auto& about = recording.trace->about();
    if (about.scenario.empty()) {
        return fail("the run was not simulated, so it cannot be reproduced");
    }
    auto scenario = scenario::parser::parseScenario(migratedScenarioOf(about), about.origin);
    if (!scenario) {
        return scenario.error();
    }
    const auto plan = preparePlan(std::move(*scenario));
    const auto repeated = plan ? repeatTrace(*recording.trace, *plan, work) : plan.error();
    if (!repeated) {
        return repeated.error();
    }
    return ReplayResult{repeated->simulation->trace(), repeated->firstDifference, (*plan)->notice};
}

} // namespace lightcone::session
