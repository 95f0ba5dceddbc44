#include "app/cli/logs/logs.h"

#include "app/cli/grammar/standard_streams.h"
#include "app/cli/memory_guard.h"
#include "app/cli/run_options.h"
#include "engine/analysis/checkers/checks.h"
#include "engine/describe/printable.h"
#include "engine/language/plural.h"

#include <filesystem>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iostream>
#include <set>

namespace lightcone::cli {
namespace {

void remarkOnLogs(std::span<const real::logs::InputFile> inputs, const std::string& text)
{
    warnOfFile(describe::printableLine(inputs.front().name) + (inputs.size() > 1 ? " …" : ""),
               describe::printableLine(text));
}

std::vector<real::logs::ImportedRun> allRunsOf(std::span<const real::logs::InputFile> inputs,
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
    return runs;
}

std::vector<NumberedRun> requestedRuns(std::vector<real::logs::ImportedRun> runs,
                                       const Options& given)
{
    const auto requested = given.find("run").value_or("");
    const bool isNumber =
        !requested.empty() && requested.find_first_not_of("0123456789") == std::string::npos;
    std::vector<NumberedRun> chosen;
    for (std::size_t i = 0; i < runs.size(); ++i) {
        auto& run = runs[i];
        if (isNumber ? requested == std::to_string(i + 1) : run.report.name.contains(requested)) {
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

void remarkOnUnreadFiles(std::span<const real::logs::InputFile> inputs,
                         std::span<const real::logs::ImportedRun> runs)
{
    std::set<std::string_view> read;
    for (const auto& run : runs) {
        read.insert(run.report.files.begin(), run.report.files.end());
    }
    std::vector<std::string_view> unread;
    for (const auto& input : inputs) {
        if (!read.contains(input.name) && !input.text.empty()
            && !input.name.ends_with(".mapping")) {
            unread.push_back(input.name);
        }
    }
    if (!unread.empty()) {
        remarkOnLogs(inputs, "no events were read from " + real::logs::fileListText(unread));
    }
}

/// Reports the violated and suspect invariants of a run that the subcommand does not show.
void remarkOnFindings(std::span<const real::logs::InputFile> inputs, const NumberedRun& hidden)
{
    for (const auto& check : analysis::checkers::checksOf(*hidden.run.trace)) {
        if (check.verdict.status() > analysis::checkers::VerdictStatus::Holds) {
            remarkOnLogs(inputs,
                         fmt::format("in run {}, the invariant '{}' is {}", hidden.number,
                                     check.card.name,
                                     check.verdict.isViolated() ? "violated" : "suspect"));
        }
    }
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
    return requestedRuns(allRunsOf(inputs, given), given);
}

real::logs::ImportedRun chosenRun(std::span<const real::logs::InputFile> inputs,
                                  const Options& given)
{
    auto all = allRunsOf(inputs, given);
    remarkOnUnreadFiles(inputs, all);
    auto runs = requestedRuns(std::move(all), given);
    auto& first = runs.front();
    const auto& report = first.run.report;
    if (runs.size() > 1) {
        remarkOnLogs(inputs,
                     fmt::format("this is run {} of {}{}; --run selects another", first.number,
                                 first.total, report.name.empty() ? "" : ", " + report.name));
    }
    for (const auto& hidden : std::span(runs).subspan(1)) {
        remarkOnFindings(inputs, hidden);
    }
    if (report.notUnderstood > 0) {
        remarkOnLogs(inputs,
                     fmt::format("{} of {} not recognised; 'import --unread' lists such lines",
                                 report.notUnderstood, language::counted(report.lines, "line")));
    }
    return std::move(first.run);
}

} // namespace lightcone::cli
