#include "engine/real/systems/etcd/etcd.h"
#include "engine/real/systems/etcd/wire_message.h"
#include "engine/real/systems/proxy/outside_write_detector.h"

#include <gmock/gmock.h>

namespace lightcone::real::systems::etcd {
namespace {

using node::Answer;

class OutsideWriteDetection : public testing::Test
{
protected:
    EventId ask(Request request)
    {
        detector.onEvent(EventId(++events),
                         {.node = clientId(1),
                          .peer = one,
                          .kind = trace::Kind::Request,
                          .payload = node::makePayload(std::move(request))});
        return EventId(events);
    }

    void answer(EventId request, Answer how, kv::Outcome outcome = kv::Outcome::Done)
    {
        detector.onEvent(EventId(++events),
                         {.cause = request,
                          .kind = trace::Kind::Reply,
                          .detail = static_cast<std::uint8_t>(how),
                          .payload = how == Answer::Done
                              ? node::makePayloadOf<Reply>(kv::Result{outcome})
                              : nullptr});
    }

    /// The key that is found; "any" or "none".
    std::string append(Index index, Command command)
    {
        const auto found = detector.onEvent(
            EventId(++events),
            {.node = one,
             .kind = trace::Kind::Send,
             .payload = wireMessage(AppendEntries{2, index - 1, 2, {{2, std::move(command)}}}, 1)});
        return found.empty() ? "none" : found.front().key.value_or("any");
    }

    bool finds(std::uint64_t changes, std::string series = {})
    {
        detector.onPollStarted(one, EventId(events));
        return detector.onPoll(one, ChangeCount{changes, std::move(series)}).has_value();
    }

    const NodeId one{1};
    OutsideWriteDetector detector{etcdSystem()};
    std::uint64_t events = 0;
};

TEST_F(OutsideWriteDetection, EachRequestExplainsOneEntry)
{
    ask(kv::Put{"x", "1"});
    ask(kv::Put{"y", std::string(300, 'a')});
    answer(ask(kv::Delete{"z"}), Answer::Refused);
    EXPECT_EQ(append(5, kv::Put{"x", "1"}), "none");
    EXPECT_EQ(append(5, kv::Put{"x", "1"}), "none") << "the same entry, for another follower";
    EXPECT_EQ(append(6, kv::Put{"y", std::string(256, 'a') + "…"}), "none");
    EXPECT_EQ(append(7, kv::Put{"x", "1"}), "x");
    EXPECT_EQ(append(8, kv::Delete{"x"}), "none") << "it has been told";
    EXPECT_EQ(append(9, kv::Delete{"z"}), "z");
    EXPECT_EQ(append(10, Chore{"grant lease"}), "none");
    EXPECT_EQ(append(11, Chore{"revoke lease"}), "any");
}

TEST_F(OutsideWriteDetection, ACountAllowsForEachWriteThatMayHaveActed)
{
    EXPECT_FALSE(finds(40));
    const auto open = ask(kv::Put{"x", "1"});
    answer(ask(kv::Put{"x", "2"}), Answer::Unknown);
    answer(ask(kv::Put{"x", "3"}), Answer::Refused);
    answer(ask(kv::Delete{"y"}), Answer::Done, kv::Outcome::NotFound);
    answer(ask(kv::Get{"x"}), Answer::Unknown);
    EXPECT_FALSE(finds(41));
    answer(open, Answer::Done);
    EXPECT_FALSE(finds(42));
    EXPECT_TRUE(finds(43));
}

TEST_F(OutsideWriteDetection, AWriteThatIsDoneDuringAPollIsOurs)
{
    const auto open = ask(kv::Put{"x", "1"});
    detector.onPollStarted(one, EventId(events));
    answer(open, Answer::Done);
    EXPECT_FALSE(detector.onPoll(one, ChangeCount{0}));
    EXPECT_FALSE(finds(1));
    EXPECT_FALSE(finds(90, "another series"));
    EXPECT_TRUE(finds(91, "another series"));
}

} // namespace
} // namespace lightcone::real::systems::etcd
