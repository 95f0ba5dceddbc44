#include "app/cli/open_run.h"

#include "app/cli/grammar/standard_streams.h"
#include "app/cli/logs/logs.h"
#include "app/cli/long_work.h"
#include "app/cli/memory_guard.h"
#include "app/cli/run_options.h"
#include "app/cli/scenarios/scenario_input.h"
#include "engine/session/saving/late_clock.h"
#include "engine/trace/formats/blocks.h"
#include "engine/trace/formats/lightcone_file.h"

#include <filesystem>
#include <fstream>
#include <variant>

namespace lightcone::cli {
namespace {

bool isNamedAsOurs(const std::string& path)
{
    return hasExtension(path, ".scenario") || path.ends_with(".flight")
        || hasExtension(path, ".lightcone");
}

/// Reads `path` as logs or as a trace. The first bytes decide which, because a pipe cannot be read
/// a second time.
std::variant<std::vector<real::logs::InputFile>, session::Recording>
logsOrRun(const std::string& path)
{
    std::error_code ignored;
    if (std::filesystem::is_directory(path, ignored)) {
        return required(real::logs::readInputs({path}, ProgressLine(path).progress()));
    }
    std::ifstream in(path, std::ios::binary);
    const auto mark = trace::formats::fileMagic;
    std::string bytes(mark.size(), '\0');
    bytes.resize(static_cast<std::size_t>(in.read(bytes.data(), std::ssize(bytes)).gcount()));
    const bool isOurs = mark.starts_with(bytes);
    const bool isFile = !in.is_open() || std::filesystem::is_regular_file(path, ignored);
    if (isFile && !isOurs) {
        return required(real::logs::readInputs({path}, ProgressLine(path).progress()));
    }
    if (isFile) {
        return required(session::openRecording(path, ProgressLine(path).progress()));
    }
    for (std::string piece(1 << 16, '\0');
         in && (isOurs || bytes.size() <= real::logs::limits::bytes);) {
        bytes.append(piece, 0,
                     static_cast<std::size_t>(in.read(piece.data(), std::ssize(piece)).gcount()));
    }
    if (isOurs) {
        return recordingIn(std::move(bytes), path);
    }
    return std::vector{required(real::logs::makeInput(path, std::move(bytes)))};
}

} // namespace

session::Recording recordingIn(std::string bytes, const std::string& name)
{
    const auto opened = required(trace::formats::readLightcone(std::move(bytes), name));
    return {opened.trace, opened.states, {}, opened.hash, opened.damage};
}

session::Recording openTraceOrScenario(const std::string& path)
{
    const ProgressLine shown(path);
    auto recording = required(path == standardInputPath && hasExtension(path, ".scenario")
                                  ? session::recordScenario(planOfFile(path), shown.progress())
                                  : session::openRecording(path, shown.progress()));
    if (recording.run) {
        warnOfPlan(recording.run->plan());
    }
    return recording;
}

session::Recording joinLogs(const Arguments& paths, const Options& given)
{
    if (const auto own = std::ranges::find_if(paths, isNamedAsOurs); own != paths.end()) {
        refuse("is a complete run: expected either this file alone, or only logs", *own);
    }
    if (!overridesOf(given).empty()) {
        refuse("expected --set and --seed only with a scenario, found logs");
    }
    const auto inputs = required(real::logs::readInputs(paths, ProgressLine("reading").progress()));
    const auto run = chosenRun(inputs, given);
    return {run.trace, run.states};
}

session::Recording openAnyRun(const std::string& path, const Options& given,
                              const Overrides& overrides)
{
    setGuardedInput(path);
    const auto noLog =
        Error{"is not a log: --mapping, --format and --run apply only to logs", path};
    const bool isProtocol = namesProtocol(path);
    const bool isScenario = isProtocol || hasExtension(path, ".scenario");
    if (!isScenario && !overrides.empty()) {
        refuse("is not a scenario: --set and --seed apply only to scenarios", path);
    }
    if ((isProtocol || isNamedAsOurs(path)) && hasLogOptions(given)) {
        refuse(noLog);
    }
    if (isProtocol || !overrides.empty()) {
        return required(session::recordScenario(planFor(given, path, overrides),
                                                ProgressLine(path).progress()));
    }
    if (isNamedAsOurs(path)) {
        try {
            return openTraceOrScenario(path);
        } catch (const WrongInput& refused) {
            if (isScenario) {
                refuseScenario(given, path, refused.error, {});
            }
            throw;
        }
    }
    auto opened = logsOrRun(path);
    if (const auto* inputs = std::get_if<std::vector<real::logs::InputFile>>(&opened)) {
        const auto run = chosenRun(*inputs, given);
        return {run.trace, run.states};
    }
    if (hasLogOptions(given)) {
        refuse(noLog);
    }
    return std::get<session::Recording>(std::move(opened));
}

session::Recording loadRunArgument(const Options& options)
{
    if (const auto files = options.list("file"); files.size() > 1) {
        return joinLogs(files, options);
    }
    const auto file = options.requireSingle(
        "file", "expected one file (a .lightcone trace, a .scenario, a log or a folder of logs)");
    auto recording = openAnyRun(file, options, overridesOf(options));
    warnOfFile(file, recording.damage);
    return recording;
}

session::Recording withCorrectedClocks(session::Recording recording, const Options& options)
{
    if (const auto note = session::correctLateClocks(recording); !note.empty()) {
        options.warn(note);
    }
    return recording;
}

Arguments inputFilesOf(const std::string& file)
{
    Arguments files{file};
    if (std::error_code ignored; std::filesystem::is_directory(file, ignored)) {
        const auto logs = real::logs::filesBelow(file);
        files.insert(files.end(), logs.begin(), logs.end());
    }
    if (file.ends_with(".flight")) {
        std::error_code ignored;
        const auto folder = std::filesystem::absolute(file, ignored).parent_path();
        for (const auto& entry : std::filesystem::directory_iterator(folder, ignored)) {
            if (entry.path().extension() == ".flight") {
                files.push_back(entry.path().string());
            }
        }
    }
    return files;
}

int exitStatusOf(const session::Recording& recording)
{
    return recording.damage ? exitBadInput : exitSuccess;
}

} // namespace lightcone::cli
