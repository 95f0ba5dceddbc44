#include "engine/analysis/metrics/divergence.h"
#include "engine/analysis/query/moment.h"
#include "engine/session/runner/recording.h"
#include "engine/session/runner/simulation_states.h"
#include "engine/session/runner/traced_simulation.h"
#include "engine/session/saving/realign.h"
#include "engine/session/saving/session_metadata.h"
#include "engine/trace/formats/lightcone_file.h"
#include "engine/trace/hash.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>

namespace lightcone::session {

namespace {

scenario::parser::PlanPtr realignedPlan(const std::string& text,
                                        const std::vector<scenario::parser::Setting>& settings = {})
{
    return realigned(preparePlan(scenario::parser::parseScenario(text).value(), settings)).value();
}

Recording realignedRun(const std::string& text,
                       const std::vector<scenario::parser::Setting>& settings = {})
{
    return recordScenario(realignedPlan(text, settings)).value();
}

analysis::query::Query queryFor(const trace::Trace& trace, const std::string& text)
{
    return analysis::query::Query::parse(
               text,
               analysis::query::QueryContext::forRun(trace.about(), analysis::query::Scope::Both))
        .value();
}

EventId firstWhere(const trace::TracePtr& trace, const std::string& text)
{
    return findNextMatch(queryFor(*trace, text), {trace, nullptr, EventId(trace->size())}, {})
        .value()
        .value_or(EventId{});
}

Bytes fileOf(const trace::Trace& trace, const trace::StateSource* states)
{
    std::ostringstream out;
    EXPECT_TRUE(trace::formats::saveLightcone(out, trace, EventId(trace.size()), {states}));
    return out.str();
}

/// Right after n1 has won, a user crashes n3, and then drops n1's first message to n2.
class SavedSession : public testing::Test
{
protected:
    SavedSession()
    {
        while (!firstWhere(simulation.trace(), wins)) {
            simulation.advance();
        }
        EXPECT_TRUE(simulation.intervene(readAct(*plan, "crash n3").value()));
        while (!firstWhere(simulation.trace(), appends)) {
            simulation.advance();
        }
        const auto message = firstWhere(simulation.trace(), appends);
        EXPECT_TRUE(
            simulation.intervene(readAct(*plan, "drop #" + std::to_string(message.value)).value()));
        simulation.trace()->annotations().put(
            {firstWhere(simulation.trace(), wins), {}, "\"half\n(won #1"});
        simulation.trace()->annotations().put({message, EventId(2), ""});
        for (int i = 0; i < 30; ++i) {
            simulation.advance();
        }
        text = scenarioOf(*plan, simulation.view());
    }

    const std::string wins = "note ~ \"becomes leader\"";
    const std::string appends = "msg is AppendEntries and to == n2";
    scenario::parser::PlanPtr plan =
        realignedPlan("cluster raft nodes=3 seed=4 preVote=false\nrun 10ms\nfire n1 election\n");
    TracedSimulation simulation{plan};
    std::string text;
};

TEST_F(SavedSession, ReplaysExactlyWithItsNotes)
{
    const auto again = realignedRun(text);
    const auto last = simulation.run().last();
    EXPECT_EQ(again.run->plan().notice, "");
    EXPECT_EQ(traceHash(*again.trace), traceHash(*simulation.trace()));
    const auto notes = simulation.trace()->annotations().upTo(last);
    ASSERT_EQ(notes.size(), 2U);
    EXPECT_EQ(again.trace->annotations().upTo(last), notes);
    const auto opened = trace::formats::readLightcone(fileOf(*again.trace, nullptr), "run").value();
    EXPECT_EQ(opened.trace->annotations().upTo(last), notes);
    EXPECT_EQ(withMetadata(text, readMetadata(text)), text);
    EXPECT_TRUE(again.trace->fork(EventId(3), "early")->annotations().upTo(last).empty());
}

TEST_F(SavedSession, KeepsItsStoryWhenTheProtocolBehavesDifferently)
{
    const auto other = realignedRun(text, {{"preVote", "true"}});
    const auto& trace = *other.trace;
    EXPECT_THAT(other.run->plan().notice, testing::HasSubstr("diverges from the saved run"));
    EXPECT_TRUE(other.run->failures().empty());
    const auto won = firstWhere(other.trace, wins);
    ASSERT_GT(won, firstWhere(simulation.trace(), wins));
    const auto crash = firstWhere(other.trace, "kind == crash");
    const auto drop = firstWhere(other.trace, "kind == drop and " + appends);
    ASSERT_GT(crash, won);
    ASSERT_GT(drop, crash);
    EXPECT_EQ(trace[crash].at, trace[won].at);
    EXPECT_EQ(trace[drop].cause, firstWhere(other.trace, appends));
    EXPECT_THAT(trace.annotations().upTo(won),
                testing::Contains(testing::Field(&trace::Annotation::event, won)));
    EXPECT_FALSE(replay(other).value().firstDifference);
}

TEST(SavedMarks, ThatCannotBeReadStayComments)
{
    const std::string text = "#: my own remark\n#: open 3\n#: step #1 -5s ff\n#: trace "
                             "#99999999999 0\n#: note to myself\n";
    EXPECT_EQ(withMetadata(text, readMetadata(text)), text);
}

TEST(ARunThatHasLeftItsScript, IsRepeatedWithoutTheLaterLines)
{
    TracedSimulation simulation(
        realignedPlan("cluster raft nodes=3\nrun 500ms\ncrash leader\nrun 2s\n"));
    while (simulation.run().last().value < 20) {
        ASSERT_TRUE(simulation.advance());
    }
    simulation.skipRemainingLines();
    while (simulation.run().now() < Instant(std::chrono::seconds(2))) {
        ASSERT_TRUE(simulation.advance());
    }
    const SimulationStates states(simulation.view());
    const auto& trace = simulation.trace();
    const auto last = simulation.run().last();
    const auto file = trace::formats::readLightcone(fileOf(*trace, &states), "run").value();
    const auto saved = file.states->at(last);
    const auto shown = states.at(last);
    for (const auto& member : trace->about().members) {
        EXPECT_TRUE(saved.node(member.id)->state == shown.node(member.id)->state) << member.name;
    }
}

class LongLog : public testing::TestWithParam<const char*>
{
};

TEST_P(LongLog, HasTheSameStatesAndAnswersInAFileAndInItsCopy)
{
    const auto run =
        realignedRun(std::string("cluster ") + GetParam()
                     + " seed=1 clients=8 snapshotThreshold=1500\nrun 500ms\nload rate=max "
                       "keys=300\nrun 500ms\ncrash n2\nrun 300ms\nrestart n2\nrun 700ms\n");
    const EventId last(run.trace->size());
    const auto file =
        trace::formats::readLightcone(fileOf(*run.trace, run.states.get()), "run").value();
    const auto copy =
        trace::formats::readLightcone(fileOf(*file.trace, file.states.get()), "copy").value();
    for (auto number = last.value; number > 2000; number -= 1999) {
        const auto expected = run.states->at(EventId(number));
        const auto found = copy.states->at(EventId(number));
        for (const auto& member : run.trace->about().members) {
            ASSERT_TRUE(found.node(member.id)->state == expected.node(member.id)->state) << number;
        }
    }
    const auto question = queryFor(*run.trace, "n1.logStart > 0 or n2.crashed");
    std::vector<analysis::query::MatchInterval> whole;
    ASSERT_TRUE(extendMatchIntervals(question, {run.trace, run.states.get(), last}, {}, whole));
    ASSERT_FALSE(whole.empty());
    std::vector<analysis::query::MatchInterval> inParts;
    for (std::uint64_t part = 0; part < 7; ++part) {
        ASSERT_TRUE(extendMatchIntervals(
            question, {file.trace, file.states.get(), EventId(last.value * (part + 1) / 7)},
            EventId(last.value * part / 7), inParts));
    }
    EXPECT_EQ(inParts, whole);
}

INSTANTIATE_TEST_SUITE_P(Protocols, LongLog, testing::Values("raft nodes=3", "paxos nodes=3"));

TEST(Divergences, AreWhatUsersWouldNotice)
{
    using Kind = analysis::metrics::Divergence::Kind;
    const auto story = [](const std::string& leader, const std::string& between,
                          const std::string& preVote = "true") {
        return realignedRun("cluster raft nodes=3 seed=4 clientPatience=500ms preVote=" + preVote
                            + "\nrun 10ms\nfire " + leader + " election\nrun 50ms\n" + between
                            + "\nrun 50ms\nrequest get x\nrun 1s\n")
            .trace;
    };
    const auto plain = story("n1", "request put x 1");
    const auto kinds = [&](const trace::TracePtr& other) {
        std::vector<Kind> all;
        for (const auto& found : analysis::metrics::divergencesOf(*plain, *other)) {
            all.push_back(found.kind);
        }
        return all;
    };
    EXPECT_THAT(kinds(story("n1", "request put x 1", "false")), testing::IsEmpty());
    EXPECT_THAT(kinds(story("n2", "request put x 2")),
                testing::ElementsAre(Kind::Leader, Kind::Response));
    EXPECT_THAT(kinds(story("n1", "crash n2\ncrash n3\nrequest put x 1")),
                testing::ElementsAre(Kind::Outcome));
    EXPECT_THAT(kinds(story("n1", "request put x 1\nexpect n2.role == leader")),
                testing::ElementsAre(Kind::FailedCheck));
}

} // namespace

} // namespace lightcone::session
