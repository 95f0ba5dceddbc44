#include "engine/analysis/query/moment.h"
#include "engine/describe/described.h"

#include <gtest/gtest.h>

#include <memory>
#include <optional>

namespace lightcone::analysis::query {

namespace {

struct Counter
{
    std::string name;
    std::uint64_t count = 0;
};
BOOST_DESCRIBE_STRUCT(Counter, (), (name, count))

constexpr std::uint64_t runLength = 60'000;
constexpr std::uint64_t period = 1000;

/// The node counts its events modulo 1000.
class CounterStates final : public trace::StateSource
{
public:
    [[nodiscard]] trace::ClusterState at(EventId event) const override
    {
        trace::ClusterState state;
        state.event = event;
        trace::NodeState node{NodeId(1)};
        if (event) {
            node.life = trace::Life::Up;
            node.state = describe::toValue(Counter{"counter", event.value % period});
        }
        state.nodes.push_back(std::move(node));
        return state;
    }
};

class MomentTest : public testing::Test
{
protected:
    MomentTest()
    {
        trace::RunInfo about;
        about.card.id = "demo";
        about.card.state = describe::shapeOf<Counter>();
        about.members = {{NodeId(1), "n1", ""}};
        auto trace = std::make_shared<trace::Trace>(std::move(about));
        for (std::uint64_t number = 1; number <= runLength; ++number) {
            const auto kind = number == 30'000 ? trace::Kind::Crash : trace::Kind::Timer;
            trace->record(EventId(number),
                          trace::Event{{}, Instant(Duration(number)), NodeId(1), {}, kind});
        }
        past = {trace, &states, EventId(runLength)};
    }

    Query ask(const std::string& text) const
    {
        return *Query::parse(text, QueryContext::forRun(past.trace->about(), Scope::Both));
    }

    /// 0: never.
    std::uint64_t after(const std::string& text, std::uint64_t event) const
    {
        const auto found = findNextMatch(ask(text), past, EventId(event));
        EXPECT_TRUE(found);
        return found ? found->value_or(EventId{}).value : 0;
    }

    std::uint64_t before(const std::string& text, std::uint64_t event) const
    {
        const auto found = findPreviousMatch(ask(text), past, EventId(event));
        EXPECT_TRUE(found);
        return found ? found->value_or(EventId{}).value : 0;
    }

    CounterStates states;
    RecordedRun past;
};

TEST_F(MomentTest, ItIsWhereAConditionBeginsToHold)
{
    EXPECT_EQ(after("n1.count > 500", 0), 501U);
    EXPECT_EQ(after("n1.count > 500", 501), 1501U);
    EXPECT_EQ(after("n1.count > 500", 700), 1501U);
    EXPECT_EQ(after("n1.up", 0), 1U);
    EXPECT_EQ(after("n1.count > 5000", 0), 0U);
}

TEST_F(MomentTest, ItIsFoundBackwards)
{
    EXPECT_EQ(before("n1.count > 500", 1501), 501U);
    EXPECT_EQ(before("n1.count > 500", 1502), 1501U);
    EXPECT_EQ(before("n1.count > 500", 501), 0U);
    EXPECT_EQ(before("n1.up", runLength), 1U); // several stretches back
}

TEST_F(MomentTest, EventsAndStatesCanBeAskedTogether)
{
    EXPECT_EQ(after("kind == crash", 0), 30'000U);
    EXPECT_EQ(before("kind == crash", runLength), 30'000U);
    EXPECT_EQ(after("kind == crash and n1.count == 0", 0), 30'000U);
    EXPECT_EQ(after("kind == crash and n1.count == 1", 0), 0U);
}

TEST_F(MomentTest, ARunWithoutStatesSaysSo)
{
    past.states = nullptr;
    EXPECT_EQ(after("kind == crash", 0), 30'000U);
    const auto found = findNextMatch(ask("n1.up"), past, {});
    ASSERT_FALSE(found);
    EXPECT_EQ(found.error().message, "this run has no node states to query");
}

} // namespace

} // namespace lightcone::analysis::query
