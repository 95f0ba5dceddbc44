#include "tests/engine/explain/episodes/explained_run.h"

#include <set>

namespace lightcone::explain::episodes {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

/// n1 leads, and three clients ask. c4 is free for an operator.
ExplainedRun underLeader(const std::string& cluster, const std::string& lines)
{
    return ExplainedRun(
        fmt::format("cluster {} clients=4\nfire n1 election\nrun 500ms\n"
                    "load clients=3 rate=30/s keys=20 length=40 mix=\"put:2 get:1\"\n"
                    "run 500ms\n{}\nrun 1500ms\n",
                    cluster, lines));
}

/// The names of the faults to which the evidence of these episodes leads, in alphabetical order.
std::set<std::string> faultNamesBehind(const ExplainedRun& run, EpisodeType type)
{
    const auto all = flattened(run.story.episodes);
    EXPECT_GT(std::ranges::count(all, type, &Episode::type), 0) << textOf(run);
    std::set<std::string> names;
    for (const auto& effect : all) {
        for (const auto& fault : all) {
            if (effect.is(type) && fault.kind == EpisodeKind::Fault
                && std::ranges::count(effect.faults, fault.id()) > 0) {
                names.insert(fault.name());
            }
        }
    }
    return names;
}

using ConsensusCauses = testing::TestWithParam<std::string>;

TEST_P(ConsensusCauses, AnElectionFollowsFromWhatSilencedTheLeader)
{
    for (const auto& [line, name] : {std::pair("pause n1", "pause"),
                                     {"disk n1 slow=400ms", "disk"},
                                     {"load stop\nclock n1 drift=0.1", "clock"}}) {
        const auto run = underLeader(GetParam(), fmt::format("{}\nrun 50ms\ncrash n5", line));
        EXPECT_THAT(faultNamesBehind(run, EpisodeType::Elected), ElementsAre(name)) << textOf(run);
    }
}

TEST_P(ConsensusCauses, TwoFaultsTakeTheMajorityTogether)
{
    for (const bool preVote : {true, false}) {
        const auto run =
            underLeader(fmt::format("{} nodes=3 preVote={}", GetParam(), preVote),
                        "crash n2\nrun 200ms\ncut n1 n3\nrun 50ms\nclock n1 skew=+1ns");
        std::vector types{EpisodeType::StepDown, EpisodeType::Outage};
        // A Paxos node keeps its role during a pre-vote, so only a ballot counts as a campaign.
        if (!preVote || GetParam() == "raft") {
            types.push_back(EpisodeType::Unwon);
        }
        for (const auto type : types) {
            EXPECT_THAT(faultNamesBehind(run, type), ElementsAre("crash", "cut")) << textOf(run);
        }
    }
}

TEST_P(ConsensusCauses, ACampaignThatWasAskedForDoesNotBlameACrash)
{
    const auto run =
        underLeader(GetParam() + " preVote=false", "crash n5\nrequest campaign from c4 to n2");
    EXPECT_THAT(faultNamesBehind(run, EpisodeType::Elected), testing::IsSubsetOf({"request"}));
    EXPECT_THAT(textOf(run), HasSubstr("to campaign"));
}

TEST_P(ConsensusCauses, ASnapshotIsToldWithTheRestart)
{
    const auto run =
        underLeader(GetParam() + " snapshotThreshold=20", "crash n3\nrun 2s\nrestart n3\ncrash n5");
    const auto restart =
        std::ranges::find(run.story.episodes, EpisodeType::Restart, &Episode::type);
    ASSERT_NE(restart, run.story.episodes.end());
    EXPECT_THAT(namesOf(restart->consequences), testing::Contains("snapshot"));
}

INSTANTIATE_TEST_SUITE_P(Episodes, ConsensusCauses, testing::Values("raft", "paxos"),
                         [](const auto& each) { return each.param; });

TEST(RaftCauses, AHigherTermCarriesItsCauseToTheLeader)
{
    const auto run = underLeader("raft nodes=3 preVote=false", "cut n1 -> n2\nrun 1500ms\nheal");
    EXPECT_THAT(faultNamesBehind(run, EpisodeType::Outage), ElementsAre("cut"));
    EXPECT_THAT(textOf(run), HasSubstr("n2 missed the heartbeats of n1"));
}

TEST(RaftCauses, ANewMemberThatIsCutOffIsWhyAChangeIsRefused)
{
    const auto run =
        underLeader("raft nodes=3 spares=1",
                    "start n4\ncut n1 n4\nrequest addServer n4 from c4\nrun 1s\ncrash n3\nrun 2s");
    EXPECT_THAT(faultNamesBehind(run, EpisodeType::Refused), ElementsAre("cut"));
}

TEST(RaftCauses, ASuccessorThatIsDownIsWhyATransferIsRefused)
{
    const auto run =
        underLeader("raft", "crash n5\nrun 300ms\npause n4\nrequest transferLeadership n5 from c4");
    EXPECT_THAT(faultNamesBehind(run, EpisodeType::Refused), ElementsAre("crash"));
}

TEST(RaftCauses, WaitingForAFollowerThatCatchesUpNamesTheVoterThatIsMissing)
{
    const auto run = underLeader(
        "raft nodes=3 snapshotThreshold=20 snapshotChunk=16",
        "load stop\nload clients=3 rate=30/s keys=20 length=40 mix=\"put:1\" duration=2s\n"
        "crash n3\nrun 2100ms\npause n2\nrestart n3\nrun 150ms\nrequest put x 1 from c4 to n1");
    EXPECT_THAT(faultNamesBehind(run, EpisodeType::Outage), ElementsAre("pause"));
    EXPECT_THAT(textOf(run), HasSubstr("n1 could not reach n2 and needed a lagging follower"));
}

TEST(PaxosCauses, OneAcceptorOfEachColumnBlocksAGrid)
{
    const auto run = underLeader("paxos nodes=6 quorums=grid columns=2", "crash n3\npause n4");
    EXPECT_THAT(faultNamesBehind(run, EpisodeType::StepDown), ElementsAre("crash", "pause"));
}

TEST(PaxosCauses, ASingleDecreeWaitsForPromises)
{
    const ExplainedRun run("cluster paxos mode=single nodes=3\ncrash n2\ncut n1 n3\nrequest "
                           "propose a to n1\nrun 2s\nheal\nrun 1s\n");
    EXPECT_THAT(faultNamesBehind(run, EpisodeType::Outage), ElementsAre("crash", "cut"));
    EXPECT_THAT(textOf(run), HasSubstr("n1 waited for the promises of a quorum"));
}

} // namespace
} // namespace lightcone::explain::episodes
