#include "engine/analysis/requests/requests.h"
#include "tests/engine/real/cluster/mirror/known_truth.h"

namespace lightcone::real::cluster::mirror {
namespace {

using namespace std::chrono_literals;

class ClientOutcomes : public ::testing::Test
{
protected:
    using Outcome = analysis::requests::Outcome;

    ClientOutcomes()
    {
        run.bootAll();
        run.pass(2s);
    }

    [[nodiscard]] Bytes encoded(const std::string& request) const
    {
        Bytes bytes;
        requestOf(scenario::parser::SourceText{request}, *run.plan).value()->encode(bytes);
        return bytes;
    }

    static RequestId idOf(std::uint32_t sequence) { return {clientId(900), sequence}; }
    ClusterNode& leader() { return *run.cluster.nodes[run.leader()]; }
    ClusterNode& follower() { return *run.cluster.nodes[(run.leader() + 1) % 3]; }

    void decline(std::uint32_t sequence, node::Answer answer, Duration timeLeft)
    {
        leader().append(RequestDeclined{{{idOf(sequence), put}, timeLeft}, answer, "full"});
    }

    static analysis::requests::Request requestIn(const trace::Trace& trace, std::uint32_t sequence)
    {
        analysis::requests::RequestTracker requests(trace);
        requests.readEvents(EventId(trace.size()));
        const auto* found = requests.find(idOf(sequence));
        EXPECT_NE(found, nullptr);
        return found != nullptr ? *found : analysis::requests::Request{};
    }

    Outcome outcomeOf(std::uint32_t sequence)
    {
        run.pass(1s);
        return requestIn(run.shown(), sequence).outcome;
    }

    KnownTruth run{7};
    Bytes put = encoded("put y 1");
};

TEST_F(ClientOutcomes, AReplyAfterTheDeadlineIsATimeout)
{
    for (auto& node : run.cluster.nodes) {
        node->slowDisk(50ms);
    }
    leader().ask(idOf(1), put, 20ms);
    EXPECT_EQ(outcomeOf(1), Outcome::Unknown);
    EXPECT_TRUE(leader().served.contains(idOf(1)));
    EXPECT_EQ(requestIn(run.shown(), 1).latency(), 20ms);
    leader().ask(idOf(2), put, 900ms);
    EXPECT_EQ(outcomeOf(2), Outcome::Succeeded);
}

TEST_F(ClientOutcomes, IncludeWhatTheHostRefusedOrShed)
{
    decline(1, node::Answer::Refused, 500ms);
    EXPECT_EQ(outcomeOf(1), Outcome::Refused);
    decline(2, node::Answer::Unknown, 500ms);
    EXPECT_EQ(outcomeOf(2), Outcome::Unknown);
    decline(4, node::Answer::Unknown, 500ms);
    leader().ask(idOf(4), put, 500ms);
    EXPECT_EQ(outcomeOf(4), Outcome::Succeeded);
    for (const auto sequence : {3U, 4U}) { // These copies have waited for a frozen node.
        decline(sequence, node::Answer::Unknown, 1ns);
    }
    EXPECT_EQ(outcomeOf(3), Outcome::Unknown);
    EXPECT_EQ(outcomeOf(4), Outcome::Succeeded);
    EXPECT_TRUE(run.all(trace::Kind::Gap).empty());
    EXPECT_THAT(run.narration(), ::testing::ContainsRegex("admission control at n. shed"));
}

TEST_F(ClientOutcomes, AreNotGuessedIfTheClientMayHaveItsResponse)
{
    run.watcher.setStalled(run.leader(), true);
    run.pass(3s);
    for (auto* node : {&follower(), &follower(), &leader()}) {
        node->ask(idOf(2), put, 500ms);
    }
    EXPECT_EQ(outcomeOf(2), Outcome::Pending);
    run.watcher.setStalled(run.leader(), false);
    EXPECT_EQ(outcomeOf(2), Outcome::Succeeded);
}

TEST_F(ClientOutcomes, ARedirectedRequestTimesOutIfNoOtherNodeReadsIt)
{
    follower().ask(idOf(1), put, 500ms);
    EXPECT_EQ(outcomeOf(1), Outcome::Unknown);
}

TEST_F(ClientOutcomes, AFullDiskRefusesOnlyTheLastAttempt)
{
    const auto full = refusalText(RefusalCause::DiskFull, "no room");
    decline(2, node::Answer::Unknown, 5s);
    for (const auto sequence : {1U, 2U}) {
        leader().append(RequestDeclined{{{idOf(sequence), put}, 5s}, node::Answer::Refused, full});
    }
    EXPECT_EQ(outcomeOf(1), Outcome::Refused);
    EXPECT_EQ(outcomeOf(2), Outcome::Unknown);
}

TEST_F(ClientOutcomes, KeepTheirDeadlinesInTheNextPart)
{
    decline(1, node::Answer::Unknown, 1500ms);
    EXPECT_EQ(outcomeOf(1), Outcome::Pending);
    MirroredRun part(run.watcher.world);
    const auto first = run.watcher.inputs.size();
    run.pass(1s);
    for (const auto& input : std::span(run.watcher.inputs).subspan(first)) {
        part.applyInput(input);
    }
    EXPECT_EQ(requestIn(*part.trace(), 1).outcome, Outcome::Unknown);
}

TEST_F(ClientOutcomes, AShortOutageAfterTheLeadersRemovalIsReported)
{
    leader().ask(idOf(1), encoded("removeServer n" + std::to_string(run.leader() + 1)));
    for (std::uint32_t sequence = 2; run.cluster.now < 4s;) {
        leader().ask(idOf(sequence), put, 5s);
        run.pass(20ms);
        sequence += leader().served.contains(idOf(sequence)) ? 1 : 0;
    }
    const auto episodes = explain::episodes::flattened(run.story().episodes);
    EXPECT_TRUE(std::ranges::any_of(episodes, [](const auto& each) {
        return each.is(explain::episodes::EpisodeType::Outage) && each.to - each.from < 1s;
    })) << run.narration();
}

} // namespace
} // namespace lightcone::real::cluster::mirror
