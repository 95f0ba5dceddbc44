#include "app/cli/programs/challenge.h"

#include "app/cli/json_text.h"
#include "app/cli/programs/host.h"
#include "app/cli/run_options.h"
#include "engine/real/programs/challenges/program_change_detector.h"
#include "engine/real/programs/challenges/result.h"
#include "engine/real/programs/search/run_schedule.h"

#include <array>
#include <fmt/format.h>
#include <iostream>
#include <thread>

namespace lightcone::cli {

namespace {

void listChallenges(std::span<const real::programs::Challenge> challenges, bool json)
{
    boost::json::array rows;
    for (const auto& each : challenges) {
        boost::json::array targets;
        std::string text;
        for (const auto& target : each.targets) {
            targets.emplace_back(target.text);
            text += (text.empty() ? "" : "; ") + real::programs::targetDisplayText(target.text);
        }
        rows.push_back(boost::json::object{{"name", each.id},
                                           {"title", each.title},
                                           {"text", each.text},
                                           {"flags", each.flags},
                                           {"targets", std::move(targets)}});
        if (!json) {
            std::cout << fmt::format("{:<3} {}: {}\n    targets: {}\n    equivalent flags: {}\n",
                                     each.id, each.title, each.text, text, each.flags);
        }
    }
    std::cout << (json ? prettyJson(rows) : "");
}

real::programs::ProgramSettings challengeSettings(const Options& given)
{
    auto overrides = overridesOf(given);
    if (given.has("duration")) {
        overrides.push_back({"time", toScenarioText(durationOf(given, "duration"))});
    }
    const auto program = required(real::support::process::findProgram(
        given.list("program"), std::filesystem::current_path()));
    scenario::parser::Scenario scenario;
    scenario.cluster.protocol = "program";
    scenario.cluster.settings = {{"command", real::programs::commandOf(program), {0, 0}, {0, 0}},
                                 {"challenge", given.list("name").front(), {0, 0}, {0, 0}}};
    return required(real::programs::settingsOf(std::move(scenario), overrides));
}

const char* wordOfTarget(real::programs::TargetOutcome::Status is)
{
    constexpr std::array words{"open", "met", "missed", "measured", "not judged"};
    return words[static_cast<std::size_t>(is)];
}

/// Returns the outcome as users read it. wordOfTarget() is the JSON value.
const char* targetLabel(real::programs::TargetOutcome::Status is)
{
    return is == real::programs::TargetOutcome::Status::NotChecked ? "not checked"
                                                                   : wordOfTarget(is);
}

} // namespace

std::string targetsText(const real::programs::ProgramSettings& settings,
                        const real::programs::ProgramRunResult& run)
{
    const auto* challenge = settings.challenge;
    if (challenge == nullptr) {
        return {};
    }
    const auto result = real::programs::recordedResultOf(*run.trace, EventId(run.trace->size()));
    auto text = fmt::format("challenge {}: {}{}\n", challenge->id, challenge->title,
                            result.otherSettings ? " (with modified settings)" : "");
    for (const auto& each :
         real::programs::targetOutcomesOf(*challenge, *run.trace, EventId(run.trace->size()))) {
        text += fmt::format("  {}: {}: {}\n", targetLabel(each.status),
                            real::programs::targetDisplayText(each.target),
                            each.violatedRule.empty() ? each.measured
                                                      : "'" + each.violatedRule + "' is violated");
    }
    return text;
}

bool hasUncheckedTarget(const real::programs::ProgramSettings& settings,
                        const real::programs::ProgramRunResult& run)
{
    using real::programs::TargetOutcome;
    return settings.challenge != nullptr
        && std::ranges::contains(real::programs::targetOutcomesOf(*settings.challenge, *run.trace,
                                                                  EventId(run.trace->size())),
                                 TargetOutcome::Status::NotChecked, &TargetOutcome::status);
}

void addTargets(boost::json::object& report, const real::programs::ProgramSettings& settings,
                const real::programs::ProgramRunResult& run)
{
    const auto* challenge = settings.challenge;
    if (challenge == nullptr) {
        return;
    }
    boost::json::array targets;
    for (const auto& each :
         real::programs::targetOutcomesOf(*challenge, *run.trace, EventId(run.trace->size()))) {
        targets.push_back(boost::json::object{{"target", each.target},
                                              {"outcome", wordOfTarget(each.status)},
                                              {"measured", each.measured}});
    }
    report["challenge"] = challenge->id;
    report["targets"] = std::move(targets);
}

int runChallenge(const Arguments& arguments)
{
    Options given("challenge");
    given.add()("watch", "run again whenever the program changes, until Ctrl+C")(
        "seed", options::value<std::uint64_t>(), "random seed for requests and faults")(
        "set", options::value<std::vector<std::string>>(),
        "KEY=VALUE: override a setting of the challenge, such as time=5s")(
        "record", options::value<std::string>(), "write the run to a .lightcone file")(
        "shrink", options::value<std::string>(),
        "if a check fails, shrink the run and write its scenario to this file")("json",
                                                                                "print JSON");
    given.add()("duration", options::value<std::string>(),
                "how long clients send requests, such as 10s");
    given.addPositional("name");
    given.addPositionalList("program");
    given.parse(arguments);
    if (!given.has("name")) {
        listChallenges(real::programs::challenges(), given.has("json"));
        return exitSuccess;
    }
    const auto* challenge = required(real::programs::findChallenge(given.list("name").front()));
    if (!given.has("program")) {
        listChallenges({challenge, 1}, given.has("json"));
        return exitSuccess;
    }
    const auto settings = challengeSettings(given);
    const auto& program = settings.program;
    const real::programs::ProgramPlan plan{program.file.string(), program.arguments,
                                           program.folder.string(), settings.nodes, nullptr};
    real::programs::ProgramChangeDetector watch(real::programs::programFingerprint(plan));
    for (;;) {
        const auto status = runAndReport(settings, given);
        if (!given.has("watch") || wasInterrupted()) {
            return status;
        }
        std::cout.flush();
        std::cerr << "waiting for the program to change; press Ctrl+C to stop\n";
        while (!watch.changed(real::programs::programFingerprint(plan))) {
            std::this_thread::sleep_for(std::chrono::milliseconds(300));
        }
    }
}

} // namespace lightcone::cli
