#pragma once

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <string>
#include <unistd.h>

namespace lightcone::testing_support {

/// Simulates a build in which only Raft's plug-in is finished. A process has only one catalog, so
/// the test runs again in a child process, with a copy of the engine's library.
class PartialBuild
{
public:
    /// Returns true in the child process. In the parent, runs the child, expects it to pass, and
    /// returns false.
    static bool begin()
    {
        if (std::getenv(variable) != nullptr) {
            return true;
        }
        const auto folder = std::filesystem::temp_directory_path()
            / ("lightcone_partial_" + std::to_string(::getpid()));
        std::filesystem::create_directories(folder / "modules");
        for (const auto* file : {"liblightcone_engine.so", "modules/list.txt"}) {
            std::filesystem::copy(libraries() / file, folder / file);
        }
        link(folder, "protocol_raft");
        const auto& test = *testing::UnitTest::GetInstance()->current_test_info();
        const auto command = std::string(variable) + "='" + folder.string() + "' LD_LIBRARY_PATH='"
            + folder.string() + "' '" + program().string()
            + "' --gtest_brief=1 --gtest_filter=" + test.test_suite_name() + "." + test.name();
        EXPECT_EQ(std::system(command.c_str()), 0);
        std::filesystem::remove_all(folder);
        return false;
    }

    static void finish(const std::string& module) { link(std::getenv(variable), module); }

private:
    static constexpr const char* variable = "LIGHTCONE_PARTIAL_BUILD";

    static std::filesystem::path program() { return std::filesystem::canonical("/proc/self/exe"); }
    static std::filesystem::path libraries()
    {
        return program().parent_path() / "../lib/lightcone";
    }

    static void link(const std::filesystem::path& folder, const std::string& module)
    {
        std::filesystem::create_symlink(libraries() / "modules" / (module + ".so"),
                                        folder / "modules" / (module + ".so"));
    }
};

} // namespace lightcone::testing_support
