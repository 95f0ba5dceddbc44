#include "engine/describe/described.h"
#include "engine/real/cluster/clocks.h"
#include "engine/real/cluster/host/host.h"
#include "engine/real/cluster/host/status_sources.h"
#include "tests/engine/real/cluster/gate.h"
#include "tests/engine/real/cluster/loopback.h"
#include "tests/engine/real/cluster/puppet.h"

#include <boost/asio/io_context.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>

/// A single node: messages are delivered by hand, and its own messages are recorded.
namespace lightcone::real::cluster {
namespace {

using namespace std::chrono_literals;
using test::puppet::Puppet;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

const NodeId self(1);
const NodeId n2(2);
const NodeId n3(3);

/// Sent messages, as "2: text", with their headers.
class Notes final : public MessageSender
{
public:
    bool send(NodeId to, const MessageHeader& header, const node::PayloadPtr& message) override
    {
        if (full) {
            return false;
        }
        const auto text = std::visit([](const auto& each) { return each.text; },
                                     node::payloadAs<Puppet::Message>(*message));
        sentTexts.push_back(std::to_string(to.value) + ": " + text);
        headers.push_back(header);
        return true;
    }

    void confirmWrites(NodeId to) override { confirmed.push_back(to); }

    std::vector<NodeId> confirmed;
    std::vector<std::string> sentTexts;
    std::vector<MessageHeader> headers;
    bool full = false;
};

class Answers final : public Requester
{
public:
    void onAnswer(RequestId, node::Answer answer, const node::PayloadPtr& body) override
    {
        heard.push_back(describe::nameOf(answer) + " " + describe::brief(body->describe()));
        onHeard();
    }
    std::function<void()> onHeard = [] { };
    std::vector<std::string> heard;
};

class HostTest : public ::testing::Test
{
public:
    HostTest() { boot(); }
    ~HostTest() override { disk.open(); }
    HostTest(const HostTest&) = delete;
    HostTest& operator=(const HostTest&) = delete;

protected:
    /// By default a thread commits, because tests stop the disk.
    void boot(Duration quick = {})
    {
        StorageLimits limits;
        limits.segmentBytes = limits.firstSegmentBytes = 64 << 10;
        host.reset();
        auto storage = Storage::open((directory.path / "n1").string(), test::puppet::protocol(),
                                     {"test", self}, limits, disk)
                           .value();
        host = std::make_unique<Host>(
            io.get_executor(), HostPlan{&test::puppet::protocol(), setup, self, 7, {}, quick},
            std::move(storage), notes, Log());
        host->onFailed = [this](const Error& error) { failure = error.message; };
        host->start();
    }

    void ask(const std::string& script, std::uint32_t client = 0, const RequestTimes& times = {})
    {
        Bytes body;
        node::makePayload(Puppet::Request(test::puppet::Do{script}))->encode(body);
        ASSERT_TRUE(host->handleRequest({clientId(client), ++sequence}, body, answers, times));
    }

    void tell(NodeId from, const std::string& text, HybridTime time = {})
    {
        Bytes body;
        node::makePayload(Puppet::Message(test::puppet::Said{text}))->encode(body);
        ASSERT_TRUE(host->deliver(from, 4, {++step, 0, time}, body));
    }

    bool until(const std::function<bool()>& holds) { return testing::runUntil(io, holds); }

    /// Runs everything that is ready, and waits long enough to see unwanted effects.
    void rest(std::chrono::milliseconds time = 30ms)
    {
        testing::runUntil(io, [] { return false; }, time);
    }

    [[nodiscard]] const Puppet& puppet() const { return node::machineOf<Puppet>(host->node()); }

    /// The input log, one word for each entry.
    [[nodiscard]] std::vector<std::string> log() const
    {
        std::vector<std::string> out;
        const auto& feed = host->inputLog();
        for (const auto& entry :
             entriesOf(feed.read(feed.oldest(), std::size_t{1} << 20)).value()) {
            out.push_back(std::visit(
                [](const auto& what) {
                    return describe::typeName<std::remove_cvref_t<decltype(what)>>();
                },
                entry.what));
        }
        return out;
    }

    Result<void> injectFault(const Fault& what) { return host->injectFault(what, "me", "line"); }

    boost::asio::io_context io;
    testing::TemporaryDirectory directory;
    test::Gate disk;
    node::SetupPtr setup = testing::setupOf(test::puppet::protocol(), {});
    Notes notes;
    std::shared_ptr<Answers> answers = std::make_shared<Answers>();
    std::string failure;
    std::uint32_t sequence = 0;
    std::uint64_t step = 0;
    std::unique_ptr<Host> host;
};

TEST_F(HostTest, RefusesARequestThatNoMessageCouldPassOn)
{
    ask(std::string((std::size_t{32} << 20) - 100, 'x'));
    EXPECT_THAT(answers->heard, ElementsAre(HasSubstr("the request has 33554337")));
    EXPECT_THAT(log(), ElementsAre("Booted", "RequestDeclined"));
    const auto entry = entriesOf(host->inputLog().read(2, 1)).value().at(0);
    const auto& body = std::get<RequestDeclined>(entry.what).request.input.body;
    EXPECT_LT(body.size(), 100U);
    EXPECT_TRUE(test::puppet::protocol().payload(node::PayloadRole::Request, BytesView(body)));
}

TEST_F(HostTest, ShedsWithoutAStepOrAReplyAndReportsIt)
{
    ask("reply expired", 1, {.timeLeft = 1s, .age = 2s, .waited = 2s});
    EXPECT_FALSE(host->isOverloaded());
    ask("reply late", 2, {.timeLeft = 5s, .queueDelay = 1s});
    NodeStatus status;
    addHostStatus(*host, status);
    EXPECT_THAT(answers->heard, IsEmpty());
    EXPECT_THAT(log(), ElementsAre("Booted", "RequestDeclined", "RequestDeclined"));
    EXPECT_THAT(metricsText(status, ""), HasSubstr("lightcone_requests_shed_total 2\n"));
    EXPECT_THAT(metricsText(status, ""), HasSubstr("name=\"overloaded\""));
}

TEST_F(HostTest, AFullDiskDoesNotRefuseTheRetryOfStartedWork)
{
    disk.shut();
    ask("write x; reply done", 1, {.timeLeft = 10h});
    host->setPeerReport(n2, {.diskFull = true});
    --sequence;
    ask("write x; reply done", 1, {.timeLeft = 10h});
    EXPECT_THAT(answers->heard, IsEmpty());
    ask("write y; reply done", 2, {.timeLeft = 10h});
    EXPECT_THAT(answers->heard, ElementsAre(HasSubstr("no disk space")));
    disk.open();
    ASSERT_TRUE(until([&] { return answers->heard.size() == 2; }));
    EXPECT_THAT(answers->heard.back(), HasSubstr("done"));
}

TEST_F(HostTest, AdmitsABurstAtOnceEvenIfAPeersQueueIsFull)
{
    notes.full = true;
    for (std::uint32_t client = 0; client < 300; ++client) {
        ask("say 2 x; write x; reply done", client, {.timeLeft = 10h});
    }
    EXPECT_EQ(std::ranges::count(log(), "TimedRequest"), 300);
    EXPECT_TRUE(until([&] { return answers->heard.size() == 300; }));
    EXPECT_EQ(host->pendingRequests(), 0U);
}

TEST_F(HostTest, MessagesWaitForTheDisk)
{
    disk.shut();
    ask("say 2 before; write x; say 2 after; reply done");
    ask("say 3 later; reply too");
    rest();
    // Messages from before the write wait too, because a step is atomic. So do messages of later
    // steps.
    EXPECT_THAT(notes.sentTexts, IsEmpty());
    EXPECT_THAT(answers->heard, IsEmpty());
    disk.open();
    ASSERT_TRUE(until([&] { return answers->heard.size() == 2; }));
    EXPECT_THAT(notes.sentTexts, ElementsAre("2: before", "2: after", "3: later"));
    EXPECT_THAT(log(), ElementsAre("Booted", "RequestReceived", "RequestReceived", "WritesSynced"));
}

TEST_F(HostTest, TheWitnessComesBeforeAReply)
{
    boot(1h);
    answers->onHeard = [this] {
        EXPECT_GE(disk.witnessed((directory.path / "n1").string()), host->report().durable);
    };
    for (std::size_t count = 1; count <= 5; ++count) {
        ask("write x; reply done");
        ASSERT_TRUE(until([&] { return answers->heard.size() == count; }));
    }
}

TEST_F(HostTest, MessagesWithoutWritesLeaveAtOnce)
{
    disk.shut();
    ask("say 2 now; reply now");
    EXPECT_THAT(notes.sentTexts, ElementsAre("2: now"));
    EXPECT_EQ(answers->heard.size(), 1u);
}

TEST_F(HostTest, AtOnceMessagesDoNotWait)
{
    disk.shut();
    ask("write x; say 2 later; urge 3 now; answer now; reply later");
    EXPECT_THAT(notes.sentTexts, ElementsAre("3: now"));
    EXPECT_EQ(answers->heard.size(), 1U);
    disk.open();
    ASSERT_TRUE(until([&] { return answers->heard.size() == 2; }));
    EXPECT_THAT(notes.sentTexts, ElementsAre("3: now", "2: later"));
}

TEST_F(HostTest, APeerThatHeardOfAWriteEarlyLearnsThatItIsDurableBeforeAClient)
{
    disk.shut();
    ask("write x; say 2 later; urge 3 now; reply later");
    EXPECT_THAT(notes.confirmed, IsEmpty());
    answers->onHeard = [&] { EXPECT_THAT(notes.confirmed, ElementsAre(n3)); };
    disk.open();
    ASSERT_TRUE(until([&] { return answers->heard.size() == 1; }));
    ask("write y; reply later");
    ASSERT_TRUE(until([&] { return answers->heard.size() == 2; }));
}

TEST_F(HostTest, MessagesDoNotWaitForLazyWrites)
{
    disk.shut();
    ask("lazy x; say 2 now");
    EXPECT_THAT(notes.sentTexts, ElementsAre("2: now"));
    disk.open();
    EXPECT_TRUE(until([&] { return log().back() == "WritesSynced"; }));
}

TEST_F(HostTest, StepsContinueDuringASync)
{
    disk.shut();
    ask("write 0; reply 0");
    ASSERT_TRUE(until([&] { return disk.logSyncs() > 0; }));
    const auto before = disk.logSyncs();
    for (int i = 1; i <= 100; ++i) {
        ask("write x; reply x");
    }
    disk.open();
    ASSERT_TRUE(until([&] { return answers->heard.size() == 101; }));
    EXPECT_LE(disk.logSyncs(), before + 3);
}

TEST_F(HostTest, FailingDiskStopsTheNode)
{
    disk.failSyncs();
    ask("write x; say 2 never; reply never");
    ASSERT_TRUE(until([&] { return !failure.empty(); }));
    EXPECT_THAT(failure, HasSubstr("refused"));
    ask("say 2 nothing any more; reply no");
    rest();
    EXPECT_THAT(notes.sentTexts, IsEmpty());
    EXPECT_THAT(answers->heard, IsEmpty());
    EXPECT_EQ(log().back(), "LifeChanged");
}

TEST_F(HostTest, WritesSurviveARestart)
{
    ask("write a; write b; reply ok");
    ASSERT_TRUE(until([&] { return answers->heard.size() == 1; }));
    EXPECT_EQ(host->incarnation(), 1u);
    boot();
    EXPECT_EQ(host->incarnation(), 2u);
    EXPECT_THAT(puppet().heard, ElementsAre("started with 2"));
}

TEST_F(HostTest, MessagesAreNamedByStepAndIndex)
{
    ask("say 2 a; say 3 b");
    tell(n2, "echo");
    ASSERT_EQ(notes.headers.size(), 3u);
    EXPECT_EQ(notes.headers[0].step, 2u); // the first entry is the boot
    EXPECT_EQ(notes.headers[0].index, 0u);
    EXPECT_EQ(notes.headers[1].index, 1u);
    EXPECT_EQ(notes.headers[2].step, 3u);
    EXPECT_GE(notes.headers[2].time, notes.headers[0].time);
}

TEST_F(HostTest, HybridTimeIsLaterThanReceivedTimes)
{
    const HybridTime future{wallNow() + std::chrono::nanoseconds(1h).count(), 3};
    tell(n2, "echo", future);
    ASSERT_EQ(notes.headers.size(), 1u);
    EXPECT_GT(notes.headers[0].time, future);
    EXPECT_GT(host->tick(), notes.headers[0].time);
}

TEST_F(HostTest, ForwardsEveryKindOfAnswer)
{
    ask("reply fine");
    ask("redirect 2");
    ask("refuse \"no\"");
    ASSERT_EQ(answers->heard.size(), 3u);
    EXPECT_THAT(answers->heard[0], HasSubstr("done"));
    EXPECT_THAT(answers->heard[1], HasSubstr("redirected"));
    EXPECT_THAT(answers->heard[2], HasSubstr("refused"));
    // The reply waits for the write, and its client goes meanwhile.
    ask("write a; reply to nobody");
    answers = std::make_shared<Answers>();
    ask("write b; reply fine", 1);
    ASSERT_TRUE(until([&] { return !answers->heard.empty(); }));
    EXPECT_THAT(answers->heard, ElementsAre(HasSubstr("fine")));
}

TEST_F(HostTest, RejectsInvalidMessagesAndRequests)
{
    const auto message = host->deliver(n2, 1, {1, 0, {}}, "\xFF\xFF");
    ASSERT_FALSE(message);
    EXPECT_THAT(message.error().message, HasSubstr("expected a message of puppet"));
    const auto request = host->handleRequest({clientId(1), 1}, "\x09", answers);
    ASSERT_FALSE(request);
    EXPECT_THAT(request.error().message, HasSubstr("expected a request of puppet"));
    EXPECT_THAT(log(), ElementsAre("Booted"));
}

TEST_F(HostTest, ArmedTimersFireInOrder)
{
    ask("arm 30; arm 10; arm 20");
    ASSERT_TRUE(until([&] { return puppet().heard.size() == 4; }));
    EXPECT_THAT(puppet().heard, ElementsAre("started with 0", "timer 10", "timer 20", "timer 30"));
}

TEST_F(HostTest, BusyTimerDoesNotBlockOthers)
{
    ask("arm 99");
    ASSERT_TRUE(until([&] { return puppet().heard.size() > 5; }));
    tell(n2, "I am heard");
    EXPECT_EQ(puppet().heard.back(), "n2: I am heard");
}

TEST_F(HostTest, MessageToItselfArrivesAfterTheStep)
{
    ask("say 1 to myself; write x");
    EXPECT_THAT(puppet().heard, ElementsAre("started with 0"));
    ASSERT_TRUE(until([&] { return puppet().heard.size() == 2; }));
    EXPECT_EQ(puppet().heard.back(), "n1: to myself");
    EXPECT_THAT(notes.sentTexts, IsEmpty());
}

TEST_F(HostTest, UndeliverableMessageIsRecordedAsDropped)
{
    notes.full = true;
    ask("say 2 lost; arm 500");
    EXPECT_THAT(log(), ElementsAre("Booted", "RequestReceived", "MessageDropped"));
    // The log is notified after the step, so a checkpoint contains the step's timer.
    EXPECT_EQ(host->inputLog().state().encode().alarms.size(), 1u);
}

TEST_F(HostTest, PauseDelaysAllInput)
{
    int resumed = 0;
    host->onResumed = [&] { ++resumed; };
    ask("arm 10; write x; say 2 synced");
    disk.shut();
    ASSERT_TRUE(injectFault(faults::network::Pause{self}));
    EXPECT_TRUE(host->paused());
    std::vector<std::string> answered;
    Bytes body;
    node::makePayload(Puppet::Request(test::puppet::Do{"reply waited"}))->encode(body);
    ASSERT_TRUE(host->submitOrQueue(
        {clientId(9), 1}, body, [&](node::Answer, Bytes) { answered.emplace_back("answered"); }));
    disk.open();
    rest(40ms);
    EXPECT_THAT(puppet().heard, ElementsAre("started with 0"));
    EXPECT_THAT(notes.sentTexts, IsEmpty());
    EXPECT_FALSE(injectFault(faults::network::Pause{self}));
    ASSERT_TRUE(injectFault(faults::network::Resume{self}));
    EXPECT_FALSE(injectFault(faults::network::Resume{self}));
    EXPECT_EQ(resumed, 1);
    ASSERT_TRUE(until([&] {
        return answered.size() == 1 && puppet().heard.size() == 2 && notes.sentTexts.size() == 1;
    }));
}

TEST_F(HostTest, UnansweredRequestsDoNotBlockOthers)
{
    Bytes silent;
    node::makePayload(Puppet::Request(test::puppet::Do{"note nothing"}))->encode(silent);
    int answers = 0;
    const auto count = [&](node::Answer, Bytes) { ++answers; };
    for (std::uint32_t i = 1; i <= 5000; ++i) {
        ASSERT_TRUE(host->submitOrQueue({clientId(8), i}, silent, count));
    }
    Bytes body;
    node::makePayload(Puppet::Request(test::puppet::Do{"reply here"}))->encode(body);
    ASSERT_TRUE(host->submitOrQueue({clientId(9), 1}, body, count));
    EXPECT_EQ(answers, 1);
}

TEST_F(HostTest, RulesDropDelayHoldAndDuplicateByType)
{
    ASSERT_TRUE(injectFault(faults::network::AddRule{
        {faults::network::RuleAction::Hold, "Shouted", {}, n2, 1, {}, 0}, "h"}));
    ASSERT_TRUE(injectFault(faults::network::AddRule{
        {faults::network::RuleAction::Delay, "Said", {}, n2, 1, 20ms, 1}, "d"}));
    ASSERT_TRUE(injectFault(faults::network::AddRule{
        {faults::network::RuleAction::Drop, "Said", {}, n3, 1, {}, 1}, "x"}));
    ASSERT_TRUE(injectFault(faults::network::AddRule{
        {faults::network::RuleAction::Duplicate, "Said", {}, n3, 1, {}, 1}, "t"}));
    ask("shout 2 held; say 2 late; say 2 next; say 3 dropped; say 3 twice; say 3 once");
    EXPECT_THAT(notes.sentTexts, ElementsAre("2: next", "3: twice", "3: twice", "3: once"));
    EXPECT_EQ(log().back(), "MessageDropped");
    ASSERT_TRUE(until([&] { return notes.sentTexts.size() == 5; }));
    EXPECT_EQ(notes.sentTexts.back(), "2: late");
    ASSERT_TRUE(injectFault(faults::network::ClearRules{}));
    EXPECT_EQ(notes.sentTexts.back(), "2: held");
}

TEST_F(HostTest, ASlowLinkKeepsItsOrder)
{
    ASSERT_TRUE(injectFault(AdjustLink{self, n2, false, 5ms, 20ms, 0}));
    std::vector<std::string> expected;
    for (int i = 0; i < 30; ++i) {
        ask("say 2 " + std::to_string(i));
        expected.push_back("2: " + std::to_string(i));
    }
    EXPECT_THAT(notes.sentTexts, IsEmpty());
    ASSERT_TRUE(until([&] { return notes.sentTexts.size() == 30; }));
    EXPECT_EQ(notes.sentTexts, expected);
}

TEST_F(HostTest, ASlowLinkDuplicatesToo)
{
    ASSERT_TRUE(injectFault(AdjustLink{self, n2, false, 5ms, {}, 0}));
    ASSERT_TRUE(injectFault(faults::network::AddRule{{faults::network::RuleAction::Duplicate}}));
    ask("say 2 twice");
    EXPECT_TRUE(until([&] { return notes.sentTexts.size() == 2; }));
}

TEST_F(HostTest, CutDropsMessagesInBothDirections)
{
    ASSERT_TRUE(injectFault(faults::network::Cut{self, n2}));
    ask("say 2 lost; say 3 heard");
    tell(n2, "not heard");
    tell(n3, "heard");
    EXPECT_THAT(notes.sentTexts, ElementsAre("3: heard"));
    EXPECT_THAT(puppet().heard, ElementsAre("started with 0", "n3: heard"));
    EXPECT_THAT(log(),
                ElementsAre("Booted", "FaultInjected", "RequestReceived", "MessageDropped",
                            "MessageDropped", "MessageDelivered"));
    ASSERT_TRUE(injectFault(faults::network::HealAll{}));
    tell(n2, "again");
    EXPECT_EQ(puppet().heard.back(), "n2: again");
}

TEST_F(HostTest, EndingAPartitionLeavesOtherCuts)
{
    ASSERT_TRUE(host->injectFault(faults::network::Partition{{{self, n2}, {n3}}}, "ann", "split"));
    ASSERT_TRUE(host->injectFault(faults::network::Cut{self, n2}, "bob", "cut"));
    ASSERT_TRUE(host->injectFault(faults::network::RemoveRule{"split"}, "ann", ""));
    ask("say 2 lost; say 3 heard");
    EXPECT_THAT(notes.sentTexts, ElementsAre("3: heard"));
}

TEST_F(HostTest, ARulesNameMustFitIntoTheStatus)
{
    EXPECT_FALSE(injectFault(faults::network::AddRule{{}, std::string(2001, 'a')}));
    EXPECT_FALSE(injectFault(faults::network::AddRule{{}, "\xff"}));
    EXPECT_TRUE(injectFault(faults::network::AddRule{{}, std::string(2000, 'a')}));
}

TEST_F(HostTest, SettingTheClockBackMovesNoTimer)
{
    ask("arm 30");
    const auto before = puppet().now;
    ASSERT_TRUE(injectFault(faults::network::SetClock{self, -1h, std::nullopt}));
    ASSERT_TRUE(until([&] { return puppet().heard.size() == 2; }));
    EXPECT_LT(puppet().now, before - 59min);
}

TEST_F(HostTest, AFastClockBringsTimersEarlier)
{
    ask("arm 5000");
    ASSERT_TRUE(injectFault(faults::network::SetClock{self, std::nullopt, 100.0}));
    const auto begun = steadyNow();
    ASSERT_TRUE(until([&] { return puppet().heard.size() == 2; }));
    EXPECT_LT(steadyNow() - begun, Duration(5s));
    EXPECT_FALSE(injectFault(faults::network::SetClock{self, std::nullopt, 0.0}));
}

TEST_F(HostTest, SlowDiskDelaysAndFullDiskStopsTheNode)
{
    ASSERT_TRUE(
        injectFault(faults::network::SetDisk{self, {faults::network::DiskKind::Slow, 1, 60ms}}));
    const auto begun = steadyNow();
    ask("write x; reply ok");
    ASSERT_TRUE(until([&] { return answers->heard.size() == 1; }));
    EXPECT_GE(steadyNow() - begun, Duration(60ms));
    EXPECT_FALSE(
        injectFault(faults::network::SetDisk{self, {faults::network::DiskKind::Slow, 0, {}}}));
    ASSERT_TRUE(injectFault(faults::network::SetDisk{self, {faults::network::DiskKind::Full}}));
    ask("write y; reply never");
    ASSERT_TRUE(until([&] { return !failure.empty(); }));
    EXPECT_EQ(answers->heard.size(), 1u);
}

TEST_F(HostTest, CrashIsRecordedAndExecuted)
{
    EXPECT_FALSE(injectFault(faults::network::Crash{self})); // there is no handler
    int crashes = 0;
    host->onCrash = [&] { ++crashes; };
    EXPECT_FALSE(injectFault(faults::network::Crash{n2}));
    EXPECT_EQ(crashes, 0);
    ASSERT_TRUE(injectFault(faults::network::Crash{self}));
    EXPECT_EQ(crashes, 1);
    EXPECT_THAT(log(), ElementsAre("Booted", "FaultInjected"));
}

TEST_F(HostTest, CheckpointHasTheCurrentState)
{
    disk.shut();
    ask("write a; arm 5000; say 2 x");
    const auto checkpoint = host->inputLog().state().encode();
    EXPECT_EQ(checkpoint.entry, 2u);
    EXPECT_EQ(checkpoint.synced, 0u);
    ASSERT_EQ(checkpoint.unsynced.size(), 1u);
    ASSERT_EQ(checkpoint.alarms.size(), 1u);
    EXPECT_GT(checkpoint.alarms[0].left, Duration(4s));
    Bytes state;
    host->node().encode(state);
    EXPECT_EQ(checkpoint.state, state);
    EXPECT_EQ(describe::fromBytes<test::puppet::Durable>(checkpoint.disk)->kept.size(), 0u);
    disk.open();
    ASSERT_TRUE(until([&] { return log().back() == "WritesSynced"; }));
    const auto later = host->inputLog().state().encode();
    EXPECT_EQ(later.synced, 1u);
    EXPECT_THAT(later.unsynced, IsEmpty());
    EXPECT_THAT(describe::fromBytes<test::puppet::Durable>(later.disk)->kept, ElementsAre("a"));
}

} // namespace
} // namespace lightcone::real::cluster
