// What the rounds and messages of a diagram say about the nodes' knowledge.

#include "engine/render/boards/chosen_values.h"
#include "engine/render/diagram/diagram_builder.h"
#include "engine/render/drawing/label.h"
#include "engine/render/timeline/timeline_svg.h"
#include "tests/engine/render/free_run.h"
#include "tests/support/random_runs.h"
#include "tests/support/seeds.h"

#include <gmock/gmock.h>

namespace lightcone::render::round_captions_test {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

std::vector<DiagramRound> roundsOf(const std::string& scenario)
{
    const auto run = test::recordText(scenario);
    const auto& trace = run.trace;
    std::vector<EventId> events;
    for (std::uint64_t number = 1; number <= trace->size(); ++number) {
        events.emplace_back(number);
    }
    std::vector<EventId> steps;
    std::ranges::copy_if(events, std::back_inserter(steps),
                         [&](EventId id) { return trace::isStep((*trace)[id]); });
    LogChangeCache changes;
    changes.read(*trace, *run.states, steps);
    const auto laneOf = [](NodeId node) {
        return std::optional<std::size_t>(isClient(node) ? 0 : node.value);
    };
    return buildDiagram(
               *trace,
               {.events = events, .last = events.back(), .laneOf = laneOf, .logChanges = &changes},
               {})
        .rounds;
}

/// Returns the captions of the rounds whose titles contain `title`.
std::vector<std::string> captionsOf(const std::string& scenario, const std::string& title)
{
    std::vector<std::string> captions;
    for (const auto& round : roundsOf(scenario)) {
        if (round.title.contains(title)) {
            captions.push_back(round.result);
        }
    }
    return captions;
}

TEST(RoundCaption, TakesBackTheVoteOfAReplacedDisk)
{
    const std::string scenario = "cluster raft nodes=5 preVote=false checkQuorum=false\n"
                                 "run 1ms\n"
                                 "fire n1 election\n"
                                 "fire n1 disk\n"
                                 "drop RequestVote from n1 to n4\n"
                                 "drop RequestVote from n1 to n5\n"
                                 "deliver RequestVote from n1 to n2\n"
                                 "fire n2 disk\n"
                                 "deliver Vote from n2 to n1\n"
                                 "disk n2 replace\n"
                                 "run 20ms\n"
                                 "expect n1.role == candidate\n";
    EXPECT_THAT(captionsOf(scenario + "stop\n", "term 1"),
                ElementsAre(AllOf(HasSubstr("n1"), HasSubstr("2 of the 3"))));
}

TEST(RoundCaption, CountsAndNamesAStandIn)
{
    const std::string scenario =
        "cluster replication strategy=quorum nodes=5 n=3 w=2 r=2 sloppy=true\n"
        "run 1ms\n"
        "partition {n1 n2} {n3 n4 n5}\n"
        "request put b 1 to n1\n"
        "until replied\n"
        "stop\n";
    EXPECT_THAT(captionsOf(scenario, "b=1"),
                ElementsAre(AllOf(HasSubstr("2 of 3"), HasSubstr("stand-in"))));
}

TEST(RoundCaption, LeavesOutALeaderWhoseDiskLacksTheEntry)
{
    const std::string scenario = "cluster raft nodes=3 grouped=true\n"
                                 "until any(role == leader)\n"
                                 "run 20ms\n"
                                 "disk leader slow=200ms\n"
                                 "request put x 1 to leader\n"
                                 "until replied\n"
                                 "stop\n";
    EXPECT_THAT(captionsOf(scenario, "x=1"), ElementsAre(HasSubstr("2 of 3")));
}

TEST(RoundCaption, NeverCallsALoggedCommitAbandoned)
{
    const std::string scenario =
        "cluster two_phase_commit data=\"p1: a=100; p2: b=100\"\nrule drop Commit as lost\n"
        "request transfer a b 10\nuntil replied\ncrash tm1\nunrule lost\nrun 10ms\nrestart tm1\n"
        "run 100ms\n";
    EXPECT_THAT(captionsOf(scenario, "Commit T1"),
                ElementsAre(AllOf(HasSubstr("tm1 crashes"), Not(HasSubstr("abandon")),
                                  Not(HasSubstr("only"))),
                            HasSubstr("p1 and p2")));
}

TEST(RoundCaption, SaysWhatAnIsolatedLeaderLackedAndWhatTheRepairDid)
{
    const auto rounds = roundsOf(
        "cluster raft nodes=3 preVote=false clients=2 clientTimeout=10s clientPatience=20s\n"
        "request campaign to n1\n"
        "run 50ms\n"
        "isolate n1\n"
        "request put x 2 from c1 to n1\n"
        "run 10ms\n"
        "request campaign from c2 to n3\n"
        "run 50ms\n"
        "request put x 3 from c2 to n3\n"
        "run 400ms\n"
        "heal\n"
        "run 200ms\n");
    const auto captioned = [](auto matcher) {
        return testing::Contains(testing::Field(&DiagramRound::result, matcher));
    };
    EXPECT_THAT(rounds, captioned(HasSubstr("n1 gets only 1 of the 2")));
    EXPECT_THAT(rounds, captioned(AllOf(HasSubstr("n1 discards"), HasSubstr("x=2"))));
}

TEST(RoundTitle, NamesTheOwnersOfRivalsOnly)
{
    const std::string first =
        "cluster raft nodes=5 preVote=false\nrun 1ms\nfire n1 election\nfire n1 disk\n";
    const auto titled = [](auto matcher) { return testing::Field(&DiagramRound::title, matcher); };
    EXPECT_THAT(roundsOf(first + "stop\n"), ElementsAre(titled(Not(HasSubstr("n1")))));
    EXPECT_THAT(roundsOf(first + "fire n5 election\nfire n5 disk\nstop\n"),
                ElementsAre(titled(HasSubstr("n1")), titled(HasSubstr("n5"))));
}

/// Returns a run in which n1 crashes before it hears that blue is chosen, and n3 proposes green.
std::string adoption(const std::string& settings = {})
{
    return "cluster paxos mode=single nodes=3 clients=2 clientTimeout=10s " + settings
        + "\nrun 1ms\ncut n1 n3\nrule drop Accepted to n1\nrequest propose blue from c1 to n1\n"
          "until n2.log.0.ballot == 1\nrun 1ms\ncrash n1\nrequest propose green from c2 to n3\n"
          "until n3.chosenIndex == 1\n";
}

TEST(RoundCaption, ExplainsAnAdoption)
{
    std::vector<std::string> captions;
    for (const auto& round : roundsOf(adoption())) {
        if (round.isMarked) {
            captions.push_back(round.title + " / " + round.result);
        }
    }
    EXPECT_THAT(captions,
                ElementsAre("Prepare 1 / n1 and n2 promise",
                            "Accept 1: blue / chosen, but no node knows",
                            "Prepare 3 / n2 reports 1: blue", "Accept 3: blue / n2 and n3 accept"));
}

TEST(RoundCaption, DoesNotClaimThatNoNodeKnowsIfLearnersWereInformed)
{
    EXPECT_THAT(captionsOf(adoption("learning=everyone"), "Accept 1"),
                ElementsAre(AllOf(HasSubstr("chosen"), HasSubstr("n1"))));
}

/// The oracle reads the acceptors' states whenever their disks are idle.
TEST(ChosenValues, AreThoseThatAMajorityOfDisksHeldInOneBallot)
{
    std::size_t chosenCount = 0;
    for (std::uint64_t seed = 1; seed <= std::max<std::uint64_t>(test::scaledSeeds(12), 4);
         ++seed) {
        const auto run = test::recordText(
            fmt::format("cluster paxos mode=single nodes=3 clients=2 seed={}\nrule drop Accepted\n"
                        "rule drop Accept to n{}\nrequest propose blue from c1 to n1\nrun {}ms\n"
                        "request propose green from c2 to n3\nrun 60ms\n",
                        seed, 1 + seed % 3, seed));
        const auto& trace = *run.trace;
        std::map<std::uint64_t, std::set<NodeId>> holders;
        std::vector<std::pair<EventId, std::uint64_t>> expected;
        trace::forEach(trace, EventId(1), EventId(trace.size()),
                       [&](EventId id, const trace::Event& event) {
                           if (event.kind != trace::Kind::Sync || !expected.empty()) {
                               return;
                           }
                           // The state at the newest write that the disk has.
                           const auto state = run.states->at(event.cause);
                           const auto& log = state.node(event.node)->state.find("log")->children();
                           const auto ballot = log.empty() ? 0 : log[0].find("ballot")->asUInt();
                           holders[ballot].insert(event.node);
                           if (ballot != 0 && holders[ballot].size() == 2) {
                               expected.emplace_back(id, ballot);
                           }
                       });
        std::vector<std::pair<EventId, std::uint64_t>> found;
        for (const auto& fact : chosenBetween(trace, EventId(1), EventId(trace.size()))) {
            found.emplace_back(fact.event, fact.ballot);
        }
        EXPECT_EQ(found, expected) << seed;
        chosenCount += found.size();
    }
    EXPECT_GT(chosenCount, 0U);
}

TEST(MessageLabel, NamesTheTermOfAnOlderEntry)
{
    const auto trace =
        test::recordText("cluster raft nodes=3 preVote=false maxBatch=1 "
                         "logs=\"n1: 1 2; n2: 1; n3: 1\"\nrequest campaign to n1\nrun 100ms\n")
            .trace;
    std::map<std::uint64_t, std::string> labels;
    trace::forEach(
        *trace, EventId(1), EventId(trace->size()), [&](EventId id, const trace::Event& event) {
            if (event.kind == trace::Kind::Send && event.payload->name() == "AppendEntries") {
                const auto message = event.payload->describe();
                for (const auto& entry : message.find("entries")->children()) {
                    labels[entry.find("term")->asUInt()] = labelOf(*trace, id, {}).text;
                }
            }
        });
    EXPECT_THAT(labels,
                ElementsAre(testing::Pair(2, HasSubstr("term 2")),
                            testing::Pair(3, Not(HasSubstr("term")))));
}

std::vector<std::string> textsOnStepAxis(const std::string& scenario)
{
    const FreeRun run(scenario);
    return allTexts(timelinePicture(run.trace,
                                    {.timelineOptions = {.states = run.recording.states},
                                     .axis = FigureAxis::Steps},
                                    SvgMeasure())
                        .value());
}

TEST(UsersRequests, KeepTheirRoundsHoweverManyThereAre)
{
    std::string scenario = "cluster raft nodes=3\nuntil any(role == leader)\nrun 20ms\n";
    for (int i = 1; i <= 20; ++i) {
        scenario += fmt::format("request put x {} to leader\nuntil replied\n", i);
    }
    const auto texts = textsOnStepAxis(scenario);
    for (int i = 1; i <= 20; ++i) {
        EXPECT_THAT(texts, testing::Contains(fmt::format("AppendEntries x={}", i)));
    }
}

TEST(UsersRequests, AreDrawnInFullAmidALoad)
{
    const auto texts =
        textsOnStepAxis("cluster raft nodes=3 clients=4\nuntil any(role == leader)\nrun 20ms\n"
                        "load loop=open arrivals=even rate=40/s mix=\"put:1\"\nrun 435ms\n"
                        "request put mine 7 to leader\nrun 100ms\n");
    EXPECT_THAT(texts, testing::IsSupersetOf({"put mine=7", "AppendEntries mine=7"}));
    EXPECT_LT(std::ranges::count_if(texts, [](auto& text) { return text.starts_with("put k"); }),
              18);
}

} // namespace
} // namespace lightcone::render::round_captions_test
