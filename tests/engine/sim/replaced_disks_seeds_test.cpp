#include "engine/scenario/parser/binding.h"
#include "engine/scenario/parser/plan.h"
#include "tests/support/linearizable.h"
#include "tests/support/seeds.h"

#include <gtest/gtest.h>

#include <algorithm>

// Random runs in which disks are replaced among all other faults, one after the other as the manual
// advises. The invariants hold after every step. After healing, clients are served and each
// replaced node has caught up.
namespace lightcone::sim {
namespace {

using namespace std::chrono_literals;
using RequestWords = std::string (*)(Dice&, std::uint32_t number);

std::string readOrWrite(Dice& dice, std::uint32_t number)
{
    const auto key = static_cast<char>('a' + dice.below(4));
    return dice.chance(0.5) ? fmt::format("put {} {}", key, number) : fmt::format("get {}", key);
}

std::string proposal(Dice& dice, std::uint32_t number)
{
    return dice.chance(0.2) ? "inquire" : fmt::format("propose {}", number);
}

NodeId rejoiningMember(const Simulation& world)
{
    const auto& members = world.setup()->members;
    const auto found = std::ranges::find_if(
        members, [&](const node::Member& member) { return world.isRejoining(member.id); });
    return found == members.end() ? NodeId{} : found->id;
}

/// The last member of a view of replicas may have the only copy of a write. If its disk is
/// replaced, the cluster rightly waits for an operator.
bool isLastOfView(const Simulation& world, NodeId member)
{
    const auto& monitor = world.sights().back();
    if (world.nameOf(monitor.id) != "monitor") {
        return false;
    }
    const auto view = monitor.node->field("members");
    return view.children().size() == 1 && view.children().front().asNode() == member;
}

std::optional<Action> anyReplacement(const Simulation& world, Dice& dice)
{
    const auto& members = world.setup()->members;
    const auto member = members[dice.below(members.size())].id;
    if (rejoiningMember(world) || isLastOfView(world, member)) {
        return std::nullopt;
    }
    return ReplaceDisk{member};
}

std::optional<std::string> whyNotRecovered(Simulation world, const test::History& history,
                                           Instant healed)
{
    const auto member = rejoiningMember(world);
    if (member && isLastOfView(world, member)) {
        return std::nullopt;
    }
    for (const auto client : world.clients().ids()) {
        if (std::ranges::none_of(history, [&](const test::Operation& each) {
                return each.id.client == client && each.begun >= healed
                    && each.answer == node::Answer::Done;
            })) {
            return world.nameOf(client) + " was not served after the healing";
        }
    }
    // A quorum store compares one range at a time, and writes make it repeat comparisons.
    for (int seconds = 0; seconds < 30 && rejoiningMember(world); ++seconds) {
        world.advanceTo(world.instant() + 1s, nullptr);
    }
    return rejoiningMember(world) ? std::optional(world.nameOf(member) + " has not caught up")
                                  : std::nullopt;
}

enum class Checked : std::uint8_t { Invariants, AlsoLinearizability };

void runWithReplacements(const std::string& cluster, Checked checked, std::uint64_t seeds,
                         RequestWords words = readOrWrite)
{
    const auto bound =
        preparePlan(scenario::parser::parseScenario("cluster " + cluster).value()).value();
    std::vector<node::PayloadPtr> bodies;
    Dice dice(1);
    for (std::uint32_t number = 0; number < 2000; ++number) {
        bodies.push_back(
            requestOf(scenario::parser::SourceText{words(dice, number)}, *bound).value());
    }
    test::SeedPlan plan;
    plan.protocol = bound->protocol;
    plan.setup = bound->setup;
    plan.settings.clients = 3;
    plan.settings.clientTimeout = 200ms;
    plan.settings.clientPatience = 1500ms;
    plan.chaos.mostSkew = 0s; // Leases need clocks that do not jump.
    plan.calm = 4s;
    plan.vary = [](test::SeedPlan& varied, Dice& own) {
        varied.chaos.gap = own.between(50ms, 400ms);
        varied.extraGap = own.between(100ms, 400ms);
    };
    std::uint64_t replaced = 0;
    // The load is an act of this test, because the test also judges which runs must make progress.
    plan.extraAct = [&](const Simulation& world, Dice& own) -> std::optional<Action> {
        if (!world.hasLoad()) {
            return Load{world.clients().ids(), bodies, 30ms};
        }
        auto act = anyReplacement(world, own);
        replaced += act && !world.whyNot(*act) ? 1 : 0;
        return act;
    };
    plan.checker = [&](const Simulation& world,
                       const test::History& history) -> std::optional<std::string> {
        if (auto problem = world.hasLoad()
                ? whyNotRecovered(world, history, Instant(plan.chaosLasts))
                : std::nullopt) {
            return problem;
        }
        return checked == Checked::Invariants ? std::nullopt : test::isLinearizable(world, history);
    };
    test::runSeeds(plan, seeds);
    EXPECT_GT(replaced, 0U);
}

TEST(ReplacedDiskSeeds, Raft)
{
    for (const std::string settings : {"nodes=2", "nodes=3 snapshotThreshold=10 preVote=false",
                                       "nodes=3 grouped=true maxBatch=2", "nodes=5"}) {
        SCOPED_TRACE(settings);
        runWithReplacements("raft " + settings, Checked::AlsoLinearizability, 60);
    }
}

TEST(ReplacedDiskSeeds, Paxos)
{
    for (const std::string settings :
         {"nodes=2", "nodes=3 snapshotThreshold=10", "nodes=3 learning=everyone", "nodes=5"}) {
        SCOPED_TRACE(settings);
        runWithReplacements("paxos " + settings, Checked::AlsoLinearizability, 60);
    }
}

TEST(ReplacedDiskSeeds, ASingleDecree)
{
    for (const std::string settings : {"nodes=3", "nodes=5", "nodes=5 learning=everyone"}) {
        SCOPED_TRACE(settings);
        runWithReplacements("paxos mode=single " + settings, Checked::Invariants, 60, proposal);
    }
}

TEST(ReplacedDiskSeeds, SynchronousReplicas)
{
    for (const std::string settings : {"acknowledge=sync", "acknowledge=sync snapshotThreshold=10",
                                       "strategy=chain", "strategy=chain reads=any"}) {
        SCOPED_TRACE(settings);
        runWithReplacements("replication leaseDriftBound=1.5 " + settings,
                            Checked::AlsoLinearizability, 60);
    }
}

TEST(ReplacedDiskSeeds, OtherReplicas)
{
    for (const std::string settings : {"acknowledge=semiSync", "acknowledge=async reads=any",
                                       "strategy=quorum", "strategy=quorum nodes=5 sloppy=true"}) {
        SCOPED_TRACE(settings);
        runWithReplacements("replication leaseDriftBound=1.5 " + settings, Checked::Invariants, 60);
    }
}

} // namespace
} // namespace lightcone::sim
