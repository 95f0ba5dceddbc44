#include "engine/session/memory_limit.h"

#include <gtest/gtest.h>

#include <fstream>
#include <string>
#include <unistd.h>

namespace lightcone::session {

namespace {

TEST(MemoryLimit, IsTheLeastThatMachineGroupAndProcessAllow)
{
    const auto root =
        std::filesystem::temp_directory_path() / ("lightcone-memory-" + std::to_string(::getpid()));
    const auto put = [&](const char* name, const char* text) {
        std::filesystem::create_directories((root / name).parent_path());
        std::ofstream(root / name) << text;
    };
    EXPECT_EQ(memoryLeft(root), std::nullopt);
    put("proc/meminfo", "MemTotal:  900 kB\nMemAvailable:   100 kB\n");
    put("proc/self/status", "VmSize:\t 2 kB\n");
    put("proc/self/limits", "Max address space   unlimited   unlimited   bytes\n");
    EXPECT_EQ(memoryLeft(root), 102'400U);
    put("proc/self/cgroup", "0::/user/app\n");
    put("sys/fs/cgroup/user/app/memory.max", "max\n");
    put("sys/fs/cgroup/user/memory.max", "50000\n");
    put("sys/fs/cgroup/user/memory.stat", "anon 10000\nfile 30000\n");
    EXPECT_EQ(memoryLeft(root), 40'000U);
    put("proc/self/limits", "Max address space   1000   unlimited   bytes\n");
    EXPECT_EQ(memoryLeft(root), 0U);
    std::filesystem::remove_all(root);
}

} // namespace

} // namespace lightcone::session
