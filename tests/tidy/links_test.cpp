// Follows the links of all pages. installer/packaging/check-install does so for the installed ones.

#include <gtest/gtest.h>

#include <array>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <string>
#include <unistd.h>

namespace lightcone::tidy {
namespace {

/// One line for each dead link below the folder.
std::string deadLinksIn(const std::filesystem::path& folder)
{
    const auto command =
        "'" LIGHTCONE_SOURCE_DIR "/tests/tidy/check-links' '" + folder.string() + "' 2>&1";
    auto* output = popen(command.c_str(), "r");
    if (output == nullptr) {
        return "cannot run " + command;
    }
    std::string text;
    std::array<char, 512> piece{};
    while (std::fgets(piece.data(), piece.size(), output) != nullptr) {
        text += piece.data();
    }
    EXPECT_EQ(pclose(output) == 0, text.empty()) << text;
    return text;
}

TEST(Links, OfAllPagesLeadSomewhere)
{
    EXPECT_EQ(deadLinksIn(LIGHTCONE_SOURCE_DIR), "");
}

TEST(Links, ThatAreDeadAreNamed)
{
    const auto root =
        std::filesystem::temp_directory_path() / ("lightcone_links_" + std::to_string(getpid()));
    std::filesystem::create_directories(root / "manual");
    std::ofstream(root / "inside.md") << "![a picture](gone.png)\n";
    std::ofstream(root / "manual/alone.md") << "# Alone\n";
    std::ofstream(root / "manual/guide.md") << "## A `cut`, and more\n```\n# Code\n[a](b)\n```\n";
    std::ofstream(root / "manual/start.md") << "[right](guide.md#a-cut-and-more) `[a](b)`\n"
                                               "[no heading](guide.md#code)\n"
                                               "[for developers](../inside.md)\n";
    EXPECT_EQ(deadLinksIn(root),
              "inside.md:1: gone.png leads to no file\n"
              "manual/start.md:2: guide.md#code leads to no heading\n"
              "manual/start.md:3: ../inside.md leads to a file that is not installed\n"
              "manual/alone.md cannot be reached from start.md\n");
    std::filesystem::remove_all(root);
}

} // namespace
} // namespace lightcone::tidy
