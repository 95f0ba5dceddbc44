#include "engine/core/dice.h"
#include "engine/describe/described.h"
#include "engine/trace/state_log.h"

#include <gtest/gtest.h>

#include <map>

namespace lightcone::trace {
namespace state_log_sample {

struct State
{
    std::uint64_t count = 0;
};
BOOST_DESCRIBE_STRUCT(State, (), (count))

} // namespace state_log_sample

namespace {

/// Against a model that keeps each moment whole, while the run grows and afterwards.
TEST(LoggedStates, AreThoseOfEachMomentInAnyOrder)
{
    using Moment =
        std::pair<std::uint64_t, std::map<EventId, Instant>>; // the count, and what is due
    RunInfo about;
    about.card.state = describe::shapeOf<state_log_sample::State>();
    about.members = {{NodeId(1), "n1", ""}};
    const auto trace = std::make_shared<Trace>(std::move(about));
    const auto log = std::make_shared<StateLog>();
    const LoggedStates states(trace, log);
    std::vector<Moment> moments(1);
    const auto expectAt = [&](std::uint64_t event) {
        const auto state = states.at(EventId(event));
        Moment found{state.nodes.at(0).state.find("count")->asUInt(), {}};
        for (const auto& flight : state.flights) {
            found.second[flight.message] = flight.due;
        }
        ASSERT_EQ(found, moments[event]) << event;
    };
    Dice dice(7);
    for (EventId id(1); id.value <= 3000; ++id.value) {
        auto [count, flights] = moments.back();
        Event event{.node = NodeId(1), .kind = id == EventId(1) ? Kind::Start : Kind::Send};
        const Instant due(Duration(static_cast<std::int64_t>(dice.below(1000))));
        if (event.kind == Kind::Start || dice.chance(0.1)) {
            log->recordState(id, NodeId(1), Bytes(1, static_cast<char>(count = dice.below(100))));
        }
        if (!flights.empty() && dice.chance(0.6)) {
            const auto flight =
                std::next(flights.begin(), static_cast<std::ptrdiff_t>(dice.below(flights.size())));
            event.cause = flight->first;
            event.kind = dice.chance(0.8) ? Kind::Deliver : Kind::Act;
            if (event.kind == Kind::Deliver) {
                flights.erase(flight);
            } else {
                log->recordFlight(id, event.cause, flight->second = due, false);
            }
        } else if (event.kind == Kind::Send) {
            log->recordFlight(id, id, flights[id] = due, false);
        }
        trace->record(id, std::move(event));
        moments.emplace_back(count, std::move(flights));
        expectAt(1 + dice.below(id.value));
    }
    for (std::uint64_t event = 3000; event > 0; --event) {
        expectAt(event);
    }
}

} // namespace
} // namespace lightcone::trace
