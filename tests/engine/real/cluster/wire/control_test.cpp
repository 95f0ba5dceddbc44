#include "engine/describe/described.h"
#include "engine/node/catalog.h"
#include "engine/node/protocol.h"
#include "engine/real/cluster/host/control_port.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <future>
#include <optional>
#include <thread>

namespace lightcone::real::cluster {
namespace {

using std::chrono::milliseconds;
using ::testing::HasSubstr;

/// A connection whose receiver can be slow.
class FakeConnection final : public Connection
{
public:
    RemoteIdentity who;
    std::vector<NodeMessage> words;
    std::size_t waiting = 0;
    bool takesAll = true;
    std::size_t maximum = std::size_t{64} << 20;
    std::optional<std::string> closed;

    [[nodiscard]] const RemoteIdentity& remote() const override { return who; }
    bool send(FrameKind kind, BytesView body) override
    {
        EXPECT_EQ(kind, FrameKind::Control);
        if (closed || waiting + body.size() > maximum) {
            return false;
        }
        if (!takesAll) {
            waiting += body.size();
        }
        auto word = readNodeMessage(body);
        EXPECT_TRUE(word) << word.error().text();
        words.push_back(std::move(*word));
        return true;
    }
    bool send(FrameKind kind, BytesView header, BytesView rest) override
    {
        return send(kind, Bytes(header) + Bytes(rest));
    }
    [[nodiscard]] std::size_t queued() const override { return waiting; }
    void close(std::string why) override { closed = std::move(why); }
    void wake() override { }

    template <class T>
    [[nodiscard]] std::vector<T> all() const
    {
        std::vector<T> found;
        for (const auto& word : words) {
            if (const auto* held = std::get_if<T>(&word)) {
                found.push_back(*held);
            }
        }
        return found;
    }

    [[nodiscard]] std::vector<Entry> entries() const
    {
        std::vector<Entry> found;
        for (const auto& reported : all<InputBatch>()) {
            auto read = entriesOf(reported.stretch);
            EXPECT_TRUE(read) << read.error().text();
            found.insert(found.end(), read->begin(), read->end());
        }
        return found;
    }
};

class FakeNode final : public ObservedNode
{
public:
    explicit FakeNode(InputLogLimits limits = {}, std::uint64_t incarnation = 4)
        : log(
              incarnation, [this] { return stand(); }, limits,
              [this] { return disk ? largeStateBytes + 1 : 0; })
    {
    }

    NodeSnapshot stand()
    {
        NodeSnapshot status;
        status.disk = disk ? disk : node::findProtocol("raft")->makeDisk();
        status.timers.resize(alarms);
        return status;
    }

    void happen(std::uint64_t count, std::size_t size = 10)
    {
        for (std::uint64_t i = 0; i < count; ++i) {
            log.append(LifeChanged{LifeChange::Paused, std::string(size, 'x')}, tick(), {});
        }
    }

    [[nodiscard]] const InputLog& inputLog() const override { return log; }
    HybridTime tick() override { return {++time, 0}; }
    [[nodiscard]] std::int64_t wallTime() const override { return 77; }
    [[nodiscard]] Bytes parameters() const override { return "parameters"; }
    [[nodiscard]] std::string configuration() const override { return R"({"protocol":"raft"})"; }
    [[nodiscard]] bool allowsFaults() const override { return faults; }
    Result<void> injectFault(const Fault& what, const std::string& by,
                             const std::string& line) override
    {
        if (std::holds_alternative<faults::network::SetDisk>(what)) {
            return fail("expected a node of this cluster");
        }
        disturbed.push_back(by + ": " + line);
        return {};
    }
    Result<void> submit(RequestId request, BytesView body, OnResponse done,
                        const RequestTimes&) override
    {
        if (body != "put") {
            return fail("the body is no request");
        }
        asked = request;
        answer = std::move(done);
        return {};
    }

    std::int64_t time = 0;
    std::size_t alarms = 0;
    std::shared_ptr<const node::Disk> disk; ///< a large one
    bool faults = true;
    std::vector<std::string> disturbed;
    RequestId asked{};
    OnResponse answer;
    InputLog log;
};

struct Visit
{
    std::shared_ptr<FakeConnection> connection = std::make_shared<FakeConnection>();
    ReceiverPtr receiver;

    Visit(ControlPort& port, Role role)
    {
        connection->who.role = role;
        connection->who.name = "ann";
        receiver = port.addConnection(connection);
    }

    void say(const ExplorerMessage& expected)
    {
        const auto heard = receiver->onFrame(FrameKind::Control, toBody(expected));
        EXPECT_TRUE(heard) << heard.error().text();
    }
};

TEST(ControlPort, SurvivesAConnectionThatClosesBeforeAnySend)
{
    const std::vector<ExplorerMessage> messages{Watch{WatchFrom::After, 1, 1},
                                                Inspect{1, Topic::State},
                                                Inspect{2, Topic::Configuration},
                                                Submit{3, {clientId(1), 1}, "put"},
                                                InjectFault{4, faults::network::HealAll{}, "heal"},
                                                ChangeRoster{5, {}}};
    for (std::size_t first = 0; first <= messages.size(); ++first) {
        for (std::size_t room = 0; room < 200; ++room) {
            FakeNode node;
            ControlPort port(node);
            Visit visit(port, Role::Operator);
            visit.connection->takesAll = false;
            visit.connection->maximum = room;
            for (auto i = first; i < messages.size(); ++i) {
                visit.say(messages[i]);
            }
            node.happen(3, 200);
            port.flush(milliseconds(1));
            port.flush(milliseconds(100));
            EXPECT_EQ(port.explorerCount(), visit.connection->closed ? 0U : 1U);
        }
    }
}

TEST(ControlPort, SendsTermsFirst)
{
    FakeNode node;
    ControlPort port(node);
    const Visit observer(port, Role::Observer);
    const Visit operates(port, Role::Operator);
    EXPECT_TRUE(observer.connection->words.empty()) << "the connection is not open yet";
    port.flush(milliseconds(1));
    ASSERT_EQ(observer.connection->words.size(), 1u);
    const auto terms = std::get<Terms>(observer.connection->words[0]);
    EXPECT_EQ(terms.parameters, "parameters");
    EXPECT_THAT(terms.whyNoFaults, HasSubstr("observer"));
    EXPECT_THAT(terms.whyNoRequests, HasSubstr("observer"));
    const auto operators = std::get<Terms>(operates.connection->words.at(0));
    EXPECT_EQ(operators.whyNoFaults, "");
    EXPECT_EQ(operators.whyNoRequests, "");
    EXPECT_EQ(port.explorerCount(), 2u);
}

TEST(ControlPort, RejectsPeersAndClients)
{
    EXPECT_EQ(ControlPort::whyRoleIsRejected(Role::Observer), "");
    EXPECT_EQ(ControlPort::whyRoleIsRejected(Role::Operator), "");
    EXPECT_THAT(ControlPort::whyRoleIsRejected(Role::Peer), HasSubstr("observers and operators"));
    EXPECT_NE(ControlPort::whyRoleIsRejected(Role::Client), "");
}

TEST(ControlPort, SubscriptionFromNowBeginsWithTheCurrentState)
{
    FakeNode node;
    ControlPort port(node);
    node.happen(5);
    Visit visit(port, Role::Observer);
    visit.say(Watch{WatchFrom::Now});
    node.happen(2);
    port.flush(milliseconds(1));
    const auto pieces = visit.connection->all<CheckpointPart>();
    ASSERT_EQ(pieces.size(), 1u);
    const auto checkpoint = describe::fromBytes<Checkpoint>(pieces[0].bytes);
    ASSERT_TRUE(checkpoint) << checkpoint.error().text();
    EXPECT_EQ(checkpoint->entry, 5u);
    const auto entries = visit.connection->entries();
    ASSERT_EQ(entries.size(), 2u);
    EXPECT_EQ(entries[0].number, 6u);
}

TEST(ControlPort, ContinuesAfterAnEntryWithoutAGap)
{
    FakeNode node;
    ControlPort port(node);
    node.happen(5);
    Visit visit(port, Role::Observer);
    visit.say(Watch{WatchFrom::After, 4, 3});
    port.flush(milliseconds(1));
    EXPECT_TRUE(visit.connection->all<InputsMissing>().empty());
    EXPECT_TRUE(visit.connection->all<CheckpointPart>().empty());
    ASSERT_EQ(visit.connection->entries().size(), 2u);
    EXPECT_EQ(visit.connection->entries()[0].number, 4u);
}

TEST(ControlPort, ReportsDroppedEntries)
{
    FakeNode node({1000, 100, 300});
    ControlPort port(node);
    node.happen(500);
    Visit visit(port, Role::Observer);
    visit.say(Watch{WatchFrom::After, 4, 3});
    port.flush(milliseconds(1));
    const auto missing = visit.connection->all<InputsMissing>();
    ASSERT_EQ(missing.size(), 1u);
    EXPECT_EQ(missing[0].entry, 4u);
    EXPECT_FALSE(missing[0].bornAgain);
    const auto checkpoint =
        describe::fromBytes<Checkpoint>(visit.connection->all<CheckpointPart>().at(0).bytes);
    EXPECT_EQ(missing[0].why,
              "entries 4 to " + std::to_string(checkpoint->entry) + " are no longer available");
    ASSERT_FALSE(visit.connection->entries().empty());
    EXPECT_EQ(visit.connection->entries()[0].number, checkpoint->entry + 1);
}

TEST(ControlPort, ReportsARestart)
{
    FakeNode node;
    ControlPort port(node);
    node.happen(3);
    Visit visit(port, Role::Observer);
    visit.say(Watch{WatchFrom::After, 3, 900});
    port.flush(milliseconds(1));
    ASSERT_EQ(visit.connection->all<InputsMissing>().size(), 1u);
    EXPECT_THAT(visit.connection->all<InputsMissing>()[0].why, HasSubstr("has restarted"));
    EXPECT_TRUE(visit.connection->all<InputsMissing>()[0].bornAgain);
    EXPECT_EQ(visit.connection->entries().at(0).number, 1u);
}

TEST(ControlPort, SplitsLargeCheckpoints)
{
    FakeNode node;
    node.alarms = 400'000;
    node.happen(1);
    ControlLimits limits;
    limits.window = maxControlFrameBytes;
    ControlPort port(node, limits);
    Visit visit(port, Role::Observer);
    visit.connection->takesAll = false;
    visit.say(Watch{WatchFrom::Now});
    EXPECT_LE(visit.connection->waiting, 2 * maxControlFrameBytes + 1000);
    EXPECT_FALSE(visit.connection->all<CheckpointPart>().back().last);
    node.happen(1);
    for (int i = 1; !visit.connection->all<CheckpointPart>().back().last; ++i) {
        ASSERT_LT(i, 100);
        EXPECT_TRUE(visit.connection->entries().empty()) << "entries come after the checkpoint";
        visit.connection->waiting = 0;
        visit.receiver->onDrained();
        port.flush(milliseconds(i));
    }
    visit.connection->waiting = 0;
    port.flush(milliseconds(200));
    Bytes whole;
    for (const auto& piece : visit.connection->all<CheckpointPart>()) {
        whole += piece.bytes;
    }
    const auto checkpoint = describe::fromBytes<Checkpoint>(whole);
    ASSERT_TRUE(checkpoint) << checkpoint.error().text();
    EXPECT_EQ(checkpoint->alarms.size(), 400'000u);
    EXPECT_EQ(visit.connection->entries().size(), 1u);
}

TEST(ControlPort, GoesOnWhileALargeStateIsEncoded)
{
    struct HeldDisk final : node::Disk
    {
        std::promise<void> release;
        std::shared_future<void> released = release.get_future();
        std::thread::id host = std::this_thread::get_id();

        [[nodiscard]] std::unique_ptr<Disk> clone() const override { return nullptr; }
        void apply(const node::Payload&) override { }
        [[nodiscard]] describe::Value describe() const override { return {}; }
        void encode(Bytes& out) const override
        {
            ASSERT_NE(std::this_thread::get_id(), host);
            released.wait();
            out += "data";
        }
    };
    const auto disk = std::make_shared<HeldDisk>();
    FakeNode node;
    node.disk = disk;
    node.happen(2);
    ControlPort port(node);
    Visit(port, Role::Observer).say(Watch{WatchFrom::Now}); // it leaves at once
    Visit visit(port, Role::Observer);
    visit.say(Watch{WatchFrom::Oldest});
    node.happen(1);
    port.flush(milliseconds(100));
    EXPECT_EQ(visit.connection->all<CheckpointPart>().size(), 1U) << "a sign of life";
    disk->release.set_value();
    while (visit.connection->entries().empty() && !visit.connection->closed) {
        std::this_thread::yield();
        port.flush(milliseconds(100));
    }
    const auto checkpoint =
        describe::fromBytes<Checkpoint>(visit.connection->all<CheckpointPart>().back().bytes)
            .value();
    EXPECT_EQ(checkpoint.disk, "data");
    EXPECT_EQ(checkpoint.entry, 2U) << "the present, without the past";
}

TEST(ControlPort, SendsAFewWatermarksWhileBusy)
{
    FakeNode node;
    ControlPort port(node);
    Visit visit(port, Role::Observer);
    visit.say(Watch{WatchFrom::Now});
    for (int now = 5; now <= 1000; now += 5) {
        node.happen(1);
        port.flush(milliseconds(now));
    }
    EXPECT_EQ(visit.connection->all<Watermark>().size(), 4u);
}

TEST(ControlPort, SendsWatermarksWhileIdle)
{
    FakeNode node;
    ControlPort port(node);
    Visit visit(port, Role::Observer);
    visit.say(Watch{WatchFrom::Now});
    port.flush(milliseconds(1));
    ASSERT_EQ(visit.connection->all<Watermark>().size(), 1u);
    port.flush(milliseconds(10));
    EXPECT_EQ(visit.connection->all<Watermark>().size(), 1u);
    port.flush(milliseconds(60));
    const auto watermarks = visit.connection->all<Watermark>();
    ASSERT_EQ(watermarks.size(), 2u);
    EXPECT_EQ(watermarks[1].wall, 77);
    node.happen(1);
    port.flush(milliseconds(70));
    EXPECT_GT(visit.connection->entries().at(0).time, watermarks[1].time);
}

TEST(ControlPort, DisconnectsAnExplorerThatReadsNothing)
{
    FakeNode node;
    ControlLimits limits;
    limits.window = 1000;
    limits.stallTimeout = milliseconds(100);
    ControlPort port(node, limits);
    Visit slow(port, Role::Observer);
    Visit quick(port, Role::Observer);
    slow.connection->takesAll = false;
    slow.say(Watch{WatchFrom::Now});
    quick.say(Watch{WatchFrom::Now});
    for (int i = 0; i < 50; ++i) {
        node.happen(10, 100);
        port.flush(milliseconds(10 * i));
    }
    ASSERT_TRUE(slow.connection->closed);
    EXPECT_THAT(*slow.connection->closed, HasSubstr("too slow"));
    EXPECT_LT(slow.connection->waiting, 100'000u) << "no more is queued than the window";
    EXPECT_FALSE(quick.connection->closed);
    EXPECT_EQ(quick.connection->entries().size(), 500u);
    EXPECT_EQ(port.explorerCount(), 1u);
}

TEST(ControlPort, LateExplorerIsNotDisconnected)
{
    FakeNode node;
    ControlPort port(node);
    port.flush(milliseconds(1));
    Visit late(port, Role::Observer);
    late.connection->takesAll = false;
    late.say(Watch{WatchFrom::Now});
    port.flush(milliseconds(1'000'000));
    EXPECT_FALSE(late.connection->closed);
    late.connection->waiting = 0;
    port.flush(milliseconds(1'020'000));
    EXPECT_FALSE(late.connection->closed);
    port.flush(milliseconds(1'020'020));
    EXPECT_FALSE(late.connection->closed);
}

TEST(ControlPort, DisconnectsAnExplorerThatFallsTooFarBehind)
{
    FakeNode node({1000, 100, 300});
    ControlLimits limits;
    limits.window = 500;
    ControlPort port(node, limits);
    Visit slow(port, Role::Observer);
    slow.connection->takesAll = false;
    slow.say(Watch{WatchFrom::Now});
    for (int i = 0; i < 50; ++i) {
        node.happen(10, 50);
        port.flush(milliseconds(i));
        slow.connection->waiting -= std::min<std::size_t>(slow.connection->waiting, 50);
    }
    ASSERT_TRUE(slow.connection->closed);
    EXPECT_THAT(*slow.connection->closed, HasSubstr("is no longer available, the oldest one is"));
}

TEST(ControlPort, ObserverCanOnlyWatch)
{
    FakeNode node;
    ControlPort port(node);
    Visit visit(port, Role::Observer);
    visit.say(InjectFault{8, faults::network::Crash{NodeId(1)}, "crash n1"});
    visit.say(Submit{9, {clientId(7), 1}, "put"});
    const auto denied = visit.connection->all<CommandRejected>();
    ASSERT_EQ(denied.size(), 2u);
    EXPECT_EQ(denied[0].id, 8u);
    EXPECT_THAT(denied[0].why, HasSubstr("operator's certificate"));
    EXPECT_EQ(denied[1].id, 9u);
    EXPECT_TRUE(node.disturbed.empty());
    EXPECT_FALSE(node.answer);
}

TEST(ControlPort, FaultsNeedTheConfigurationsPermission)
{
    FakeNode node;
    node.faults = false;
    ControlPort port(node);
    Visit visit(port, Role::Operator);
    visit.say(InjectFault{8, faults::network::Pause{NodeId(1)}, "pause n1"});
    EXPECT_THAT(visit.connection->all<CommandRejected>().at(0).why, HasSubstr("allow_faults"));
    node.faults = true;
    visit.say(InjectFault{9, faults::network::Pause{NodeId(1)}, "pause n1"});
    EXPECT_EQ(visit.connection->all<CommandAccepted>().at(0).id, 9u);
    EXPECT_THAT(node.disturbed, ::testing::ElementsAre("ann: pause n1"));
    visit.say(InjectFault{10, faults::network::SetDisk{}, "disk n9 full"});
    EXPECT_EQ(visit.connection->all<CommandRejected>().at(1).why,
              "expected a node of this cluster");
}

TEST(ControlPort, AnOperatorsRequestGetsEvenALateResponse)
{
    FakeNode node;
    std::optional<ControlPort> port(std::in_place, node);
    Visit visit(*port, Role::Operator);
    visit.say(Submit{3, {clientId(7), 1}, "put"});
    EXPECT_EQ(node.asked, (RequestId{clientId(7), 1}));
    node.answer(node::Answer::Refused, "no");
    const auto replied = visit.connection->all<RequestReply>();
    ASSERT_EQ(replied.size(), 1u);
    EXPECT_EQ(replied[0].id, 3u);
    EXPECT_EQ(replied[0].answer, node::Answer::Refused);
    visit.say(Submit{4, {clientId(7), 2}, "what"});
    visit.say(Submit{5, {NodeId(2), 2}, "put"});
    EXPECT_EQ(visit.connection->all<CommandRejected>().size(), 2u);
    visit.say(Submit{6, {clientId(7), 2}, "put"});
    visit.receiver->onClosed("gone");
    node.answer(node::Answer::Done, "");
    port.reset();
    EXPECT_EQ(visit.connection->all<RequestReply>().size(), 1u);
}

TEST(ControlPort, RespondsWithStateAndConfiguration)
{
    FakeNode node;
    node.happen(3);
    ControlPort port(node);
    Visit visit(port, Role::Observer);
    visit.say(Inspect{5, Topic::State});
    visit.say(Inspect{6, Topic::Configuration});
    EXPECT_EQ(visit.connection->all<CheckpointPart>().at(0).id, 5u);
    EXPECT_EQ(visit.connection->all<TextReply>().at(0).text, R"({"protocol":"raft"})");
    EXPECT_TRUE(visit.connection->all<InputBatch>().empty());
}

TEST(ControlPort, WatchesOnce)
{
    FakeNode node;
    ControlPort port(node);
    Visit visit(port, Role::Observer);
    visit.say(Watch{});
    EXPECT_FALSE(visit.receiver->onFrame(FrameKind::Control, toBody(ExplorerMessage(Watch{}))));
}

TEST(ControlPort, GarbageClosesOnlyItsConnection)
{
    FakeNode node;
    ControlPort port(node);
    const Visit visit(port, Role::Operator);
    const auto heard = visit.receiver->onFrame(FrameKind::Control, "\x09garbage");
    ASSERT_FALSE(heard);
    EXPECT_THAT(heard.error().message, HasSubstr("does not hold a message of an explorer"));
    EXPECT_FALSE(visit.receiver->onFrame(FrameKind::Message, ""));
}

TEST(ControlPort, SaysWhyItCloses)
{
    FakeNode node;
    ControlPort port(node);
    Visit visit(port, Role::Observer);
    visit.say(Watch{});
    node.happen(3);
    port.close("the node stops");
    EXPECT_EQ(visit.connection->entries().size(), 3u) << "what happened last is told first";
    EXPECT_EQ(visit.connection->closed, "the node stops");
}

TEST(ControlMessages, AreReadBackCompletelyOrRejected)
{
    const std::vector<NodeMessage> words{
        Terms{"p", "", "why"},    CheckpointPart{1, true, "b"}, InputsMissing{1, 2, true, "why"},
        InputBatch{{1, 0, ""}},   Watermark{{1, 2}, 3, 4},      TextReply{1, "text"},
        RequestReply{1, {}, "b"}, CommandAccepted{7},           CommandRejected{7, "why"},
    };
    for (const auto& word : words) {
        const auto body = toBody(word);
        const auto again = readNodeMessage(body);
        ASSERT_TRUE(again) << again.error().text();
        EXPECT_EQ(toBody(*again), body);
        for (std::size_t size = 0; size < body.size(); ++size) {
            EXPECT_FALSE(readNodeMessage(body.substr(0, size)));
        }
        EXPECT_FALSE(readNodeMessage(body + "x"));
    }
}

} // namespace
} // namespace lightcone::real::cluster
