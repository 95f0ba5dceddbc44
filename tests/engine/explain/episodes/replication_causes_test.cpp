#include "tests/engine/explain/episodes/explained_run.h"

namespace lightcone::explain::episodes {
namespace {

class ReplicationCauses : public testing::Test
{
protected:
    using Names = std::vector<std::string>;

    void run(std::string_view settings, std::string_view faults)
    {
        const ExplainedRun explained(fmt::format(
            "cluster replication clients=4 {}\nload loop=open rate=30/s keys=4\n{}\nrun 2s\n",
            settings, faults));
        m_episodes = flattened(explained.story.episodes);
        m_text = textOf(explained);
    }

    /// The faults to which the episodes of that type lead, in the order of time.
    [[nodiscard]] Names faultsOf(EpisodeType type) const
    {
        Names names;
        for (const auto& fault : m_episodes) {
            const auto leadsToIt = [&](const Episode& each) {
                return each.is(type) && std::ranges::count(each.faults, fault.id()) > 0;
            };
            if (fault.kind == EpisodeKind::Fault && std::ranges::any_of(m_episodes, leadsToIt)) {
                names.push_back(fault.name());
            }
        }
        return names;
    }

    void expectWords(const std::string& words) const
    {
        EXPECT_THAT(m_text, testing::HasSubstr(words));
    }

private:
    std::vector<Episode> m_episodes;
    std::string m_text;
};

TEST_F(ReplicationCauses, SemiSyncAlsoMissesTheBackupThatLeftTheView)
{
    run("acknowledge=semiSync", "at 1s pause n2\nat 2s cut n1 n3");
    EXPECT_EQ(faultsOf(EpisodeType::Outage), (Names{"pause", "cut"}));
    expectWords("n1 waited for enough backups");
}

TEST_F(ReplicationCauses, CutsExplainLostWritesButNotTheFailover)
{
    run("acknowledge=async", "at 1s cut n1 n2\nat 1.1s cut n1 n3\nat 2s crash n1");
    EXPECT_EQ(faultsOf(EpisodeType::Failover), Names{"crash"});
    EXPECT_THAT(faultsOf(EpisodeType::LostWrite), testing::IsSupersetOf({"cut", "crash"}));
}

TEST_F(ReplicationCauses, ADeafPrimaryIsReplacedBecauseOfItsCut)
{
    run("", "at 1s cut monitor -> n1\nat 1.05s clock n2 skew=+1ns");
    for (const auto type : {EpisodeType::StepDown, EpisodeType::Failover, EpisodeType::Outage}) {
        EXPECT_EQ(faultsOf(type), Names{"cut"});
    }
    expectWords("the monitor saw that n1 did not serve");
}

TEST_F(ReplicationCauses, AReportedStallLeadsThroughTheMonitor)
{
    run("", "at 1s rule drop Ack\nat 1.1s cut n2 n3");
    EXPECT_EQ(faultsOf(EpisodeType::Failover), Names{"rule"});
    expectWords("n1 waited too long for a response from n2 and n3");
}

TEST_F(ReplicationCauses, AWriteIsFollowedDownTheChain)
{
    run("strategy=chain", "at 1s cut n2 n3\nat 1.1s link n1 n3 loss=90%");
    EXPECT_EQ(faultsOf(EpisodeType::Outage), Names{"cut"});
    expectWords("n2 waited for its successor n3");
}

TEST_F(ReplicationCauses, AQuorumWaitsOnlyForItsOwnMessages)
{
    run("strategy=quorum", "at 0.5s rule drop Compare\nat 1s isolate n1");
    EXPECT_EQ(faultsOf(EpisodeType::Outage), Names{"partition"});
    expectWords("n1 waited for n2 and n3 to complete a read quorum");
}

TEST_F(ReplicationCauses, HintsLeadToTheSilentReplica)
{
    run("strategy=quorum nodes=5 sloppy=true", "at 1s crash n2\nat 1.01s clock n3 skew=+1ms");
    EXPECT_EQ(faultsOf(EpisodeType::Labelled), Names{"crash"});
}

TEST_F(ReplicationCauses, AStaleReadLeadsToTheCutOfItsBackup)
{
    run("acknowledge=async reads=any guarantees=none",
        "at 1s cut n1 n3\nat 1.5s clock n2 skew=+1ns\nat 3s request get k1 to n3");
    EXPECT_EQ(faultsOf(EpisodeType::Stale), Names{"cut"});
}

TEST_F(ReplicationCauses, WritesWaitForASecondCopy)
{
    for (const auto* mode : {"acknowledge=sync", "strategy=chain"}) {
        run(mode, "run 500ms\ncrash n2\nrun 1s\ncrash n3");
        expectWords("n1 waited for another replica");
        EXPECT_THAT(faultsOf(EpisodeType::Outage), (Names{"crash", "crash"}));
    }
}

} // namespace
} // namespace lightcone::explain::episodes
