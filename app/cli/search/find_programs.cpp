#include "app/cli/search/find_programs.h"

#include "app/cli/grammar/protected_files.h"
#include "app/cli/json_text.h"
#include "app/cli/run_options.h"
#include "engine/core/output_file.h"
#include "engine/language/plural.h"
#include "engine/real/programs/host.h"
#include "engine/real/programs/search/run_schedule.h"
#include "engine/real/support/hosting/saving.h"

#include <boost/algorithm/string/replace.hpp>

#include <filesystem>
#include <fmt/format.h>
#include <iostream>

namespace lightcone::cli {

namespace {

/// While this object exists, Ctrl+C stops the work and keeps the smallest failing run found so far.
struct InterruptibleWork
{
    ProgressLine shown;
    InterruptGuard caught{InterruptGuard::SecondSignal::EndsProgram};
    Progress work{.cancelled = &wasInterrupted, .describe = shown.progress().describe};
};

real::programs::SearchOptions wishesOf(const Options& given)
{
    constexpr std::array known{"scenario", "broken", "shrink", "allow-program", "seeds",
                               "repeats",  "time",   "output", "threads",       "seed",
                               "set",      "json",   "force"};
    for (const auto& option : given.specifiedNames()) {
        if (!std::ranges::contains(known, option)) {
            refuse("--" + option
                   + " is for simulated protocols: for programs, expected --broken or "
                     "--shrink, and settings with --set");
        }
    }
    real::programs::SearchOptions options;
    options.seeds = given.find<std::uint32_t>("seeds").value_or(options.seeds);
    options.repeats = given.find<std::uint32_t>("repeats").value_or(options.repeats);
    options.threads = given.get<unsigned>("threads");
    if (options.seeds < 1 || options.seeds > 1'000'000) {
        refuse("--seeds: expected a number from 1 to 1000000");
    }
    if (options.repeats < 1 || options.repeats > 1000) {
        refuse("--repeats: expected a number from 1 to 1000");
    }
    if (options.threads > 64) {
        refuse("--threads: expected a number from 0 to 64 for programs");
    }
    if (given.has("time")) {
        const auto time = durationOf(given, "time");
        if (time <= Duration::zero() || time > real::support::hosting::longestTime) {
            refuse("--time: expected a duration greater than 0 and at most a day");
        }
        options.seedTime = options.shrinkTime = time;
    }
    options.keepsSeed = given.has("shrink");
    options.seeds = options.keepsSeed && !given.has("seeds") ? options.repeats : options.seeds;
    return options;
}

boost::json::object jsonOfSize(const real::programs::RunSize& size)
{
    return {{"nodes", size.nodes}, {"requests", size.requests}, {"faults", size.faults}};
}

/// Returns the path for the trace of a failed run, next to the scenario file. Returns an empty
/// string if the scenario is not written to a regular file.
std::string recordingBeside(const std::string& file)
{
    return !file.empty() && !isWrittenDirectly(file) ? file + ".lightcone" : "";
}

/// Returns the path for the trace of the shrunk run, or an empty string if no trace is written.
std::string recordingOf(const real::programs::ShrinkResult& shrunk, const std::string& file)
{
    return shrunk.failing ? recordingBeside(file) : "";
}

/// Makes the scenario's `folder` setting relative if `file` is inside the program's folder. A copy
/// of the project then runs its own program, not the original's.
std::string withRelativeFolder(const std::string& text, const std::string& file)
{
    auto scenario = scenario::parser::parseScenario(text);
    if (!scenario || isWrittenDirectly(file)) {
        return text;
    }
    std::error_code ignored;
    const auto parent =
        std::filesystem::canonical(std::filesystem::absolute(file, ignored).parent_path(), ignored);
    const auto before = toText(scenario->cluster);
    for (auto& setting : scenario->cluster.settings) {
        if (setting.key != "folder") {
            continue;
        }
        const auto below = parent.lexically_relative(setting.value);
        if (!below.empty() && *below.begin() != "..") {
            setting.value =
                std::filesystem::path(setting.value).lexically_relative(parent).string();
        }
    }
    return boost::replace_first_copy(text, before, toText(scenario->cluster));
}

/// Writes the shrunk scenario and its trace, and updates `shrunk.scenario` to the written text.
Result<void> writeShrunk(real::programs::ShrinkResult& shrunk, const std::string& file)
{
    shrunk.scenario = withRelativeFolder(shrunk.scenario, file);
    const auto written = writeFile(file, shrunk.scenario);
    const auto recording = recordingOf(shrunk, file);
    if (!written || recording.empty()) {
        return written;
    }
    const auto& run = shrunk.failing->result;
    return real::support::hosting::save(*run.states, EventId(run.trace->size()), recording);
}

void printSeeds(const real::programs::SeedSearchResult& seeds, bool keepsSeed,
                const std::string& output)
{
    if (!seeds.found) {
        std::cout << fmt::format("nothing found: {} tried\nsuch a run may still exist\n",
                                 language::counted(seeds.tried, "seed"));
        return;
    }
    std::cout << (keepsSeed ? fmt::format("as written, the scenario failed in {} of {}\n",
                                          seeds.failed, language::counted(seeds.tried, "run"))
                            : fmt::format("{} of {} failed; the first was seed {}\n", seeds.failed,
                                          language::counted(seeds.tried, "seed"), seeds.seed));
    printShrunk(*seeds.found, output);
}

} // namespace

void checkOutput(const std::optional<std::string>& path,
                 const real::support::process::Program& program, std::string_view option)
{
    if (!path) {
        return;
    }
    auto parts = program.arguments;
    parts.push_back(program.file.string());
    for (const auto& part : parts) {
        const auto value = part.substr(part.find('=') + 1); // the FILE of --option=FILE
        if (isSameFile(*path, program.folder / part) || isSameFile(*path, program.folder / value)) {
            refuse(fmt::format("is part of the program: expected another file for {}", option),
                   *path);
        }
    }
    // Check early that the file can be written. Skip a pipe, whose reader would see the end of the
    // file when this test closes the pipe.
    if (!isWrittenDirectly(*path)) {
        required(OutputFile::open(*path));
    }
}

void checkShrinkOutput(const Options& given, const std::optional<std::string>& path,
                       const real::support::process::Program& program, std::string_view option)
{
    checkOutput(path, program, option);
    refuseIfProtected(given, recordingBeside(path.value_or("")));
}

void printShrunk(const real::programs::ShrinkResult& shrunk, const std::string& file)
{
    std::cout << fmt::format("'{}' is violated: {}\n  shrunk from {} to {}, in {}\n  {}\n",
                             shrunk.rule, shrunk.text, shrunk.before.text(), shrunk.after.text(),
                             language::counted(shrunk.runs, "run"), shrunk.failureRateText());
    if (!shrunk.smallest) {
        std::cout << "  Shrinking was cut short, so a smaller run may exist.\n";
    }
    std::cout << (file.empty() ? "\n" + shrunk.scenario : "  " + file + "\n");
    if (const auto recording = recordingOf(shrunk, file); !recording.empty()) {
        std::cout << "  To open a failed run: lightcone " << real::programs::quotedWord(recording)
                  << '\n';
    }
}

boost::json::object jsonOfShrunk(const real::programs::ShrinkResult& shrunk,
                                 const std::string& file)
{
    const auto recording = recordingOf(shrunk, file);
    return {{"broken", shrunk.rule},
            {"text", shrunk.text},
            {"before", jsonOfSize(shrunk.before)},
            {"after", jsonOfSize(shrunk.after)},
            {"repeats", shrunk.repeats},
            {"failed", shrunk.failed},
            {"runs", shrunk.runs},
            {"smallest", shrunk.smallest},
            {"file", file.empty() ? boost::json::value() : boost::json::value(file)},
            {"record", recording.empty() ? boost::json::value() : boost::json::value(recording)},
            {"scenario", shrunk.scenario}};
}

Result<std::optional<real::programs::ShrinkResult>>
shrinkInto(const std::string& file, const real::programs::ProgramSettings& settings,
           const real::programs::ProgramRunResult& run)
{
    if (!real::programs::hasViolation(*run.trace)) {
        return std::optional<real::programs::ShrinkResult>();
    }
    auto shrunk = real::programs::shrinkFailure(settings, *run.trace, {},
                                                InterruptibleWork{ProgressLine(file)}.work);
    const auto written = shrunk ? writeShrunk(*shrunk, file) : shrunk.error();
    if (!written) {
        return written.error();
    }
    return std::optional(std::move(*shrunk));
}

int findInPrograms(scenario::parser::Scenario scenario, const Options& given)
{
    const auto file = scenario.file;
    const auto options = wishesOf(given);
    const auto settings =
        required(real::programs::settingsOf(std::move(scenario), overridesOf(given)));
    const auto output = given.find("output").value_or("");
    if (!output.empty()) {
        refuseIfOutputIsScenario(output, "-o", file);
        checkShrinkOutput(given, output, settings.program, "-o");
    }
    auto seeds = required(
        real::programs::searchSeeds(settings, options, InterruptibleWork{ProgressLine(file)}.work));
    auto& found = seeds.found;
    if (!found && options.keepsSeed) {
        refuse(fmt::format("no check failed in {}: expected a scenario that fails, or --broken to "
                           "try other seeds",
                           language::counted(seeds.tried, "run")),
               file);
    }
    if (found && !output.empty()) {
        required(writeShrunk(*found, output));
    }
    if (given.has("json")) {
        boost::json::array list;
        if (found) {
            list.push_back(jsonOfShrunk(*found, output));
            list.back().as_object()["seed"] = seeds.seed;
        }
        std::cout << prettyJson(boost::json::object{{"scenario", file},
                                                    {"protocol", "program"},
                                                    {"found", std::move(list)},
                                                    {"runs", seeds.tried},
                                                    {"failed", seeds.failed}});
    } else {
        printSeeds(seeds, options.keepsSeed, output);
    }
    return found ? exitFailed : exitSuccess;
}

} // namespace lightcone::cli
