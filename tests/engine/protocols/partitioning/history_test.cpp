#include "engine/protocols/partitioning/history.h"

#include <gtest/gtest.h>

// Which answers are possible, given the start and end of operations.
namespace lightcone::protocols::partitioning {
namespace {

const ObservedValue nothing{};

ObservedValue value(std::string held)
{
    return {false, std::move(held)};
}

RequestId request(std::uint32_t sequence)
{
    return {clientId(1), sequence};
}

/// 1 was written from 10 to 20.
KeyHistory written()
{
    KeyHistory history;
    history.write(request(1), "1", 10);
    history.acknowledge(request(1), 20);
    return history;
}

TEST(KeyHistories, BeginWithNothing)
{
    const KeyHistory history;
    EXPECT_TRUE(history.allows(nothing, 1));
    EXPECT_FALSE(history.allows(value("1"), 1));
    EXPECT_FALSE(history.allows(ObservedValue{true, {}}, 1));
}

TEST(KeyHistories, AWriteIsVisibleToReadsThatStartAfterItsResponse)
{
    const auto history = written();
    EXPECT_TRUE(history.allows(nothing, 15)) << "it began before the write had ended";
    EXPECT_TRUE(history.allows(value("1"), 15));
    EXPECT_FALSE(history.allows(nothing, 25));
    EXPECT_TRUE(history.allows(value("1"), 25));
    EXPECT_EQ(history.valueBefore(25), "1");
    EXPECT_EQ(history.valueBefore(15), "nothing");
}

// The order of two overlapping writes is unknown.
TEST(KeyHistories, ConcurrentWritesHaveNoOrder)
{
    auto history = written();
    history.write(request(2), "2", 15);
    history.acknowledge(request(2), 25);
    EXPECT_TRUE(history.allows(value("1"), 30));
    EXPECT_TRUE(history.allows(value("2"), 30));
    EXPECT_FALSE(history.allows(nothing, 30));
}

TEST(KeyHistories, ACompletedReadOrdersConcurrentWrites)
{
    auto history = written();
    history.write(request(2), "2", 15);
    history.acknowledge(request(2), 25);
    history.read(value("1"), 30, 40);
    EXPECT_FALSE(history.allows(value("2"), 35)) << "2 was written by 25, and 1 was there at 30";
    EXPECT_TRUE(history.allows(value("2"), 18));
    EXPECT_TRUE(history.allows(value("1"), 55));
}

TEST(KeyHistories, AWriteWithoutAResponseMayBeVisibleOrNot)
{
    auto history = written();
    history.write(request(2), "2", 30);
    EXPECT_TRUE(history.allows(value("1"), 90));
    history.read(value("2"), 95, 100);
    EXPECT_FALSE(history.allows(value("1"), 110));
}

TEST(KeyHistories, ARetryIsTheSameWrite)
{
    auto history = written();
    history.write(request(2), "2", 30);
    history.acknowledge(request(2), 40);
    history.write(request(1), "1", 50);
    EXPECT_FALSE(history.allows(value("1"), 60));
}

TEST(KeyHistories, BeginAgainWithWhatIsLeftOfALostNode)
{
    auto history = written();
    history.resetAfterLoss(std::nullopt, 50);
    EXPECT_TRUE(history.allows(value("1"), 45)) << "whoever asked before may still hear of it";
    EXPECT_FALSE(history.allows(value("1"), 60));
    history.write(request(1), "1", 55);
    EXPECT_TRUE(history.allows(value("1"), 60)) << "the session is lost, a retry counts again";
}

TEST(KeyHistories, DoNotCheckWhatTheyHaveForgotten)
{
    KeyHistory history;
    for (std::uint32_t i = 1; i <= 1000; ++i) {
        history.write(request(i), std::to_string(i), 10 * i);
        history.acknowledge(request(i), 10 * i + 5);
    }
    EXPECT_TRUE(history.allows(value("1"), 20'000));
    EXPECT_FALSE(history.allows(value("999"), 20'000));
    EXPECT_TRUE(history.allows(value("1000"), 20'000));
}

TEST(ObservedValue, IsWhatAnOperationFound)
{
    EXPECT_FALSE(observedValueOf(kv::Put{"a", "1"}, {kv::Outcome::Done, {}}));
    EXPECT_EQ(observedValueOf(kv::Get{"a"}, {kv::Outcome::Found, "1"})->text(), "1");
    EXPECT_EQ(observedValueOf(kv::Get{"a"}, {kv::Outcome::NotFound, {}})->text(), "nothing");
    EXPECT_EQ(observedValueOf(kv::Delete{"a"}, {kv::Outcome::Done, {}})->text(), "something");
    EXPECT_EQ(observedValueOf(kv::Cas{"a", "1", "2"}, {kv::Outcome::Done, {}})->text(), "1");
    EXPECT_EQ(observedValueOf(kv::Cas{"a", "1", "2"}, {kv::Outcome::Mismatch, "3"})->text(), "3");
    EXPECT_FALSE(observedValueOf(kv::Get{"a"}, {kv::Outcome::Stale, {}}));
}

} // namespace
} // namespace lightcone::protocols::partitioning
