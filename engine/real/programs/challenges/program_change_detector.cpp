#include "engine/real/programs/challenges/program_change_detector.h"

#include "engine/real/support/process/program.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <set>

namespace lightcone::real::programs {

namespace {

/// Returns true for source files. Only these are monitored, so that a file that the program writes
/// itself, such as a log, does not trigger another run.
bool isSourceFile(const std::filesystem::path& file)
{
    constexpr std::array endings{".py",  ".js", ".mjs", ".cjs",  ".ts", ".rb",  ".go", ".rs",
                                 ".clj", ".ex", ".exs", ".java", ".kt", ".lua", ".pl", ".php",
                                 ".sh",  ".hs", ".ml",  ".zig",  ".cs", ".erl"};
    return std::ranges::contains(endings, file.extension().string())
        && !file.filename().string().starts_with('.');
}

void addSourcesIn(const std::filesystem::path& folder, std::set<std::filesystem::path>& files)
{
    constexpr std::size_t maxSeen = 2000;
    std::error_code error;
    std::size_t seen = 0;
    for (std::filesystem::directory_iterator each(folder, error), end;
         !error && each != end && ++seen <= maxSeen; each.increment(error)) {
        if (isSourceFile(each->path())) {
            files.insert(each->path());
        }
    }
}

} // namespace

std::string programFingerprint(const ProgramPlan& plan)
{
    const support::process::Program program{plan.file, plan.arguments, plan.folder};
    std::error_code error;
    if (!std::filesystem::exists(program.file, error)) {
        return {};
    }
    std::set<std::filesystem::path> files{program.file};
    if (isSourceFile(program.file)) {
        addSourcesIn(program.file.parent_path(), files);
    }
    for (const auto& argument : program.arguments) {
        const auto path = program.folder / argument;
        if (std::filesystem::is_directory(path, error)) {
            addSourcesIn(path, files);
        } else if (isSourceFile(path)) {
            addSourcesIn(path.parent_path(), files);
        } else if (!argument.starts_with('-')
                   && (path.extension() == ".jar" || path.extension() == ".dll"
                       || !path.has_extension())) {
            files.insert(path);
        }
    }
    std::string stamp;
    for (const auto& file : files) {
        const auto size = std::filesystem::file_size(file, error);
        if (!error) {
            stamp += fmt::format(
                "{} {} {}\n", file.string(), size,
                std::filesystem::last_write_time(file, error).time_since_epoch().count());
        }
    }
    return stamp;
}

} // namespace lightcone::real::programs
