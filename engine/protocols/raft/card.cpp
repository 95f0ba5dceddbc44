#include "engine/node/releases.h"
#include "engine/protocols/raft/pictures.h"
#include "engine/protocols/raft/raft.h"

namespace lightcone::protocols::raft {
namespace {

std::vector<node::ParameterCard> parameterCards()
{
    using namespace std::chrono_literals;
    return {
        {.name = "nodes", .text = "The number of initial voters.", .range = {1, 99}},
        {.name = "spares",
         .text = "The number of further servers, which can be started and added later.",
         .range = {0, 99}},
        {.name = "electionTimeoutLow",
         .text = "The shortest election timeout, longer than the heartbeat. A follower that hears "
                 "nothing for its timeout begins an election.",
         .range = {{}, 24h}},
        {.name = "electionTimeoutHigh",
         .text = "The longest election timeout. Each timeout is random between the two.",
         .range = {"electionTimeoutLow", 24h}},
        {.name = "heartbeat",
         .text = "The longest time between two messages of a leader.",
         .range = {1us, 24h}},
        {.name = "preVote",
         .text = "Whether a node asks if it could win before it begins an election. Without "
                 "checkQuorum, others answer yes although they hear from a leader, so a node that "
                 "comes back can depose a healthy leader."},
        {.name = "checkQuorum",
         .text = "Whether a leader steps down that has not heard from a majority for the longest "
                 "election timeout. Nodes also do not vote within the shortest one after they have "
                 "heard from a leader."},
        {.name = "readMode",
         .text =
             "How a leader answers reads: readIndex asks a majority whether it still leads, lease "
             "relies on no other node being elected for a while, log sends reads through the log."},
        {.name = "leaseDriftBound",
         .text = "The factor by which one node's clock may be faster than another's before a lease "
                 "becomes unsafe.",
         .range = {1, 10}},
        {.name = "maxBatch",
         .text = "The maximum number of entries in one AppendEntries.",
         .live = "512",
         .range = {1, 100'000}},
        {.name = "window",
         .text = "The maximum number of unanswered AppendEntries to one follower.",
         .range = {1, 1'000}},
        {.name = "grouped",
         .text =
             "Whether a leader sends commands that arrive together in one message while its own "
             "disk writes them. Otherwise each command is sent at once, after its own write.",
         .live = "true"},
        {.name = "thriftyDelay",
         .text = "With grouped: a leader sends entries at once only to as many followers as a "
                 "majority needs. The others get them together, at most this much later; 0 sends "
                 "to all at once.",
         .live = "20ms",
         .range = {0s, 24h}},
        {.name = "snapshotThreshold",
         .text = "The number of executed entries between two snapshots, which shorten the log; 0 "
                 "for never.",
         .live = "20000"},
        {.name = "snapshotChunk",
         .text = "The maximum part of a snapshot in one InstallSnapshot, in characters (two for a "
                 "byte).",
         .live = "262144",
         .range = {1, 1 << 24}},
        {.name = "catchUpWindow",
         .text = "The maximum number of unanswered bytes to a node that catches up. A slow link "
                 "gets fewer; 0 for no limit, and no regard for what is on its way.",
         .range = {0, 1 << 25}},
        {.name = "catchUpLog",
         .text = "By how many bytes of log a snapshot is postponed while a node catches up, or by "
                 "twice the store if that is more; 0 for none."},
        {.name = "checksNewMajority",
         .text = "Whether a leader refuses a change of members if half of the new voters have not "
                 "answered for the longest election timeout.",
         .forOldSteps = true},
        {.name = "logs",
         .text = "The initial logs: a term for each entry and what it puts, if anything: \"n1: 1 1 "
                 "4:x=1; n2: 1\"; empty for none."},
        node::releaseCard(),
        {.name = "mistake", .text = "Enables a mistake that people really make."},
    };
}

std::vector<node::RequestCard> requestCards()
{
    return {
        {.name = "addServer",
         .text = "Adds a voter, one of the spares: it catches up as a learner first, then joint "
                 "consensus takes it in.",
         .sample = "addServer n6",
         .needsOperator = true},
        {.name = "removeServer",
         .text = "Removes a voter through joint consensus.",
         .sample = "removeServer n2",
         .needsOperator = true},
        {.name = "changeMembers",
         .text = "Replaces the whole set of voters at once through joint consensus.",
         .sample = "changeMembers {n1, n2, n6}",
         .needsOperator = true},
        {.name = "transferLeadership",
         .text = "Transfers leadership to another voter; during joint consensus to one that stays.",
         .sample = "transferLeadership n3",
         .needsOperator = true},
        {.name = "campaign",
         .text = "The node that is asked acts as if its election timer ran out. With "
                 "readMode=lease it refuses while its leader may hold a lease.",
         .sample = "campaign",
         .needsOperator = true},
    };
}

std::vector<node::MistakeCard> mistakeCards()
{
    return {
        {"commitOldTermByCounting",
         "The leader commits entries of earlier terms as soon as a majority holds them (figure 8 "
         "of the paper).",
         "leader completeness", "", "nodes=5 maxBatch=1 window=1 preVote=false checkQuorum=false"},
        {"forgetsVote", "A node does not write down whom it voted for, and forgets it in a crash.",
         "election safety", "", "nodes=3 preVote=false checkQuorum=false"},
        {"readsFromDeposedLeader",
         "A leader answers reads at once, without making sure that it still leads.", "fresh reads"},
        {"unsafeMembershipChange",
         "The members change in one step, without joint consensus: two majorities need not meet.",
         "election safety", "", "nodes=3 spares=2"},
        {"acknowledgesBeforeDurable",
         "Log entries are acknowledged before they are on disk, and a crash takes them back.",
         "durable acknowledgements"},
        {"noConsistencyCheck",
         "A follower accepts entries without comparing what comes before them.", "log matching"},
        {"countsUnwritten",
         "A grouping leader counts its own log before its disk has it.",
         "durable acknowledgements",
         "grouped=true",
         "nodes=3",
         {"disks"}},
        {"forgetsClients",
         "The servers do not remember which requests of a client they have executed, so a repeated "
         "one is executed again.",
         "once only"},
        {"changesMembersTooEarly",
         "Members are added and removed one at a time, and a new leader does not wait until an "
         "entry of its term is committed (Ongaro's correction of 2015).",
         "leader completeness",
         "",
         "nodes=4 preVote=false checkQuorum=false",
         {},
         {"removeServer"}},
        {"heartbeatsWithoutDisk",
         "Heartbeats do not wait for the disk: a leader whose disk hangs keeps the others quiet.",
         "working leader",
         "",
         "nodes=3",
         {"disks"}},
        {"leaseGuardsOnlyHigherTerms",
         "A follower that has renewed a lease ignores only candidates of a higher term. A late "
         "answer raises its term, and then it votes.",
         "fresh reads", "readMode=lease", "nodes=3"},
        {"countsLostVotes",
         "A candidate still counts the vote of a node whose disk was replaced since.",
         "leader completeness",
         "",
         "",
         {"replaced"}},
    };
}

} // namespace

node::Card Raft::card()
{
    node::Card card;
    card.id = "raft";
    card.title = "Raft";
    card.family = "Consensus";
    card.summary = "A leader, elected by a majority, replicates one log of commands to all.";
    card.sources = {
        "Diego Ongaro, Consensus: Bridging Theory and Practice, Stanford University, 2014",
        "Diego Ongaro, John Ousterhout, In Search of an Understandable Consensus Algorithm, USENIX "
        "ATC 2014",
    };
    card.roles = {
        {"follower", "Answers leaders and candidates, and waits for an election timeout."},
        {"preCandidate", "Asks whether it would win before it disturbs anybody."},
        {"candidate", "Asks for votes in a new term."},
        {"leader", "Takes requests, replicates the log and decides what is committed."},
        {"learner", "Receives the log without a vote."},
    };
    card.layout = node::Layout::Ring;
    card.variables = {
        {"electionTimeout",
         "election time-out",
         "unavailable",
         {"electionTimeoutLow", "electionTimeoutHigh"}},
        {"nodes", "number of nodes", "p50"},
        {"preVote", "pre-vote", "unavailable"},
    };
    card.parameters = parameterCards();
    card.requests = requestCards();
    card.mistakes = mistakeCards();
    card.withoutEffect = {{"Result", "outcome=mismatch", "once only"}};
    describeAlgorithm(card.pictures);
    describeData(card.pictures);
    describeEpisodes(card.pictures);
    describeNodes(card.pictures);
    return card;
}

Result<std::vector<node::Member>> Raft::members(const Parameters& parameters)
{
    if (auto result = validate(parameters); !result) {
        return result.error();
    }
    std::vector<node::Member> members;
    for (std::uint32_t number = 1; number <= parameters.nodes + parameters.spares; ++number) {
        node::Member member;
        member.id = NodeId(number);
        member.name = fmt::format("n{}", number);
        member.spare = number > parameters.nodes;
        members.push_back(std::move(member));
    }
    return members;
}

} // namespace lightcone::protocols::raft
