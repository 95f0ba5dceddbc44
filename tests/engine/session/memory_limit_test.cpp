#include "engine/session/native/memory_limit.h"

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
    put("sys/fs/cgroup/user/app/memory.high", "35000\n");
    EXPECT_EQ(memoryLeft(root), 35'000U);
    put("proc/self/cgroup", "5:pids:/other\n4:memory:/jobs/mine\n0::/\n");
    put("sys/fs/cgroup/memory/jobs/mine/memory.limit_in_bytes", "9223372036854771712\n");
    EXPECT_EQ(memoryLeft(root), 102'400U);
    put("sys/fs/cgroup/memory/jobs/memory.limit_in_bytes", "30000\n");
    put("sys/fs/cgroup/memory/jobs/memory.stat", "rss 1\ntotal_rss_huge 2\ntotal_rss 5000\n");
    EXPECT_EQ(memoryLeft(root), 25'000U);
    put("sys/fs/cgroup/memory/jobs/mine/memory.stat", "hierarchical_memory_limit 9000\n");
    EXPECT_EQ(memoryLeft(root), 9'000U);
    put("proc/self/limits", "Max address space   1000   unlimited   bytes\n");
    EXPECT_EQ(memoryLeft(root), 0U);
    std::filesystem::remove_all(root);
}

} // namespace

} // namespace lightcone::session
