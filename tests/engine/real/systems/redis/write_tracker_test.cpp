#include "engine/analysis/checkers/linearizability/outside_writes.h"
#include "engine/real/systems/redis/messages.h"
#include "tests/engine/real/systems/redis/sample.h"

#include <gmock/gmock.h>

namespace lightcone::real::systems::redis {
namespace {

using analysis::checkers::VerdictStatus;
using trace::Kind;

/// Event i happens at second i.
class RedisWriteTrackerTest : public testing::Test
{
protected:
    RedisWriteTrackerTest() { begin({}); }

    void begin(const Parameters& parameters)
    {
        m_layout = sampleLayout(parameters);
        m_checker = redisSystem().checker(m_layout);
    }

    EventId add(trace::Event event)
    {
        const EventId id(++m_events);
        event.at = Instant(std::chrono::seconds(id.value));
        m_checker->onEvent(id, event);
        return id;
    }

    EventId ask(std::uint32_t server, const Request& request)
    {
        return add({.node = clientId(1),
                    .peer = NodeId(server),
                    .kind = Kind::Request,
                    .payload = node::makePayload(request)});
    }

    void reply(EventId request, std::uint32_t server, const kv::Result& result = {})
    {
        add({.cause = request,
             .node = clientId(1),
             .peer = NodeId(server),
             .kind = Kind::Reply,
             .payload = node::makePayloadOf<Reply>(result)});
    }

    void put(std::uint32_t server, const char* x) { reply(ask(server, kv::Put{"x", x}), server); }

    void read(std::uint32_t server, const char* x)
    {
        reply(ask(server, kv::Get{"x"}), server, {kv::Outcome::Found, x});
    }

    void send(std::uint32_t from, std::uint32_t to, const Message& message, bool arrives = true)
    {
        const auto sent = add({.node = NodeId(from),
                               .peer = NodeId(to),
                               .kind = Kind::Send,
                               .payload = node::makePayload(message)});
        if (arrives) {
            add({.cause = sent, .node = NodeId(to), .peer = NodeId(from), .kind = Kind::Deliver});
        }
    }

    static Ship ship(const char* x) { return {{kv::Put{"x", x}}}; }
    void promote(std::uint32_t server) { send(server, 4, Obeyed{true}); }

    void copy(std::uint32_t from, std::uint32_t to)
    {
        send(from, to, FullSync{});
        send(from, to, Snapshot{});
        send(to, from, Ack{});
    }

    [[nodiscard]] analysis::checkers::Verdict finding() const
    {
        return m_checker->verdicts().at(0);
    }

private:
    ClusterLayout m_layout;
    std::unique_ptr<Checker> m_checker;
    std::uint64_t m_events = 0;
};

TEST_F(RedisWriteTrackerTest, ReportsWhoAcknowledgedAWriteAndWhoWasPromotedWithoutIt)
{
    EXPECT_EQ(finding().status(), VerdictStatus::NotChecked);
    put(1, "2");
    send(1, 2, ship("2"), false);
    EXPECT_EQ(finding().status(), VerdictStatus::Holds);
    promote(2);
    EXPECT_EQ(finding().status(), VerdictStatus::Suspect);
    read(1, "2");
    EXPECT_EQ(finding().status(), VerdictStatus::Suspect);
    read(2, "1");
    EXPECT_EQ(finding().status(), VerdictStatus::Violated);
    EXPECT_EQ(finding().event, EventId(9));
    EXPECT_EQ(finding().text,
              "n1 acknowledged x=2 to c1 at 2 s; s1 promoted n2 without it at 4 s; then c1 read "
              "x=1 at n2");
    put(1, "3");
    copy(2, 1);
    EXPECT_THAT(finding().text, testing::ContainsRegex("^n1 acknowledged x=3 .*in this run: 2$"));
}

TEST_F(RedisWriteTrackerTest, FindsTheWritesOfAReplacedPrimaryWhenItsLastCopyGoes)
{
    promote(2);
    put(1, "2");
    put(1, "3");
    send(1, 3, ship("2"));
    send(1, 3, ship("3"));
    copy(2, 1);
    EXPECT_EQ(finding().status(), VerdictStatus::Suspect);
    copy(2, 3);
    EXPECT_EQ(finding().text,
              "n1 acknowledged x=2 to c1 at 4 s; s1 had promoted n2 at 1 s, which never got it; "
              "then n3 gave up the last copy for a snapshot of n2; writes lost with it: 1");
}

TEST_F(RedisWriteTrackerTest, ReportsNoLossOfAWriteThatThePromotedReplicaHas)
{
    const auto early = ask(1, kv::Put{"x", "1"});
    copy(1, 2); // Both may reach the replica before the answer reaches the client.
    reply(early, 1);
    const auto late = ask(1, kv::Cas{"x", "1", "2"});
    send(1, 2, ship("2"));
    reply(late, 1);
    reply(ask(1, kv::Cas{"x", "7", "8"}), 1, {kv::Outcome::Mismatch, "2"});
    ask(1, kv::Put{"x", "never answered"});
    promote(2);
    read(2, "2");
    copy(2, 1);
    EXPECT_EQ(finding().status(), VerdictStatus::Holds);
}

TEST_F(RedisWriteTrackerTest, DoesNotTakeAnOlderEqualWriteForTheLostOne)
{
    put(1, "1");
    send(1, 2, ship("1"));
    put(1, "1");
    promote(2);
    copy(2, 1);
    EXPECT_THAT(finding().text, testing::StartsWith("n1 acknowledged x=1 to c1 at 6 s"));
}

TEST_F(RedisWriteTrackerTest, AReadOfANewerValueProvesNothing)
{
    put(1, "1");
    promote(2);
    ask(2, kv::Put{"x", "2"});
    read(2, "2");
    EXPECT_EQ(finding().status(), VerdictStatus::Suspect);
}

TEST_F(RedisWriteTrackerTest, AReadAfterAnotherClientsWriteProvesNothing)
{
    put(1, "1");
    promote(2);
    add(analysis::checkers::outsideWriteNote(NodeId(2), {}, {}));
    read(2, "7");
    EXPECT_EQ(finding().status(), VerdictStatus::Suspect);
}

TEST_F(RedisWriteTrackerTest, ClearsASuspectedLossWhenAServerWithTheWriteIsPromoted)
{
    put(1, "1");
    promote(2);
    promote(1);
    EXPECT_EQ(finding().status(), VerdictStatus::Holds);
}

TEST_F(RedisWriteTrackerTest, KnowsWhichWritesACrashLoses)
{
    put(1, "1");
    add({.node = NodeId(1), .kind = Kind::Crash});
    EXPECT_EQ(finding().status(), VerdictStatus::Holds);
    begin({.appendOnly = false});
    put(1, "1");
    add({.node = NodeId(1), .kind = Kind::Crash});
    EXPECT_THAT(finding().text, testing::EndsWith("n1 crashed with the last copy in its memory"));
}

} // namespace
} // namespace lightcone::real::systems::redis
