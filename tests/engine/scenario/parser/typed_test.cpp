#include "engine/faults/actions/stored_act.h"
#include "engine/scenario/parser/reading/all_errors.h"
#include "engine/session/replay/what_if.h"
#include "engine/session/runner/recording.h"
#include "engine/session/runner/traced_simulation.h"
#include "engine/trace/event_text.h"
#include "engine/trace/hash.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

/// What people type after a glance at the manual.
namespace lightcone::scenario::parser {
namespace {

Result<PlanPtr> typedPlan(const std::string& text)
{
    const auto read = parseScenario(text, "a");
    return read ? preparePlan(*read) : read.error();
}

std::string typedError(const std::string& text)
{
    const auto plan = typedPlan(text);
    return plan ? "understood" : plan.error().text();
}

session::Recording typedRun(const std::string& text)
{
    return session::recordScenario(typedPlan(text).value()).value();
}

/// "1 s crash n2"
std::vector<std::string> timedActsOf(const trace::Trace& trace)
{
    std::vector<std::string> all;
    for (EventId id(1); id.value <= trace.size(); ++id.value) {
        if (trace[id].kind == trace::Kind::Act) {
            all.push_back(lightcone::toText(trace[id].at) + " "
                          + std::string(trace::textOf(trace[id])));
        }
    }
    return all;
}

void expectPasses(const std::string& text)
{
    for (const auto& failure : typedRun(text).run->failures()) {
        ADD_FAILURE() << text << "\n" << failure.sentence();
    }
}

TEST(Typed, ShortFormsAreTheLongOnes)
{
    for (const auto& [typed, meant] : std::vector<std::pair<std::string, std::string>>{
             {"partition n1,n2 | n3", "partition {n1 n2} {n3}"},
             {"partition n1 n2|n3, n4 | {n5}", "partition {n1 n2} {n3 n4} {n5}"},
             {"partition (up || paused) | leader", "partition {(up || paused)} {leader}"},
             {"partition {n1, (up || paused)}", "partition {n1 (up || paused)}"},
             {"wait 2 s", "run 2s"},
             {"at 1m30s run 1s500ms", "at 90s run 1.5s"},
             {"load rate=5/s for 2s", "load rate=5/s duration=2s"},
             {"crash n2 for 1 s", "crash n2 for 1s"},
             {"at +0s cut n1->n2 for 1m", "at +0s cut n1 -> n2 for 60s"},
             {"at 2s partition n1 | n2 for 1s", "at 2s partition {n1} {n2} for 1s"},
             {"request put for 1s", "request put for 1s"},
             {"cut for n1", "cut for n1"}}) {
        const auto line = parseLine(typed);
        ASSERT_TRUE(line) << typed << ": " << line.error().text();
        EXPECT_EQ(toText(*line), meant);
        EXPECT_EQ(parseLine(meant).value(), *line) << meant;
    }
    EXPECT_NE(parseLine("crash n2 for 1s").value(), parseLine("crash n2 for 2s").value());
    EXPECT_EQ(typedPlan("cluster 2pc").value()->about.card.id, "two_phase_commit");
    expectPasses("cluster raft electionTimeoutHigh=1s500ms\nrun 1s\nexpect now < 1m30s");
}

TEST(Typed, DoubtfulFormsAreRefusedAtTheirWord)
{
    for (const auto& [line, sentence] : std::vector<std::pair<std::string, std::string>>{
             {"partition n1 n2", "2:11: expected groups"},
             {"partition n1 |", "2:15: expected a node"},
             {"partition n1 || n2", "2:15: expected a node"},
             {"crash n1 for 0s", "2:14: expected a duration greater than 0"},
             {"crash n1 for 5", "2:14: expected a duration"},
             {"restart n1 for 1s", "2:12: 'for' is only allowed after a load or a fault"},
             {"rule drop Vote for 1s", "2:16: a rule with a duration needs a name"},
             {"load duration=1s for 1s", "2:18: expected 'for' or the setting"},
             {"at #5 crash n1 for 1s", "2:16: 'for' cannot be combined with"}}) {
        EXPECT_THAT(typedError("cluster raft\n" + line), testing::StartsWith("a:" + sentence));
    }
    EXPECT_THAT(readAct(*typedPlan("cluster raft").value(), "crash n1 for 1s").error().message,
                testing::EndsWith("remove 'for'"));
}

TEST(Typed, RegionsTakeListsAndLatencyLines)
{
    const std::string typed =
        "cluster paxos\nregions eu=n1,n2 us=n3, n4 asia=n5\nlatency eu us 80ms\n";
    EXPECT_THAT(
        typedError(typed),
        testing::HasSubstr("eu-asia=40ms, or others=40ms, at the end of the 'regions' line"));
    EXPECT_EQ(typedError(std::string(typed).insert(typed.find("\nlatency"), " others=40ms")),
              "understood");
    const std::string lines = "at 1s crash eu\nrun 1s";
    const auto run = typedRun(typed + "latency asia eu 9ms\nlatency us asia 7 ms\n" + lines);
    EXPECT_EQ(trace::traceHash(*run.trace),
              trace::traceHash(*typedRun("cluster paxos\nregions eu {n1 n2} us {n3 n4} asia {n5} "
                                         "eu-us=80ms eu-asia=9ms us-asia=7ms\n"
                                         + lines)
                                    .trace));
    EXPECT_EQ(typedError(textOf(run.run->plan().scenario, true)), "understood");
    EXPECT_THAT(typedError("cluster raft\nregions eu=n1,n9 us"),
                testing::StartsWith("a:2:15: unknown node"));
    EXPECT_THAT(typedError(typed + "latency eu mars 1ms"), testing::StartsWith("a:4:1: "));
}

TEST(FaultWithLength, IsTheFaultAndItsRepairAtThatTime)
{
    for (const auto& [fault, repair] : std::vector<std::pair<std::string, std::string>>{
             {"crash n2", "restart n2"},
             {"pause n2", "resume n2"},
             {"isolate n2", "heal n2"},
             {"cut n1 -> n2", "heal n1 -> n2"},
             {"partition {n1 n2}", "heal"},
             {"link n1 n2 loss=50%", "link n1 n2 reset"},
             {"network latency=9ms", "network reset"},
             {"disk n2 slow=9", "disk n2 ok"},
             {"clock n2 drift=2", "clock n2 skew=0s drift=1"},
             {"rule drop any as lossy", "unrule lossy"},
             {"crash eu", "restart eu"}}) {
        const auto start = "cluster raft geography=twoRegions\nload rate=20/s\nat 400ms " + fault;
        const auto typed = typedRun(start + " for 300ms\nat 500ms say \"on\"\nat 1s stop");
        const auto meant =
            typedRun(start + "\nat 500ms say \"on\"\nat 700ms " + repair + "\nat 1s stop");
        EXPECT_EQ(trace::traceHash(*typed.trace), trace::traceHash(*meant.trace)) << fault;
        EXPECT_THAT(typed.run->warnings(), testing::IsEmpty()) << fault;
    }
}

TEST(FaultWithLength, EndsAProtocolsOwnFaultWithItsRequest)
{
    const std::string cluster = "cluster load_balancer\nload rate=20/s\nat 400ms request ";
    for (const auto& [fault, repair] :
         {std::pair("slow 10 to b1", "slow 1 to b1"),
          std::pair("fail 0.5 to b2 from c1", "fail 0 from c1 to b2")}) {
        const auto typed = typedRun(cluster + fault + " for 300ms\nat 1s stop");
        const auto meant =
            typedRun(cluster + fault + "\nat 700ms request " + repair + "\nat 1s stop");
        EXPECT_EQ(trace::traceHash(*typed.trace), trace::traceHash(*meant.trace)) << fault;
        EXPECT_THAT(typed.run->warnings(), testing::IsEmpty()) << fault;
    }
    const auto errorOf = [&](const std::string& request) {
        const auto plan = typedPlan(cluster + request);
        return plan ? "" : plan.error().message;
    };
    EXPECT_EQ(errorOf("drain b1 to lb1 for 1s"),
              "'drain b1' is not a fault that can end; remove 'for'");
    for (const auto* request :
         {"slow 10 to (id == b1) for 1s", "slow 10 for 1s", "slow 10 for 1s to b1"}) {
        EXPECT_EQ(errorOf(request), "expected 'to' and the name of a node before 'for'") << request;
    }
    EXPECT_THAT(errorOf("slow 10 to b1 for 1s every 2s times 2"),
                testing::StartsWith("'every' is only allowed"));
}

TEST(FaultWithLength, LeavesAnOverlappingFaultOfTheProtocolInForce)
{
    const auto actsWith = [](const std::string& second) {
        return timedActsOf(*typedRun("cluster load_balancer\nat 1s request slow 10 to b1 for 1s\n"
                                     "at 1.5s request slow 5 to "
                                     + second)
                                .trace);
    };
    EXPECT_THAT(actsWith("b1 for 1s"),
                testing::ElementsAre("1 s request slow 10 to b1", "1.5 s request slow 5 to b1",
                                     "2.5 s request slow 1 to b1"));
    EXPECT_THAT(actsWith("b1 for 100ms"),
                testing::ElementsAre("1 s request slow 10 to b1", "1.5 s request slow 5 to b1",
                                     "1.6 s request slow 10 to b1", "2 s request slow 1 to b1"));
    EXPECT_THAT(actsWith("b2 for 1s"), testing::Contains("2 s request slow 1 to b1"));
}

TEST(FaultWithLength, EndsOnTheNodeThatItHitWhateverTheLinesWaitFor)
{
    // n3 leads first.
    EXPECT_THAT(timedActsOf(*typedRun("cluster raft seed=1\nat 1s isolate leader for 2s\n"
                                      "until count(role == follower and term > 1) > 2\n"
                                      "at 2s crash (id != n3) for 3s\ncrash (id != n3) for 500ms")
                                 .trace),
                testing::ElementsAre("1 s isolate leader", "2 s crash (id != n3)",
                                     "2 s crash (id != n3)", "2.5 s restart n2", "3 s heal n3",
                                     "5 s restart n1"));
    expectPasses("cluster raft\ncrash n2 for 1s\nexpect n2.crashed\nrun 1s\nexpect n2.up");
    expectPasses("cluster raft\ncrash n2 for 1s\nuntil n2.up within 1s");
}

TEST(FaultWithLength, LeavesTheLinksOfOtherCuts)
{
    const auto cutsAfter = [](const std::string& lines) {
        std::vector<std::pair<NodeId, NodeId>> cuts;
        const auto run = typedRun("cluster raft\n" + lines).run;
        for (const auto& link : run->simulation().networkState().links) {
            cuts.emplace_back(link.from, link.to);
        }
        EXPECT_THAT(run->warnings(), testing::IsEmpty()) << lines;
        return cuts;
    };
    const std::vector<std::string> cuts{"partition {n1 n2}", "partition {n3} {n1 c1}",
                                        "isolate n1",        "isolate n4",
                                        "cut n1 n4",         "cut n4 -> n5"};
    for (const auto& first : cuts) {
        for (const auto& second : cuts) {
            const auto both = first + " for 2ms\nat 1ms " + second + " for 5ms\n";
            EXPECT_EQ(cutsAfter(both + "at 3ms stop"), cutsAfter(second)) << both;
            EXPECT_THAT(cutsAfter(both), testing::IsEmpty()) << both;
        }
    }
    EXPECT_EQ(cutsAfter("partition {n1 n2} for 2ms\nisolate n4"), cutsAfter("isolate n4"));
    EXPECT_EQ(cutsAfter("isolate (id == n4) for 9ms\nisolate n1 for 1ms\nat 2ms stop"),
              cutsAfter("isolate n4"));
    EXPECT_EQ(cutsAfter("isolate n1\nheal\ncut n2 n3\nisolate n1 for 1ms"), cutsAfter("cut n2 n3"));
}

TEST(FaultWithLength, ThatIsOverAlreadyFailsNothing)
{
    const auto run = typedRun("cluster raft\ncrash n2 for 1s\nrestart n2").run;
    EXPECT_TRUE(run->failures().empty());
    EXPECT_EQ(run->report()[0].text, "crash n2 for 1s");
    ASSERT_EQ(run->warnings().size(), 1U);
    EXPECT_THAT(run->warnings()[0].text, testing::StartsWith("'restart n2' had nothing to end"));
    EXPECT_EQ(typedRun("cluster raft\ncrash n2 for 9s\nat 1s stop").run->now(),
              Instant(std::chrono::seconds(1)));
}

TEST(FaultWithLength, HasAnEndThatAWhatIfCanLeaveOut)
{
    const auto past =
        typedRun("cluster raft\nat 200ms pause n1 for 100ms\ncrash n2\n  for 500ms\nrun 1s");
    EventId restart(past.trace->size());
    while ((*past.trace)[restart].kind != trace::Kind::Act) {
        --restart.value;
    }
    const auto without = session::runWithout(session::RunPrefix::from(past), restart).value();
    EXPECT_THAT(timedActsOf(without.run.trace()),
                testing::Not(testing::Contains("700 ms restart n2")));
    EXPECT_THAT(without.skipped, testing::IsEmpty());
}

TEST(FaultWithLength, ComesBackFromASavedSession)
{
    const auto plan =
        typedPlan("cluster raft\nat 200ms pause n1 for 100ms\ncrash n2\n  for 500ms").value();
    for (const bool leaves : {false, true}) {
        session::TracedSimulation simulation(plan);
        const auto runTo = [&](int milliseconds) {
            while (simulation.run().now() < Instant(std::chrono::milliseconds(milliseconds))
                   && simulation.advance()) { }
        };
        runTo(400);
        if (leaves) {
            simulation.skipRemainingLines();
        }
        runTo(1000);
        const auto saved = session::scenarioOf(*plan, simulation.view());
        EXPECT_EQ(timedActsOf(*simulation.trace()).size(), leaves ? 3U : 4U);
        EXPECT_EQ(trace::traceHash(*typedRun(saved).trace), trace::traceHash(*simulation.trace()))
            << saved;
    }
}

TEST(LetName, StandsForItsNodeInEachKindOfQuery)
{
    // n3 leads first, and the plan is checked with n1 in its place.
    const std::string start = "cluster raft seed=1\nrun 1s\nlet old = leader\n";
    expectPasses(
        start
        + "crash old\nexpect not old.up and n1.up\nuntil any(up and role == leader and id != old)");
    expectPasses(start + "crash old\nrun 10ms\nexpect never kind == send and from == old\nrun 1s");
    expectPasses(
        start
        + "let other = (id != n1 and id != n2 and id != old)\ncrash other\nexpect n4.crashed");
    expectPasses(start + "expect always old.up\nlet old = n1\ncrash old\nrun 5s");
    EXPECT_THAT(timedActsOf(*typedRun(start + "crash (term == old.term and id == old)").trace),
                testing::ElementsAre("1 s crash (term == n3.term and id == n3)"));
    const auto reported =
        typedRun(start + "say \"It leads.\" about old\nsay \"It too.\" about (id == old)");
    for (const auto line : {2U, 3U}) {
        EXPECT_THAT(reported.run->lines()[line].about->nodes, testing::ElementsAre(NodeId(3)));
    }
    EXPECT_THAT(typedRun(start + "expect old.crashed").run->failures().at(0).sentence(),
                testing::HasSubstr("old.crashed is false"));
}

TEST(LetName, YieldsToWhatAQueryMeansWithoutIt)
{
    const std::string start = "cluster raft seed=1\nrun 1s\n";
    expectPasses(start + "let term = leader\nlet old = leader\nexpect old.up and any(term == 1)");
    expectPasses(start
                 + "let old = leader\nrequest put x old\nuntil replied\nexpect n3.store.x == old");
    EXPECT_NE(typedError(start + "expect old.up\nlet old = leader"), "understood");
    EXPECT_THAT(typedError(start + "let old = leader\nuntil kind == send preceded by old.up"),
                testing::HasSubstr("after 'preceded by'"));
}

TEST(Suggestions, CanBeRead)
{
    struct Hint
    {
        std::string before, wrong, after, meant;
    };
    for (const auto& [before, wrong, after, meant] :
         std::vector<Hint>{{"raft\n", "disconnect", " n1", "isolate"},
                           {"raft\nat 1s ", "disconnect", " n1 n2", "cut"},
                           {"raft\n", "wait until", " n1.up", "until"},
                           {"raft\n", "wait for", " 2s", "run"},
                           {"raft\n", "latency n1 n2 80ms", "", "link n1 n2 latency=80ms"},
                           {"raft\n", "loss 5%", "", "network loss=5%"},
                           {"raft\n", "very", " nodes=3,5", "vary"},
                           {"load_balancer\n", "slow 10 to b1", "", "request slow 10 to b1"},
                           {"load_balancer ", "policy=round_robin", "", "algorithm=roundRobin"},
                           {"raft\nlet old = n1\nexpect ", "leader != old", "",
                            "any(role == leader and id != old)"}}) {
        EXPECT_THAT(typedError("cluster " + before + wrong + after),
                    testing::EndsWith("did you mean '" + meant + "'?"));
        EXPECT_EQ(typedError("cluster " + before + meant + after), "understood");
    }
    for (const std::string line : {"raft\nn2 run", "raft\nkill 7", "raft\nat 1s shwo nodes",
                                   "saga\nresume n9", "load_balancer\nslow b1 by 200ms"}) {
        EXPECT_THAT(typedError("cluster " + line),
                    testing::Not(testing::HasSubstr("did you mean 'r")));
        EXPECT_THAT(typedError("cluster " + line),
                    testing::Not(testing::ContainsRegex("mean '(crash|show)")));
    }
    EXPECT_THAT(typedError("cluster load_balancer\nslow b1 by 200ms"),
                testing::HasSubstr("such as 'request slow 10'"));
}

TEST(AllErrors, ComeAtOnceWithoutThoseThatFollowFromOthers)
{
    const auto linesOf = [](const std::string& text, const std::vector<Setting>& overrides = {}) {
        std::vector<std::size_t> lines;
        std::ranges::transform(allErrorsIn("cluster raft" + text, "a", overrides),
                               std::back_inserter(lines), &Error::line);
        return lines;
    };
    using testing::ElementsAre;
    EXPECT_THAT(linesOf("\ncrash n9\ncrahs\n  n1\nrun 1s\nexpect nobody\nrun 5"),
                ElementsAre(2, 3, 6, 7));
    EXPECT_THAT(linesOf(" node=9 sede=1\ncrash n9\nrun"), ElementsAre(1, 1, 3));
    EXPECT_THAT(linesOf("\nlet old = leeder\ncrash old"), ElementsAre(2));
    EXPECT_THAT(linesOf("\nlet old leader\ncrash old"), ElementsAre(2));
    EXPECT_THAT(linesOf("\ncrash n9\nrun", {{"nodes", "9"}}), ElementsAre(3));
    EXPECT_THAT(linesOf("\nuntil (\nrun"), ElementsAre(2));
    EXPECT_THAT(linesOf("\nrun 1s"), ElementsAre());
    std::string many;
    for (int i = 0; i < 50; ++i) {
        many += "\nrun";
    }
    EXPECT_EQ(linesOf(many).size(), 20U);
}

} // namespace
} // namespace lightcone::scenario::parser
