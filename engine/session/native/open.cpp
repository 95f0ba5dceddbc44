#include "engine/session/native/open.h"

#include "engine/scenario/parser/plan.h"
#include "engine/scenario/parser/real_systems.h"
#include "engine/session/library/real_lesson.h"
#include "engine/session/native/open_system.h"
#include "engine/session/runner/recording.h"
#include "engine/session/saving/late_clock.h"
#include "engine/session/saving/realign.h"
#include "engine/session/saving/session_metadata.h"
#include "engine/session/sources/recorded/recorded_source.h"
#include "engine/session/sources/simulated/simulated_source.h"

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <utility>

namespace lightcone::session {
namespace {

Result<std::unique_ptr<Session>> openSaved(std::string_view text, const std::string& file,
                                           const Progress& progress)
{
    auto branches = restoreBranches(text, file, progress, BranchesToSimulate::Current);
    if (!branches) {
        return branches.error();
    }
    return restoredSession(std::move(*branches));
}

bool namesBranches(std::string_view text)
{
    return text.contains("\n#: branch ");
}

std::optional<scenario::parser::Scenario> smallScenarioIn(const std::string& path)
{
    // file_size() fails for a pipe, so a pipe's contents stay available for the next reader.
    std::error_code error;
    const auto size = std::filesystem::file_size(path, error);
    if (error || size > (1U << 20) || path.ends_with(".lightcone")) {
        return std::nullopt;
    }
    std::string text(size, '\0');
    std::ifstream(path, std::ios::binary).read(text.data(), static_cast<std::streamsize>(size));
    auto read = scenario::parser::parseScenario(text, path);
    return read ? std::optional(std::move(*read)) : std::nullopt;
}

} // namespace

Result<std::unique_ptr<Session>>
openScenario(std::string_view text, std::string file,
             const std::vector<scenario::parser::Setting>& overrides)
{
    if (overrides.empty() && namesBranches(text)) {
        return openSaved(text, file, {});
    }
    auto plan =
        prepareStoredScenario(scenario::parser::parseScenario(text, std::move(file)), overrides);
    if (!plan) {
        return plan.error();
    }
    return simulatedSession(*plan);
}

Result<std::unique_ptr<Session>> openFile(const std::string& path,
                                          const std::vector<scenario::parser::Setting>& overrides,
                                          const Progress& progress)
{
    std::ifstream in(path, std::ios::binary);
    if (!in) {
        return fail("cannot open '" + path + "': " + std::strerror(errno));
    }
    // A scenario contains no zero bytes and does not start like a recorded run.
    std::string head(512, '\0');
    in.read(head.data(), static_cast<std::streamsize>(head.size()));
    head.resize(static_cast<std::size_t>(in.gcount()));
    if (in.bad()) {
        return fail("cannot read '" + path + "'");
    }
    in.close();
    if (path.ends_with(".lightcone") || realLessonAt(path)
        || (!path.ends_with(".scenario") && head.contains('\0'))) {
        auto recording = openRecording(path, progress);
        if (!recording) {
            return recording.error();
        }
        correctLateClocks(*recording);
        return recordedSession(*recording);
    }
    const auto text = scenarioTextOf(path);
    if (!text) {
        return text.error();
    }
    if (overrides.empty() && (namesBranches(*text) || !readMetadata(*text).fingerprints.empty())) {
        return openSaved(*text, path, progress);
    }
    return openScenario(*text, path, overrides);
}

std::optional<scenario::parser::Scenario> programScenarioIn(const std::string& path)
{
    auto read = smallScenarioIn(path);
    return read && read->cluster.protocol == scenario::parser::programCluster ? std::move(read)
                                                                              : std::nullopt;
}

std::optional<scenario::parser::Scenario> systemScenarioIn(const std::string& path)
{
    auto read = smallScenarioIn(path);
    return read && scenario::parser::isRealSystem(*read) ? std::move(read) : std::nullopt;
}

} // namespace lightcone::session
