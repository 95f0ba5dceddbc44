#include "engine/describe/text.h"
#include "engine/scenario/parser/reading/typing.h"
#include "engine/session/runner/recording.h"
#include "engine/session/runner/traced_simulation.h"
#include "engine/session/saving/realign.h"
#include "engine/session/saving/saved_branches.h"
#include "engine/session/saving/session_metadata.h"
#include "engine/session/sources/recorded/recorded_source.h"
#include "engine/trace/event_text.h"
#include "engine/trace/hash.h"

#include <boost/algorithm/string/replace.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fmt/format.h>
#include <fstream>
#include <map>

/// `for`, `end`, `every`, the links of a node, and the runs of release 0.6 with overlapping faults.
namespace lightcone::session::timed_faults {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

const std::string twoRegions = "cluster raft geography=twoRegions\n";

Result<scenario::parser::PlanPtr> planOfText(const std::string& text)
{
    const auto read = scenario::parser::parseScenario(text, "a");
    return read ? preparePlan(*read) : read.error();
}

Recording runOfText(const std::string& text)
{
    return recordScenario(planOfText(text).value()).value();
}

std::uint64_t hashOfText(const std::string& text)
{
    return trace::traceHash(*runOfText(text).trace);
}

std::vector<std::string> actsWithTimes(const trace::Trace& trace)
{
    std::vector<std::string> all;
    for (EventId id(1); id.value <= trace.size(); ++id.value) {
        if (trace[id].kind == trace::Kind::Act) {
            all.push_back(toScenarioText(trace[id].at.time_since_epoch()) + " "
                          + std::string(trace::textOf(trace[id])));
        }
    }
    return all;
}

/// Describes everything that faults can change, at the end of the run.
std::string faultStateOf(const std::string& lines)
{
    const auto recording = runOfText(twoRegions + lines);
    EXPECT_THAT(recording.run->failures(), IsEmpty()) << lines;
    const auto& world = recording.run->simulation();
    std::string text;
    for (const auto& link : world.network().links()) {
        text += fmt::format("{}>{} {} {}\n", world.nameOf(link.from), world.nameOf(link.to),
                            link.cut, link.model);
    }
    for (const auto& rule : world.network().rules()) {
        text += "rule " + rule.rule.message + "\n";
    }
    std::map<NodeId, std::string> cpus;
    const auto& trace = *recording.trace;
    for (EventId id(1); id.value <= trace.size(); ++id.value) {
        if (trace[id].kind == trace::Kind::Cpu) {
            const auto text = describe::toText(trace[id].payload->describe());
            cpus[trace[id].node] = text.ends_with("factor 1, time 0s}") ? "" : text;
        }
    }
    for (const auto& member : world.setup()->members) {
        const auto condition = world.conditionOf(member.id);
        text +=
            fmt::format("{} {} {} {} {} {}\n", member.name,
                        static_cast<int>(world.lifeOf(member.id)), toText(world.diskOf(member.id)),
                        cpus[member.id], condition.clockOffset.count(), condition.clockRate);
    }
    return text;
}

TEST(OverlappingFaults, LeaveWhatTheOtherFaultPrescribes)
{
    const std::vector<std::vector<std::string>> kinds{
        {"network loss=30%", "network latency=20ms", "network loss=5%", "link n1 n2 latency=9ms",
         "link n2 -> n1 loss=50%", "link n1 latency=30ms bandwidth=1MB/s"},
        {"isolate n1", "isolate eu", "cut n1 n2", "cut n2 -> n1", "cut n1 c1", "cut eu -> us"},
        {"disk n1 slow=9", "disk n1 slow=3ms", "disk n1 forgets=2"},
        {"cpu n1 slow=1ms", "cpu n1 slow=2ms"},
        {"clock n1 skew=+5ms", "clock n1 drift=1.5", "clock n1 skew=-1ms drift=0.5"},
        {"rule drop Vote as a", "rule drop RequestVote as a"}};
    const auto check = [](const std::string& first, const std::string& second) {
        const auto run = [&](const char* one, const char* other) {
            return fmt::format("at 10ms {} {}\nat 20ms {} {}\nat 60ms stop", first, one, second,
                               other);
        };
        EXPECT_EQ(faultStateOf(run("for 30ms", "")),
                  faultStateOf("at 20ms " + second + "\nat 60ms stop"))
            << run("for 30ms", "");
        EXPECT_EQ(faultStateOf(run("", "for 10ms")),
                  faultStateOf("at 10ms " + first + "\nat 60ms stop"))
            << run("", "for 10ms");
        EXPECT_EQ(faultStateOf(run("for 30ms", "for 10ms")), faultStateOf("at 60ms stop"))
            << run("for 30ms", "for 10ms");
    };
    for (const auto& faults : kinds) {
        for (const auto& first : faults) {
            for (const auto& second : faults) {
                check(first, second);
            }
        }
    }
    check("crash n1", "crash eu");
    check("pause n1", "pause eu");
}

TEST(OverlappingFaults, RecordOneEndLineWithTheNodesThatWereHit)
{
    const auto run = runOfText("cluster raft seed=1\nat 1s network loss=0.3 for 6s\n"
                               "at 2s network latency=20ms for 1s\n"
                               "at 4s disk n1 slow=2 for 2s\ndisk (id == n1) slow=2 for 1s");
    EXPECT_THAT(actsWithTimes(*run.trace),
                ElementsAre("1s network loss=0.3", "2s network latency=20ms",
                            "3s end network latency=20ms", "4s disk n1 slow=2",
                            "4s disk (id == n1) slow=2", "5s end disk n1 slow=2 number 2",
                            "6s disk n1 ok", "7s network reset"));
}

TEST(OverlappingFaults, AreAllEndedByAWrittenRepair)
{
    EXPECT_EQ(
        faultStateOf(
            "network loss=5% for 1s\nlink n1 n2 loss=9%\nnetwork reset\nisolate n1 for 1s\n"
            "cut n1 n2\nheal\ndisk n1 slow=2 for 1s\ndisk n1 slow=3\ndisk n1 ok\nat 1ms stop"),
        faultStateOf("at 1ms stop"));
}

TEST(OverlappingFaults, ThatWereRepairedDoNotEndALaterFault)
{
    for (const auto& [fault, repair] :
         std::vector<std::pair<std::string, std::string>>{{"crash n1", "restart n1"},
                                                          {"isolate n1", "heal"},
                                                          {"pause n1", "crash n1\nrestart n1"},
                                                          {"network loss=5%", "network reset"},
                                                          {"cpu n1 slow=1ms", "cpu n1 ok"}}) {
        const auto lines = fmt::format("at 1ms {0} for 5ms\n{1}\n{0}\nat 9ms stop", fault, repair);
        EXPECT_EQ(faultStateOf(lines), faultStateOf("at 1ms " + fault + "\nat 9ms stop"));
        EXPECT_THAT(runOfText(twoRegions + lines).run->warnings().at(0).text,
                    HasSubstr("had nothing to end: the fault was already over"));
    }
}

TEST(EndLine, EndsOnlyAnActiveFault)
{
    const std::string start = "at 1ms network loss=30%\nnetwork latency=9ms\n";
    EXPECT_EQ(faultStateOf(start + "end network latency=9ms"),
              faultStateOf("at 1ms network loss=30%"));
    EXPECT_EQ(faultStateOf("run 1s\ncrash leader\nend crash leader"), faultStateOf("run 1s"));
    const auto last = runOfText(twoRegions + start).trace->size();
    EXPECT_EQ(faultStateOf(start + fmt::format("at #{} end network loss=0.3", last)),
              faultStateOf("at 1ms network latency=9ms"));
    EXPECT_THAT(runOfText(twoRegions + start + "end network loss=5%").run->failures().at(0).text,
                HasSubstr("the fault 'network loss=5%' is not active"));
    EXPECT_THAT(
        runOfText(twoRegions + start + "end network loss=30% number 2").run->failures().at(0).text,
        HasSubstr("fewer than 2 faults"));
}

TEST(RepeatedFault, EqualsItsOccurrencesAsLines)
{
    for (const std::string fault : {"cut n1 n2 for 300ms", "isolate leader for 1s", "close n1",
                                    "disk n1 slow=3 for 1500ms"}) {
        const std::string start = "cluster raft\nload rate=20/s\n";
        EXPECT_EQ(hashOfText(start + "at 1s " + fault + " every 1s times 3\nat 2500ms say \"on\""),
                  hashOfText(start
                             + fmt::format("at 1s {0}\nat 2s {0}\nat 2500ms say \"on\"\nat 3s {0}",
                                           fault)))
            << fault;
    }
}

TEST(RepeatedFault, SkipsAnImpossibleOccurrenceAndStopsWithTheRun)
{
    const auto run =
        runOfText("cluster raft\nat 1s crash n1 for 1500ms every 1s times 9\nat 3200ms stop");
    EXPECT_THAT(actsWithTimes(*run.trace),
                ElementsAre("1s crash n1", "2.5s restart n1", "3s crash n1"));
    EXPECT_THAT(run.run->failures(), IsEmpty());
    EXPECT_EQ(run.run->warnings().at(0).text,
              "occurrence 2 of 'crash n1' was skipped: n1 is not up");
    EXPECT_EQ(run.run->report().at(0).text, "crash n1 for 1.5s every 1s times 9");
}

TEST(RepeatedFault, ComesBackFromASessionThatLeftTheScript)
{
    for (const std::string length : {"", "for 30ms", "for 250ms"}) {
        const auto plan = planOfText("cluster raft\nat 400ms isolate follower " + length
                                     + " every 100ms times 6\n")
                              .value();
        for (auto leaves = 410ms; leaves < 1200ms; leaves += 70ms) {
            TracedSimulation simulation(plan);
            while (simulation.nextAt() < Instant(leaves) && simulation.advance()) { }
            simulation.skipRemainingLines();
            while (simulation.run().now() < Instant(1400ms) && simulation.advance()) { }
            const auto saved = scenarioOf(*plan, simulation.view());
            EXPECT_EQ(hashOfText(saved), trace::traceHash(*simulation.trace())) << saved;
        }
    }
}

TEST(RepeatedFault, ContinuesInACopyWithOtherLaterLines)
{
    const std::string start = "cluster raft\nat 100ms pause n1 for 50ms every 100ms times 5\n";
    TracedSimulation simulation(planOfText(start + "at 1s stop").value());
    while (simulation.nextAt() < Instant(220ms) && simulation.advance()) { }
    const auto changed = boost::replace_all_copy(start, "times 5", "times 2");
    EXPECT_FALSE(simulation.run().withPlan(planOfText(changed + "at 1s stop").value()));
    auto copy = simulation.run().withPlan(planOfText(start + "at 2s stop").value());
    ASSERT_TRUE(copy);
    TracedSimulation continued(simulation.view(), std::move(copy), {});
    while (!continued.run().isOver() && continued.advance()) { }
    EXPECT_EQ(trace::traceHash(*continued.trace()), hashOfText(start + "at 2s stop"));
}

TEST(FaultLines, ReadBackAndAreCompleted)
{
    for (const auto* text :
         {"at 2s cut n1 -> n2 for 300ms every 1s times 12", "close n1 every 1s times 3",
          "rule drop Vote times 2 as a for 1s every 2s times 4", "link n1 reset",
          "link (id == n1) latency=50ms for 1s", "at #5 end cut n1 -> n2 number 2"}) {
        EXPECT_EQ(toText(scenario::parser::parseLine(text).value()), text);
    }
    const auto plan = planOfText("cluster raft").value();
    for (const auto& [text, word] :
         std::vector<std::pair<std::string, std::string>>{{"cut n1 n2 ", "every"},
                                                          {"crash n1 for 1s ", "every"},
                                                          {"close n1 every 1s ", "times"},
                                                          {"end ", "network"},
                                                          {"end disk n1 ", "slow="}}) {
        EXPECT_THAT(
            scenario::parser::completionsAfter("cluster raft\n" + text, plan->about).candidates,
            testing::Contains(word))
            << text;
    }
}

TEST(FaultLines, AreRefusedAtTheWrongWord)
{
    for (const auto& [line, error] : std::vector<std::pair<std::string, std::string>>{
             {"close n1 every 1s", "2:18: expected 'times' and a count"},
             {"close n1 every 0s times 2", "2:16: expected a duration greater than 0"},
             {"close n1 every 1s times 0", "2:25: expected a whole number from 1 to 10000"},
             {"close n1 every 1s times 10001", "2:25: expected a whole number from 1 to 10000"},
             {"crash n1 every 2s times 2 for 1s", "2:27: expected 'for' before 'every'"},
             {"heal every 1s times 2", "2:6: 'every' is only allowed after a fault"},
             {"at #5 close n1 every 1s times 2", "2:16: 'every' cannot be combined"},
             {"run -1s", "2:5: expected a duration of at least 0s, found '-1s'"},
             {"wait -1s", "2:6: expected a duration of at least 0s"},
             {"rule delay -1s any", "2:12: expected a duration of at least 0s"},
             {"network reorderBy=-1ms", "2:19: reorderBy: expected a time from 0"}}) {
        const auto plan = planOfText("cluster raft\n" + line);
        EXPECT_THAT(plan ? "accepted" : plan.error().text(), testing::StartsWith("a:" + error));
    }
    EXPECT_THAT(
        readAct(*planOfText("cluster raft").value(), "close n1 every 1s times 2").error().message,
        HasSubstr("remove 'every'"));
}

TEST(LinksOfANode, ChangeWithOneLine)
{
    std::string each;
    for (const auto* peer : {"n2", "n3", "n4", "n5", "c1"}) {
        each += fmt::format("link n1 {} latency=50ms\n", peer);
    }
    EXPECT_EQ(faultStateOf("link n1 latency=50ms\nrun 1ms"), faultStateOf(each + "run 1ms"));
    EXPECT_EQ(faultStateOf(each + "link n2 n3 loss=5%\nlink n1 reset"),
              faultStateOf("link n2 n3 loss=5%"));
    EXPECT_THAT(
        actsWithTimes(*runOfText("cluster raft seed=1\nat 1s link leader loss=5% for 1s").trace),
        ElementsAre("1s link leader loss=5%", "2s link n3 reset"));
}

} // namespace
} // namespace lightcone::session::timed_faults
