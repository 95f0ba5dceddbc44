#include "engine/session/runner/recording.h"
#include "engine/session/runner/sweep.h"
#include "engine/session/runner/traced_simulation.h"
#include "engine/trace/hash.h"
#include "engine/trace/losses.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fmt/format.h>
#include <string>
#include <vector>

/// What a run says about its scenario: remarks, the values behind a failure, and hints.
namespace lightcone::session {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::EndsWith;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::StartsWith;

Result<scenario::parser::PlanPtr> draftedPlan(const std::string& text)
{
    auto scenario = scenario::parser::parseScenario(text);
    return scenario ? preparePlan(std::move(*scenario)) : scenario.error();
}

Recording draftedRun(const std::string& text)
{
    const auto plan = draftedPlan(text);
    if (!plan) {
        throw std::runtime_error(plan.error().text());
    }
    return recordScenario(*plan).value();
}

std::vector<std::string> remarkTexts(const ScenarioRunner& run)
{
    std::vector<std::string> all;
    for (const auto& remark : run.warnings()) {
        all.push_back(fmt::format("{}: {}", remark.line, remark.text));
    }
    return all;
}

/// The remarks of a scenario that passes.
std::vector<std::string> remarksOn(const std::string& text)
{
    const auto done = draftedRun(text);
    for (const auto& failure : done.run->failures()) {
        ADD_FAILURE() << failure.sentence();
    }
    return remarkTexts(*done.run);
}

/// Two lines, after which a leader stands.
const std::string elected = "cluster raft nodes=3 seed=4\nuntil count(role == leader) == 1\n";

TEST(RunWarnings, NameALineThatRanLaterThanItsTime)
{
    EXPECT_THAT(remarksOn("cluster raft\nrun 30ms\nat 10ms crash n2\nat 20ms run 5ms\n"
                          "at 35ms crash n1\nat 35ms restart n1\nat +1ms say \"in time\""),
                ElementsAre("3: 'crash n2' ran late: it was scheduled for 10 ms, but ran at 30 ms",
                            "4: 'run 5ms' ran late: it was scheduled for 20 ms, but ran at 30 ms"));
}

TEST(RunWarnings, AreNotEvents)
{
    const auto late = draftedRun("cluster raft\nrun 30ms\nat 10ms crash n2\nrun 1s");
    const auto plain = draftedRun("cluster raft\nrun 30ms\ncrash n2\nrun 1s");
    EXPECT_EQ(trace::traceHash(*late.trace), trace::traceHash(*plain.trace));
    EXPECT_EQ((*late.trace)[late.run->warnings().at(0).at].kind, trace::Kind::Act);
}

TEST(RunWarnings, NameRulesThatMatchedNoMessage)
{
    EXPECT_THAT(
        remarksOn(elected
                  + "rule drop RequestVote as calm\nrule delay 1ms AppendEntries\n"
                    "rule hold AppendEntries\nrule drop any chance 0\nrun 100ms\nunrule calm"),
        ElementsAre("3: 'rule drop RequestVote as calm' did nothing: no message matched the rule",
                    StartsWith("5: 'rule hold AppendEntries' did nothing"),
                    AllOf(StartsWith("6: "), EndsWith("or its probability never triggered it"))));
    EXPECT_THAT(remarksOn(elected + "rule delay 1ms any\nrun 100ms\nunrule"), IsEmpty());
}

TEST(RunWarnings, WaitWithAnIdleRuleUntilItIsRemovedOrTheScenarioIsOver)
{
    TracedSimulation simulation(
        draftedPlan(elected + "rule drop Vote\nrule drop RequestVote\nrun 1s\nunrule 1\nrun 1s")
            .value());
    std::vector<std::size_t> counts{0};
    while (!simulation.run().isOver() && simulation.advance()) {
        const auto count = ScenarioRunner(simulation.run()).warnings().size();
        if (count != counts.back()) {
            counts.push_back(count);
            EXPECT_GT(simulation.run().now(), Instant(std::chrono::seconds(count)));
        }
    }
    EXPECT_THAT(counts, ElementsAre(0, 1, 2));
}

TEST(RunWarnings, NamePunctuationThatBecamePartOfAWord)
{
    const auto marked = [](const std::string& line) { return remarksOn("cluster raft\n" + line); };
    EXPECT_THAT(marked("request put size, 7"),
                ElementsAre("2: the comma is part of the word \"size,\": remove it, or write the "
                            "word in double quotes"));
    EXPECT_THAT(marked("request put k 'v'"), ElementsAre(HasSubstr("single quote")));
    EXPECT_THAT(marked("request put k ‘v’"), ElementsAre(HasSubstr("single quote")));
    EXPECT_THAT(marked("request get k;"), ElementsAre(HasSubstr("semicolon")));
    EXPECT_THAT(marked("load mix=\"{put k， 1}:1\""), ElementsAre(HasSubstr("comma")));
    EXPECT_THAT(marked("request put \"size,\" \"'7'\"\nrequest put it's 1,5\n"
                       "request changeMembers {n1, n2}"),
                IsEmpty());
    EXPECT_THAT(remarksOn("cluster partitioning strategy=range bounds='g'"),
                ElementsAre(StartsWith("1: the single quote")));
}

TEST(RunWarnings, AreCountedBeyondTheFirstHundred)
{
    std::string text = "cluster raft\nrun 5ms\n";
    for (int i = 0; i < 130; ++i) {
        text += "at 1ms say \"late\"\n";
    }
    const auto remarks = remarksOn(text);
    ASSERT_EQ(remarks.size(), 101U);
    EXPECT_EQ(remarks.back(), "0: further remarks omitted: 30");
}

TEST(RunWarnings, NameTheKeysThatWereLostWithANode)
{
    const std::string cluster =
        "cluster partitioning strategy=range nodes=2 spares=0 bounds=k lease=250ms\nrun 200ms\n"
        "request put apple 1\nrequest put pear 2\nrequest put plum 3\nrequest delete plum\n";
    const std::string lose = "request lose s2\nuntil replied\nrun 1s";
    EXPECT_THAT(remarksOn(cluster + lose),
                ElementsAre("0: acknowledged writes were lost with their node: s1 takes shard 2 "
                            "over without the writes of pear"));
    EXPECT_THAT(remarksOn(cluster + "request delete pear\n" + lose), IsEmpty());
    EXPECT_THAT(remarksOn(cluster + "request drain s2\nuntil replied\nrun 1s"), IsEmpty());
}

TEST(RunWarnings, NameAFailoverThatLosesAnAcknowledgedWrite)
{
    const auto failover = [](const std::string& rule) {
        return remarksOn("cluster replication acknowledge=async nodes=3\n"
                         "until n1.role == primary\nrun 100ms\n"
                         + rule + "request put k 1\nuntil replied\nrun 20ms\ncrash n1\nrun 3s");
    };
    EXPECT_THAT(failover("rule drop Ship from n1\n"),
                ElementsAre(StartsWith("0: acknowledged writes were lost in a failover: n")));
    EXPECT_THAT(failover(""), IsEmpty());
}

TEST(RunWarnings, CountAWriteAsLostOnlyIfItWasAcknowledged)
{
    const auto failover = [](const std::string& settings, const std::string& lines) {
        return remarksOn("cluster replication acknowledge=async clients=2 latency=2ms " + settings
                         + "\nrun 100ms\nrule drop Ship from n1\n" + lines
                         + "\nrun 20ms\ncrash n1\nrun 3s");
    };
    const std::string unheard = "cut n1 -> c1\nrequest put k 1 from c1\n";
    EXPECT_THAT(failover("clientPatience=100ms", unheard), IsEmpty());
    EXPECT_THAT(failover("", unheard), IsEmpty()) << "the next primary answers the retry";
    EXPECT_THAT(failover("", "request put j 1 from c2\nuntil replied\n" + unheard),
                ElementsAre(EndsWith("without the writes of j")));
    EXPECT_THAT(failover("", "request delete absent\nuntil replied"), IsEmpty());
}

constexpr auto replacedPrimary = "cluster replication acknowledge=async clients=2\n"
                                 "load rate=40/s keys=50\nat 1s cut n1 n2\ncut n1 n3\n"
                                 "at 2s disk n1 replace\nat 4s expect no write lost\n";

std::vector<trace::WriteLoss> lossesIn(const trace::Trace& trace)
{
    return trace.losses().upTo(EventId(trace.size()));
}

TEST(RunWarnings, AboutLostWritesAppearBesideTheEventsAndInTheFile)
{
    const auto made = draftedRun(replacedPrimary);
    EXPECT_EQ(trace::traceHash(*made.trace), 0xe0b639ae38e683f0U) << "as in release 0.4";
    const auto losses = lossesIn(*made.trace);
    ASSERT_EQ(losses.size(), 1U);
    EXPECT_THAT(remarkTexts(*made.run), ElementsAre("0: " + losses[0].text));
    EXPECT_EQ(losses[0].at, EventId(2279));
    EXPECT_GE(losses[0].writes.size(), 28U) << "the remark counts 28 keys";

    auto untold = losses[0].writes;
    trace::forEach(*made.trace, EventId(1), losses[0].at, [&](EventId, const trace::Event& event) {
        if (event.kind == trace::Kind::Reply
            && event.detail == static_cast<std::uint8_t>(node::Answer::Done)) {
            std::erase(untold, event.request);
        }
    });
    EXPECT_EQ(untold.size(), 0U);

    const auto path = testing::TempDir() + "lost_writes.lightcone";
    ASSERT_TRUE(saveRecording(made, path));
    EXPECT_TRUE(lossesIn(*openRecording(path).value().trace) == losses);
}

TEST(RunWarnings, AboutLostWritesBelongToTheirBranch)
{
    const auto finish = [](TracedSimulation& simulation) {
        while (!simulation.run().isOver() && simulation.advance()) { }
        return lossesIn(*simulation.view().trace);
    };
    const auto plan = draftedPlan(replacedPrimary).value();
    TracedSimulation parent(plan);
    const auto losses = finish(parent);
    ASSERT_EQ(losses.size(), 1U);
    const auto view = parent.view();

    TracedSimulation after(view, view.replayTo(losses[0].at), "after");
    EXPECT_TRUE(lossesIn(*after.view().trace) == losses);

    const auto justCut = trace::eventAt(*view.trace, Instant(std::chrono::milliseconds(1020)));
    TracedSimulation same(view, view.replayTo(justCut), "same");
    EXPECT_EQ(lossesIn(*same.view().trace).size(), 0U);
    EXPECT_TRUE(finish(same) == losses);

    TracedSimulation idle(
        view, view.replayTo(trace::eventAt(*view.trace, Instant(std::chrono::milliseconds(500)))),
        "idle");
    ASSERT_TRUE(idle.intervene(readAct(*plan, "load stop").value()));
    EXPECT_EQ(finish(idle).size(), 0U);
    EXPECT_TRUE(lossesIn(*parent.view().trace) == losses);
}

TEST(RunWarnings, NameADiskThatForgetsInACrash)
{
    const auto crashed = [](const std::string& lines) {
        return remarksOn("cluster raft nodes=1\nuntil n1.role == leader\nrun 50ms\n"
                         "disk n1 forgets=3\n"
                         + lines + "crash n1");
    };
    EXPECT_THAT(crashed("request put k 1\nuntil replied\n"),
                ElementsAre("7: the disk of n1 lost writes that it had acknowledged"));
    EXPECT_THAT(crashed(""), IsEmpty());
}

std::string valuesBehind(const std::string& lines)
{
    const auto failures =
        draftedRun(elected + "request put k 7\nuntil all(store.k == 7)\n" + lines).run->failures();
    return failures.size() == 1 ? failures.front().values : "not one failure";
}

TEST(FailureValues, ComeWithEveryKindOfLineAboutStates)
{
    for (const std::string line :
         {"expect {}", "expect always {}", "expect eventually {} within 1s", "until {} within 1s",
          "expect never not ({})", "ask \"?\" choices a | b answer a when {} within 1s"}) {
        EXPECT_EQ(valuesBehind(fmt::format(fmt::runtime(line), "n1.up and n2.store.k == 8")),
                  "'n2.store.k == 8' is false (n2.store.k is 7)")
            << line;
    }
    EXPECT_EQ(valuesBehind("request get k\nuntil replied within 1us"), "1 request has no answer");
}

TEST(FailureValues, NameTheEventThatCameNearest)
{
    EXPECT_THAT(valuesBehind("request get k\nuntil kind == reply and msg.value == 8 within 1s"),
                EndsWith(" comes nearest, where 'msg.value == 8' is false (msg.value is 7)"));
    EXPECT_THAT(valuesBehind("until kind == crash and node == n1 within 1s"),
                AllOf(StartsWith("no event from #"), EndsWith(" fits 'kind == crash'")));
    EXPECT_EQ(valuesBehind("until kind == send and n1.store.k == 8 within 1s"),
              "at the end 'n1.store.k == 8' is false (n1.store.k is 7)");
    EXPECT_THAT(valuesBehind("expect never kind == crash\ncrash n3"),
                AllOf(StartsWith("at event #"), EndsWith(" kind is crash")));
    EXPECT_THAT(valuesBehind("expect kind == crash"), HasSubstr("'expect eventually'"));
}

TEST(FirstLine, AFaultComesAfterAllNodesHaveStarted)
{
    for (const std::string fault : {"crash n1", "pause n2", "crash follower", "at 0s crash n3"}) {
        EXPECT_THAT(remarksOn("cluster raft nodes=3\n" + fault
                              + "\nexpect count(up) == 2 and all(started) and now == 0s"),
                    IsEmpty())
            << fault;
    }
    EXPECT_THAT(draftedRun("cluster raft\nrestart n1").run->failures().at(0).text,
                EndsWith("n1 has not crashed"));
}

TEST(FirstLine, AnActThatNeedsNoRunningNodeIsTheFirstEvent)
{
    for (const std::string act : {"isolate n1", "request put k 1", "disk n1 full"}) {
        EXPECT_EQ((*draftedRun("cluster raft\n" + act).trace)[EventId(1)].kind, trace::Kind::Act);
    }
}

TEST(FirstLine, ASweepCrashesAtTheSameStepsWithAndWithoutAPause)
{
    const auto steps = [](const std::string& first) {
        const auto plan = draftedPlan(
            "cluster saga latency=2ms script=\"service a n=1 saga s step t on a: add n 1 pivot\"\n"
            + first + "request start s\nuntil replied within 5s");
        const auto rows = sweep(plan.value(), {.target = "orchestrator"}).value();
        std::vector<std::string> all;
        for (const auto& row : rows) {
            all.push_back(row.eventText);
        }
        return all;
    };
    EXPECT_GT(steps("").size(), 2U);
    EXPECT_EQ(steps(""), steps("run 1ms\n"));
    EXPECT_EQ(steps("pause a\nresume a\n"), steps(""));
}

std::string hintFor(const std::string& protocol, const std::string& line)
{
    const auto plan = draftedPlan("cluster " + protocol + "\n" + line);
    return plan ? "understood" : plan.error().message;
}

TEST(Hints, ProposeEveryRequestOfEveryProtocol)
{
    for (const auto* protocol : node::catalog()) {
        const auto& card = protocol->card();
        const auto plan = draftedPlan("cluster " + card.id).value();
        for (const auto& request : card.requests) {
            const auto hint = EndsWith("did you mean 'request " + request.sample + "'?");
            EXPECT_THAT(hintFor(card.id, "at 5ms " + request.sample), hint);
            EXPECT_THAT(readAct(*plan, request.sample).error().message, hint);
        }
    }
}

TEST(Hints, ProposeWhatWasMeant)
{
    EXPECT_THAT(hintFor("raft", "kill n1"), EndsWith("did you mean 'crash'?"));
    EXPECT_THAT(hintFor("raft", "sleep 5ms"), EndsWith("did you mean 'run'?"));
    EXPECT_THAT(hintFor("raft", "wait n1.up"), EndsWith("did you mean 'until'?"));
    EXPECT_THAT(hintFor("raft", "n2 pause"), EndsWith("did you mean 'pause n2'?"));
    EXPECT_THAT(hintFor("raft", "until reply"),
                AllOf(HasSubstr("'kind == reply'"), HasSubstr("'until replied'")));
    EXPECT_THAT(hintFor("raft", "expect replied"), EndsWith("'until replied'?"));
    EXPECT_THAT(hintFor("raft", "expect linearizable"), EndsWith("'expect history linearizable'?"));
}

TEST(Keyframes, OfALongScenarioLieFurtherApart)
{
    const auto framesWith = [](int unreached) {
        std::string text = elected + "run 60s\nstop\n";
        for (int i = 0; i < unreached; ++i) {
            text += "stop\n";
        }
        TracedSimulation simulation(draftedPlan(text).value());
        while (simulation.run().last() < EventId(40'000) && simulation.advance()) { }
        return simulation.view().keyframes->count();
    };
    EXPECT_LT(framesWith(20'000) * 3, framesWith(0) * 2 + 3);
}

} // namespace
} // namespace lightcone::session
