// As seen by, Why this value? and the log entries on lanes, each against a slow but plain oracle.

#include "engine/render/causes/perspective.h"
#include "engine/render/causes/value_history.h"
#include "engine/render/drawing/svg.h"
#include "engine/render/timeline/steps.h"
#include "engine/session/runner/simulation_states.h"
#include "tests/support/seeds.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <iterator>
#include <map>

namespace lightcone::render {
namespace {

struct CausalRun
{
    explicit CausalRun(const std::string& text)
        : simulation(preparePlan(scenario::parser::parseScenario(text).value()).value())
    {
        while (!simulation.run().isOver() && simulation.advance()) { }
        states = std::make_shared<session::SimulationStates>(simulation.view());
    }

    [[nodiscard]] trace::TracePtr trace() const { return simulation.trace(); }
    [[nodiscard]] EventId last() const { return simulation.run().last(); }

    session::TracedSimulation simulation;
    std::shared_ptr<const trace::StateSource> states;
};

std::string faultyRun(const std::string& protocol, std::uint64_t seed)
{
    return fmt::format("cluster {} nodes=3 clients=2 seed={} loss=3% duplicate=3%\n"
                       "load rate=40/s\nrun 600ms\nisolate n1\nrun 500ms\nheal\ncrash n2\n"
                       "run 400ms\nrestart n2\nrun 500ms\n",
                       protocol, seed);
}

/// A vector clock that holds each node's latest event instead of a count.
using LatestEvents = std::map<NodeId, EventId>;

/// Applies the textbook rules to all events up to `last`, and returns each node's clock.
std::map<NodeId, LatestEvents> textbookClocksAt(const trace::Trace& trace, EventId last)
{
    using trace::Kind;
    std::map<NodeId, LatestEvents> clocks;
    std::map<EventId, LatestEvents> carried;
    trace::forEach(trace, EventId(1), last, [&](EventId id, const trace::Event& event) {
        if (event.kind == Kind::Duplicate) {
            carried[id] = carried[event.cause];
        } else if (event.kind == Kind::Send) {
            clocks[event.node][event.node] = id;
            carried[id] = clocks[event.node];
        } else if (event.kind == Kind::Deliver) {
            for (const auto& [node, latest] : carried[event.cause]) {
                clocks[event.node][node] = std::max(clocks[event.node][node], latest);
            }
        }
    });
    return clocks;
}

void expectPerspectiveMatches(const CausalRun& run, const TimelineIndex& index, EventId at)
{
    auto clocks = textbookClocksAt(*run.trace(), at);
    const auto actual = run.states->at(at);
    for (const auto& observer : run.trace()->about().members) {
        const auto seen = perspectiveOf(index, *run.states, observer.id, actual);
        EXPECT_TRUE(seen.state.node(observer.id)->state == actual.node(observer.id)->state);
        EXPECT_EQ(seen.asOf.size(), run.trace()->about().members.size() - 1);
        EXPECT_FALSE(seen.hasGuessedCauses || seen.lacksEvents);
        for (const auto& [node, instant] : seen.asOf) {
            const auto latest = clocks[observer.id][node];
            ASSERT_EQ(seen.past.endOfPast(node), latest) << "at " << at.value;
            EXPECT_EQ(instant, latest ? std::optional((*run.trace())[latest].at) : std::nullopt);
            EXPECT_TRUE(seen.state.node(node)->state == run.states->at(latest).node(node)->state);
        }
    }
}

TEST(Perspective, AgreesWithTextbookVectorClocks)
{
    for (const auto* protocol : {"raft", "paxos", "replication"}) {
        for (std::uint64_t seed = 1; seed <= test::scaledSeeds(4); ++seed) {
            SCOPED_TRACE(fmt::format("{} {}", protocol, seed));
            const CausalRun run(faultyRun(protocol, seed));
            TimelineIndex index(run.trace());
            index.grow();
            Dice dice(seed);
            for (int i = 0; i < 15; ++i) {
                expectPerspectiveMatches(run, index, EventId(1 + dice.below(run.last().value)));
            }
        }
    }
}

TEST(Perspective, ACrashedLeaderStillLeads)
{
    const CausalRun run("cluster raft nodes=3\nrequest campaign to n1\nrun 1s\n"
                        "expect n1.role == leader\ncrash n1\nrun 60ms\n");
    TimelineIndex index(run.trace());
    index.grow();
    const auto actual = run.states->at(run.last());
    ASSERT_EQ(actual.node(NodeId(1))->life, trace::Life::Crashed);
    const auto seen = perspectiveOf(index, *run.states, NodeId(2), actual);
    EXPECT_EQ(seen.state.node(NodeId(1))->life, trace::Life::Up);
    EXPECT_EQ(describe::toText(*seen.state.node(NodeId(1))->state.find("role")), "leader");
}

std::vector<ValueChange> wholeHistoryOf(const CausalRun& run, const ValueReference& reference)
{
    ValueHistorySearch search(run.trace(), run.states, reference, run.last());
    std::vector<ValueChange> all;
    while (search.remaining() > 0) {
        std::ranges::move(search.searchEarlier(), std::back_inserter(all));
    }
    return all;
}

std::string textAtPath(const describe::Value& state, const std::string& path)
{
    const auto* value = state.exists() ? state.findPath(path) : nullptr;
    return value != nullptr ? describe::toText(*value) : "";
}

/// Describes the whole cluster after every event. Returns the events of the changes, newest first.
std::map<std::string, std::vector<EventId>>
changesByBruteForce(const CausalRun& run, NodeId node, const std::vector<std::string>& paths)
{
    std::vector<EventId> events;
    for (EventId id(1); id <= run.last(); ++id.value) {
        events.push_back(id);
    }
    std::map<std::string, std::vector<EventId>> changes;
    std::map<std::string, std::string> previous;
    run.states->visit(events, [&](EventId id, const trace::ClusterState& state) {
        for (const auto& path : paths) {
            const auto text = textAtPath(state.node(node)->state, path);
            if (std::exchange(previous[path], text) != text) {
                changes[path].insert(changes[path].begin(), id);
            }
        }
        return true;
    });
    return changes;
}

TEST(ValueHistory, FindsEveryChange)
{
    for (std::uint64_t seed = 1; seed <= test::scaledSeeds(4); ++seed) {
        SCOPED_TRACE(seed);
        const CausalRun run(faultyRun("raft", seed) + "run 4s\n");
        ASSERT_GT(run.last().value, 2'000U) << "the search takes several ranges";
        const NodeId node(2);
        for (const auto& [path, expected] :
             changesByBruteForce(run, node, {"role", "commitIndex", "votedFor", "matchIndex.n3"})) {
            const auto read = [path = path](const describe::Value& state) {
                return textAtPath(state, path);
            };
            for (const auto& reference :
                 {ValueReference{node, path}, ValueReference{.node = node, .read = read}}) {
                std::vector<EventId> found;
                for (const auto& change : wholeHistoryOf(run, reference)) {
                    found.push_back(change.event);
                }
                EXPECT_EQ(found, expected) << path;
            }
        }
    }
}

/// n1 appends x=1 while it is cut off, and a later leader replaces that entry.
constexpr const char* overwritingRun = "cluster raft nodes=3 preVote=false checkQuorum=false\n"
                                       "request campaign to n1\nrun 100ms\nisolate n1\n"
                                       "request put x 1 to n1\nrun 450ms\nheal\nrun 300ms\n"
                                       "expect n1.role == follower\n";

TEST(ValueHistory, TellsTheLifeOfALogEntry)
{
    const CausalRun run(overwritingRun);
    const auto reference = referenceTo(*run.states->at(run.last()).node(NodeId(1)), "log.1.term");
    EXPECT_EQ(reference.logIndex, 2U);
    const auto changes = wholeHistoryOf(run, reference);
    ASSERT_GE(changes.size(), 2U);
    EXPECT_TRUE(changes.front().after.isCommitted);
    EXPECT_EQ(changes.front().after.value.find("term")->asUInt(), 2U);
    EXPECT_FALSE(changes.back().before.value.exists());
    EXPECT_EQ(changes.back().after.value.find("term")->asUInt(), 1U);

    const auto chain = triggerChainOf(*run.trace(), changes.back().event);
    EXPECT_TRUE(chain.isComplete);
    ASSERT_EQ(chain.events.size(), 2U);
    EXPECT_EQ((*run.trace())[chain.events.back()].kind, trace::Kind::Request);
    EXPECT_THAT(chain.messages, testing::ElementsAre((*run.trace())[chain.events.front()].cause));
}

/// Returns the texts in the boxes of the whole run; a struck text begins with a tilde.
std::vector<std::string> laneMarksIn(const std::string& scenario)
{
    const CausalRun run(scenario);
    TimelineIndex index(run.trace());
    index.grow();
    TimelineOptions options{.steps = true};
    options.states = run.states;
    options.lanes = allLanes(index, options);
    const auto picture =
        drawStepTimeline(index, {.width = 12'000, .height = 420}, {}, options, SvgMeasure());
    std::vector<std::string> marks;
    for (const auto& item : picture.drawing.items) {
        const auto* text = std::get_if<TextItem>(&item.shape);
        if (text != nullptr && item.hitTarget.kind == HitTarget::Kind::Event) {
            marks.push_back(run.trace()->about().nameOf(item.hitTarget.node) + " "
                            + (text->struck ? "~" : "") + text->text);
        }
    }
    return marks;
}

TEST(LaneMarks, ShowEntriesAndVotes)
{
    const auto marks = laneMarksIn(overwritingRun);
    EXPECT_THAT(marks,
                testing::IsSupersetOf({"n2 votes n1", "n2 no-op", "n1 commits no-op", "n1 x=1",
                                       "n1 discards x=1, stores no-op"}));
    EXPECT_THAT(marks, testing::Not(testing::Contains("n1 commits x=1")));
}

TEST(LaneMarks, ShowDecisionsAndSagaSteps)
{
    EXPECT_THAT(laneMarksIn("cluster two_phase_commit\nrun 5ms\n"
                            "request transact [write a 1, write b 1]\nrun 100ms\n"),
                testing::IsSupersetOf({"p1 T1: yes, in doubt", "p2 T1: yes, in doubt",
                                       "tm1 T1: commit", "p1 T1: commit"}));
    EXPECT_THAT(laneMarksIn("cluster saga\nrequest start trip {price=9000}\nrun 100ms\n"),
                testing::IsSupersetOf(
                    {"flights seat done", "cards pay declined", "flights seat compensated"}));
}

} // namespace
} // namespace lightcone::render
