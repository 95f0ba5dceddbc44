#include "engine/real/cluster/storage/storage.h"
#include "tests/engine/real/cluster/memory_filesystem.h"
#include "tests/engine/real/cluster/notebook.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::real::cluster {
namespace {

using test::line;
using test::linesOn;
using ::testing::ElementsAre;

/// Takes the line "summary" for a large compaction.
class SummarizingNotebook final : public node::Hosted<test::Notebook>
{
public:
    [[nodiscard]] bool isLargeCompaction(const node::Payload& write) const override
    {
        return std::get<0>(node::payloadAs<test::Notebook::Write>(write)).text == "summary";
    }
};

class LargeCompaction : public ::testing::Test
{
protected:
    LargeCompaction() { reopen(); }

    void reopen()
    {
        storage.reset();
        storage = Storage::open("data", protocol, {"library", NodeId(1)},
                                {16 << 10, 8 << 10, 24 << 10}, files)
                      .value();
        ASSERT_TRUE(storage->prepareSegment());
    }

    void commit(const std::vector<node::PayloadPtr>& records) const
    {
        ASSERT_TRUE(storage->commit(records));
    }

    const std::string longLine = std::string(500, 'x');
    SummarizingNotebook protocol;
    test::MemoryFilesystem files;
    std::unique_ptr<Storage> storage;
};

TEST_F(LargeCompaction, IsLeftOutOfTheLog)
{
    commit({line("one"), line("summary"), line("two")});
    commit({line("summary")});
    commit({line("three")});
    EXPECT_EQ(storage->durable(), 3U);
    reopen();
    EXPECT_THAT(linesOn(storage->disk()), ElementsAre("one", "two", "three"));
    EXPECT_FALSE(storage->notice());
}

TEST_F(LargeCompaction, BringsTheNextCheckpointForward)
{
    commit({line(longLine)});
    EXPECT_FALSE(storage->wantsCheckpoint());
    commit({line("summary")});
    ASSERT_TRUE(storage->wantsCheckpoint());
    const node::HostedDisk<test::Notebook> compacted(test::Lines{{"summary"}});
    ASSERT_TRUE(storage->writeCheckpoint(storage->beginCheckpoint().value(), compacted));
    ASSERT_TRUE(storage->prepareSegment());
    commit({line(longLine)});
    EXPECT_FALSE(storage->wantsCheckpoint());
    reopen();
    EXPECT_THAT(linesOn(storage->disk()), ElementsAre("summary", longLine));
}

} // namespace
} // namespace lightcone::real::cluster
