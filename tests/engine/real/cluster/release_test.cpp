#include "engine/real/cluster/storage/log_format.h"
#include "engine/real/cluster/wire/link.h"
#include "tests/engine/real/cluster/loopback.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::real::cluster {

namespace {

/// What n1 of a Raft cluster of release 0.1.0 sent to n2 and wrote to its disk. It was elected,
/// executed "put price 42" and was killed. The log's trailing zeros are left out.
const std::filesystem::path recorded =
    LIGHTCONE_SOURCE_DIR "/tests/engine/real/cluster/release_0.1.0";

TEST(Release, ItsPeerIsToldThatItIsTooOld)
{
    auto link = LinkStateMachine::accepted({}, {});
    const auto stream = posixFilesystem().read(recorded / "peer-stream").value();
    for (const char byte : stream) {
        link.receiveBuffer().front() = byte;
        link.onBytesReceived({}, 1);
        ASSERT_FALSE(link.next());
        if (link.phase() != LinkStateMachine::Phase::Greeting) {
            break;
        }
    }
    const auto rejected = readRejected(link.toWrite().substr(frameHeadBytes)).value();
    EXPECT_EQ(rejected.code, Rejection::Version);
    EXPECT_THAT(rejected.reason, ::testing::HasSubstr("too old"));
}

TEST(Release, ItsDataDirectoryOpensWhole)
{
    const testing::TemporaryDirectory directory;
    for (const auto* name : {"checkpoint-0000000001", "log-0000000001"}) {
        std::filesystem::copy(recorded / name, directory.path);
    }
    std::filesystem::resize_file(directory.path / "log-0000000001", 1 << 20);
    const auto storage =
        Storage::open(directory.path, *node::findProtocol("raft"), {"raft", NodeId(1)});
    ASSERT_TRUE(storage) << storage.error().text();
    EXPECT_EQ((*storage)->incarnation(), 2U);
    EXPECT_THAT(describe::toText((*storage)->disk().describe()),
                ::testing::ContainsRegex("price.*42"));
}

TEST(Release, ItsSnapshotHasAllKeys)
{
    const auto file = posixFilesystem().read(recorded.parent_path() / "release_0.8.snapshot");
    EXPECT_EQ(decodeSnapshot(file.value()).value().entries,
              (std::map<std::string, std::string>{{"x", "3"}, {"y", "2"}}));
}

} // namespace

} // namespace lightcone::real::cluster
