#include "engine/search/experiment/timed_run.h"
#include "engine/session/replay/past_act_reader.h"
#include "engine/trace/event_text.h"
#include "tests/engine/search/experiment/studied.h"

#include <fmt/format.h>
#include <set>

/// In experiments and mitigations, a repair goes to the node that its fault hit.
namespace lightcone::search::experiment {
namespace {

std::vector<std::string> actLinesOf(const trace::Trace& trace)
{
    std::vector<std::string> lines;
    for (const auto id : session::actEventsIn(trace, {}, EventId(trace.size()))) {
        lines.push_back(trace::textOf(trace[id]));
    }
    return lines;
}

/// Returns the lines of the faults that are still active at the end of a scenario.
std::vector<std::string> faultsLeftBy(const std::string& scenario)
{
    const auto recording = recorded(scenario);
    EXPECT_THAT(recording.run->failures(), testing::IsEmpty()) << scenario;
    std::vector<std::string> lines;
    for (const auto& fault : recording.run->simulation().activeFaults().ledger().active()) {
        lines.push_back(toText(fault->act));
    }
    return lines;
}

Experiment experimentOn(const std::string& scenario, std::size_t seeds)
{
    auto design = designOfRun(scenario, {}).value();
    design.seeds = seeds;
    design.measure.name = "unavailable";
    return prepare(design).value();
}

struct FaultAndRepair
{
    std::string name;
    std::string fault;
    std::string repair;
};

class RepairFollowsFault : public testing::TestWithParam<FaultAndRepair>
{
protected:
    /// n3 leads at first. It loses that role and gets another fault before its repair.
    static std::string scenarioText()
    {
        return fmt::format("cluster raft nodes=3 seed=1\nat 2s {}\nat 2500ms pause n3\n"
                           "at 3500ms resume n3\nat 4500ms pause n3\nat 4600ms resume n3\n"
                           "at 5s {}\nrun 100ms\n",
                           GetParam().fault, GetParam().repair);
    }
};

INSTANTIATE_TEST_SUITE_P(
    OfEachKind, RepairFollowsFault,
    testing::Values(FaultAndRepair{"clock", "clock n3 drift=3", "clock n3 skew=+0s drift=1"},
                    FaultAndRepair{"disk", "disk n3 slow=10", "disk n3 ok"},
                    FaultAndRepair{"cpu", "cpu n3 slow=1ms", "cpu n3 ok"},
                    FaultAndRepair{"cut", "cut n3 n1", "heal n3 n1"},
                    FaultAndRepair{"link", "link n3 n1 latency=5ms", "link n3 n1 reset"},
                    FaultAndRepair{"links", "link n3 latency=5ms", "link n3 reset"},
                    FaultAndRepair{"end", "cpu n3 slow=1ms", "end cpu n3 slow=1ms"},
                    FaultAndRepair{"rule", "rule delay 1ms any to n3 as late",
                                   "end rule delay 1ms any to n3 as late"},
                    FaultAndRepair{"partition", "partition {n3} {n1 n2}",
                                   "end partition {n3} {n1 n2}"}),
    [](const auto& each) { return each.param.name; });

TEST_P(RepairFollowsFault, InAnExperiment)
{
    const auto experiment = experimentOn(scenarioText(), 5);
    for (std::size_t run = 0; run < 5; ++run) {
        const auto text = scenarioOf(experiment, run);
        EXPECT_THAT(faultsLeftBy(text), testing::IsEmpty()) << text;
    }
}

TEST_P(RepairFollowsFault, InAMitigation)
{
    const auto run = session::RunPrefix::from(recorded(scenarioText()));
    const auto timed = timedRunOf(run, run.end, {}).value();
    std::set<std::string> faults;
    for (std::uint64_t seed = 0; seed < 5; ++seed) {
        const auto made = rerun(timed, *timed.cluster, seed, FaultMode::Kept, {}).value();
        EXPECT_THAT(faultsLeftBy(made.scenario), testing::IsEmpty()) << made.scenario;
        faults.insert(actLinesOf(*made.trace).front());
    }
    EXPECT_GT(faults.size(), 1U) << "the fault follows the leader";
}

TEST(TransferredRepairs, OneRepairEndsFaultsThatHaveDifferentAliases)
{
    const auto design =
        designOfRun("cluster raft nodes=3 seed=1\nat 2s cpu n3 slow=1ms\npause n3 for 1s\n"
                    "at 4s cpu n3 slow=2ms\nat 5s cpu n3 ok\n",
                    {})
            .value();
    EXPECT_THAT(textOf(design), testing::HasSubstr("at 5s cpu leader_1 ok\ncpu follower_1 ok\n"));
}

TEST(TransferredRepairs, AQueryGetsANameForItsRepair)
{
    const auto design = designOfRun("cluster replication\nat 1s pause n1 for 10ms\nat 2s pause (id "
                                    "== monitor) for 1s\nrun 2s\n",
                                    {})
                            .value();
    EXPECT_THAT(textOf(design),
                testing::HasSubstr(
                    "let target_1 = (id == monitor)\npause target_1\nat 3s resume target_1\n"));
}

TEST(TransferredRepairs, TheEndOfAForSparesAFaultThatMayHitTheSameNode)
{
    const auto design = designOfRun("cluster raft nodes=3 seed=1\nat 2s disk leader slow=10\n"
                                    "disk follower slow=5 for 1s\nrun 2s\n",
                                    {})
                            .value();
    EXPECT_THAT(textOf(design), testing::HasSubstr("at 3s end disk follower_1 slow=5\n"));
}

TEST(TransferredRepairs, ARepeatedFaultKeepsAllItsOccurrences)
{
    const auto experiment = experimentOn(
        "cluster raft nodes=3 seed=1\nat 2s close n1 every 500ms times 3\nat 2200ms pause n2 for "
        "100ms every 500ms times 2\nat 4s stop\n",
        1);
    const auto lines = actLinesOf(*recorded(scenarioOf(experiment, 0)).trace);
    for (const auto& [verb, count] : {std::pair{"close", 3}, {"pause", 2}, {"resume", 2}}) {
        EXPECT_THAT(lines, testing::Contains(testing::StartsWith(verb)).Times(count));
    }
}

TEST(TransferredRepairs, AForkWithinARepeatedFaultKeepsEachOccurrenceOnce)
{
    const std::string text = "cluster raft nodes=3 seed=1\nload loop=open rate=20/s\nat 1s cut n1 "
                             "n2 for 300ms every 500ms times 4\nat 2100ms crash n3\nat 4s stop\n";
    const auto past = session::RunPrefix::from(recorded(text));
    const auto crash = session::actEventsIn(past.trace(), {}, past.last()).at(6);
    ASSERT_EQ(trace::textOf(past.trace()[crash]), "crash n3");
    auto design = designOfFork(text, session::runWithout(past, crash).value(), {}).value();
    design.seeds = 1;
    const auto experiment = prepare(design).value();
    for (const std::size_t run : {0, 1}) {
        const auto lines = actLinesOf(*recorded(scenarioOf(experiment, run)).trace);
        EXPECT_THAT(lines, testing::Contains("cut n1 n2").Times(4)) << textOf(design);
        EXPECT_THAT(lines, testing::Contains("heal n1 n2").Times(4)) << textOf(design);
    }
}

TEST(TransferredRepairs, RepetitionsCountTowardsTheLengthOfARun)
{
    const auto prepared = [](const std::string& line) {
        return prepare(parseDesign("cluster raft\n" + line + "\nmeasure unavailable", "").value());
    };
    EXPECT_TRUE(prepared("close n1 every 1s times 3"));
    EXPECT_THAT(prepared("close n1 every 10m times 8").error().message,
                testing::HasSubstr("at most one hour"));
}

} // namespace
} // namespace lightcone::search::experiment
