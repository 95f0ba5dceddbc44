#include "app/cli/logs/logs.h"

#include "app/cli/grammar/standard_streams.h"
#include "app/cli/memory_guard.h"
#include "app/cli/run_options.h"
#include "engine/describe/printable.h"
#include "engine/language/plural.h"

#include <filesystem>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iostream>

namespace lightcone::cli {
namespace {

void remarkOnLogs(std::span<const real::logs::InputFile> inputs, const std::string& text)
{
    warnOfFile(describe::printableLine(inputs.front().name) + (inputs.size() > 1 ? " …" : ""),
               describe::printableLine(text));
}

} // namespace

void addLogOptions(Options& given)
{
    const auto formats = fmt::format("for logs: override the detected format: {}",
                                     fmt::join(real::logs::formatNames(), ", "));
    given.add()("mapping", options::value<std::string>(),
                "for logs: a mapping file that defines how to parse them")(
        "format", options::value<std::string>(),
        formats.c_str())("run", options::value<std::string>(),
                         "for logs with several runs: the run's number, or part of its name");
}

real::logs::ImportOptions importOptionsOf(const Options& given)
{
    real::logs::ImportOptions options;
    if (given.has("mapping") && given.has("format")) {
        refuse("expected either --mapping or --format");
    }
    if (const auto mapping = given.find("mapping")) {
        options.mapping = required(real::logs::readMapping(*mapping));
    }
    options.format = given.find("format").value_or("");
    return options;
}

bool hasLogOptions(const Options& given)
{
    return given.has("mapping") || given.has("format") || given.has("run");
}

std::vector<NumberedRun> runsOfLogs(std::span<const real::logs::InputFile> inputs,
                                    const Options& given)
{
    const auto options = importOptionsOf(given);
    auto runs = required(
        real::logs::importRuns(inputs, options, ProgressLine(inputs.front().name).progress()));
    if (!options.mapping && options.format.empty()
        && real::logs::recognise(inputs).status == real::logs::DetectedFormat::Status::Unknown) {
        remarkOnLogs(
            inputs, "the log format was guessed; 'import --propose' prints the guess as a mapping");
    }
    const auto requested = given.find("run").value_or("");
    const bool isNumber =
        !requested.empty() && requested.find_first_not_of("0123456789") == std::string::npos;
    std::vector<NumberedRun> chosen;
    for (std::size_t i = 0; i < runs.size(); ++i) {
        auto& run = runs[i];
        if (isNumber ? requested == std::to_string(i + 1)
                     : run.report.name.find(requested) != std::string::npos) {
            chosen.push_back({std::move(run), i + 1, runs.size()});
        }
    }
    if (chosen.empty()) {
        refuse(fmt::format(
            "expected --run with a number from 1 to {} or a part of a run's name, found '{}'",
            runs.size(), requested));
    }
    return chosen;
}

real::logs::ImportedRun chosenRun(std::span<const real::logs::InputFile> inputs,
                                  const Options& given)
{
    auto runs = runsOfLogs(inputs, given);
    auto& first = runs.front();
    const auto& report = first.run.report;
    if (runs.size() > 1) {
        remarkOnLogs(inputs,
                     fmt::format("this is run {} of {}{}; --run selects another", first.number,
                                 first.total, report.name.empty() ? "" : ", " + report.name));
    }
    if (report.notUnderstood > 0) {
        remarkOnLogs(inputs,
                     fmt::format("{} of {} not recognised; 'import --unread' lists such lines",
                                 report.notUnderstood, language::counted(report.lines, "line")));
    }
    return std::move(first.run);
}

} // namespace lightcone::cli
