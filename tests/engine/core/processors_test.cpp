#include "engine/core/control_groups.h"
#include "engine/core/processors.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <sched.h>
#include <thread>

namespace lightcone {
namespace {

class ProcessorsTest : public testing::Test
{
protected:
    ProcessorsTest()
    {
        auto name = (std::filesystem::temp_directory_path() / "lightcone-groups.XXXXXX").string();
        root = ::mkdtemp(name.data());
    }
    ~ProcessorsTest() override { std::filesystem::remove_all(root); }

    void put(const char* name, const char* text) const
    {
        std::filesystem::create_directories((root / name).parent_path());
        std::ofstream(root / name) << text;
    }

    std::filesystem::path root;
};

TEST_F(ProcessorsTest, FollowTheAffinity)
{
    std::thread([&] {
        cpu_set_t one{};
        CPU_SET(static_cast<std::size_t>(::sched_getcpu()), &one);
        ASSERT_EQ(::sched_setaffinity(0, sizeof one, &one), 0);
        EXPECT_EQ(processorCount(root), 1U);
    }).join();
}

TEST_F(ProcessorsTest, FollowTheLeastQuotaOfVersion2)
{
    const auto all = processorCount(root);
    put("proc/self/cgroup", "0::/jobs/mine\n");
    put("sys/fs/cgroup/jobs/mine/cpu.max", "max 100000\n");
    EXPECT_EQ(processorCount(root), all);
    put("sys/fs/cgroup/jobs/mine/cpu.max", "150000 100000\n");
    EXPECT_EQ(processorCount(root), std::min(all, 2U));
    put("sys/fs/cgroup/jobs/cpu.max", "20000 100000\n");
    EXPECT_EQ(processorCount(root), 1U);
}

TEST_F(ProcessorsTest, FollowTheQuotaOfVersion1InAContainer)
{
    const auto all = processorCount(root);
    put("proc/self/cgroup", "4:cpuset:/other\n3:cpu,cpuacct:/box/7/job\n");
    put("proc/self/mountinfo",
        "30 20 0:30 / /groups/cpuset rw - cgroup cgroup rw,cpuset\n"
        "31 20 0:31 /box/7 /groups/time rw shared:9 - cgroup cgroup rw,cpu,cpuacct\n");
    EXPECT_THAT(controlGroups("cpu", root),
                testing::ElementsAre(root / "groups/time", root / "groups/time/job"));
    put("groups/time/job/cpu.cfs_period_us", "100000\n");
    put("groups/time/job/cpu.cfs_quota_us", "-1\n");
    EXPECT_EQ(processorCount(root), all);
    put("groups/time/job/cpu.cfs_quota_us", "100000\n");
    EXPECT_EQ(processorCount(root), 1U);
}

} // namespace
} // namespace lightcone
