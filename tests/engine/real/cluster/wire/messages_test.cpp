#include "engine/describe/described.h"
#include "engine/describe/text.h"
#include "engine/node/catalog.h"
#include "engine/real/cluster/wire/messages.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <iterator>
#include <map>
#include <memory>
#include <string>

namespace lightcone::real::cluster {
namespace {

using ::testing::HasSubstr;

Hello someHello()
{
    return {1,         1, Purpose::Control, "lightcone 0.1.0", "demo", "raft", 0x1234567890, {},
            NodeId(3), 7, "secret"};
}

TEST(Messages, GreetingsComeBack)
{
    const auto hello = readHello(toBody(someHello()));
    ASSERT_TRUE(hello);
    EXPECT_EQ(describe::toBytes(*hello), describe::toBytes(someHello()));

    Welcome welcome;
    welcome.members = {{NodeId(1), "n1", "127.0.0.1:7101", "127.0.0.1:7201", true},
                       {NodeId(2), "n2", "[::1]:7102", "", false}};
    const auto back = readWelcome(toBody(welcome));
    ASSERT_TRUE(back);
    EXPECT_EQ(back->members, welcome.members);

    const auto rejected = readRejected(toBody(Rejected{Rejection::Token, "why"}));
    ASSERT_TRUE(rejected);
    EXPECT_EQ(rejected->code, Rejection::Token);
    EXPECT_EQ(rejected->reason, "why");
}

TEST(Messages, HelloOfANewerBuildIsReadable)
{
    EXPECT_TRUE(readHello(toBody(someHello()) + "more than this build knows"));
    Welcome welcome;
    EXPECT_TRUE(readWelcome(toBody(welcome) + "more"));
}

TEST(Messages, TheLastMembersOfAGreetingAreOptional)
{
    auto hello = someHello();
    EXPECT_TRUE(readHello(toBody(hello))->belongs == SenderIdentity{});
    hello.belongs = {"cluster", "folder", 5, 6, 7};
    EXPECT_TRUE(readHello(toBody(hello))->belongs == hello.belongs);
    const Welcome welcome{.belongs = {"cluster"},
                          .roundTrip = std::chrono::milliseconds(250),
                          .presence = {false, true},
                          .tokenFile = "/data/operator-token"};
    auto body = toBody(welcome);
    EXPECT_EQ(readWelcome(body)->tokenFile, welcome.tokenFile);
    body.resize(body.size() - describe::toBytes(welcome.tokenFile).size());
    EXPECT_EQ(readWelcome(body)->tokenFile, "");
    EXPECT_TRUE(readWelcome(body)->presence == welcome.presence);
    body.resize(body.size() - describe::toBytes(welcome.presence).size());
    EXPECT_TRUE(readWelcome(body)->presence == PeerStatus{});
    EXPECT_EQ(readWelcome(body)->roundTrip, welcome.roundTrip);
    EXPECT_EQ(readWelcome(body)->belongs.clusterId, "cluster");
}

/// A file that was written by hand from the documentation, not by this code.
Bytes corpus(const std::string& name)
{
    std::ifstream in(LIGHTCONE_SOURCE_DIR "/tests/fuzz/corpus/messages/" + name, std::ios::binary);
    return {std::istreambuf_iterator<char>(in), {}};
}

TEST(Messages, BytesAreAsDocumented)
{
    const auto hello = readHello(corpus("hello"));
    ASSERT_TRUE(hello);
    EXPECT_EQ(hello->cluster, "demo");
    EXPECT_EQ(hello->shapes, 0x1234u);
    EXPECT_EQ(hello->from, NodeId(2));
    EXPECT_EQ(hello->incarnation, 3u);
    EXPECT_EQ(toBody(*hello), corpus("hello"));
    const auto welcome = readWelcome(corpus("welcome"));
    ASSERT_TRUE(welcome);
    ASSERT_EQ(welcome->members.size(), 2u);
    EXPECT_EQ(welcome->members[1].peer, "[::1]:7102");
    EXPECT_THAT(toBody(*welcome), ::testing::StartsWith(corpus("welcome")));
    const auto bytes = corpus("message");
    const auto message = readMessage(bytes);
    ASSERT_TRUE(message);
    EXPECT_EQ(message->header.time, (HybridTime{1'700'000'000'000'000'000, 4}));
    const auto asked = corpus("request");
    const auto request = readRequest(asked);
    ASSERT_TRUE(request);
    EXPECT_EQ(request->header.request, (RequestId{clientId(1), 5}));
    const auto& raft = *node::findProtocol("raft");
    const auto put = raft.payload(node::PayloadRole::Request, request->rest);
    ASSERT_TRUE(put);
    EXPECT_EQ(describe::brief((*put)->describe()), "put x=1");
    const auto redirected = corpus("redirect");
    EXPECT_EQ(readReply(redirected)->header.answer, node::Answer::Redirected);
}

TEST(Messages, TruncatedGreetingIsAnError)
{
    const auto body = toBody(someHello());
    for (std::size_t size = 0; size < body.size(); ++size) {
        const auto cut = readHello(body.substr(0, size));
        ASSERT_FALSE(cut) << size;
        EXPECT_THAT(cut.error().message, HasSubstr("expected a Hello"));
    }
}

TEST(Messages, HelloFitsIntoTheFirstFrame)
{
    auto hello = someHello();
    hello.cluster = hello.token = std::string(200, 'x');
    EXPECT_LT(toBody(hello).size(), 1000u);
}

TEST(Messages, AHelloHasAnAncestryIfThatFits)
{
    auto hello = someHello();
    hello.purpose = Purpose::Peer;
    hello.belongs.folder = "f";
    hello.origin = Origin{7};
    const auto without = toBody(hello);
    EXPECT_EQ(readHello(without).value().ancestry, "");
    hello.ancestry = std::string(300, 'a');
    EXPECT_TRUE(toBody(hello).starts_with(without));
    EXPECT_EQ(readHello(toBody(hello)).value().ancestry, hello.ancestry);
    hello.cluster = std::string(800, 'x');
    EXPECT_LT(toBody(hello).size(), 1000u);
    EXPECT_EQ(readHello(toBody(hello)).value().origin, hello.origin);
}

TEST(Messages, HeadersAreFollowedByBodies)
{
    Bytes bytes;
    append(MessageHeader{300, 2, {1'700'000'000'000'000'000, 5}}, bytes);
    bytes += "body";
    const auto message = readMessage(bytes);
    ASSERT_TRUE(message);
    EXPECT_EQ(message->header.step, 300u);
    EXPECT_EQ(message->header.index, 2u);
    EXPECT_EQ(message->header.time, (HybridTime{1'700'000'000'000'000'000, 5}));
    EXPECT_EQ(message->rest, "body");

    bytes.clear();
    append(ReplyHeader{{clientId(4), 9}, node::Answer::Redirected, "127.0.0.1:1"}, bytes);
    bytes += "to";
    const auto reply = readReply(bytes);
    ASSERT_TRUE(reply);
    EXPECT_EQ(reply->header.request, (RequestId{clientId(4), 9}));
    EXPECT_EQ(reply->header.address, "127.0.0.1:1");
    EXPECT_EQ(reply->rest, "to");
    EXPECT_FALSE(readMessage(""));
    EXPECT_FALSE(readReply("\x01"));
}

TEST(Messages, CarryADeadlineOnlyIfItIsKnown)
{
    for (const auto timeLeft : {Duration::zero(), Duration(5000)}) {
        Bytes bytes;
        auto kind = append(MessageHeader{300, 2, {}, timeLeft}, bytes);
        EXPECT_EQ(kind == FrameKind::Message, timeLeft == Duration::zero());
        EXPECT_EQ(readMessage(bytes, kind).value().header.timeLeft, timeLeft);
        EXPECT_EQ(readMessage(bytes, kind).value().rest, "");
        bytes.clear();
        kind = append(RequestHeader{{clientId(1), 1}, timeLeft}, bytes);
        EXPECT_EQ(kind == FrameKind::Request, timeLeft == Duration::zero());
        EXPECT_EQ(readRequest(bytes, kind).value().header.timeLeft, timeLeft);
        bytes.pop_back();
        EXPECT_FALSE(readRequest(bytes, kind));
    }
}

TEST(Messages, ARequestIsAClients)
{
    const auto read = [](RequestId id) {
        Bytes bytes;
        append(RequestHeader{id}, bytes);
        return readRequest(bytes).has_value();
    };
    EXPECT_TRUE(read({clientId(0), 1}));
    EXPECT_FALSE(read({NodeId(1), 1}));
    EXPECT_FALSE(read({NodeId(), 1}));
    EXPECT_FALSE(read({clientId(0), 0}));
}

/// The same type without its last member.
describe::ShapePtr withoutLastMember(const describe::Shape& shape)
{
    auto changed = std::make_shared<describe::Shape>(shape);
    changed->fields.pop_back();
    return changed;
}

TEST(Messages, PeersAndClientsCompareOnlyWhatTheyExchange)
{
    const auto& card = node::findProtocol("raft")->card();
    auto other = card;
    other.state = withoutLastMember(*card.state);
    other.write = withoutLastMember(*card.write);
    other.behaviour = card.behaviour + 1;
    EXPECT_EQ(messageShapes(card), messageShapes(other));
    for (const auto member : {&node::Card::message, &node::Card::request, &node::Card::reply}) {
        other = card;
        other.*member = withoutLastMember(*(card.*member));
        EXPECT_NE(messageShapes(card), messageShapes(other));
    }
}

TEST(Messages, ExplorersCompareStateWritesAndBehaviourToo)
{
    const auto& card = node::findProtocol("raft")->card();
    for (const auto member : {&node::Card::state, &node::Card::message, &node::Card::request,
                              &node::Card::reply, &node::Card::write}) {
        auto other = card;
        other.*member = withoutLastMember(*(card.*member));
        EXPECT_NE(watchedShapes(card), watchedShapes(other));
    }
    auto other = card;
    ++other.behaviour;
    EXPECT_NE(watchedShapes(card), watchedShapes(other));
    other = card;
    other.parameters.pop_back();
    EXPECT_NE(watchedShapes(card), watchedShapes(other));
}

// If a number changes here, that protocol can no longer be upgraded node by node.
TEST(Messages, KeepTheirTypes)
{
    const std::map<std::string, std::uint64_t> recorded{
        {"load_balancer", 0xF48D7352239E9FE6ULL},
        {"partitioning", 0x81158AF0A73D97AEULL},
        {"paxos", 0x26F87225B1C34B6BULL},
        {"raft", 0xACEECDE8AAF40238ULL},
        {"replication", 0x4127F99AB8C469D3ULL},
        {"saga", 0x46AC72DCA4D87A3BULL},
        {"two_phase_commit", 0x850BC3F72795F2ACULL},
    };
    for (const auto& [protocol, shapes] : recorded) {
        const auto* found = node::findProtocol(protocol);
        ASSERT_NE(found, nullptr) << protocol;
        EXPECT_EQ(messageShapes(found->card()), shapes) << protocol;
    }
}

} // namespace
} // namespace lightcone::real::cluster
