#include "app/cli/logs/logs.h"

#include "app/cli/grammar/standard_streams.h"
#include "app/cli/memory_guard.h"
#include "app/cli/nodes/load.h"
#include "engine/describe/printable.h"
#include "engine/trace/formats/blocks.h"
#include "engine/trace/formats/lightcone_file.h"

#include <filesystem>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <fstream>
#include <iostream>
#include <variant>

namespace lightcone::cli {
namespace {

void remarkOnLogs(std::span<const importing::Input> inputs, const std::string& text)
{
    warnOfFile(describe::printableLine(inputs.front().name) + (inputs.size() > 1 ? " …" : ""),
               describe::printableLine(text));
}

bool isNamedAsOurs(const std::string& path)
{
    return hasExtension(path, ".scenario") || path.ends_with(".flight")
        || hasExtension(path, ".lightcone");
}

/// A pipe can be read only once, so its first byte decides.
std::variant<std::vector<importing::Input>, session::Recording> logsOrRun(const std::string& path)
{
    std::error_code ignored;
    if (std::filesystem::is_directory(path, ignored)) {
        return required(importing::readInputs({path}, ShownWork(path).work()));
    }
    std::ifstream in(path, std::ios::binary);
    const auto mark = trace::formats::fileMark;
    std::string bytes(mark.size(), '\0');
    bytes.resize(static_cast<std::size_t>(in.read(bytes.data(), std::ssize(bytes)).gcount()));
    const bool isOurs = mark.starts_with(bytes);
    const bool isFile = !in.is_open() || std::filesystem::is_regular_file(path, ignored);
    if (isFile && !isOurs) {
        return required(importing::readInputs({path}, ShownWork(path).work()));
    }
    if (isFile) {
        return required(session::openRecording(path, ShownWork(path).work()));
    }
    for (std::string piece(1 << 16, '\0');
         in && (isOurs || bytes.size() <= importing::limits::bytes);) {
        bytes.append(piece, 0,
                     static_cast<std::size_t>(in.read(piece.data(), std::ssize(piece)).gcount()));
    }
    if (isOurs) {
        return recordingIn(std::move(bytes), path);
    }
    return std::vector{required(importing::inputOf(path, std::move(bytes)))};
}

} // namespace

void addLogOptions(Options& given)
{
    const auto formats = fmt::format("for logs: their format, if their content misleads: {}",
                                     fmt::join(importing::formatNames(), ", "));
    given.add()("mapping", options::value<std::string>(),
                "for logs: a file that says how to read them")(
        "format", options::value<std::string>(),
        formats.c_str())("run", options::value<std::string>(),
                         "for logs with several runs: its number, or a part of its name");
}

importing::Options importOptionsOf(const Options& given)
{
    importing::Options options;
    if (given.has("mapping") && given.has("format")) {
        refuse("expected either --mapping or --format");
    }
    if (const auto mapping = given.find("mapping")) {
        options.mapping = required(importing::readMapping(*mapping));
    }
    options.format = given.find("format").value_or("");
    return options;
}

bool asksForLogs(const Options& given)
{
    return given.has("mapping") || given.has("format") || given.has("run");
}

std::vector<NumberedRun> runsOfLogs(std::span<const importing::Input> inputs, const Options& given)
{
    const auto options = importOptionsOf(given);
    auto runs =
        required(importing::importRuns(inputs, options, ShownWork(inputs.front().name).work()));
    if (!options.mapping && options.format.empty()
        && importing::recognise(inputs).is == importing::Recognition::Is::Unknown) {
        remarkOnLogs(inputs,
                     "its form is guessed; 'import --propose' prints the guess as a mapping");
    }
    const auto wanted = given.find("run").value_or("");
    const bool isNumber =
        !wanted.empty() && wanted.find_first_not_of("0123456789") == std::string::npos;
    std::vector<NumberedRun> chosen;
    for (std::size_t i = 0; i < runs.size(); ++i) {
        auto& run = runs[i];
        if (isNumber ? wanted == std::to_string(i + 1)
                     : run.report.name.find(wanted) != std::string::npos) {
            chosen.push_back({std::move(run), i + 1, runs.size()});
        }
    }
    if (chosen.empty()) {
        refuse(fmt::format(
            "expected --run with a number from 1 to {} or a part of a run's name, found '{}'",
            runs.size(), wanted));
    }
    return chosen;
}

importing::Run chosenRun(std::span<const importing::Input> inputs, const Options& given)
{
    auto runs = runsOfLogs(inputs, given);
    auto& first = runs.front();
    const auto& report = first.run.report;
    if (runs.size() > 1) {
        remarkOnLogs(inputs,
                     fmt::format("this is run {} of {}{}; --run chooses another", first.number,
                                 first.of, report.name.empty() ? "" : ", " + report.name));
    }
    if (report.notUnderstood > 0) {
        remarkOnLogs(inputs,
                     fmt::format("{} of {} lines are not understood; 'import --unread' lists them",
                                 report.notUnderstood, report.lines));
    }
    return std::move(first.run);
}

session::Recording recordingIn(std::string bytes, const std::string& name)
{
    const auto opened = required(trace::formats::readLightcone(std::move(bytes), name));
    return {opened.trace, opened.states, {}, opened.hash, opened.damage};
}

session::Recording openOwnRun(const std::string& path)
{
    const ShownWork shown(path);
    return required(path == standardInputPath && hasExtension(path, ".scenario")
                        ? session::recordScenario(required(session::planOf(path)), shown.work())
                        : session::openRecording(path, shown.work()));
}

session::Recording joinLogs(const Words& paths, const Options& given)
{
    if (const auto own = std::ranges::find_if(paths, isNamedAsOurs); own != paths.end()) {
        refuse("is a whole run: expected it alone, or only logs", *own);
    }
    if (!overridesOf(given).empty()) {
        refuse("expected --set and --seed only with a scenario, found logs");
    }
    const auto inputs = required(importing::readInputs(paths, ShownWork("reading").work()));
    const auto run = chosenRun(inputs, given);
    return {run.trace, run.states};
}

session::Recording openAnyRun(const std::string& path, const Options& given,
                              const Overrides& overrides)
{
    noteInput(path);
    const auto noLog = Error{"is no log: expected it without --mapping, --format and --run", path};
    const bool isProtocol = namesProtocol(path);
    const bool isScenario = isProtocol || hasExtension(path, ".scenario");
    if (!isScenario && !overrides.empty()) {
        refuse("is no scenario: expected --set and --seed only with one", path);
    }
    if ((isProtocol || isNamedAsOurs(path)) && asksForLogs(given)) {
        refuse(noLog);
    }
    if (isProtocol || !overrides.empty()) {
        return required(
            session::recordScenario(planFor(given, path, overrides), ShownWork(path).work()));
    }
    if (isNamedAsOurs(path)) {
        try {
            return openOwnRun(path);
        } catch (const WrongInput& refused) {
            if (isScenario) {
                refuseScenario(given, path, refused.error, {});
            }
            throw;
        }
    }
    auto opened = logsOrRun(path);
    if (const auto* inputs = std::get_if<std::vector<importing::Input>>(&opened)) {
        const auto run = chosenRun(*inputs, given);
        return {run.trace, run.states};
    }
    if (asksForLogs(given)) {
        refuse(noLog);
    }
    return std::get<session::Recording>(std::move(opened));
}

} // namespace lightcone::cli
