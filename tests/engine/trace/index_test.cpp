#include "engine/core/dice.h"
#include "engine/trace/index.h"
#include "tests/support/synthetic_run.h"

#include <gtest/gtest.h>

#include <thread>

namespace lightcone::trace {
namespace {

std::vector<EventId> eventsOf(const Trace& trace, NodeId node)
{
    std::vector<EventId> found;
    forEach(trace, EventId(1), EventId(trace.size()), [&](EventId id, const Event& event) {
        if (event.node == node) {
            found.push_back(id);
        }
    });
    return found;
}

TEST(EventIndex, KnowsTheEventsOfEachNodeInOrder)
{
    const auto trace = synthetic::makeTrace({.seed = 3}, 9000);
    EventIndex index(trace);
    index.readEvents();
    EXPECT_EQ(index.size(), trace->size());
    const auto nodes = index.nodes();
    EXPECT_EQ(nodes.size(), 5U + 2U + 1U);
    EXPECT_EQ(nodes.front(), NodeId{});
    std::uint64_t all = 0;
    for (const auto node : nodes) {
        const auto events = eventsOf(*trace, node);
        ASSERT_EQ(index.countOf(node), events.size());
        all += events.size();
        for (std::size_t i = 0; i < events.size(); ++i) {
            ASSERT_EQ(index.eventOf(node, i), events[i]);
            ASSERT_EQ(index.positionOf(node, events[i]), i);
            ASSERT_EQ(index.nextOf(node, events[i]),
                      i + 1 < events.size() ? events[i + 1] : EventId{});
            ASSERT_EQ(index.previousOf(node, events[i]), i > 0 ? events[i - 1] : EventId{});
        }
        EXPECT_EQ(index.nextOf(node, EventId{}), events.front());
        EXPECT_EQ(index.previousOf(node, EventId(trace->size() + 1)), events.back());
    }
    EXPECT_EQ(all, trace->size());
    EXPECT_EQ(index.countOf(NodeId(77)), 0U);
    EXPECT_EQ(index.nextOf(NodeId(77), EventId(1)), EventId{});
}

TEST(EventIndex, ABatchOfPositionsEqualsSingleLookups)
{
    const auto trace = synthetic::makeTrace({.seed = 4}, 9000);
    EventIndex index(trace);
    index.readEvents();
    Dice dice(4);
    for (const auto node : index.nodes()) {
        std::vector<EventId> sorted;
        for (std::uint64_t number = 0; number <= trace->size() + 1;
             number += dice.below(dice.chance(0.1) ? 2000 : 9)) {
            sorted.emplace_back(number);
        }
        const auto positions = index.positionsOf(node, sorted);
        ASSERT_EQ(positions.size(), sorted.size());
        for (std::size_t i = 0; i < sorted.size(); ++i) {
            ASSERT_EQ(positions[i], index.positionOf(node, sorted[i])) << sorted[i].value;
        }
    }
    EXPECT_EQ(index.positionsOf(NodeId(77), std::vector{EventId(1)}),
              std::vector<std::uint64_t>{0});
}

TEST(EventIndex, KnowsEffectsAndBothEndsOfMessages)
{
    const auto trace = synthetic::makeTrace({.seed = 5, .loss = 0.2, .duplicates = 0.2}, 6000);
    EventIndex index(trace);
    index.readEvents();
    std::map<EventId, std::vector<EventId>> effects;
    std::map<EventId, EventId> ends;
    unsigned copies = 0;
    forEach(*trace, EventId(1), EventId(trace->size()), [&](EventId id, const Event& event) {
        if (event.cause) {
            effects[event.cause].push_back(id);
        }
        if (event.kind == Kind::Deliver || event.kind == Kind::Drop) {
            ends[event.cause] = id;
            const bool copied = (*trace)[event.cause].kind == Kind::Duplicate;
            copies += copied ? 1 : 0;
            EXPECT_EQ(index.sendOf(id), copied ? (*trace)[event.cause].cause : event.cause);
        }
    });
    EXPECT_GT(copies, 50U);
    forEach(*trace, EventId(1), EventId(trace->size()), [&](EventId id, const Event& event) {
        ASSERT_EQ(index.effectsOf(id), effects[id]);
        if (event.kind == Kind::Send || event.kind == Kind::Duplicate) {
            ASSERT_EQ(index.endOf(id), ends[id]);
        }
        if (event.kind == Kind::Send) {
            ASSERT_EQ(index.sendOf(id), id);
        }
        if (event.kind == Kind::Timer) {
            ASSERT_EQ(index.sendOf(id), EventId{});
        }
    });
    EXPECT_TRUE(index.effectsOf({}).empty());
    EXPECT_TRUE(index.effectsOf(EventId(trace->size() + 1)).empty());
}

TEST(EventIndex, AnswersWhileTheTraceGrows)
{
    synthetic::Run run({.seed = 2});
    EventIndex index(run.trace);
    constexpr std::uint64_t goal = 12000;
    std::atomic<int> looking{0};
    const auto look = [&](NodeId node) {
        std::uint64_t seen = 0;
        ++looking;
        while (seen < goal) {
            const auto size = index.size();
            ASSERT_LE(size, run.trace->size());
            seen = std::max(seen, size);
            std::uint64_t last = 0;
            for (auto id = index.nextOf(node, {}); id && id.value <= size;
                 id = index.nextOf(node, id)) {
                ASSERT_GT(id.value, last);
                ASSERT_EQ((*run.trace)[id].node, node);
                last = id.value;
            }
            for (std::uint64_t id = 1; id <= size; id += 7) {
                for (const auto effect : index.effectsOf(EventId(id))) {
                    ASSERT_EQ((*run.trace)[effect].cause, EventId(id));
                }
            }
        }
    };
    std::vector<std::thread> readers;
    for (const NodeId node : {NodeId(1), NodeId(2), clientId(1)}) {
        readers.emplace_back(look, node);
    }
    while (looking < 3) {
        std::this_thread::yield();
    }
    for (std::uint64_t size = 50; size <= goal; size += 50) {
        run.until(size);
        index.readEvents();
    }
    for (auto& reader : readers) {
        reader.join();
    }
    EXPECT_EQ(index.size(), run.trace->size());
}

} // namespace
} // namespace lightcone::trace
