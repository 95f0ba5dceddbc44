#include "engine/describe/described.h"
#include "engine/real/cluster/wire/link.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <cstring>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::real::cluster {
namespace {

using namespace std::chrono_literals;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

/// One end of a pair, and its events.
struct End
{
    LinkStateMachine link;
    std::vector<std::string> heard{};
    std::optional<LinkEnded> ended{};
    std::optional<Hello> hello{};
    bool welcomed = false;
};

Hello helloOf(Purpose purpose = Purpose::Peer)
{
    Hello hello;
    hello.purpose = purpose;
    hello.cluster = "test";
    return hello;
}

/// Two links and the wire between them. The wire delivers pieces of any size, and can fail.
class Pair
{
public:
    explicit Pair(LinkSettings settings = {}, std::size_t piece = 1'000'000)
        : m_piece(piece)
        , dialer{LinkStateMachine::dialed(settings, now, helloOf())}
        , accepter{LinkStateMachine::accepted(settings, now)}
    {
    }

    /// Lets the n-th read or write from now fail, counted from 1.
    void failOperation(std::size_t number) { m_failAt = m_operations + number; }

    [[nodiscard]] std::size_t operations() const { return m_operations; }

    /// Transfers data until nothing is left, without advancing the time.
    void settle()
    {
        events(dialer);
        events(accepter);
        while (carry(dialer, accepter) || carry(accepter, dialer)) { }
    }

    void pass(Duration duration)
    {
        now += duration;
        dialer.link.tick(now);
        accepter.link.tick(now);
        settle();
    }

    Instant now{};

private:
    std::size_t m_piece;
    std::size_t m_operations = 0;
    std::optional<std::size_t> m_failAt;

public:
    End dialer;
    End accepter;
    std::optional<Rejected> rejecting; ///< what the accepter answers

private:
    bool fails() { return ++m_operations == m_failAt; }

    bool carry(End& from, End& to)
    {
        const auto bytes = from.link.toWrite();
        if (bytes.empty()) {
            return false;
        }
        if (fails()) {
            return hangUp(from, to, "the write failed");
        }
        const auto space = to.link.receiveBuffer();
        const auto count = std::min({bytes.size(), m_piece, space.size()});
        const bool hears = to.link.phase() != LinkStateMachine::Phase::Ended;
        if (hears) {
            std::memcpy(space.data(), bytes.data(), count);
        }
        from.link.onBytesWritten(now, count);
        events(from);
        if (hears && fails()) {
            return hangUp(to, from, "the read failed");
        }
        if (hears) {
            to.link.onBytesReceived(now, count);
            events(to);
        }
        // An end that has finished closes its socket.
        if (from.link.phase() == LinkStateMachine::Phase::Ended) {
            to.link.onSocketError("it closed the connection");
            events(to);
        }
        return true;
    }

    bool hangUp(End& failing, End& other, const std::string& why)
    {
        failing.link.onSocketError(why);
        other.link.onSocketError("it closed the connection");
        events(failing);
        events(other);
        return false;
    }

    void events(End& end)
    {
        while (auto event = end.link.next()) {
            ASSERT_FALSE(end.ended) << "nothing comes after the end";
            if (const auto* hello = std::get_if<HelloReceived>(&*event)) {
                end.hello = hello->hello;
                if (rejecting) {
                    end.link.reject(now, *rejecting);
                } else {
                    end.link.welcome(now, Welcome{});
                }
            } else if (std::holds_alternative<WelcomeReceived>(*event)) {
                end.welcomed = true;
            } else if (const auto* frame = std::get_if<FrameReceived>(&*event)) {
                end.heard.emplace_back(frame->frame.body);
            } else {
                end.ended = std::get<LinkEnded>(*event);
            }
        }
    }
};

/// Sends bytes one by one to a link that has accepted the connection.
std::optional<LinkEvent> say(LinkStateMachine& link, Instant now, BytesView bytes)
{
    while (!bytes.empty()) {
        const auto space = link.receiveBuffer();
        const auto count = std::min(space.size(), bytes.size());
        std::memcpy(space.data(), bytes.data(), count);
        link.onBytesReceived(now, count);
        bytes.remove_prefix(count);
    }
    return link.next();
}

Bytes frameOf(FrameKind kind, BytesView body)
{
    Bytes out;
    appendFrame(kind, body, {}, out);
    return out;
}

TEST(LinkStateMachine, GreetsAndCarriesFramesBothWaysInOrder)
{
    for (const std::size_t piece : {1U, 3U, 100U, 1'000'000U}) {
        Pair pair({}, piece);
        EXPECT_FALSE(pair.dialer.link.send(FrameKind::Message, "too early", {}));
        pair.settle();
        ASSERT_TRUE(pair.dialer.welcomed);
        ASSERT_TRUE(pair.accepter.hello);
        EXPECT_EQ(pair.accepter.hello->cluster, "test");
        ASSERT_TRUE(pair.dialer.link.send(FrameKind::Message, "a", "1"));
        ASSERT_TRUE(pair.dialer.link.send(FrameKind::Message, "b", {}));
        ASSERT_TRUE(pair.accepter.link.send(FrameKind::Reply, {}, "c"));
        pair.settle();
        EXPECT_THAT(pair.accepter.heard, ElementsAre("a1", "b"));
        EXPECT_THAT(pair.dialer.heard, ElementsAre("c"));
    }
}

TEST(LinkStateMachine, AnyFailureEndsBothSidesAndLosesOnlyTheEnd)
{
    const auto run = [](std::optional<std::size_t> failing, std::size_t& operations) {
        Pair pair({}, 50);
        if (failing) {
            pair.failOperation(*failing);
        }
        std::vector<std::string> message;
        pair.settle();
        for (int i = 0; i < 20; ++i) {
            const auto text = std::string(20, 'x') + std::to_string(i);
            if (pair.dialer.link.send(FrameKind::Message, text, {})) {
                message.push_back(text);
            }
            pair.settle();
        }
        pair.dialer.link.close(pair.now, "enough");
        pair.settle();
        pair.pass(10s);
        operations = pair.operations();
        // After any failure, both links have ended once, with a reason, and the received data is a
        // prefix of the sent data.
        EXPECT_TRUE(pair.dialer.ended && !pair.dialer.ended->why.empty());
        EXPECT_TRUE(pair.accepter.ended && !pair.accepter.ended->why.empty());
        const auto& heard = pair.accepter.heard;
        EXPECT_LE(heard.size(), message.size());
        EXPECT_TRUE(std::equal(heard.begin(), heard.end(), message.begin()));
        return heard.size();
    };
    std::size_t all = 0;
    EXPECT_EQ(run(std::nullopt, all), 20u);
    ASSERT_GT(all, 40u);
    std::size_t ignored = 0;
    std::size_t lost = 0;
    for (std::size_t n = 1; n <= all; ++n) {
        SCOPED_TRACE("operation " + std::to_string(n));
        lost += run(n, ignored) < 20 ? 1U : 0U;
    }
    EXPECT_GT(lost, all / 2);
}

TEST(LinkStateMachine, RejectionArrivesWithItsReason)
{
    Pair pair;
    pair.rejecting = Rejected{Rejection::Cluster, "this is cluster 'a', not 'b'"};
    pair.settle();
    ASSERT_TRUE(pair.dialer.ended);
    EXPECT_EQ(pair.dialer.ended->rejected, Rejection::Cluster);
    EXPECT_THAT(pair.dialer.ended->why, HasSubstr("not 'b'"));
    ASSERT_TRUE(pair.accepter.ended);
    EXPECT_TRUE(pair.accepter.ended->rejected);
}

TEST(LinkStateMachine, GoodbyeArrivesAfterAllEarlierFrames)
{
    Pair pair;
    pair.settle();
    pair.accepter.link.send(FrameKind::Reply, "last words", {});
    pair.accepter.link.close(pair.now, "SIGTERM");
    EXPECT_FALSE(pair.accepter.link.send(FrameKind::Reply, "too late", {}));
    pair.settle();
    EXPECT_THAT(pair.dialer.heard, ElementsAre("last words"));
    ASSERT_TRUE(pair.dialer.ended && pair.accepter.ended);
    EXPECT_EQ(pair.dialer.ended->why, "it said: SIGTERM");
    EXPECT_EQ(pair.accepter.ended->why, "SIGTERM");
}

/// Returns the rejection of a Hello that offers these versions, or nullopt if the Hello is
/// accepted.
std::optional<Rejected> rejectionOfVersions(std::uint32_t oldest, std::uint32_t newest)
{
    auto link = LinkStateMachine::accepted({}, {});
    auto hello = helloOf(Purpose::Client);
    hello.oldest = oldest;
    hello.newest = newest;
    if (say(link, {}, frameOf(FrameKind::Hello, toBody(hello) + "what is new in it"))) {
        return std::nullopt;
    }
    return readRejected(link.toWrite().substr(frameHeadBytes)).value();
}

TEST(LinkStateMachine, AcceptsOnlyARangeThatIncludesItsVersion)
{
    EXPECT_FALSE(rejectionOfVersions(1, wireVersion));
    EXPECT_FALSE(rejectionOfVersions(wireVersion, wireVersion + 5));
    for (std::uint32_t newest = 1; newest < wireVersion; ++newest) {
        const auto rejected = rejectionOfVersions(1, newest).value_or(Rejected{});
        EXPECT_EQ(rejected.code, Rejection::Version);
        EXPECT_THAT(rejected.reason, HasSubstr("too old"));
    }
    const auto rejected =
        rejectionOfVersions(wireVersion + 1, wireVersion + 5).value_or(Rejected{});
    EXPECT_EQ(rejected.newest, wireVersion);
    EXPECT_THAT(rejected.reason, HasSubstr("too new"));
}

TEST(LinkStateMachine, TellsANodeThatIsTooOldFromOneThatIsTooNew)
{
    const auto whyEnded = [](const Bytes& rejection) {
        auto link = LinkStateMachine::dialed({}, {}, helloOf());
        const auto event = say(link, {}, frameOf(FrameKind::Rejected, rejection));
        return event ? std::get<LinkEnded>(*event).why : std::string();
    };
    const Rejected rejected{Rejection::Version, "the node's reason", wireVersion + 1};
    EXPECT_THAT(whyEnded(toBody(rejected)), HasSubstr(rejected.reason));
    // An old node sends only the code and the reason.
    EXPECT_THAT(whyEnded(describe::toBytes(rejected)), HasSubstr("too old"));
}

TEST(LinkStateMachine, FramesAreShortBeforeTheGreeting)
{
    LinkStateMachine link = LinkStateMachine::accepted({}, {});
    EXPECT_FALSE(say(link, {}, frameOf(FrameKind::Hello, Bytes(1024, 'x')).substr(0, 4)));
    EXPECT_EQ(link.phase(), LinkStateMachine::Phase::Closing);
    EXPECT_THAT(std::string(link.toWrite()), HasSubstr("at most 1024 bytes, found one of 1025"));
}

TEST(LinkStateMachine, TheFirstFrameMustBeAHello)
{
    for (const auto& first :
         {frameOf(FrameKind::Message, "x"), frameOf(FrameKind::Ping, {}),
          frameOf(FrameKind::Hello, "not a hello"), frameOf(FrameKind::Hello, "LIGHTCONE")}) {
        LinkStateMachine link = LinkStateMachine::accepted({}, {});
        EXPECT_FALSE(say(link, {}, first));
        EXPECT_EQ(link.phase(), LinkStateMachine::Phase::Closing);
        EXPECT_THAT(std::string(link.toWrite()), HasSubstr("expected a Hello"));
    }
}

TEST(LinkStateMachine, GreetingHasATimeout)
{
    LinkSettings settings;
    settings.greetingTimeout = 5s;
    LinkStateMachine link = LinkStateMachine::accepted(settings, {});
    ASSERT_EQ(link.due(), Instant(5s));
    // A greeting with one byte per second is too slow.
    const auto slow = frameOf(FrameKind::Hello, Bytes(100, 'x'));
    for (std::size_t second = 1; second < 5; ++second) {
        EXPECT_FALSE(say(link, Instant(std::chrono::seconds(second)), slow.substr(second - 1, 1)));
    }
    link.tick(Instant(5s));
    const auto event = link.next();
    ASSERT_TRUE(event && std::holds_alternative<LinkEnded>(*event));
    EXPECT_EQ(std::get<LinkEnded>(*event).why, "no greeting within 5 s");
}

TEST(LinkStateMachine, OnlyThePongToAChallengeAnswersIt)
{
    auto link = LinkStateMachine::dialed({}, {}, helloOf());
    (void)say(link, {}, frameOf(FrameKind::Welcome, toBody(Welcome{})));
    const auto receivePong = [&] { (void)say(link, Instant(5s), frameOf(FrameKind::Pong, {})); };
    receivePong();
    EXPECT_FALSE(link.isChallengeAnswered());
    link.tick(Instant(7s)); // sends a Ping
    link.challenge();
    (void)say(link, Instant(7s), frameOf(FrameKind::Report, "queued"));
    receivePong();
    EXPECT_FALSE(link.isChallengeAnswered()) << "that Pong answers the earlier Ping";
    receivePong();
    EXPECT_TRUE(link.isChallengeAnswered());
    link.challenge();
    EXPECT_FALSE(link.isChallengeAnswered());
}

TEST(LinkStateMachine, PingsAfterIdleTimeAndThenEnds)
{
    LinkSettings settings;
    settings.pingInterval = 2s;
    settings.idleTimeout = 8s;
    Pair pair(settings);
    pair.settle();
    // The connection stays open as long as the other side answers.
    for (int i = 0; i < 20; ++i) {
        pair.pass(2s);
    }
    EXPECT_FALSE(pair.dialer.ended);
    EXPECT_TRUE(pair.dialer.heard.empty());

    LinkStateMachine alone = LinkStateMachine::dialed(settings, {}, helloOf());
    alone.onBytesWritten({}, alone.toWrite().size());
    (void)say(alone, {}, frameOf(FrameKind::Welcome, toBody(Welcome{})));
    alone.tick(Instant(2s));
    EXPECT_EQ(alone.toWrite(), frameOf(FrameKind::Ping, {}));
    alone.onBytesWritten(Instant(2s), alone.toWrite().size());
    alone.tick(Instant(7s));
    EXPECT_EQ(alone.phase(), LinkStateMachine::Phase::Open);
    alone.tick(Instant(8s));
    const auto event = alone.next();
    ASSERT_TRUE(event && std::holds_alternative<LinkEnded>(*event));
    EXPECT_EQ(std::get<LinkEnded>(*event).why, "silent for 8 s");
}

TEST(LinkStateMachine, ItsRoundTripIsTheShortestOfTheLastThree)
{
    LinkStateMachine link = LinkStateMachine::dialed({}, {}, helloOf());
    EXPECT_EQ(link.roundTrip(), 0ms);
    Instant now(40ms);
    (void)say(link, now, frameOf(FrameKind::Welcome, toBody(Welcome{})));
    for (const auto before : {40ms, 40ms, 40ms, 250ms}) {
        EXPECT_EQ(link.roundTrip(), before);
        link.tick(now += 2s);
        (void)say(link, now += 250ms, frameOf(FrameKind::Pong, {}));
    }
    (void)say(link, now + 1ms, frameOf(FrameKind::Pong, {}));
    EXPECT_EQ(link.roundTrip(), 250ms) << "nobody has asked for that Pong";
}

TEST(LinkStateMachine, IdleTimeDoesNotCountWhileReadingIsSuspended)
{
    Pair pair;
    pair.settle();
    auto& link = pair.accepter.link;
    link.setReading(pair.now, false);
    link.tick(Instant(1h));
    EXPECT_EQ(link.phase(), LinkStateMachine::Phase::Open);
    link.setReading(Instant(1h), true);
    ASSERT_TRUE(link.due());
    EXPECT_GT(*link.due(), Instant(1h));
}

TEST(LinkStateMachine, KeepsTheOtherSideWaitingWhileReadingIsSuspended)
{
    Pair pair;
    pair.settle();
    auto& link = pair.accepter.link;
    link.setReading(pair.now, false);
    while (pair.now < Instant(1h)) {
        pair.now = link.due().value();
        ASSERT_LT(pair.now, pair.dialer.link.due().value()) << "it need not even ping";
        pair.pass({});
    }
    EXPECT_EQ(pair.dialer.link.phase(), LinkStateMachine::Phase::Open);
}

TEST(LinkStateMachine, FullQueueRejectsFrames)
{
    LinkSettings settings;
    settings.maxQueuedBytes = 1000;
    Pair pair(settings);
    pair.settle();
    std::size_t taken = 0;
    while (pair.dialer.link.send(FrameKind::Message, Bytes(95, 'x'), {})) {
        ++taken;
    }
    EXPECT_EQ(taken, 10u);
    EXPECT_EQ(pair.dialer.link.queued(), 1000u);
    pair.settle();
    EXPECT_EQ(pair.dialer.link.queued(), 0u);
    EXPECT_TRUE(pair.dialer.link.send(FrameKind::Message, "more", {}));
}

TEST(LinkStateMachine, RejectsFramesThatAreTooLong)
{
    LinkSettings settings;
    settings.maxFrameBytes = 100;
    Pair pair(settings);
    pair.settle();
    EXPECT_FALSE(pair.dialer.link.send(FrameKind::Message, Bytes(100, 'x'), {}));
    EXPECT_TRUE(pair.dialer.link.send(FrameKind::Message, Bytes(95, 'x'), {}));
    pair.settle();
    EXPECT_EQ(pair.accepter.heard.size(), 1u);
}

TEST(LinkStateMachine, SmallFramesLeaveTogether)
{
    Pair pair;
    pair.settle();
    for (int i = 0; i < 100; ++i) {
        pair.dialer.link.send(FrameKind::Message, "small", {});
    }
    EXPECT_EQ(pair.dialer.link.toWrite().size(), 100 * (frameHeadBytes + 5));
}

TEST(LinkStateMachine, ASecondGreetingEndsIt)
{
    Pair pair;
    pair.settle();
    EXPECT_FALSE(say(pair.accepter.link, {}, frameOf(FrameKind::Hello, toBody(helloOf()))));
    EXPECT_EQ(pair.accepter.link.phase(), LinkStateMachine::Phase::Closing);
}

TEST(LinkStateMachine, ReasonsAreShortAndPrintable)
{
    Pair pair;
    pair.rejecting = Rejected{Rejection::Busy, "a\nb\x1b[31m" + std::string(5000, 'x')};
    pair.settle();
    ASSERT_TRUE(pair.dialer.ended);
    EXPECT_LT(pair.dialer.ended->why.size(), 600u);
    EXPECT_EQ(pair.dialer.ended->why.find_first_of("\n\x1b"), std::string::npos);
}

TEST(RedialBackoff, PausesGrowToALimitWithJitter)
{
    RedialBackoff redial({20ms, 1s, 5s});
    Dice dice(1);
    Duration maximum{};
    for (int i = 0; i < 40; ++i) {
        const auto usual = std::min<Duration>(20ms * (std::int64_t{1} << std::min(i, 20)), 1s);
        const auto wait = redial.nextDelay(dice, false);
        EXPECT_GE(wait, usual / 2);
        EXPECT_LE(wait, usual);
        maximum = std::max(maximum, wait);
    }
    EXPECT_GT(maximum, 800ms);
    EXPECT_GE(redial.nextDelay(dice, true), 2500ms);
    redial.reset();
    EXPECT_LE(redial.nextDelay(dice, false), 20ms);
    Dice other(2);
    RedialBackoff second({20ms, 1s, 5s});
    EXPECT_NE(second.nextDelay(other, true), RedialBackoff({20ms, 1s, 5s}).nextDelay(dice, true));
}

} // namespace
} // namespace lightcone::real::cluster
