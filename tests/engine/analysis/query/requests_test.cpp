#include "engine/analysis/query/query.h"
#include "engine/describe/described.h"
#include "engine/trace/request_index.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <memory>

namespace lightcone::analysis::query {

namespace {

using namespace std::chrono_literals;
using trace::Kind;
using Numbers = std::vector<std::uint64_t>;

struct BatchEntry
{
    RequestId request{};
    std::string key;
};
BOOST_DESCRIBE_STRUCT(BatchEntry, (), (request, key))
constexpr auto facets(describe::Tag<BatchEntry>)
{
    return std::array{describe::FieldFacet{"key", describe::Facet::Key}};
}

struct Batch
{
    std::vector<BatchEntry> entries;
};
BOOST_DESCRIBE_STRUCT(Batch, (), (entries))

struct Stored
{
    bool leader = false;
};
BOOST_DESCRIBE_STRUCT(Stored, (), (leader))

using BatchMessage = std::variant<Batch, Stored>;

constexpr NodeId first(1);
constexpr NodeId second(2);
constexpr NodeId client = clientId(1);

/// Two requests travel in one batch, and a third one alone.
class RequestsTest : public testing::Test
{
protected:
    RequestsTest()
    {
        trace::RunInfo about;
        about.card.id = "demo";
        about.card.message = describe::shapeOf<BatchMessage>();
        about.members = {{first, "n1", ""}, {second, "n2", ""}};
        about.clients = {"c1"};
        recorded = std::make_shared<trace::Trace>(std::move(about));
        for (std::uint32_t sequence = 1; sequence <= 3; ++sequence) { // #1 to #3
            event(1ms, Kind::Request, client, first, 0, {client, sequence});
        }
        const auto entry = [](std::uint32_t sequence, const std::string& key) {
            return BatchEntry{{client, sequence}, key};
        };
        send(2ms, 0, BatchMessage(Batch{{entry(1, "k1"), entry(2, "k2")}})); // #4
        event(5ms, Kind::Deliver, second, first, 4);
        send(5ms, 5, BatchMessage(Stored{})); // #6, the acknowledgement
        send(6ms, 0, BatchMessage(Batch{{entry(3, "k10")}})); // #7
        event(7ms, Kind::Timer, second, {}, 5);
        send(7ms, 8, BatchMessage(Stored{})); // #9, for nobody
        note(8ms, "n1 becomes leader"); // #10
        event(9ms, Kind::Reply, client, first, 1, {client, 1}); // #11
    }

    void record(trace::Event made)
    {
        recorded->record(EventId(recorded->size() + 1), std::move(made));
    }

    void event(Duration at, Kind kind, NodeId node, NodeId peer, std::uint64_t cause,
               RequestId request = {})
    {
        trace::Event made{EventId(cause), Instant(at), node, peer, kind};
        made.request = request;
        record(std::move(made));
    }

    void send(Duration at, std::uint64_t cause, BatchMessage message)
    {
        trace::Event made{EventId(cause), Instant(at), first, second, Kind::Send};
        made.payload = node::makePayload(std::move(message));
        made.tag = made.payload->tag();
        record(std::move(made));
    }

    void note(Duration at, const std::string& text)
    {
        trace::Event made{{}, Instant(at), first, {}, Kind::Note};
        made.payload = node::makePayload(node::Text{text});
        record(std::move(made));
    }

    Numbers matches(std::string_view text) const
    {
        auto query = Query::parse(text, QueryContext::forRun(recorded->about(), Scope::Events));
        EXPECT_TRUE(query) << text << ": " << (query ? "" : query.error().text());
        Numbers found;
        if (query) {
            EventFilter filter(std::move(*query), recorded);
            while (filter.processedCount() < recorded->size()) {
                if (filter.matchNext()) {
                    found.push_back(filter.processedCount());
                }
            }
        }
        return found;
    }

    std::string error(std::string_view text) const
    {
        const auto query =
            Query::parse(text, QueryContext::forRun(recorded->about(), Scope::Events));
        return query ? "understood" : query.error().text();
    }

    std::shared_ptr<trace::Trace> recorded;
};

TEST_F(RequestsTest, OneRequestIsToldFromItsNeighbours)
{
    EXPECT_EQ(matches("operation == c1#1"), (Numbers{1, 4, 5, 6, 11}));
    EXPECT_EQ(matches("operation == c1/2"), (Numbers{2, 4, 5, 6}));
    EXPECT_EQ(matches("operation is c1#3"), (Numbers{3, 7}));
    EXPECT_EQ(matches("operation != c1#3 and kind == send"), (Numbers{4, 6, 9}));
    EXPECT_EQ(matches("operation == c1#4"), Numbers{});
}

TEST_F(RequestsTest, TheIndexGivesTheSameAnswers)
{
    trace::RequestIndex index;
    index.readEvents(*recorded, EventId(5));
    index.readEvents(*recorded, EventId(recorded->size()));
    for (std::uint64_t number = 1; number <= recorded->size(); ++number) {
        for (std::uint32_t sequence = 1; sequence <= 3; ++sequence) {
            const RequestId request{client, sequence};
            EXPECT_EQ(index.isFor(EventId(number), request),
                      trace::belongsToRequest(*recorded, EventId(number), request))
                << number << " for " << sequence;
        }
    }
}

TEST_F(RequestsTest, AKeyInABatchIsFoundWhole)
{
    EXPECT_EQ(matches("anyKey == k1"), Numbers{4});
    EXPECT_EQ(matches("anyKey == \"k10\""), Numbers{7});
}

TEST_F(RequestsTest, TimesOfOperationsAndMessagesAreKnownAtTheirEnd)
{
    EXPECT_EQ(matches("latency > 7ms"), Numbers{11});
    EXPECT_EQ(matches("latency > 8ms"), Numbers{});
    EXPECT_EQ(matches("underway == 3ms"), Numbers{5});
}

// "leader" is a field of Stored, too.
TEST_F(RequestsTest, AWordIsLookedForInANote)
{
    EXPECT_EQ(matches("note ~ leader"), Numbers{10});
    EXPECT_EQ(matches("note ~ \"leader\""), Numbers{10});
    EXPECT_EQ(matches("note ~ node"), Numbers{10}); // the event's node, as before
}

TEST_F(RequestsTest, WhatIsNoRequestIsNamed)
{
    EXPECT_EQ(error("operation == n1#1"),
              "column 14: expected a client request such as c1#1, found 'n1#1'");
    EXPECT_EQ(error("operation < c1#1"),
              "column 11: 'operation' can only be compared with == or !=");
    EXPECT_EQ(error("c1#1"), "column 1: 'c1#1' is a client request: write operation == c1#1");
    EXPECT_EQ(error("anyKey =="), "column 10: expected a key, found the end");
}

} // namespace

} // namespace lightcone::analysis::query
