#pragma once

#include "engine/scenario/parser/plan.h"
#include "engine/scenario/parser/real_systems.h"
#include "engine/session/library/library.h"
#include "engine/session/runner/recording.h"
#include "tests/support/golden.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <stdexcept>
#include <string>
#include <vector>

/// The folder resources/scenarios. Each scenario in it must run and pass its checks. A lesson that
/// ships with Lightcone must also explain itself, be translated, and always give the same trace.
/// courses.txt lists the lessons. A lesson on a real system is tested through its shipped
/// recording.
namespace lightcone::session {

inline std::filesystem::path scenarioFolder()
{
    return LIGHTCONE_SOURCE_DIR "/resources/scenarios";
}

/// "raft/the_leader_crashes"
inline std::string scenarioName(const LibraryEntry& entry)
{
    return entry.folder + "/" + entry.file.stem().string();
}

inline bool isLesson(const LibraryEntry& entry)
{
    return entry.minutes > 0;
}

inline std::vector<std::string> scenarioNames()
{
    std::vector<std::string> names;
    for (const auto& entry : loadLibrary(scenarioFolder())) {
        names.push_back(scenarioName(entry));
    }
    return names;
}

inline std::vector<std::string> lessonNames()
{
    static const auto all = loadLibrary(scenarioFolder());
    std::vector<std::string> names;
    for (const auto& entry : all) {
        if (isLesson(entry)) {
            names.push_back(scenarioName(entry));
        }
    }
    return names;
}

/// Whether the folder or scenario name belongs to a real system.
inline bool isOfRealSystem(const std::string& name)
{
    return std::ranges::count(scenario::parser::realSystems, name.substr(0, name.find('/'))) > 0;
}

inline std::vector<std::string> onlySimulated(std::vector<std::string> names)
{
    std::erase_if(names, isOfRealSystem);
    return names;
}

inline scenario::parser::Scenario scenarioNamed(const std::string& name)
{
    const auto path = (scenarioFolder() / (name + ".scenario")).string();
    return scenario::parser::parseScenario(scenarioTextOf(path).value(), path).value();
}

/// The folders with scenarios: "raft".
inline std::vector<std::string> folderNames()
{
    std::set<std::string> names;
    for (const auto& entry : loadLibrary(scenarioFolder())) {
        names.insert(entry.folder);
    }
    return {names.begin(), names.end()};
}

/// Runs a scenario to the end of its last line. Throws if the scenario's text has an error.
inline Recording performScenario(const std::string& name, const std::string& mistake = {})
{
    std::vector<scenario::parser::Setting> overrides;
    if (!mistake.empty()) {
        overrides.push_back({"mistake", mistake, {0, 0}, {0, 0}});
    }
    const auto path = scenarioFolder() / (name + ".scenario");
    if (isOfRealSystem(name)) {
        return openRecording(path.string()).value();
    }
    auto plan = loadPlan(path.string(), overrides);
    if (!plan) {
        throw std::runtime_error(plan.error().text());
    }
    auto recording = recordScenario(*plan);
    if (!recording) {
        throw std::runtime_error(recording.error().text());
    }
    return *recording;
}

/// For GoogleTest: "raft_the_leader_crashes".
inline std::string testName(const std::string& name)
{
    auto text = name;
    std::ranges::replace_if(text, [](char c) { return c == '/' || c == '-' || c == '.'; }, '_');
    return text;
}

} // namespace lightcone::session
