#include "engine/node/releases.h"
#include "engine/protocols/paxos/paxos.h"
#include "engine/protocols/paxos/pictures.h"

namespace lightcone::protocols::paxos {
namespace {

std::vector<node::ParameterCard> parameterCards()
{
    using namespace std::chrono_literals;
    return {
        {.name = "mode",
         .text = "What the nodes agree on: single is one value, multi is a log of commands under a "
                 "leader."},
        {.name = "nodes", .text = "The number of nodes.", .range = {1, 99}},
        {.name = "proposers", .text = "The nodes that propose, such as \"n1 n2\"; empty for all."},
        {.name = "acceptors",
         .text = "The nodes that promise and accept, such as \"n3 n4 n5\"; empty for all."},
        {.name = "learners",
         .text = "The nodes that learn a single decree, such as \"n5\"; empty for all. Proposers "
                 "always learn, and with mode=multi all nodes do."},
        {.name = "quorums",
         .text = "Which acceptors are a quorum: counted is any q1 of them in phase 1 and any q2 in "
                 "phase 2, grid is a whole row in phase 1 and a whole column in phase 2."},
        {.name = "q1",
         .text =
             "How many acceptors must promise; 0 for the minimum that q2 allows, or a majority."},
        {.name = "q2",
         .text = "How many acceptors must accept; 0 for the minimum that q1 allows, or a majority. "
                 "Together q1 and q2 must be more than all acceptors."},
        {.name = "columns",
         .text = "The number of acceptors in a row of the grid. They must fill whole rows."},
        {.name = "learning",
         .text = "Which nodes acceptors tell: distinguished is their proposer, which tells the "
                 "others; everyone is every learner."},
        {.name = "electionTimeoutLow",
         .text = "The shortest time without a leader's message after which a proposer tries to "
                 "lead, longer than the heartbeat.",
         .range = {{}, 24h}},
        {.name = "electionTimeoutHigh",
         .text = "The longest such time. Each timeout is random between the two.",
         .range = {"electionTimeoutLow", 24h}},
        {.name = "heartbeat",
         .text = "The longest time between two messages of a leader.",
         .range = {1us, 24h}},
        {.name = "preVote",
         .text = "Whether a proposer asks if the acceptors miss a leader too, before it tries to "
                 "lead. One that is catching up always asks.",
         .live = "true"},
        {.name = "retry",
         .text = "The time after which an unanswered request is sent again.",
         .range = {1us, 24h}},
        {.name = "backOff",
         .text = "The longest first pause of a rejected proposer of a single decree. It is random "
                 "and doubles with each rejection.",
         .range = {0ns, 24h}},
        {.name = "mostBackOff", .text = "The longest pause.", .range = {"backOff", 24h}},
        {.name = "catchUp",
         .text = "How often a learner of a single decree asks the others while it does not know "
                 "the value.",
         .range = {1us, 24h}},
        {.name = "reads",
         .text = "How a leader answers reads: log sends them through the log, lease relies on no "
                 "other node leading for a while."},
        {.name = "leaseDriftBound",
         .text = "The factor by which one node's clock may be faster than another's before a lease "
                 "becomes unsafe.",
         .range = {1, 10}},
        {.name = "window",
         .text = "The maximum number of open slots of a leader: the alpha of the paper.",
         .range = {1, 10'000}},
        {.name = "maxBatch",
         .text = "The maximum number of slots in one message.",
         .range = {1, 100'000}},
        {.name = "snapshotThreshold",
         .text = "The number of executed commands between two snapshots, which shorten the log; 0 "
                 "for never."},
        {.name = "snapshotChunk",
         .text = "The maximum part of a snapshot in one message, in characters (two for a byte).",
         .live = "262144",
         .range = {1, 1 << 24}},
        {.name = "catchUpWindow",
         .text = "The maximum number of unanswered bytes to a node that catches up. A slow link "
                 "gets fewer; 0 for no limit, and no regard for what is on its way.",
         .range = {0, 1 << 25}},
        {.name = "catchUpLog",
         .text = "By how many bytes of log a snapshot is postponed while a node catches up, or by "
                 "twice the store if that is more; 0 for none."},
        node::releaseCard(),
        {.name = "mistake", .text = "Enables a mistake that people really make."},
    };
}

std::vector<node::RequestCard> requestCards()
{
    return {
        {"propose",
         "Asks for a value to be chosen, and answers which one was (mode=single).",
         "propose blue",
         {},
         false},
        {"inquire", "Asks which value was chosen, if any (mode=single).", "inquire", {}, true},
        {.name = "campaign",
         .text = "The node that is asked acts as if it had not heard from a leader for too long.",
         .sample = "campaign",
         .needsOperator = true},
    };
}

std::vector<node::MistakeCard> mistakeCards()
{
    return {
        {"forgetsPromise",
         "An acceptor does not write down its promise, and forgets it in a crash.",
         "promises are kept"},
        {"ignoresAccepted",
         "A proposer proposes its own value, even if the promises report an accepted one.",
         "values follow promises"},
        {"sharedBallots",
         "Ballot numbers do not include the proposer's id, so two proposers can use the same one.",
         "ballots are unique"},
        {"disjointQuorums",
         "A quorum of phase 1 is one acceptor too small: it need not meet those of phase 2.",
         "a chosen value stays chosen", "", "nodes=5 q1=4 q2=2"},
        {"skipsOpenSlots", "A new leader treats open slots as empty, instead of finishing them.",
         "learned means chosen", "mode=multi"},
        {"acceptsBeforeDurable",
         "An acceptor answers before the accepted value is on its disk, and a crash loses the "
         "value.",
         "learned means chosen"},
        {"staleReads", "A leader answers reads at once, without making sure that it still leads.",
         "fresh reads", "mode=multi"},
        {"countsLostVotes",
         "A proposer still counts the promise of an acceptor whose disk was replaced since.",
         "a chosen value stays chosen",
         "",
         "",
         {"replaced"}},
    };
}

std::string roleOf(const Plan& plan, NodeId node)
{
    const bool proposes = plan.proposes(node);
    const bool accepts = plan.acceptors.contains(node);
    if (proposes && accepts) {
        return {};
    }
    return proposes ? "proposer" : accepts ? "acceptor" : "learner";
}

} // namespace

node::Card Paxos::card()
{
    node::Card card;
    card.id = "paxos";
    card.title = "Paxos";
    card.family = "Consensus";
    card.summary =
        "Numbered proposals and quorums that meet: a value, or a log of them, is chosen for good.";
    card.sources = {
        "Leslie Lamport, Paxos Made Simple, ACM SIGACT News 32 (4), 2001",
        "Leslie Lamport, The Part-Time Parliament, ACM Transactions on Computer Systems 16 (2), "
        "1998",
        "Heidi Howard, Dahlia Malkhi, Alexander Spiegelman, Flexible Paxos: Quorum Intersection "
        "Revisited, OPODIS 2016",
        "Tushar Chandra, Robert Griesemer, Joshua Redstone, Paxos Made Live, PODC 2007",
        "Diego Ongaro, Consensus: Bridging Theory and Practice, Stanford University, 2014",
    };
    card.roles = {
        {"follower", "Could lead, but currently follows another node."},
        {"proposer", "Could propose the single decree, but is currently idle (mode=single)."},
        {"acceptor", "Promises and accepts, and never proposes."},
        {"learner", "Only learns what was chosen."},
        {"preparing", "Gathers promises for a new ballot: phase 1."},
        {"proposing", "Gathers acceptances of a single decree: phase 2."},
        {"leader", "Did phase 1 once for all slots, and proposes each command in the next one."},
    };
    card.variables = {
        {"electionTimeout",
         "election time-out",
         "unavailable",
         {"electionTimeoutLow", "electionTimeoutHigh"},
         "parameters.mode=multi"},
        {"nodes", "number of nodes", "p50"},
        {"q2", "quorum of phase 2", "p50"},
    };
    card.layout = node::Layout::Ring;
    card.parameters = parameterCards();
    card.requests = requestCards();
    card.mistakes = mistakeCards();
    card.withoutEffect = {{"Result", "outcome=mismatch", "linearizable"}};
    describeAlgorithm(card.pictures);
    describeData(card.pictures);
    describeEpisodes(card.pictures);
    describeNodes(card.pictures);
    return card;
}

Result<std::vector<node::Member>> Paxos::members(const Parameters& parameters)
{
    if (auto result = validate(parameters); !result) {
        return result.error();
    }
    const Plan plan(parameters);
    std::vector<node::Member> members;
    for (std::uint32_t number = 1; number <= parameters.nodes; ++number) {
        node::Member member;
        member.id = NodeId(number);
        member.name = fmt::format("n{}", number);
        member.role = roleOf(plan, member.id);
        member.takesRequests = plan.proposes(member.id);
        members.push_back(std::move(member));
    }
    return members;
}

} // namespace lightcone::protocols::paxos
