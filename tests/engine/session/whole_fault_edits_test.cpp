#include "tests/engine/session/edited_session.h"

#include <gmock/gmock.h>

#include <fmt/format.h>

namespace lightcone::session {
namespace {

using namespace std::chrono_literals;
using testing::HasSubstr;

/// Edits the run of some lines, and returns the new lines or the error.
class WholeFault : public testing::Test
{
protected:
    static faults::actions::Act actOf(const std::string& line)
    {
        return faults::actions::parseAct(line).value();
    }

    /// The edit's `fault` is the index of a fault in the list.
    std::string edited(const std::string& lines, FaultEdit edit, std::int64_t lengthInMs = 3000)
    {
        EditedSession run(m_cluster + lines);
        run.runTo(lengthInMs);
        if (auto* change = std::get_if<ChangeFault>(&edit)) {
            change->fault = run.fault(change->fault.value);
        } else if (auto* remove = std::get_if<DeleteFault>(&edit)) {
            remove->fault = run.fault(remove->fault.value);
        }
        const auto result = run.edit(edit);
        if (!result) {
            return result.error().message;
        }
        EXPECT_EQ(result->run.end, instantAtMs(lengthInMs));
        m_faults = run.faults();
        return result->text.substr(m_cluster.size());
    }

    static ChangeFault times(int from, int to, NodeId newNode = {})
    {
        return {{}, instantAtMs(from), instantAtMs(to), {}, newNode};
    }

    static ChangeFault becomes(const std::string& act, int from, int to)
    {
        return {.from = instantAtMs(from), .to = instantAtMs(to), .act = actOf(act)};
    }

    static AddFault added(const std::string& act, int at) { return {actOf(act), instantAtMs(at)}; }

    std::string m_cluster = "cluster raft seed=1\n"; // n3 leads first
    std::vector<faults::actions::Fault> m_faults;
};

TEST_F(WholeFault, ACrashTakesItsCloseAlong)
{
    const std::string killed = "at 1s crash n3\nclose n3\nat 1.5s restart n3\n";
    EXPECT_EQ(edited(killed, times(2000, 2200, NodeId(1))),
              "at 2s crash n1\nat 2s close n1\nat 2.2s restart n1\n");
    EXPECT_EQ(m_faults.size(), 1U);
    EXPECT_EQ(edited(killed, DeleteFault{}), "");
    EXPECT_EQ(edited(killed, becomes("pause n3", 1000, 1500)),
              "at 1s pause n3\nat 1.5s resume n3\n");
    auto plain = times(1000, 1500);
    plain.closesConnections = false;
    EXPECT_EQ(edited(killed, plain), "at 1s crash n3\nat 1.5s restart n3\n");
    EXPECT_EQ(edited("",
                     AddFault{.act = actOf("crash n2"),
                              .from = instantAtMs(500),
                              .to = instantAtMs(600),
                              .repetition = {{500ms, 3}},
                              .closesConnections = true}),
              "at 500ms crash n2 for 100ms every 500ms times 3\n"
              "at 500ms close n2 every 500ms times 3\n");
    EXPECT_EQ(m_faults.size(), 1U);
}

TEST_F(WholeFault, ChangesItsKindAndStrength)
{
    EXPECT_EQ(edited("at 1s cpu n1 slow=1ms\nat 2s cpu n1 ok # fine\n",
                     becomes("disk n2 slow=5", 1000, 2000)),
              "at 1s disk n2 slow=5\nat 2s disk n2 ok # fine\n");
    EXPECT_EQ(edited("at 1s crash n1 for 1s\n", becomes("close n1", 1000, 2000)),
              "at 1s close n1\n");
    EXPECT_EQ(edited("at 1s close n1\n", becomes("rule drop any to n1", 1000, 1200)),
              "at 1s rule drop any to n1 as rule1 for 200ms\n");
    EXPECT_EQ(edited("at 1s close n1\n", times(1200, 1200, NodeId(2))), "at 1.2s close n2\n");
}

TEST_F(WholeFault, ARegionMovesToAnotherRegion)
{
    m_cluster += "regions eu {n1 n2} us {n3 n4 n5} others=5ms\n";
    EXPECT_EQ(edited("at 1s crash eu\nat 2s restart eu\n", times(1100, 2000, NodeId(4))),
              "at 1.1s crash us\nat 2s restart us\n");
    EXPECT_EQ(edited("at 1s crash eu\nat 1.5s restart n1\nat 2s restart n2\n", times(1200, 2200)),
              "at 1.2s crash eu for 1s\nat 1.7s restart n1\n");
    EXPECT_EQ(edited("at 1s crash eu\nat 1.5s restart n1\nat 2s restart n2\n", DeleteFault{}), "");
}

TEST_F(WholeFault, AFullDiskKeepsItsRestart)
{
    m_cluster += "load rate=50/s mix=put:1\n";
    const std::string full = "at 1s disk n1 full\nat 1.5s disk n1 ok\nat 1.6s restart n1\n";
    EXPECT_EQ(edited(full, times(1800, 2400, NodeId(2))),
              "at 1.8s disk n2 full\nat 2.3s disk n2 ok\nat 2.4s restart n2\n");
    EXPECT_EQ(m_faults.at(0).to(), instantAtMs(2400));
    EXPECT_EQ(edited(full, DeleteFault{}), "");
    const AddFault add{actOf("disk n1 full"), instantAtMs(1000), instantAtMs(1500)};
    EXPECT_EQ(edited("", add), "at 1s disk n1 full for 500ms\nat 1.5s restart n1\n");
    m_cluster = "cluster raft seed=1\n"; // without writes, the node does not crash
    EXPECT_EQ(edited("", add), "at 1s disk n1 full for 500ms\n");
}

TEST_F(WholeFault, AProtocolsFaultWithALengthIsMovedEndedAndDeleted)
{
    m_cluster = "cluster load_balancer seed=1\n";
    const std::string slow = "at 1s request slow 10 to b1 for 1s\n";
    EXPECT_EQ(edited(slow, becomes("request slow 5 to b2", 1200, 1700)),
              "at 1.2s request slow 5 to b2\nat 1.7s request slow 1 to b2\n");
    ASSERT_EQ(m_faults.size(), 1U);
    EXPECT_EQ(m_faults.at(0).to(), instantAtMs(1700));
    EXPECT_EQ(edited(slow, added("request slow 1 to b1", 1500)),
              "at 1s request slow 10 to b1 for 500ms\n");
    EXPECT_EQ(edited(slow, DeleteFault{}), "");
}

TEST_F(WholeFault, AProtocolsFaultKeepsItsRepairAndItsKindOfNode)
{
    m_cluster = "cluster load_balancer seed=1\n";
    const std::string slow = "at 1s request slow 10 to b1\nat 2s request slow 1 to b1\n";
    EXPECT_EQ(edited(slow, becomes("request slow 5 to b2", 1200, 2200)),
              "at 1.2s request slow 5 to b2\nat 2.2s request slow 1 to b2\n");
    EXPECT_EQ(m_faults.at(0).to(), instantAtMs(2200));
    EXPECT_EQ(edited(slow, DeleteFault{}), "");
    const std::string refused = "a1 does not accept the request 'slow 10'";
    const auto agent = commandLineRun(m_cluster).trace->about().names().find("a1").value();
    EXPECT_EQ(edited(slow, times(1000, 2000, agent)), refused);
    EXPECT_EQ(edited("", added("request slow 10 to a1", 100), 8000), refused);
    EXPECT_EQ(edited(slow, added("request slow 1 to b1", 1500)),
              "at 1s request slow 10 to b1\nat 1.5s request slow 1 to b1\n");
    AddFault add{actOf("request slow 4 to b1"), instantAtMs(1200), instantAtMs(1400)};
    EXPECT_THAT(edited(slow, add), HasSubstr("would overlap"));
    add.repetition = {1s, 2};
    EXPECT_EQ(edited("", add),
              "at 1.2s request slow 4 to b1\nat 1.4s request slow 1 to b1\n"
              "at 2.2s request slow 4 to b1\nat 2.4s request slow 1 to b1\n");
}

TEST_F(WholeFault, EqualLinesBecomeOneLine)
{
    std::string withFor;
    std::string withHeal;
    for (int i = 1; i <= 12; ++i) {
        withFor += fmt::format("at {}ms isolate n2 for 40ms\n", i * 200);
        withHeal += fmt::format("at {}ms isolate n2\nat +40ms heal n2\n", i * 200);
    }
    for (const auto& lines : {withFor, withHeal}) {
        for (const auto length : {3000, 1300}) { // the shorter run has not reached all lines
            EXPECT_EQ(edited(lines, times(250, 300), length),
                      "at 250ms isolate n2 for 50ms every 200ms times 12\n");
            EXPECT_EQ(edited(lines, DeleteFault{}, length), "");
        }
    }
}

TEST_F(WholeFault, ARepeatedFaultIsEditedAsOne)
{
    const std::string flapping = "at 1s cut n1 n2 for 0.10s every 0.30s times 5 # flaps\n";
    EXPECT_EQ(edited(flapping, times(500, 600, NodeId(4))),
              "at 500ms cut n4 n2 for 0.10s every 0.30s times 5 # flaps\n");
    auto change = times(1000, 1100);
    change.repetition = {200ms, 3};
    EXPECT_EQ(edited(flapping, change), "at 1s cut n1 n2 for 100ms every 200ms times 3 # flaps\n");
    change.repetition = {200ms, 1};
    EXPECT_EQ(edited(flapping, change), "at 1s cut n1 n2 for 100ms # flaps\n");
    change.repetition = {0ms, 2};
    EXPECT_THAT(edited(flapping, change), HasSubstr("period greater than 0"));
    EXPECT_EQ(edited(flapping, DeleteFault{}), "# flaps\n");
}

TEST_F(WholeFault, ALaterRepetitionKeepsTheNodesThatItsRoleHit)
{
    const std::string lines = "at 600ms crash leader for 100ms every 800ms times 3\n";
    edited(lines, added("close n1 n2", 2900));
    const auto before = m_faults.at(0).occurrences;
    const auto text = edited(lines, added("isolate n3", 400));
    for (const auto& each : before) {
        EXPECT_THAT(text, HasSubstr(toText(each.act) + " for 100ms"));
    }
    EXPECT_THAT(text, testing::Not(HasSubstr("leader")));
}

TEST_F(WholeFault, AnAddedRepairShortensItsFault)
{
    EXPECT_EQ(edited("at 1s crash n3 for 1s\nat 2.5s pause n1\n", added("restart n3", 1200)),
              "at 1s crash n3 for 200ms\nat 2.5s pause n1\n");
    EXPECT_EQ(edited("at 1s crash n3\nat 2s restart n3\n", added("restart n3", 1200)),
              "at 1s crash n3\nat 1.2s restart n3\n");
    EXPECT_EQ(edited("at 1s cut n1 n2 for 200ms every 400ms times 4\n", added("heal", 1450)),
              "at 1s cut n1 n2 for 200ms\nat 1.4s cut n1 n2 for 50ms\n"
              "at 1.8s cut n1 n2 for 200ms every 400ms times 2\n");
    EXPECT_THAT(edited("", added("restart n3", 1200)), HasSubstr("cannot restart n3"));
    auto repairAll = added("heal", 1500);
    repairAll.further = {actOf("restart n1"), actOf("network reset")};
    EXPECT_EQ(edited("at 1s crash n1 for 1s\nisolate n2\nnetwork loss=1% for 5s\n", repairAll),
              "at 1s crash n1 for 500ms\nisolate n2\nnetwork loss=1% for 500ms\nat 1.5s heal\n");
}

TEST_F(WholeFault, TheEndOfOneFaultNeverEndsAnother)
{
    const std::string latency = "at 1s network latency=20ms\nat 2s network reset\n";
    EXPECT_EQ(edited(latency, added("network loss=1%", 1500)),
              "at 1s network latency=20ms for 1s\nat 1.5s network loss=1%\n");
    EXPECT_EQ(m_faults.at(1).to(), std::nullopt);
    EXPECT_EQ(edited("at 200ms disk n1 slow=2\nat 400ms disk n1 ok\nat 1s disk n1 slow=9 for 1s\n",
                     times(1200, 1400)),
              "at 1s disk n1 slow=9 for 1s\nat 1.2s disk n1 slow=2 for 200ms\n");
    EXPECT_EQ(edited("at 1s cut n1 n2\nat 1.1s cut n1 n2\nat 1.5s end cut n1 n2 number 2\n",
                     DeleteFault{}),
              "at 1.1s cut n1 n2 for 400ms\n");
    EXPECT_EQ(edited("at 1s cpu n1 slow=1ms\nat 4s cpu n1 ok\n",
                     AddFault{actOf("cpu n1 slow=2ms"), instantAtMs(2000), instantAtMs(5000)}),
              "at 1s cpu n1 slow=1ms for 3s\nat 2s cpu n1 slow=2ms for 3s\n");
}

TEST_F(WholeFault, ATypedFaultKeepsTheLengthUnlessTheWaitsChange)
{
    EditedSession run(m_cluster + "run 1s\n");
    run.runTo(3000);
    const auto old = RunPrefix::from(run.branch());
    EXPECT_EQ(runEditedText(old, m_cluster + "at 100ms crash n1\nrun 1s\n").value().run.end,
              instantAtMs(3000));
    EXPECT_EQ(runEditedText(old, m_cluster + "run 2s\n").value().run.end, instantAtMs(2000));
}

} // namespace
} // namespace lightcone::session
