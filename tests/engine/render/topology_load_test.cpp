#include "engine/render/drawing/meaning.h"
#include "engine/render/topology/topology.h"
#include "engine/render/topology/topology_load.h"
#include "engine/trace/origins.h"
#include "tests/engine/render/cluster.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

/// Load as people see it: streams of requests on the links.
namespace lightcone::render {
namespace {

using namespace std::chrono_literals;
using sample::FixedMeasure;

struct Limits
{
    Duration timeout = 100ms;
};
BOOST_DESCRIBE_STRUCT(Limits, (), (timeout))

enum class Outcome { Served, Refused };
BOOST_DESCRIBE_ENUM(Outcome, Served, Refused)
constexpr auto tones(describe::Tag<Outcome>)
{
    return std::array{describe::EnumeratorTone{"Served", describe::Tone::Good},
                      describe::EnumeratorTone{"Refused", describe::Tone::Bad}};
}
struct Ask
{
    RequestId request{};
};
BOOST_DESCRIBE_STRUCT(Ask, (), (request))
struct Forward
{
    std::uint64_t ticket = 0;
};
BOOST_DESCRIBE_STRUCT(Forward, (), (ticket))
struct Answer
{
    Outcome outcome = Outcome::Served;
};
BOOST_DESCRIBE_STRUCT(Answer, (), (outcome))
using Message = std::variant<Ask, Forward, Answer>;

trace::RunInfo about()
{
    auto about = sample::about(5);
    about.parameters = describe::toValue(Limits{});
    return about;
}

TEST(Queue, ColourGetsWarmerWithTime)
{
    EXPECT_EQ(requestTimeoutOf(about()), 100ms);
    EXPECT_EQ(requestTimeoutOf(sample::about(3)), 250ms);
    EXPECT_EQ(waitColor(5ms, 100ms), ColorRole::Calm);
    EXPECT_EQ(waitColor(40ms, 100ms), ColorRole::Cursor);
    EXPECT_EQ(waitColor(90ms, 100ms), ColorRole::Bad);
}

/// A run in which a client's request goes to n1, which forwards it to n2.
class Busy : public testing::Test
{
protected:
    EventId put(Duration at, trace::Kind kind, NodeId node, NodeId peer, EventId cause,
                RequestId request, node::PayloadPtr payload)
    {
        trace::Event event;
        event.at = Instant(at);
        event.kind = kind;
        event.node = node;
        event.peer = peer;
        event.cause = cause;
        event.request = request;
        event.payload = std::move(payload);
        const EventId id(trace->size() + 1);
        trace->record(id, event);
        return id;
    }

    [[nodiscard]] trace::InFlightMessage flight(EventId message, node::PayloadPtr payload) const
    {
        trace::InFlightMessage flight;
        flight.message = message;
        flight.from = NodeId(1);
        flight.to = NodeId(2);
        flight.payload = std::move(payload);
        flight.sent = Instant(390ms);
        flight.due = Instant(410ms);
        return flight;
    }

    std::shared_ptr<trace::Trace> trace = std::make_shared<trace::Trace>(about());
};

TEST_F(Busy, AMessageWithoutARequestFaresAsTheOneBehindIt)
{
    const RequestId request{clientId(1), 1};
    const auto ask = node::makePayload(Message(Ask{request}));
    const auto forward = node::makePayload(Message(Forward{7}));
    const auto begun = put(310ms, trace::Kind::Request, clientId(1), NodeId(3), {}, request, {});
    const auto sent = put(315ms, trace::Kind::Send, NodeId(3), NodeId(1), begun, {}, ask);
    const auto got = put(320ms, trace::Kind::Deliver, NodeId(1), NodeId(3), sent, {}, ask);
    const auto on = put(320ms, trace::Kind::Send, NodeId(1), NodeId(2), got, {}, forward);
    const auto requestStatusesAt = [&](Instant now, const node::PayloadPtr& payload) {
        return RequestStatusFinder(about(), trace.get(), EventId(trace->size()), now)
            .statusOf(flight(on, payload));
    };
    EXPECT_EQ(requestStatusesAt(Instant(320ms), forward)->color, ColorRole::Calm);
    EXPECT_EQ(requestStatusesAt(Instant(350ms), forward)->color, ColorRole::Cursor);
    EXPECT_EQ(requestStatusesAt(Instant(400ms), forward)->color, ColorRole::Bad);
    EXPECT_EQ(requestStatusesAt(Instant(400ms), forward)->kind, RequestStatus::Kind::Waits);
    const auto served = node::makePayload(Message(Answer{Outcome::Served}));
    const auto refused = node::makePayload(Message(Answer{Outcome::Refused}));
    EXPECT_EQ(requestStatusesAt(Instant(400ms), served)->kind, RequestStatus::Kind::Served);
    EXPECT_EQ(requestStatusesAt(Instant(400ms), refused)->kind, RequestStatus::Kind::Refused);
    EXPECT_FALSE(RequestStatusFinder(about(), nullptr, {}, Instant(400ms))
                     .statusOf(flight(on, forward))
                     .has_value());
}

TEST_F(Busy, RequestsHaveNamesUntilThereAreManyInAShortTime)
{
    auto state = sample::cluster();
    const RequestId request{clientId(1), 1};
    state.flights = {flight(EventId(1), node::makePayload(Message(Ask{request})))};
    TopologyOptions options;
    options.width = 1000;
    options.height = 420;
    options.now = Instant(400ms);
    const auto names = [&] {
        state.event = EventId(trace->size());
        const auto drawing = drawTopology(about(), state, trace.get(), options, FixedMeasure());
        return std::ranges::count_if(drawing.items, [](const DrawingItem& item) {
            return item.hitTarget.kind == HitTarget::Kind::Flight
                && std::holds_alternative<TextItem>(item.shape);
        });
    };
    put(390ms, trace::Kind::Request, clientId(1), NodeId(1), {}, request, {});
    EXPECT_EQ(names(), 1);
    for (std::uint32_t i = 2; i < 20; ++i) {
        put(391ms, trace::Kind::Request, clientId(i), NodeId(1), {}, {clientId(i), 1}, {});
    }
    EXPECT_EQ(names(), 0);
    options.now = Instant(600ms);
    EXPECT_EQ(names(), 1) << "the load is over";
}

TEST_F(Busy, ThousandsOfMessagesAreAFewHundredDotsWithoutLabels)
{
    auto state = sample::cluster();
    state.flights.clear();
    for (std::uint64_t i = 1; i <= 5000; ++i) {
        const auto outcome = i % 500 == 0 ? Outcome::Refused : Outcome::Served;
        auto one = flight(EventId(i), node::makePayload(Message(Answer{outcome})));
        one.sent = Instant(390ms) + Duration(2us) * static_cast<int>(i);
        one.due = one.sent + 20ms;
        state.flights.push_back(std::move(one));
    }
    TopologyOptions options;
    options.width = 1000;
    options.height = 420;
    options.now = Instant(405ms);
    std::size_t dots = 0;
    std::size_t crosses = 0;
    for (const auto& item :
         drawTopology(about(), state, trace.get(), options, FixedMeasure()).items) {
        if (item.hitTarget.kind == HitTarget::Kind::Flight) {
            dots += std::holds_alternative<EllipseItem>(item.shape) ? 1 : 0;
            crosses += std::holds_alternative<IconItem>(item.shape) ? 1 : 0;
            EXPECT_FALSE(std::holds_alternative<TextItem>(item.shape));
        }
    }
    EXPECT_GT(dots, 20U);
    EXPECT_LT(dots, 500U);
    EXPECT_GT(crosses, 0U) << "the few refused ones are not hidden by the others";
}

TEST_F(Busy, ClientsThatShareACardShareALink)
{
    auto state = sample::cluster();
    state.flights.clear();
    for (std::uint32_t i = 1; i <= 60; ++i) {
        auto one = flight(EventId(i), node::makePayload(sample::Request(sample::Put{})));
        one.from = clientId(i);
        one.to = NodeId(3);
        state.flights.push_back(std::move(one));
    }
    TopologyOptions options;
    options.width = 1000;
    options.height = 420;
    options.now = Instant(400ms);
    std::set<NodeId> ends;
    for (const auto& item : drawTopology(about(), state, nullptr, options, FixedMeasure()).items) {
        if (item.hitTarget.kind == HitTarget::Kind::Link && isClient(item.hitTarget.peer)) {
            ends.insert(item.hitTarget.peer);
        }
    }
    EXPECT_EQ(ends.size(), 1U);
}

TEST(Topology, AMessageToARealNodeThatIsDownIsNotShownInFlight)
{
    auto state = sample::cluster(); // Message 1 goes to n1, which has crashed.
    state.event = EventId(9);
    auto about = sample::about(5);
    const auto shownMessages = [&] {
        TopologyOptions options;
        options.width = 1000;
        options.height = 420;
        options.now = state.now;
        std::set<EventId> messages;
        for (const auto& item :
             drawTopology(about, state, nullptr, options, FixedMeasure()).items) {
            if (item.hitTarget.kind == HitTarget::Kind::Flight) {
                messages.insert(item.hitTarget.event);
            }
        }
        return messages;
    };
    EXPECT_EQ(shownMessages(), (std::set{EventId(1), EventId(3), EventId(5)}));
    about.origin = trace::realNodesOrigin;
    EXPECT_EQ(shownMessages(), (std::set{EventId(3), EventId(5)}));
    state.event = EventId(1);
    EXPECT_TRUE(shownMessages().contains(EventId(1))) << "the cursor is at its send";
}

TEST(Owners, OfOneKindDifferInColour)
{
    const auto about = sample::about(8);
    std::vector<ColorRole> colors;
    for (const auto& member : about.members) {
        colors.push_back(ownerColor(about, member.id));
    }
    std::ranges::sort(colors);
    EXPECT_EQ(std::ranges::adjacent_find(colors), colors.end());
    EXPECT_EQ(ownerColor(about, NodeId(99)), ColorRole::Faint);
}

} // namespace
} // namespace lightcone::render
