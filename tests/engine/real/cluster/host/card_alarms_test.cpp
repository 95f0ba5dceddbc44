#include "engine/real/cluster/host/alarms/card_alarms.h"
#include "engine/session/runner/recording.h"
#include "engine/trace/symptom_log.h"

#include <gmock/gmock.h>

namespace lightcone::real::cluster {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

/// Of a member whose state at the end of the scenario stays for that long.
std::vector<std::string> alarmsAfter(const std::string& text, const std::string& name, int seconds)
{
    const auto plan =
        scenario::parser::preparePlan(scenario::parser::parseScenario(text).value()).value();
    const auto run = session::recordScenario(plan).value();
    const auto id = trace::memberNamed(plan->about, name);
    const auto state = run.states->at(EventId(run.trace->size()));
    check(state.node(id) != nullptr, "a member");
    const auto node = plan->protocol->restoreNode(id, plan->setup, state.node(id)->state).value();
    CardAlarms alarms(plan->protocol->card(), *plan->setup, id);
    alarms.tick(*node, {});
    alarms.tick(*node, Instant(std::chrono::seconds(seconds)));
    NodeStatus status;
    alarms.addTo(status);
    return status.alarms;
}

TEST(CardAlarms, ASagaIsParkedOrStuck)
{
    for (const auto& [mode, name] :
         {std::pair("orchestrated", "orchestrator"), std::pair("choreographed", "stock")}) {
        const auto cluster = std::string("cluster saga mode=") + mode
            + " script=\"service stock items=9 service bank cash=0 saga buy step hold on stock: "
              "take items 1 undo add items 1 fails always step pay on bank: take cash 5 pivot\"\n";
        const std::string buy = "request start buy\nrun 20s\n";
        EXPECT_THAT(alarmsAfter(cluster + buy, name, 0), ElementsAre(HasSubstr("is parked")));
        const auto stuck = cluster + "crash bank\n" + buy;
        EXPECT_THAT(alarmsAfter(stuck, name, 9), IsEmpty());
        EXPECT_THAT(alarmsAfter(stuck, name, 10),
                    ElementsAre("saga 1 has been stuck for more than 10 s"));
        EXPECT_THAT(alarmsAfter(stuck + buy, name, 10),
                    ElementsAre(HasSubstr("10 s (and 1 more)")));
    }
}

TEST(CardAlarms, DoubtLasts)
{
    const std::string text = "cluster two_phase_commit\nrule drop Commit\nload rate=50/s\nrun 3s\n";
    EXPECT_THAT(alarmsAfter(text, "p1", 9), IsEmpty());
    EXPECT_THAT(alarmsAfter(text, "p1", 10), ElementsAre(HasSubstr("in doubt for more than 10 s")));
}

TEST(CardAlarms, NoBackendWorks)
{
    const std::string text = "cluster load_balancer backends=2\ncrash b1\nrun 9s\n";
    EXPECT_THAT(alarmsAfter(text, "lb1", 9), IsEmpty());
    EXPECT_THAT(alarmsAfter(text + "crash b2\nrun 9s\n", "lb1", 9),
                ElementsAre(HasSubstr("no working backend")));
}

TEST(CardAlarms, TheViewIsTooSmallForAWrite)
{
    const auto alarmsWith = [](const std::string& settings, const std::string& name = "monitor") {
        return alarmsAfter("cluster replication " + settings + "\ncrash n2\nrun 1s\n", name, 0);
    };
    for (const std::string mode : {"acknowledge=sync ", "strategy=chain "}) {
        EXPECT_THAT(alarmsWith(mode), IsEmpty());
        EXPECT_THAT(alarmsWith(mode + "nodes=2"), IsEmpty());
        EXPECT_THAT(alarmsWith(mode + "minCopies=1\ncrash n3"), IsEmpty());
        EXPECT_THAT(alarmsWith(mode + "\ncrash n3"), ::testing::SizeIs(1));
        EXPECT_THAT(alarmsWith(mode + "\ncrash n3", "n1"), IsEmpty()) << "one member reports it";
        EXPECT_THAT(alarmsWith(mode + "minCopies=3"), ::testing::SizeIs(1));
    }
    EXPECT_THAT(alarmsWith("acknowledge=semiSync k=2"), ::testing::SizeIs(1));
    EXPECT_THAT(alarmsWith("acknowledge=semiSync k=2 fallBack=true"), IsEmpty());
    EXPECT_THAT(alarmsWith("acknowledge=async\ncrash n3"), IsEmpty());
}

} // namespace
} // namespace lightcone::real::cluster
