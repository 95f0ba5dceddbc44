#include "engine/real/cluster/transport/gatekeepers.h"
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

TEST(Release, ItsGreetingAndMessagesAreUnderstood)
{
    const auto& raft = *node::findProtocol("raft");
    NodeIdentity identity;
    identity.cluster = identity.protocol = "raft";
    identity.clusterId = "drawn later";
    identity.shapes = exchangedShapes(raft.card());
    identity.self = NodeId(2);
    auto link = LinkStateMachine::accepted({}, {});
    std::string heard;
    const auto stream = posixFilesystem().read(recorded / "peer-stream").value();
    for (const char byte : stream) {
        link.receiveBuffer().front() = byte;
        link.onBytesReceived({}, 1);
        const auto event = link.next();
        if (!event) {
            continue;
        }
        if (const auto* greeting = std::get_if<HelloReceived>(&*event)) {
            EXPECT_FALSE(identity.mismatch(greeting->hello));
            link.welcome({}, identity.welcome());
            continue;
        }
        const auto body = std::get<FrameReceived>(*event).frame.body;
        const auto message = readMessage(body).value();
        const auto payload = raft.payload(node::PayloadRole::Message, message.rest).value();
        Bytes again;
        append(message.header, again);
        payload->encode(again);
        EXPECT_EQ(again, body);
        heard += describe::toText(payload->describe());
    }
    EXPECT_EQ(link.version(), 1U);
    EXPECT_THAT(heard, ::testing::ContainsRegex("RequestVote.*AppendEntries.*price.*42"));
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

} // namespace

} // namespace lightcone::real::cluster
