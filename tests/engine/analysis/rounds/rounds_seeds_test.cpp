#include "engine/analysis/rounds/round_messages.h"
#include "engine/trace/card_evaluator.h"
#include "tests/support/random_runs.h"
#include "tests/support/seeds.h"

#include <gmock/gmock.h>

#include <set>

namespace lightcone::analysis::rounds {
namespace {

std::uint64_t epochAt(const trace::Trace& trace, NodeId node, EventId event)
{
    std::uint64_t epoch = 0;
    for (std::uint64_t i = 0; i < trace.lanes().size() && trace.lanes()[i].event <= event; ++i) {
        epoch = trace.lanes()[i].node == node ? trace.lanes()[i].epoch : epoch;
    }
    return epoch;
}

/// The papers' rules for which message counts in which round. They read no marks.
bool countsByPaper(const node::Payload& payload, const std::string& kind, std::uint64_t number,
                   std::uint64_t epoch)
{
    const auto type = payload.name();
    const auto message = payload.describe();
    const auto field = [&](const char* name) { return message.find(name)->asUInt(); };
    const auto flag = [&](const char* name) { return message.find(name)->asBool(); };
    if (type == "Vote" || type == "PreVote") {
        return kind == (type == "Vote" ? "votes" : "preVotes") && flag("granted")
            && field("term") == number;
    }
    if (type == "Appended") {
        return field("term") == epoch
            && (kind == "entry" ? flag("success") && field("index") >= number
                                : kind == "confirmation" && field("round") >= number);
    }
    if (type == "Promise" || type == "Nack") {
        return type == "Promise"
            ? kind == "promises" && field("ballot") == number
            : kind == "preVotes" && field("ballot") == 0 && field("promised") <= epoch;
    }
    if (type == "Accepted") {
        return kind == "acceptances" && field("ballot") == epoch && field("first") <= number
            && number <= field("last");
    }
    if (kind == "seal") {
        return type == "Sealed" && field("epoch") == number;
    }
    if (kind == "confirm") {
        return type == "Confirmed" && field("saga") == number;
    }
    if (kind == "copies") {
        return type == "Ack" && field("match") >= number;
    }
    if (type == "Fetched" || type == "Stored") {
        return (type == "Fetched" ? kind == "readQuorum" || kind == "lookup"
                                  : kind == "writeQuorum")
            && field("operation") == number;
    }
    const bool isReply = ((type == "VoteYes" || type == "VoteReadOnly") && kind == "votes")
        || (type == "PreCommitted" && kind == "preCommit")
        || (type == "Ack" && (kind == "commit" || kind == "abort"));
    return isReply && field("transaction") == number;
}

/// Returns how many rounds were checked.
std::size_t expectCountsOfThePapers(const trace::Trace& trace)
{
    const EventId last(trace.size());
    const auto all = markedRoundsBetween(trace, EventId(1), last);
    for (const auto& round : all) {
        const bool isWon = round.outcome == RoundOutcome::Won;
        const auto epoch = epochAt(trace, round.node, round.begin);
        std::set<NodeId> recount;
        // The message that begins a round, or that makes the node abandon it, does not count.
        const auto end = !round.end ? last : EventId(round.end.value - (isWon ? 0 : 1));
        trace::forEach(
            trace, EventId(round.begin.value + 1), end, [&](EventId, const trace::Event& event) {
                if (event.kind == trace::Kind::Deliver && event.node == round.node
                    && event.peer != round.node && std::ranges::count(round.voters, event.peer) > 0
                    && countsByPaper(*event.payload, round.card->name, round.number, epoch)) {
                    recount.insert(event.peer);
                }
            });
        std::set<NodeId> counted;
        for (const auto& reply : round.replies) {
            counted.insert(reply.peer);
        }
        counted.erase(round.node);
        EXPECT_EQ(counted, recount) << round.card->name << " from #" << round.begin.value;
        // A primary whose backups have all left its view commits alone, and a monitor stops waiting
        // for seals at its deadline.
        EXPECT_TRUE(!isWon || round.card->name == "copies" || round.card->name == "seal"
                    || round.countAt(last) >= round.quorum)
            << round.card->name << " from #" << round.begin.value;
    }
    return all.size();
}

class RoundsOfEachProtocol : public testing::TestWithParam<test::SizedCluster>
{
};

TEST_P(RoundsOfEachProtocol, HaveTheCountsOfARecount)
{
    std::size_t checked = 0;
    bool hasRounds = false;
    for (std::uint64_t seed = 1; seed <= test::scaledSeeds(8); ++seed) {
        SCOPED_TRACE(seed);
        const auto timed = test::randomTimedRun(GetParam(), seed).trace;
        hasRounds = !roundCardsOf(timed->about()).empty();
        checked += expectCountsOfThePapers(*timed);
        checked +=
            expectCountsOfThePapers(*test::randomManualRun(GetParam(), seed, 60).back().trace);
    }
    EXPECT_EQ(checked > 0, hasRounds);
}

INSTANTIATE_TEST_SUITE_P(Sizes, RoundsOfEachProtocol, testing::ValuesIn(test::sizedClusters()),
                         testing::PrintToStringParamName());

/// Returns the nodes in a set, or the keys of a map whose values pass the test.
std::set<NodeId> nodesOfField(const describe::Value* field,
                              const std::function<bool(const describe::Value&)>& passes = {})
{
    std::set<NodeId> nodes;
    const auto& parts = trace::elementsOf(field);
    for (std::size_t i = 0; i < parts.size(); ++i) {
        if (parts[i].kind() == describe::ShapeKind::Node && (!passes || passes(parts[i + 1]))) {
            nodes.insert(parts[i].asNode());
        }
    }
    return nodes;
}

/// Returns the nodes that the owner's own state counts for an open round; nullopt for a kind of
/// round that this oracle does not know.
std::optional<std::set<NodeId>> countedByState(const trace::RunInfo& about, const Round& round,
                                               const trace::NodeState& owner)
{
    const trace::CardEvaluator state(about, owner);
    const auto& kind = round.card->name;
    const auto in = [&](const char* map, const char* field) {
        return state.find(fmt::format("{}.{}.{}", map, round.number, field));
    };
    if (state.find("transactions") != nullptr && kind != "preCommit") {
        auto nodes = nodesOfField(in("transactions", "parts"), [&](const describe::Value& part) {
            return trace::CardEvaluator(about, &part)
                .holds(kind == "votes" ? "vote!=none" : "acknowledged");
        });
        std::erase_if(nodes, [&](NodeId id) { return !std::ranges::contains(round.voters, id); });
        return nodes;
    }
    if (kind == "preVotes" && state.find("leaderless") != nullptr) {
        return nodesOfField(&state.find("leaderless")->held());
    }
    if (kind == "votes" || kind == "preVotes" || kind == "promises") {
        return nodesOfField(state.find("votes"));
    }
    if (kind == "acceptances") {
        return nodesOfField(in("tallies", "acceptors"));
    }
    if (kind == "readQuorum" || kind == "lookup" || kind == "writeQuorum") {
        return nodesOfField(in("operations", kind == "writeQuorum" ? "acks" : "found"));
    }
    if (kind != "entry" && kind != "copies") {
        return std::nullopt;
    }
    auto nodes = nodesOfField(
        state.find(kind == "entry" ? "matchIndex" : "followers"), [&](const auto& progress) {
            return (kind == "entry" ? progress : *progress.find("match")).asUInt() >= round.number;
        });
    if (kind == "entry") {
        std::erase_if(nodes, [&](NodeId id) { return !std::ranges::contains(round.voters, id); });
        return nodes;
    }
    // A replica that only catches up does not count. A replica that is being admitted counts,
    // unless the view is too small to commit any write.
    auto counting = nodesOfField(state.find("members"));
    if (counting.size() >= 2) {
        counting.merge(nodesOfField(state.find("admitting")));
    }
    std::erase_if(nodes, [&](NodeId id) { return !counting.contains(id); });
    nodes.insert(round.node);
    return nodes;
}

/// Compares the open rounds with their owners' states after some steps. Returns how many rounds
/// were compared.
std::size_t expectCountsOfTheStates(const trace::Trace& trace, const trace::StateSource& states)
{
    constexpr std::size_t maxSteps = 30;
    std::vector<EventId> steps;
    trace::forEach(trace, EventId(1), EventId(trace.size()),
                   [&](EventId id, const trace::Event& event) {
                       if (trace::isStep(event)
                           && std::ranges::contains(markedRoundsBetween(trace, id, id), event.node,
                                                    &Round::node)) {
                           steps.push_back(id);
                       }
                   });
    std::size_t compared = 0;
    for (std::size_t i = 0; i < steps.size(); i += 1 + steps.size() / maxSteps) {
        const auto state = states.at(steps[i]);
        for (const auto& round : markedRoundsBetween(trace, steps[i], steps[i])) {
            const auto expected = round.end
                ? std::nullopt
                : countedByState(trace.about(), round, *state.node(round.node));
            if (expected) {
                EXPECT_THAT(round.countedAt(steps[i]), testing::ElementsAreArray(*expected))
                    << round.card->name << " from #" << round.begin.value << " at #"
                    << steps[i].value;
                ++compared;
            }
        }
    }
    return compared;
}

class RoundsUnderFaults : public testing::TestWithParam<test::SizedCluster>
{
};

TEST_P(RoundsUnderFaults, CountWhatTheirOwnersStatesCount)
{
    std::size_t compared = 0;
    for (std::uint64_t seed = 1; seed <= test::scaledSeeds(4); ++seed) {
        SCOPED_TRACE(seed);
        const auto opening = fmt::format("cluster {} seed={} clients=2\n", GetParam().line, seed);
        const auto members = test::recordText(opening + "run 1ms\n").trace->about().members;
        Dice dice(seed);
        auto faults = fmt::format("load loop=open rate=15/s keys=3 {}\n", GetParam().load);
        for (const auto* fault : {"disk {} slow=30ms", "isolate {}", "isolate {}",
                                  "disk {} replace", "heal", "crash {} for 100ms"}) {
            const auto& member = members[1 + dice.below(members.size() - 1)];
            faults += fmt::format("run {}ms\n", 100 + dice.below(150))
                + fmt::format(fmt::runtime(fault), member.name) + "\n";
        }
        const auto timed = test::recordText(opening + faults + "run 300ms\n");
        compared += expectCountsOfTheStates(*timed.trace, *timed.states);
        const auto manual = test::randomManualRun(GetParam(), seed, 40).back();
        compared += expectCountsOfTheStates(*manual.trace, *manual.states);
    }
    EXPECT_GT(compared, 0U);
}

INSTANTIATE_TEST_SUITE_P(
    Kinds, RoundsUnderFaults,
    testing::Values(
        test::SizedCluster{"raft", "raft nodes=5"},
        test::SizedCluster{"batching", "raft nodes=3 grouped=true"},
        test::SizedCluster{"paxos", "paxos nodes=5"},
        test::SizedCluster{"decree", "paxos mode=single nodes=5", R"(mix="propose:1")"},
        test::SizedCluster{"commit", "two_phase_commit participants=3",
                           R"(mix="{transact [write a 1, write b 1]}:1" values=unique)"},
        test::SizedCluster{"primary", "replication nodes=3"},
        test::SizedCluster{"sloppy", "replication strategy=quorum nodes=5 n=3 sloppy=true"}),
    testing::PrintToStringParamName());

struct RoundsOfRun
{
    explicit RoundsOfRun(const std::string& scenario)
        : trace(test::recordText(scenario).trace)
    {
        for (std::uint64_t number = 1; number <= trace->size(); ++number) {
            events.emplace_back(number);
        }
    }

    [[nodiscard]] RoundMessages messages() const
    {
        return {*trace, events, events.back(), [](EventId) { return true; }};
    }

    [[nodiscard]] std::vector<RoundOutcome> outcomesOf(const std::string& kind) const
    {
        std::vector<RoundOutcome> outcomes;
        const auto all = messages();
        for (const auto& round : all.rounds()) {
            if (round.card != nullptr && round.card->name == kind) {
                outcomes.push_back(round.outcome);
            }
        }
        return outcomes;
    }

    trace::TracePtr trace;
    std::vector<EventId> events;
};

TEST(Rounds, AreOpenWonRefusedOrInterrupted)
{
    using testing::ElementsAre;
    const std::string cluster =
        "cluster two_phase_commit clients=1 data=\"p1: a=100; p2: b=100\"\n";
    const std::string held =
        cluster + "rule hold VoteYes from p2\nrequest transfer a b 10\nrun 60ms\n";
    EXPECT_THAT(RoundsOfRun(cluster + "request transfer a b 10\nrun 60ms\n").outcomesOf("votes"),
                ElementsAre(RoundOutcome::Won));
    EXPECT_THAT(RoundsOfRun(held).outcomesOf("votes"), ElementsAre(RoundOutcome::Open));
    EXPECT_THAT(RoundsOfRun(held + "crash tm1\n").outcomesOf("votes"),
                ElementsAre(RoundOutcome::Interrupted));
    EXPECT_THAT(RoundsOfRun(cluster + "request transfer a b 500\nrun 60ms\n").outcomesOf("votes"),
                ElementsAre(RoundOutcome::Refused));
}

TEST(Rounds, EndWhenTheirLeaderStepsDown)
{
    const RoundsOfRun run(
        "cluster raft nodes=3 clients=1 clientTimeout=10s\nrequest campaign to n1\nrun 100ms\n"
        "crash n2\ncrash n3\nrequest put x 1 to n1\nrun 1s\n");
    EXPECT_THAT(run.outcomesOf("entry"),
                testing::ElementsAre(RoundOutcome::Won, RoundOutcome::Abandoned));
}

TEST(Rounds, TakeTheQuorumOfANewView)
{
    const RoundsOfRun run("cluster replication nodes=3 latency=1ms clientTimeout=10s\nrun 200ms\n"
                          "crash n3\nrequest put x 1 to n1\nrun 1s\n");
    const auto all = markedRoundsBetween(*run.trace, EventId(1), run.events.back());
    ASSERT_EQ(all.size(), 1U);
    EXPECT_EQ(all[0].outcome, RoundOutcome::Won);
    EXPECT_EQ(all[0].quorum, 2U);
    EXPECT_EQ(all[0].countAt(all[0].end), 2U);
    EXPECT_EQ(markedRoundsBetween(*run.trace, all[0].begin, all[0].begin).at(0).quorum, 3U);
}

TEST(Rounds, CountTheCopyOfAReplicaFromTheStartOfItsAdmission)
{
    const RoundsOfRun run("cluster replication nodes=3 latency=1ms clientTimeout=10s\nrun 200ms\n"
                          "crash n3\nrun 1s\ndisk n2 slow=300ms\nrequest put x 1 to n1\n"
                          "run 5ms\nrestart n3\nuntil size(n1.admitting) == 1\nstop\n");
    const auto last = run.events.back();
    const auto open = markedRoundsBetween(*run.trace, last, last);
    ASSERT_EQ(open.size(), 1U);
    EXPECT_EQ(open[0].quorum, 3U);
    EXPECT_THAT(open[0].countedAt(last), testing::ElementsAre(NodeId(1), NodeId(3)));
}

TEST(Rounds, OfPreVotesEndWhenLatePromisesElectTheirNode)
{
    const RoundsOfRun run("cluster paxos nodes=3 preVote=true\nrun 1ms\nrequest campaign to n1\n"
                          "deliver Campaign from c1 to n1\nfire n1 disk\n"
                          "deliver Prepare from n1 to n2\nfire n2 disk\nfire n1 election\n"
                          "deliver Promise from n2 to n1\nexpect n1.role == leader\nstop\n");
    EXPECT_THAT(run.outcomesOf("preVotes"), testing::ElementsAre(RoundOutcome::Abandoned));
}

TEST(Rounds, IncludeRetransmissionsAndShareMessages)
{
    const RoundsOfRun run("cluster raft nodes=3 clients=2 checkQuorum=false "
                          "clientTimeout=10s\nrequest campaign to n1\n"
                          "run 100ms\nisolate n2\nisolate n3\nrequest put x 1 from c1 to n1\n"
                          "request put x 2 from c2 to n1\nrun 20ms\nheal\nrun 300ms\n");
    const auto messages = run.messages();
    EXPECT_THAT(run.outcomesOf("entry"), testing::Each(RoundOutcome::Won));
    EXPECT_EQ(run.outcomesOf("entry").size(), 3U);
    EXPECT_TRUE(std::ranges::any_of(run.events,
                                    [&](EventId id) { return messages.servedBy(id).size() == 2; }));
}

TEST(Rounds, ClaimNoQuorumWithoutMarks)
{
    RoundsOfRun run("cluster raft nodes=3 preVote=false\nrequest campaign to n1\nrun 40ms\n");
    auto unmarked = std::make_shared<trace::Trace>(run.trace->about());
    for (const auto id : run.events) {
        unmarked->record(id, (*run.trace)[id]);
    }
    run.trace = unmarked;
    const auto messages = run.messages();
    ASSERT_EQ(messages.rounds().size(), 2U) << "the votes and the no-op";
    for (const auto& round : messages.rounds()) {
        EXPECT_EQ(round.replies.size(), 2U);
        EXPECT_TRUE(round.card == nullptr && round.quorum == 0
                    && round.outcome == RoundOutcome::Open);
    }
}

} // namespace
} // namespace lightcone::analysis::rounds
