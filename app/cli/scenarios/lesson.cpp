#include "app/cli/arguments.h"
#include "app/cli/json_text.h"
#include "app/cli/run_options.h"
#include "app/cli/scenarios/grades.h"
#include "app/cli/scenarios/outcome.h"
#include "app/cli/scenarios/scenario_input.h"
#include "engine/language/plural.h"
#include "engine/lessons/lesson_schedule.h"
#include "engine/lessons/offer_checks.h"
#include "engine/lessons/rename_checks.h"
#include "engine/session/library/real_lesson.h"
#include "engine/trace/duration_text.h"

#include <boost/program_options/value_semantic.hpp>

#include <chrono>
#include <cmath>
#include <filesystem>
#include <fmt/format.h>
#include <iostream>
#include <system_error>

namespace lightcone::cli {

namespace {

/// Formats a position in a lesson as a video player does: "1:05".
std::string minutesAndSeconds(Duration time)
{
    return fmt::format("{}:{:02}", time / std::chrono::minutes(1),
                       time / std::chrono::seconds(1) % 60);
}

using lessons::ScheduledText;

double secondsOf(Duration time)
{
    constexpr double digits = 1000;
    return std::round(std::chrono::duration<double>(time).count() * digits) / digits;
}

std::string_view word(ScheduledText::Kind kind)
{
    switch (kind) {
    case ScheduledText::Kind::Text:
        return "text";
    case ScheduledText::Kind::Question:
        return "question";
    case ScheduledText::Kind::Verdict:
        return "answer";
    }
    return "";
}

/// Loads the translation of the scenario's texts. A missing translation is an error here, because
/// the user would otherwise get English texts without an explanation.
scenario::parser::ScenarioTranslation narrationOf(const std::string& file,
                                                  const std::string& language)
{
    if (language.empty() || language == "en") {
        return {};
    }
    auto path = std::filesystem::path(file);
    path.replace_extension("." + language + ".txt");
    if (std::error_code ignored; !std::filesystem::exists(path, ignored)) {
        refuse("--language: there is no translation " + path.string());
    }
    return required(scenario::parser::ScenarioTranslation::loadFor(file, language));
}

boost::json::object toJson(const lessons::LessonSchedule& schedule)
{
    boost::json::array texts;
    for (const auto& text : schedule.texts) {
        texts.push_back(
            boost::json::object{{"text", text.text}, {"seconds", secondsOf(text.displayTime)}});
    }
    return {{"texts", std::move(texts)},
            {"longestWait", secondsOf(schedule.longestWait)},
            {"seconds", secondsOf(schedule.length)}};
}

void print(const lessons::LessonSchedule& schedule, const std::string& title)
{
    std::cout << title << "\n\n";
    for (const auto& text : schedule.texts) {
        std::cout << fmt::format("{:>6}  {:>6}  {:<8}  {}\n", minutesAndSeconds(text.appearsAfter),
                                 trace::durationText(text.displayTime, std::chrono::seconds(1)),
                                 word(text.kind), text.text);
    }
    std::cout << fmt::format("\n{:>6}  in total, with {}. The longest wait is {}.\n",
                             minutesAndSeconds(schedule.length),
                             language::counted(schedule.texts.size(), "text"),
                             trace::durationText(schedule.longestWait));
}

void tell(const session::Recording& recording, const std::string& title, const Options& given,
          const scenario::parser::ScenarioTranslation& narration)
{
    const auto schedule = lessons::scheduleOf(recording, narration);
    if (given.has("json")) {
        std::cout << prettyJson(toJson(schedule));
    } else {
        print(schedule, narration(title));
    }
}

/// Prints a warning for each rename that matches nothing. Such a rename does not fail the lesson.
void warnOfRenames(const scenario::parser::Scenario& lesson, const session::Recording& recording,
                   const std::string& file)
{
    const auto unmatched = lessons::unmatchedRenames(lesson, recording, resources() / "scenarios",
                                                     ProgressLine(file).progress());
    for (const auto& each : unmatched) {
        std::cerr << "lightcone-cli: " << Error{"warning: " + each.text, file, each.line}.text()
                  << '\n';
    }
}

/// Prints a lesson about a real system from the trace that ships with the lesson. Starts no
/// program.
int tellRealLesson(const session::RealSystemLesson& lesson, const std::string& lessonFile,
                   const Options& given, const scenario::parser::ScenarioTranslation& narration)
{
    const auto file = lesson.recording.string();
    const auto recording = required(session::openRecording(file));
    if (!session::realScenarioOf(recording)) {
        refuse("expected a trace of a real system", file);
    }
    tell(recording, lesson.scenario.title, given, narration);
    if (given.has("offers")) {
        warnOfRenames(lesson.scenario, recording, lessonFile);
    }
    return exitSuccess;
}

} // namespace

int printLesson(const Arguments& arguments)
{
    namespace options = boost::program_options;
    Options given("lesson");
    given.add()("language", options::value<std::string>()->default_value("en"),
                "the language of the texts: en, or one that the scenario is translated to (zh_CN)")(
        "json", "print a JSON object with texts, longestWait and seconds")(
        "offers",
        "also run the lesson's tries, solutions and controls, and fail if any of them fails; warn "
        "of renames that match nothing")(
        "session", options::value<std::vector<std::string>>(),
        "grade these saved sessions, or folders of sessions, instead")(
        "csv", "with --session: a table with a row for each session");
    given.addPositionalList("scenario");
    given.parse(arguments);
    const auto files = given.list("scenario");
    if (files.empty() || (files.size() > 1 && !given.has("session"))) {
        refuse("expected one scenario file");
    }
    if (given.has("csv") && (!given.has("session") || given.has("json"))) {
        refuse("--csv needs --session, and cannot be used with --json");
    }
    const auto& file = files.front();
    const auto narration = narrationOf(file, given.get<std::string>("language"));

    if (const auto real = session::realLessonAt(file); real && !given.has("session")) {
        return tellRealLesson(*real, file, given, narration);
    }
    const auto plan = planOfFile(file);
    if (given.has("session") || !given.has("offers")) {
        warnOfTypos(*plan);
    }
    if (given.has("session")) {
        auto paths = given.list("session");
        paths.insert(paths.end(), files.begin() + 1, files.end());
        return gradeSessions(plan, paths, given, narration);
    }
    const auto recording = required(session::recordScenario(plan, ProgressLine(file).progress()));
    tell(recording, plan->scenario.title, given, narration);
    std::vector<scenario::parser::ExerciseDiagnostic> diagnostics;
    for (const auto& failure : recording.run->failures()) {
        diagnostics.push_back({failure.line, failure.sentence()});
    }
    if (given.has("offers")) {
        diagnostics.append_range(lessons::diagnoseOffers(plan, ProgressLine(file).progress()));
        warnOfRenames(plan->scenario, recording, file);
    }
    for (const auto& diagnostic : diagnostics) {
        std::cerr << "lightcone-cli: " << Error{diagnostic.text, file, diagnostic.line}.text()
                  << '\n';
    }
    const RunOutcome outcome{!diagnostics.empty(),
                             undecidedExpectation(plan->scenario, recording.run->report())};
    if (outcome.exitStatus() == exitUndecided) {
        warnOfFile(file, "this run is undecided: " + outcome.undecided);
    }
    return outcome.exitStatus();
}

} // namespace lightcone::cli
