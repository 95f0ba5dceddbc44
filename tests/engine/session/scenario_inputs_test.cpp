// Scenarios that are valid, but do not do what their authors expect.

#include "engine/session/load_limit.h"
#include "engine/session/runner/recording.h"
#include "engine/session/runner/traced_simulation.h"
#include "engine/session/saving/session_metadata.h"
#include "engine/session/saving/typed_text.h"
#include "engine/trace/hash.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fmt/format.h>

namespace lightcone::session::scenario_inputs_test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::StartsWith;

Result<scenario::parser::PlanPtr> tryPlan(const std::string& text)
{
    auto parsed = scenario::parser::parseScenario(text);
    return parsed ? preparePlan(std::move(*parsed)) : parsed.error();
}

std::string errorOf(const std::string& text)
{
    const auto plan = tryPlan(text);
    return plan ? "" : plan.error().message;
}

/// Runs a scenario that must pass.
Recording passingRun(const std::string& text)
{
    const auto plan = tryPlan(text);
    if (!plan) {
        throw std::runtime_error(plan.error().text());
    }
    auto done = recordScenario(*plan).value();
    for (const auto& failure : done.run->failures()) {
        ADD_FAILURE() << failure.sentence() << '\n' << text;
    }
    return done;
}

std::vector<std::string> warningsOf(const ScenarioRunner& run)
{
    std::vector<std::string> all;
    for (const auto& each : run.warnings()) {
        all.push_back(fmt::format("{}{}: {}", each.line, each.isOutOfOrder ? "^" : "", each.text));
    }
    return all;
}

std::vector<std::string> warningsAfter(const std::string& text)
{
    return warningsOf(*passingRun(text).run);
}

TEST(LineOrder, ALineAfterStopIsReportedAndChangesNoEvent)
{
    const std::string start = "cluster raft\nat 500ms stop\n";
    const auto done = passingRun(start + "at 100ms crash n3 for 1s\nexpect n1.up\nstop\n");
    EXPECT_THAT(warningsOf(*done.run),
                ElementsAre("3^: 'crash n3' never runs, because it is written after 'stop'",
                            StartsWith("4: 'expect n1.up' never runs")));
    EXPECT_EQ(trace::traceHash(*done.trace), trace::traceHash(*passingRun(start).trace));
    EXPECT_THAT(warningsAfter(start + "at 100ms stop\n"), ElementsAre(StartsWith("3^: 'stop'")));
}

TEST(LineOrder, ALateLineIsReportedBeforeItRunsAndOnlyOnceAfterwards)
{
    const std::string text = "cluster raft\nrun 20ms\nat +10ms crash n1 for 1s\nat 30ms pause n3\n"
                             "at 10ms crash n2\n";
    EXPECT_THAT(warningsOf(ScenarioRunner(tryPlan(text).value())),
                ElementsAre("5^: 'crash n2' will run late: it is scheduled for 10 ms, but the "
                            "lines above it last until 30 ms"));
    EXPECT_THAT(warningsAfter(text), ElementsAre(StartsWith("5^: 'crash n2' ran late")));
}

TEST(LineOrder, TheWarningsOfManyLinesAreCounted)
{
    std::string text = "cluster raft\nstop\n";
    for (int i = 0; i < 150; ++i) {
        text += "heal\n";
    }
    const auto all = warningsAfter(text);
    ASSERT_EQ(all.size(), 101U);
    EXPECT_EQ(all.back(), "0: further remarks omitted: 50");
}

const std::string withHeir =
    "cluster raft nodes=3\nuntil any(role == leader)\nlet heir = follower\n";

TEST(LetNames, StandForNodesInRequestsAndMixes)
{
    passingRun(withHeir
               + "request transferLeadership heir\nuntil replied\nexpect heir.role == leader\n");
    passingRun(withHeir
               + "load rate=10/s duration=200ms mix=\"get:0.001 {transferLeadership heir}:9\"\n"
                 "run 1s\nexpect heir.role == leader\n");
    EXPECT_EQ(errorOf(withHeir + "request changeMembers {heir, n3}\n"), "");
    EXPECT_THAT(errorOf(withHeir + "request changeMembers {heir, other}\n"), HasSubstr("'other'"));
}

TEST(LetNames, LeaveKeysAndValuesOfTheSameSpelling)
{
    passingRun(withHeir
               + "request put heir heir\nuntil replied\nrun 1s\n"
                 "expect n1.store.heir == \"heir\"\n");
}

TEST(LetNames, MayBeSpelledLikeAField)
{
    const std::string start = "cluster paxos\nuntil any(role == leader)\nlet first = leader\n";
    passingRun(start + "crash first for 10ms\nuntil first.up\nexpect any(id == first and up)\n");
    EXPECT_THAT(errorOf(start + "until first.upp\n"), HasSubstr("a field of a node"));
    passingRun(withHeir + "let term = leader\nexpect term.up\n");
}

TEST(WrittenAmounts, AreKeptUnlessValuesAreUnique)
{
    const std::string load =
        "cluster two_phase_commit clients=2 data=\"p1: stock=100; p2: orders=0\"\n"
        "load rate=10/s duration=450ms mix=\"{transact [take stock 2, add orders 1]}:1\" "
        "loop=open arrivals=even keys=written";
    const std::string kept = "\nrun 2s\nexpect p1.store.stock == 92 and p2.store.orders == 4\n";
    EXPECT_THAT(warningsAfter(load + kept), IsEmpty());
    passingRun(load + kept);
    passingRun(load + " values=written" + kept);
    passingRun(load + " values=unique\nrun 2s\nexpect p1.store.stock == 90\n");
    EXPECT_THAT(errorOf(load + " values=own"), HasSubstr("unique or written"));
    EXPECT_THAT(errorOf(load + " values=written length=9"), HasSubstr("requires values=unique"));
}

TEST(WrittenAmounts, TextsAreKeptOnRequestAndNeverReported)
{
    const std::string load = "cluster raft\nload rate=10/s mix=\"{put tea hot}\" keys=written";
    EXPECT_THAT(warningsAfter(load + "\nrun 2s\nexpect n1.store.tea != \"hot\"\n"), IsEmpty());
    passingRun(load + " values=written\nrun 2s\nexpect n1.store.tea == \"hot\"\n");
}

std::string refusalOf(const std::string& lines)
{
    constexpr std::uint64_t memory = std::uint64_t{4} << 30U;
    const auto fits =
        checkLoadsFit(scenario::parser::parseScenario("cluster raft\n" + lines).value(), memory);
    return fits ? "" : fmt::format("{}: {}", fits.error().line, fits.error().message);
}

TEST(LoadLimit, NamesTheLimit)
{
    const std::string huge = "load loop=open rate=100000000/s\n";
    EXPECT_EQ(refusalOf(huge + "run 1s"),
              "2: the run would have about 100000000 requests, but at most 16777216 fit into the "
              "4096 MiB of memory that this process may use: expected a lower rate or a shorter "
              "run");
    EXPECT_NE(refusalOf(huge + "at 1s stop"), "");
    EXPECT_NE(refusalOf("until replied\n" + huge + "at +1s stop"), "");
    EXPECT_THAT(refusalOf(huge + "run 100ms\n" + huge + "run 100ms"), StartsWith("4:"));
}

TEST(LoadLimit, RefusesNothingThatMightFit)
{
    const std::string huge = "load loop=open rate=100000000/s";
    for (const auto& lines :
         {huge, huge + "\nrun 1ms", huge + " duration=1ms\nrun 1s",
          huge + "\nat 1ms load stop\nrun 1s", huge + "\nat 1ms load rate=5/s\nrun 1s",
          huge + "\nat 1ms stop\nrun 1s", huge + "\nrun 1s\nat #900 stop",
          "at 1s " + huge + "\nat 1001ms stop", "until now > 999ms\n" + huge + "\nat 1s stop",
          std::string("load rate=100000000/s\nrun 1s")}) {
        EXPECT_EQ(refusalOf(lines), "") << lines;
    }
}

TEST(TypedText, SurvivesInAValidScenarioWhateverItContains)
{
    const std::string plain = "cluster raft\n";
    for (const std::string typed :
         {"crahs n1", "\n\n  say \"open \\\n", "a\x01\r\x7F\tb \\x41 \\x 节点 ",
          "#: typed |x\n#: note #1 a\n#: branch 2\n"}) {
        const auto saved = withTypedText(plain, typed);
        EXPECT_EQ(readTypedText(saved), typed);
        EXPECT_EQ(errorOf(saved), "");
        EXPECT_EQ(withMetadata(saved, {}), plain);
    }
    EXPECT_EQ(withTypedText(plain, ""), plain);
    EXPECT_EQ(readTypedText(plain), "");
}

} // namespace
} // namespace lightcone::session::scenario_inputs_test
