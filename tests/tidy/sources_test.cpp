// Checks all sources of the project against the rules.

#include "tests/tidy/retired_words.h"
#include "tests/tidy/rules.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <vector>

namespace lightcone::tidy {
namespace {

std::string readFile(const std::filesystem::path& path)
{
    std::ostringstream text;
    text << std::ifstream(path, std::ios::binary).rdbuf();
    return text.str();
}

const std::filesystem::path root = LIGHTCONE_SOURCE_DIR;

/// The paths of all sources and headers, from the project's root.
std::vector<std::string> allPaths()
{
    std::vector<std::string> paths;
    for (const char* side : {"engine", "views", "app", "tests"}) {
        for (const auto& entry : std::filesystem::recursive_directory_iterator(root / side)) {
            const auto extension = entry.path().extension();
            if (extension == ".h" || extension == ".cpp") {
                paths.push_back(entry.path().lexically_relative(root).generic_string());
            }
        }
    }
    std::ranges::sort(paths);
    return paths;
}

Source sourceAt(const std::string& path)
{
    return parseSource(path, readFile(root / path));
}

TEST(Sources, AreFound)
{
    const std::string thisFile = "tests/tidy/sources_test.cpp";
    EXPECT_EQ(std::ranges::count(allPaths(), thisFile), 1);
    EXPECT_GT(sourceAt(thisFile).lines.size(), 50U);
}

TEST(Sources, OfLargeModulesStandInSubfolders)
{
    std::map<std::string, int> files;
    for (const auto& path : allPaths()) {
        ++files[std::filesystem::path(path).parent_path().string()];
    }
    for (const auto& [folder, count] : files) {
        for (const auto* module :
             {"engine/real/cluster", "engine/real/support/hosting", "engine/session", "views/"}) {
            EXPECT_TRUE(!folder.starts_with(module) || count <= 32) << folder << " has " << count;
        }
    }
}

TEST(Sources, FollowTheProjectsRules)
{
    for (const auto& path : allPaths()) {
        for (const Finding& finding : checkAll(sourceAt(path))) {
            ADD_FAILURE() << finding.path << ":" << finding.line << ": " << finding.sentence;
        }
    }
}

TEST(Sources, HaveNoRetiredWordInAnIdentifier)
{
    std::vector<Source> sources;
    StableNames stable;
    for (const auto& path : allPaths()) {
        addStableNames(sources.emplace_back(sourceAt(path)), stable);
    }
    for (const auto& source : sources) {
        for (const Finding& finding : checkRetiredWords(source, stable)) {
            ADD_FAILURE() << finding.path << ":" << finding.line << ": " << finding.sentence;
        }
    }
}

} // namespace
} // namespace lightcone::tidy
