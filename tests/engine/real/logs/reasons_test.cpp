#include "engine/explain/episodes/episode_finder.h"
#include "engine/explain/episodes/episode_text.h"
#include "tests/engine/real/logs/etcd_lines.h"
#include "tests/engine/real/logs/foreign_run.h"

#include <gmock/gmock.h>

#include <fmt/ranges.h>

namespace lightcone::real::logs {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

using Lines = std::vector<std::string>;

/// A has led since second 1. B campaigns at second 20, and wins with the vote of C.
struct Failover
{
    Lines ofLeader{};
    Lines ofWinner{};
    std::string_view trigger = "20 B is starting a new election at term 2";

    [[nodiscard]] ForeignFiles files() const
    {
        const auto follows = [](const std::string& id, const std::string& name) {
            return etcdLog(etcdStart("0", id, name, 1))
                + etcdLog({"1.2 raft.node: " + id + " elected leader A at term 2",
                           "1.3 published {Name:" + name + " ClientURLs:[]} to cluster 77"});
        };
        return {{"a.log",
                 etcdLog(etcdStart("0", "A", "n1", 1))
                     + etcdLog({"1 A became candidate at term 2", "1.1 A became leader at term 2"})
                     + etcdLog(ofLeader)},
                {"b.log",
                 follows("B", "n2") + etcdLog(ofWinner)
                     + etcdLog({std::string(trigger), "20 B became candidate at term 3",
                                "20.01 B became leader at term 3"})},
                {"c.log",
                 follows("C", "n3")
                     + etcdLog({"20.005 C [logterm: 2, index: 4, vote: 0] cast MsgVote for B "
                                "[logterm: 2, index: 4] at term 3",
                                "20.02 raft.node: C elected leader B at term 3"})}};
    }

    /// The summary of term 3, from all logs or from one.
    [[nodiscard]] std::string narration(std::optional<std::size_t> only = {}) const
    {
        const auto all = files();
        for (const auto& each : ForeignRun(only ? ForeignFiles{all.at(*only)} : all).summaries()) {
            if (each.substr(0, each.find('\n')).ends_with("term 3")) {
                return each;
            }
        }
        return {};
    }
};

constexpr std::string_view reportedToTakeOver =
    "20 B [term 2] received MsgTimeoutNow from A and starts an election to get leadership.";

TEST(ElectionReasons, TheLeadersOwnLineIsTheReasonAndIsQuoted)
{
    const std::vector<std::pair<std::string, std::string>> cases{
        {"19 received terminated signal, shutting down...", "was shut down."},
        {"19 A stepped down to follower since quorum is not active", "lost its quorum"},
        {"18 the member has been permanently removed from the cluster", "was removed"},
        {"21 sync duration of 3.5s, expected less than 1s", "waited for a slow disk."},
        {"25 failed to send out heartbeat on time (exceeded the 100ms timeout for 6s, to B)",
         "sent its heartbeats late."},
        {"panic: runtime error: index out of range", "crashed."},
        {"10 etcd Version: 3.4.0", "restarted. Lightcone recognised no reason for that."},
    };
    for (const auto& [line, reason] : cases) {
        EXPECT_THAT(Failover{{line}}.narration(),
                    AllOf(HasSubstr("\nn1, the leader of term 2, " + reason),
                          HasSubstr("(a.log:8)"), Not(testing::ContainsRegex("log of|line of"))))
            << line;
    }
}

TEST(ElectionReasons, EachLogOfAHandOverSaysOnlyWhatItKnows)
{
    const Failover stop{{"19.9 received terminated signal, shutting down...",
                         "19.99 A [term 2] starts to transfer leadership to B",
                         "20.002 A became follower at term 3",
                         "20.02 raft.node: A elected leader B at term 3"},
                        {},
                        reportedToTakeOver};
    EXPECT_THAT(stop.narration(),
                AllOf(HasSubstr("was shut down, and transferred leadership."),
                      HasSubstr("There was no leader for 8 ms.")));
    EXPECT_THAT(stop.narration(0), HasSubstr("was shut down, and transferred leadership."));
    EXPECT_THAT(
        stop.narration(1),
        HasSubstr("transferred leadership.\nNo line of aaaaaaaaaaaa from that time was read"));
    EXPECT_THAT(stop.narration(2),
                HasSubstr("Lightcone recognised no reason.\nNo line of aaaaaaaaaaaa"));
}

TEST(ElectionReasons, LinesThatCannotBeTheReasonAreNotTakenForIt)
{
    const std::vector<Failover> cases{
        {{"5 sync duration of 1.5s, expected less than 1s"}}, // long before
        {{"19.5 failed to send out heartbeat on time (exceeded the 100ms timeout for 9ms, to B)"}},
        {{"30 received terminated signal, shutting down..."}}, // after the win
        {{"25 A stepped down to follower since quorum is not active"}},
        {{"19 A [term 2] starts to transfer leadership to C"}}, // another node wins
        {{}, {"5 peer A became inactive", "6 peer A became active"}},
        {{}, {"19 lost the TCP streaming connection with peer C (stream)"}},
        {{}, {"19 removed member C from cluster 77"}},
    };
    for (const auto& each : cases) {
        EXPECT_THAT(each.narration(),
                    HasSubstr("\nThe heartbeats of n1, the leader of term 2, stopped"))
            << testing::PrintToString(each.ofLeader) << testing::PrintToString(each.ofWinner);
    }
}

TEST(ElectionReasons, TwoCampaignsHaveNoDurationAndTwoNamesAreNoName)
{
    const Failover twice{
        {}, {"12 B is starting a new election at term 2", "12 B became candidate at term 3"}};
    EXPECT_THAT(twice.narration(), Not(HasSubstr("campaigned for")));
    EXPECT_THAT(Failover{etcdStart("30", "A", "other", 2)}.narration(),
                testing::ContainsRegex("aaaaaaaaaaaa, the (previous )?leader"));
}

TEST(ElectionReasons, AHandOverThatFailsIsNoReason)
{
    const Failover alone{{"18 A [term 2] starts to transfer leadership to B",
                          "19 A stepped down to follower since quorum is not active"}};
    EXPECT_THAT(alone.narration(), HasSubstr("lost its quorum"));
}

TEST(ElectionReasons, ThePanicOfAnotherProgramIsNoCrash)
{
    const Failover other{{"==> dashboard <==", "I0301 12:00:19.000000 1 a.go:1] Starting",
                          "panic: connection refused"}};
    EXPECT_THAT(ForeignRun(other.files()).summaries(), testing::Each(Not(HasSubstr("crashed"))));
}

TEST(ElectionReasons, AnotherMemberKnowsOfARemovalOrOfALostConnection)
{
    EXPECT_THAT((Failover{{}, {"19 removed member A from cluster 77"}}.narration(1)),
                HasSubstr("was removed from the cluster."));
    EXPECT_THAT((Failover{{}, {"19 peer A became inactive"}}.narration()),
                HasSubstr("could not be reached by n2.\nThe log of n1, as far as it was read, ends "
                          "at 12:00:01.100."));
}

TEST(ElectionReasons, ANodeThatCampaignedAloneDeposesTheLeader)
{
    const ForeignRun etcd(
        etcdLog({"1 A became leader at term 2", "5 B became candidate at term 3",
                 "7 B became candidate at term 4",
                 "8 A [term: 2] received a MsgAppResp message with higher term from B [term: 4]",
                 "8 A became follower at term 4", "9 A became candidate at term 5",
                 "9.1 A became leader at term 5"}));
    EXPECT_THAT(etcd.summaries().back(),
                AllOf(HasSubstr("deposed by the higher term of bbbbbbbbbbbb"),
                      HasSubstr("There were 3 campaigns")));

    // One campaign does not show that B was alone. Still C missed no heartbeat that was due.
    const ForeignRun once(
        etcdLog({"1 A became leader at term 2", "7 B became candidate at term 3",
                 "8 A [term: 2] received a MsgAppResp message with higher term from B [term: 3]",
                 "8 A became follower at term 3", "10 C is starting a new election at term 3",
                 "10 C became candidate at term 4", "10.1 C became leader at term 4"}));
    EXPECT_THAT(
        once.summaries().back(),
        AllOf(HasSubstr("stepped down, and logged the reason"), HasSubstr("with higher term")));
}

TEST(ElectionReasons, WhatExplainsNoElectionIsAnEpisodeOfItsOwn)
{
    const ForeignRun etcd(
        etcdLog(etcdStart("0", "A", "n1", 1))
        + etcdLog({"0 added member B [http://b] to cluster 77", // as at each start
                   "1 published {Name:n1 ClientURLs:[]} to cluster 77",
                   "2 added member C [http://c] to cluster 77", "3 alarm NOSPACE raised by peer A",
                   "4 alarm NOSPACE raised by peer A"})
        + "2026-03-01 12:00:05.000000 C | raft: tocommit(9) is out of range\npanic: tocommit(9)\n");
    EXPECT_THAT(
        etcd.summaries(),
        ElementsAre(
            StartsWith("cccccccccccc was added"), StartsWith("n1 reports a full"),
            "n1 crashed\n2026-03-01 12:00:05.000 n1: “tocommit(9) is out of range” (pasted:11)"));
    EXPECT_EQ(etcd.nodesOf(trace::Kind::Crash), Text{"n1"});
}

TEST(ElectionReasons, NoTermOrDurationIsInvented)
{
    const auto campaigned = [](const std::string& second) {
        return ForeignRun(
                   "2026/03/01 12:00:01 [WARN] raft: Heartbeat timeout reached, starting election\n"
                   "2026/03/01 12:00:01 [INFO] raft: Node at a:1 [Candidate] entering Candidate "
                   "state\n"
                   "2026/03/01 12:00:0"
                   + second + " [INFO] raft: Election won. Tally: 2\n")
            .summaries();
    };
    EXPECT_THAT(
        campaigned("1"),
        ElementsAre(AllOf(StartsWith("a:1 became the leader\n"), Not(HasSubstr("term")),
                          HasSubstr("\n12:00:01 a:1: "), HasSubstr("for less than a second."))));
    EXPECT_THAT(campaigned("4"), ElementsAre(HasSubstr("campaigned for about 3 s.")));
}

TEST(ElectionReasons, HashicorpsLeaderStepsDownOrIsShutDown)
{
    const auto reported = [](const std::string& line) {
        const auto at = [](int second, const std::string& text) {
            return fmt::format("2026-03-01T12:00:{:02}.000Z [INFO]  {}\n", second, text);
        };
        const auto wins = [&](int second, const std::string& node, int term) {
            return at(second,
                      fmt::format("agent.server.raft: entering candidate state: node=\"Node at {} "
                                  "[Candidate]\" term={}",
                                  node, term))
                + at(second, "agent.server.raft: election won: tally=2");
        };
        return ForeignRun({{"a.log", wins(1, "a:1", 2) + at(8, line)},
                           {"b.log",
                            at(9,
                               "agent.server.raft: heartbeat timeout reached, starting election: "
                               "last-leader=a:1")
                                + wins(9, "b:1", 3)}})
            .summaries()
            .back();
    };
    EXPECT_THAT(reported("agent: Caught: signal=terminated"),
                StartsWith("b:1 won term 3\na:1, the leader of term 2, was shut down."));
    EXPECT_THAT(reported("agent: Caught: signal=hangup"), HasSubstr("heartbeats of a:1"));
    EXPECT_THAT(reported("agent.server.raft: failed to contact quorum of nodes, stepping down"),
                HasSubstr("lost its quorum"));
}

TEST(ElectionReasons, TheStoryTellsEachSummaryOnceInTheSameWords)
{
    const ForeignRun etcd(
        Failover{{"19 received terminated signal, shutting down...", "19.5 stopped peer B"}}
            .files());
    const auto& trace = etcd.run.trace;
    Text reported;
    for (const auto& each :
         explain::episodes::episodeLogOf(trace, etcd.run.states, EventId(trace->size()), {})
             .episodes) {
        const auto text = explain::episodes::formatEpisode(each, trace->about(), {});
        reported.push_back(fmt::format("{}\n{}", text.title, fmt::join(text.lines, "\n")));
    }
    EXPECT_EQ(reported.size(), 2U);
    EXPECT_EQ(reported, etcd.summaries());
    EXPECT_EQ(etcd.nodesOf(trace::Kind::Crash), Text{"n1"});
}

} // namespace
} // namespace lightcone::real::logs
