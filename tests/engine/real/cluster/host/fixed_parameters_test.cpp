#include "engine/real/cluster/host/fixed/parameters.h"
#include "engine/real/cluster/host/peer_gossip.h"
#include "engine/session/runner/recording.h"
#include "tests/engine/real/cluster/memory_filesystem.h"

#include <boost/algorithm/string/replace.hpp>
#include <gtest/gtest.h>

#include <fmt/format.h>

namespace lightcone::real::cluster {
namespace {

using Harm = node::Reconfiguration::Kind;

/// The worst that a member says to the second cluster line, after a run of the scenario.
Harm harmOfChange(const std::string& before, const std::string& now)
{
    const auto planOf = [](const std::string& text) {
        return preparePlan(scenario::parser::parseScenario("cluster " + text + "\n").value())
            .value();
    };
    const auto first = planOf(before);
    const auto& protocol = *first->protocol;
    const auto recording = session::recordScenario(first).value();
    auto worst = Harm::Works;
    for (const auto& sight : recording.run->simulation().sights()) {
        const auto changes =
            harmfulChanges(protocol, *sight.disk, fixedParametersOf(protocol, *first->setup),
                           fixedParametersOf(protocol, *planOf(now)->setup));
        worst = changes.empty() ? worst : std::max(worst, changes.front().kind);
    }
    return worst;
}

TEST(FixedParameters, AreThoseThatGiveDataItsMeaning)
{
    const std::vector<std::tuple<std::string, std::string, Harm>> cases{
        {"raft", "heartbeat=10ms readMode=log", Harm::Works},
        {"paxos", "q1=3 q2=3 window=4", Harm::Works},
        {"raft", "readMode=lease", Harm::Works},
        {"raft readMode=lease", "electionTimeoutLow=200ms", Harm::Works},
        {"replication", "lease=220ms minCopies=1", Harm::Works},
        {"partitioning", "lease=500ms", Harm::Works},
        {"paxos", "reads=lease", Harm::Works},
        {"paxos reads=lease", "electionTimeoutLow=200ms", Harm::Works},
        {"paxos", "q1=4", Harm::Loses},
        {"paxos nodes=4", "quorums=grid columns=2", Harm::Loses},
        {"paxos", "proposers=n1", Harm::Loses},
        {"paxos", "mode=single", Harm::Breaks},
        {"replication", "acknowledge=semiSync", Harm::Works},
        {"replication", "strategy=quorum", Harm::Breaks},
        {"replication acknowledge=semiSync", "k=2", Harm::Loses},
        {"replication strategy=quorum", "r=3", Harm::Works},
        {"replication strategy=quorum", "r=1 w=3", Harm::Loses},
        {"two_phase_commit", "data=\"p1: a=5\"", Harm::Works},
        {"two_phase_commit", "data=\"p2: a\"", Harm::Loses},
        {"two_phase_commit", "variant=presumedCommit", Harm::Loses},
        {"partitioning", "chunk=2 tokens=8", Harm::Works},
        {"partitioning", "strategy=range", Harm::Breaks},
        {"partitioning strategy=column", "groups=\"name price | text | stock sold\"", Harm::Works},
        {"partitioning strategy=column", "groups=\"name | text price | stock\"", Harm::Loses},
    };
    for (const auto& [cluster, change, harm] : cases) {
        EXPECT_EQ(harmOfChange(cluster, cluster + " " + change), harm) << cluster << ' ' << change;
    }
}

TEST(FixedParameters, KeepNodesWithDifferentLeasesApart)
{
    const auto gossipOf = [](NodeId self, const std::string& cluster) {
        const auto plan =
            preparePlan(scenario::parser::parseScenario("cluster " + cluster + "\n").value())
                .value();
        return PeerGossip(self, 0, {}, fixedParametersOf(*plan->protocol, *plan->setup));
    };
    const auto ignores = [](PeerGossip n1, const PeerGossip& n2) {
        n1.onPeerConnected({.from = NodeId(2)});
        EXPECT_TRUE(n1.handleUpdate(NodeId(2), n2.appendTo({})));
        return n1.distrusted().contains(NodeId(2));
    };
    const std::vector<std::tuple<std::string, std::string, bool>> cases{
        {"raft", "readMode=lease", true},
        {"raft readMode=lease", "electionTimeoutLow=200ms", true},
        {"raft readMode=lease", "electionTimeoutLow=0.15s leaseDriftBound=2", false},
        {"raft", "readMode=log electionTimeoutLow=200ms", false},
        {"paxos", "reads=lease", true},
        {"paxos reads=lease", "electionTimeoutLow=200ms", true},
        {"paxos reads=lease", "electionTimeoutLow=0.15s leaseDriftBound=2", false},
        {"paxos", "preVote=false electionTimeoutLow=200ms", false},
        {"replication", "lease=220ms", true},
        {"replication strategy=chain", "lease=220ms", true},
        {"replication", "lease=0.2s leaseDriftBound=2 minCopies=1", false},
        {"replication strategy=quorum", "lease=220ms", false},
        {"partitioning", "lease=500ms", true},
        {"partitioning lease=500ms", "leaseDriftBound=2", false},
    };
    for (const auto& [cluster, change, isIgnored] : cases) {
        EXPECT_EQ(ignores(gossipOf(NodeId(1), cluster),
                          gossipOf(NodeId(2), fmt::format("{} {}", cluster, change))),
                  isIgnored)
            << cluster << ' ' << change;
    }
    // A node of release 0.8 reports none of these parameters.
    EXPECT_FALSE(ignores(gossipOf(NodeId(1), "raft readMode=lease"), {NodeId(2), 0, {}, {}}));
}

TEST(FixedParameters, LetAScriptChangeWhileNoSagaIsOpen)
{
    for (const std::string mode : {"orchestrated", "choreographed"}) {
        SCOPED_TRACE(mode);
        const auto cluster = [&](const char* first, const char* last) {
            return fmt::format("saga mode={} script=\"service shop left=5 service till cash=0 saga "
                               "sell {} step pack on shop: take left 1 undo add left 1 step pay on "
                               "till: add cash {}\"",
                               mode, first, last);
        };
        const auto open = cluster("", "1 pivot") + "\ncrash till\nrequest start sell\nrun 50ms";
        const auto over = cluster("", "1 pivot") + "\nrequest start sell\nrun 5s";
        const auto longer = cluster("step look on shop: nothing", "1 pivot");
        EXPECT_EQ(harmOfChange(open, longer), Harm::Breaks);
        EXPECT_EQ(harmOfChange(over, longer), Harm::Works);
        EXPECT_EQ(harmOfChange(over, boost::replace_all_copy(longer, "cash", "money")),
                  Harm::Loses);
        EXPECT_EQ(harmOfChange(open, cluster("", "2 pivot")), Harm::Loses);
        EXPECT_EQ(
            harmOfChange(open, cluster("", "1 pivot timeout 1s saga ask step s on shop: nothing")),
            Harm::Works);
        EXPECT_EQ(harmOfChange(over, cluster("step look on till: nothing", "1 pivot")),
                  mode == "orchestrated" ? Harm::Works : Harm::Breaks);
    }
}

/// Gives each member a directory without parameters, as release 0.4 left it, with its disk after
/// the scenario. Returns who refuses to start with each of the cluster lines, one after the other.
std::vector<std::string> refusersAfterUpgrade(const std::string& before,
                                              const std::vector<std::string>& starts)
{
    const auto planOf = [](const std::string& text) {
        return preparePlan(scenario::parser::parseScenario("cluster " + text + "\n").value())
            .value();
    };
    const auto first = planOf(before);
    const auto recording = session::recordScenario(first).value();
    std::vector<std::string> refusers(starts.size());
    for (const auto& sight : recording.run->simulation().sights()) {
        test::MemoryFilesystem files;
        EXPECT_TRUE(files.makeDirectory("data"));
        for (std::size_t i = 0; i < starts.size(); ++i) {
            if (!checkParameters(files, "data", *first->protocol, *planOf(starts[i])->setup,
                                 *sight.disk)) {
                refusers[i] += first->setup->member(sight.id)->name + " ";
            }
        }
    }
    return refusers;
}

/// Gives each member a directory that also stores `countsOnce`, with its disk after the scenario.
/// Returns how many members refuse to start.
int refusersWithCountsOnce(const std::string& scenario, const std::string& value)
{
    const auto plan =
        preparePlan(scenario::parser::parseScenario("cluster " + scenario + "\n").value()).value();
    const auto today = fixedParametersOf(*plan->protocol, *plan->setup);
    auto old = today;
    old.fixed.push_back({"countsOnce", value, {}, false});
    const auto recording = session::recordScenario(plan).value();
    int refusers = 0;
    for (const auto& sight : recording.run->simulation().sights()) {
        test::MemoryFilesystem files;
        EXPECT_TRUE(files.makeDirectory("data") && saveParameters(files, "data", old));
        const bool starts =
            checkParameters(files, "data", *plan->protocol, *plan->setup, *sight.disk).has_value();
        EXPECT_TRUE(storedParameters(files, "data").value().fixed == (starts ? today : old).fixed);
        for (const auto& change : harmfulChanges(*plan->protocol, *sight.disk, old, today)) {
            EXPECT_TRUE(change.isRetired && !starts);
        }
        refusers += starts ? 0 : 1;
    }
    return refusers;
}

TEST(FixedParameters, LoseARetiredSettingUnlessAnOpenSagaNeedsIt)
{
    const std::string saga =
        "saga script=\"service shop left=5 service till cash=0 saga sell step pack on shop: take "
        "left 1 undo add left 1 step pay on till: add cash 1 pivot\"";
    const std::string open = "\ncrash till\nrequest start sell\nrun 50ms";
    EXPECT_EQ(refusersWithCountsOnce(saga + open, "true"), 0);
    EXPECT_EQ(refusersWithCountsOnce(saga + open, "false"), 0);
    for (const auto* guard : {" versionFile=true", " commutative=true"}) {
        SCOPED_TRACE(guard);
        EXPECT_EQ(refusersWithCountsOnce(saga + guard + open, "true"), 0);
        EXPECT_EQ(refusersWithCountsOnce(saga + guard + open, "false"), 2);
        EXPECT_EQ(refusersWithCountsOnce(saga + guard + "\nrequest start sell\nrun 5s", "false"),
                  0);
    }
}

TEST(FixedParameters, ThatWereNotKeptMustAgreeWithTheOpenSagas)
{
    using Names = std::vector<std::string>;
    for (const std::string mode : {"orchestrated", "choreographed"}) {
        SCOPED_TRACE(mode);
        const auto old = "saga mode=" + mode
            + " script=\"service desk seen=0 service shop left=5 gifts=5 service till cash=0 saga "
              "sell step look on desk: nothing step pack on shop: take left 1 undo add left 1 step "
              "pay on till: add cash 1 pivot\"";
        const auto changed = [&](const char* from, const char* to) {
            return boost::replace_all_copy(old, from, to);
        };
        const auto open = old + "\ncrash till\nrequest start sell\nrun 50ms";
        const auto longer = changed("step pack", "step log on desk: nothing step pack");
        const bool isLed = mode == "orchestrated";
        const std::string both = isLed ? "orchestrator shop " : "shop ";
        EXPECT_EQ(refusersAfterUpgrade(open, {old, old}), (Names{"", ""}));
        EXPECT_EQ(refusersAfterUpgrade(open, {longer, longer, old, old}),
                  (Names{both, both, "", ""}));
        for (const auto& other : {changed("step pack", "step wrap"),
                                  changed("step pay", "step log on desk: nothing step pay")}) {
            EXPECT_EQ(refusersAfterUpgrade(open, {other, old}),
                      (Names{isLed ? "orchestrator " : "shop ", ""}));
        }
        EXPECT_EQ(refusersAfterUpgrade(open, {changed("left 1", "gifts 1")}), Names{"shop "});
        EXPECT_EQ(refusersAfterUpgrade(open, {changed("sell", "trade")}),
                  Names{isLed ? "orchestrator shop " : "desk shop "});
        EXPECT_EQ(refusersAfterUpgrade(old + "\nrequest start sell\nrun 5s", {longer}), Names{""});
    }
}

} // namespace
} // namespace lightcone::real::cluster
