#include "engine/analysis/analysis.h"
#include "tests/engine/analysis/trials.h"

#include <gmock/gmock.h>

namespace lightcone::analysis {
namespace {

using namespace std::chrono_literals;
using Is = Condition::Kind;

struct AnalysedRun
{
    explicit AnalysedRun(const std::string& text)
        : recording(test::recorded(text))
        , analysis(*recording.trace)
    {
        analysis.grow(EventId(recording.trace->size()));
    }

    /// When the act of its fault was done.
    [[nodiscard]] Duration actOf(const Condition& condition) const
    {
        const auto& event = analysis.trace()[condition.fault];
        EXPECT_EQ(event.kind, trace::Kind::Act);
        return event.at.time_since_epoch();
    }

    session::Recording recording;
    Analysis analysis;
};

TEST(Requests, OneClientCanHaveAnOutageWhileOthersAreServed)
{
    const AnalysedRun run("cluster load_balancer clients=2 service=constant\nload rate=60/s\n"
                          "at 1s cut c2 a1\nat 2s heal\nat 4s stop\n");
    const auto& requests = run.analysis.requests();
    const auto ofClient = [&](std::uint32_t number) {
        return requests.outages(Instant(4s), [&](const Request& request) {
            return request.id.client == clientId(number);
        });
    };
    EXPECT_TRUE(requests.outages(Instant(4s)).empty());
    EXPECT_TRUE(ofClient(1).empty());
    const auto outages = ofClient(2);
    ASSERT_EQ(outages.size(), 1U);
    EXPECT_LT(std::chrono::abs(outages[0].from - Instant(1s)), 50ms);
    EXPECT_GT(outages[0].to, Instant(2s));
    EXPECT_EQ(outages[0].to, run.analysis.trace()[outages[0].last].at);
    EXPECT_FALSE(outages[0].open);
}

TEST(Requests, ThePartThatHasAllRequestsHasTheOutagesOfTheRun)
{
    const AnalysedRun run("cluster two_phase_commit clients=3\nload loop=open rate=20/s keys=99\n"
                          "at 1s pause tm1\nat 1500ms resume tm1\nat 3s crash tm1\nat 4s stop\n");
    const auto& requests = run.analysis.requests();
    const auto outages = requests.outages(Instant(4s));
    ASSERT_EQ(outages.size(), 2U);
    EXPECT_TRUE(outages[1].open);
    EXPECT_FALSE(requests.inLine().empty());
    EXPECT_EQ(requests.outages(Instant(4s), [](const Request&) { return true; }), outages);
}

TEST(Conditions, EachLastsFromItsActUntilItIsMended)
{
    const std::vector<std::tuple<std::string, std::string, Is, NodeId>> rows{
        {"crash n1", "restart n1", Is::Down, {}},
        {"pause n1", "resume n1", Is::Paused, {}},
        {"disk n1 slow=9", "disk n1 ok", Is::SlowDisk, {}},
        {"disk n1 forgets=1", "disk n1 ok", Is::BadDisk, {}},
        {"clock n1 skew=+1s", "clock n1 skew=0s", Is::Clock, {}},
        {"cut n2 n1", "heal", Is::Cut, NodeId(2)},
        {"link n1 n2 loss=9%", "link n1 n2 loss=0", Is::LossyLink, NodeId(2)},
        {"link n1 -> n2 latency=9ms", "link n1 n2 reset", Is::SlowLink, NodeId(2)},
    };
    for (const auto& [fault, mend, kind, peer] : rows) {
        SCOPED_TRACE(fault);
        const AnalysedRun run(fmt::format("cluster raft\nat 1s {}\nat 2s {}\n", fault, mend));
        const auto& conditions = run.analysis.conditions();
        const auto found = conditions.during({}, Instant(3s), kind, NodeId(1), peer);
        ASSERT_EQ(found.size(), 1U);
        EXPECT_EQ(run.actOf(found[0]), 1s);
        EXPECT_EQ(found[0].from, Instant(1s));
        EXPECT_EQ(found[0].to, Instant(2s));
        EXPECT_TRUE(conditions.during({}, Instant(999ms), kind, NodeId(1), peer).empty());
        EXPECT_TRUE(conditions.isCalmSince(Instant(2s)));
        EXPECT_FALSE(conditions.isCalmSince(Instant(1999ms)));
    }
}

TEST(Conditions, ThePresentOnesKeepTheFaultsThatMadeThem)
{
    const AnalysedRun run("cluster raft nodes=3\nload rate=20/s\nat 1s disk n3 full\n"
                          "at 2s cut n1 -> n2\nat 3s isolate n1\nat 4s heal n1 n3\n");
    std::vector<std::tuple<Is, std::uint32_t, Duration, std::size_t>> present;
    for (const auto& each : run.analysis.conditions().present()) {
        present.emplace_back(each.kind, each.node.value, run.actOf(each), each.alsoBy.size());
    }
    const decltype(present) expected{
        {Is::Down, 3, 1s, 0}, {Is::BadDisk, 3, 1s, 0}, {Is::Cut, 1, 2s, 1}, {Is::Cut, 2, 3s, 0}};
    EXPECT_EQ(present, expected);
}

} // namespace
} // namespace lightcone::analysis
