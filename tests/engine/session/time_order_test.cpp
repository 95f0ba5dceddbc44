#include "engine/session/editing/planned_faults.h"
#include "engine/session/editing/time_order.h"

#include <gmock/gmock.h>

namespace lightcone::session {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

/// `line` counts from the first line after the cluster line.
std::string withLineInOrder(const std::string& lines, std::size_t line)
{
    const std::string cluster = "cluster raft\n";
    const auto moved =
        moveIntoTimeOrder(scenario::parser::parseScenario(cluster + lines).value(), line + 1);
    return moved ? moved->text.substr(cluster.size()) : moved.error().message;
}

/// Returns "from-to" for each fault, and then the schedule's end.
std::vector<std::string> plannedTimesOf(const std::string& lines)
{
    const auto schedule =
        scheduleOf(scenario::parser::parseScenario("cluster raft\n" + lines).value());
    const auto text = [](Instant at) { return toScenarioText(at.time_since_epoch()); };
    std::vector<std::string> times;
    for (const auto& fault : schedule.faults) {
        times.push_back(text(fault.from) + "-" + (fault.to ? text(*fault.to) : ""));
    }
    times.push_back(text(schedule.end));
    return times;
}

TEST(TimeOrder, MovesALineWithItsComments)
{
    const auto moved = moveIntoTimeOrder(
        scenario::parser::parseScenario(
            "cluster raft\nload rate=30/s\nat 5s stop\n# why\nat 1.0s crash n3 for 1s # here")
            .value(),
        5);
    EXPECT_EQ(moved.value().text,
              "cluster raft\nload rate=30/s\n# why\nat 1.0s crash n3 for 1s # here\nat 5s stop\n");
    EXPECT_EQ(moved->line, 4U);
}

TEST(TimeOrder, KeepsTheTimesOfTheOtherLines)
{
    EXPECT_EQ(withLineInOrder("run 5s\npause n1\nat 1s crash n3\n", 3),
              "at 1s crash n3\nrun 4s\npause n1\n");
    EXPECT_EQ(withLineInOrder("at 500ms pause n1\nat +2s resume n1\nat 1s crash n3\n", 3),
              "at 500ms pause n1\nat 1s crash n3\nat 2.5s resume n1\n");
    EXPECT_EQ(withLineInOrder("until any(term > 1) within 5s\nat 1s crash n3\n", 2),
              "at 1s crash n3\nuntil any(term > 1) within 4s\n");
    EXPECT_EQ(withLineInOrder("at 5s stop\nat 1s crash n3\nat +1s restart n3\n", 2),
              "at 1s crash n3\nat 5s stop\nat 2s restart n3\n");
    EXPECT_EQ(withLineInOrder("at 5s stop\nexpect n1.up\n", 2), "at 5s expect n1.up\nat 5s stop\n");
}

TEST(TimeOrder, SaysWhyNoPositionHelps)
{
    EXPECT_THAT(withLineInOrder("at 5s stop\nat 7s crash n3\n", 2), HasSubstr("a later 'stop'"));
    EXPECT_THAT(withLineInOrder("at 2s let old = leader\nat 1s crash old\n", 2),
                HasSubstr("needs the name 'old'"));
    EXPECT_THAT(withLineInOrder("at 1s crash n1\nat 2s crash n2\n", 2), HasSubstr("already"));
    EXPECT_THAT(withLineInOrder("at 2s crash n1\nat 1s run 1s\n", 2), HasSubstr("wait"));
    EXPECT_THAT(withLineInOrder("# nothing\n", 1), HasSubstr("no statement"));
}

TEST(PlannedFaults, PairsWrittenRepairsWithTheirFaults)
{
    EXPECT_THAT(plannedTimesOf("at 1s crash n1\ncut n2 n3\nisolate n4\ncpu n2 slow=10\nrun 1s\n"
                               "restart n1\nat +1s heal n3 n2\nat 4s heal\n"),
                ElementsAre("1s-2s", "1s-3s", "1s-4s", "1s-", "4s"));
    EXPECT_THAT(plannedTimesOf("at 1s network loss=30% for 6s\nat 2s network latency=20ms\n"
                               "at 3s end network latency=20ms\nclose n1\n"),
                ElementsAre("1s-7s", "2s-3s", "3s-3s", "7s"));
    EXPECT_THAT(plannedTimesOf("at 1s let old = leader\npause old for 1s\nat 3s pause old\n"
                               "at 4s resume old\n"),
                ElementsAre("1s-2s", "3s-4s", "4s"));
}

TEST(PlannedFaults, ListsOnlyWhatTheTextDetermines)
{
    EXPECT_THAT(plannedTimesOf("until replied\ncrash n1\nat 2s crash n2\nat 5s stop\n"
                               "at 3s crash n3\n"),
                ElementsAre("2s-", "5s"));
    EXPECT_THAT(plannedTimesOf("at 1s cut n1 n2 for 300ms every 1s times 12\n"),
                ElementsAre("1s-1.3s", "12.3s"));
}

} // namespace
} // namespace lightcone::session
