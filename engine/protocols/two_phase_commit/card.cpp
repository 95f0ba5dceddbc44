#include "engine/node/releases.h"
#include "engine/protocols/two_phase_commit/pictures.h"
#include "engine/protocols/two_phase_commit/two_phase_commit.h"

namespace lightcone::protocols::two_phase_commit {
namespace {

std::vector<node::ParameterCard> parameterCards()
{
    using namespace std::chrono_literals;
    return {
        {.name = "variant",
         .text = "The commit protocol: presumedNothing, presumedAbort and presumedCommit differ in "
                 "what is forced to disk, acknowledged and remembered. threePhase does not block "
                 "when its coordinator crashes, but is unsafe on a network that can be cut."},
        {.name = "coordinators",
         .text = "The number of coordinators: tm1, tm2, …",
         .range = {1, 20}},
        {.name = "participants",
         .text = "The number of participants, which own the data: p1, p2, …",
         .range = {1, 50}},
        {.name = "data",
         .text =
             "The owners and initial values of keys, such as \"p1: a=100 b; p2: c=5\". For other "
             "keys the last character decides: a and 1 belong to p1, b and 2 to p2, and so on."},
        {.name = "readOnlyVotes",
         .text = "Whether a participant that has changed nothing ends its part with its vote."},
        {.name = "cooperative",
         .text = "Whether a participant in doubt also asks the other participants."},
        {.name = "deadlocks",
         .text = "How deadlocks are prevented: waitDie lets only older transactions wait for "
                 "younger ones, timeout gives up after lockTimeout."},
        {.name = "lockTimeout",
         .text = "How long a transaction waits for a lock with deadlocks=timeout.",
         .range = {1us, 24h}},
        {.name = "restarts",
         .text = "How often a transaction that died because of a lock is tried again.",
         .range = {0, 1000}},
        {.name = "restartAfter",
         .text = "The shortest pause before that. The pause is random and at most twice as long.",
         .range = {0ns, 24h}},
        {.name = "workTimeout",
         .text = "The time limit for a transaction's reads and writes. A participant without a "
                 "message for twice as long aborts alone.",
         .range = {1us, 24h}},
        {.name = "voteTimeout",
         .text = "How long a coordinator waits for votes before it aborts.",
         .range = {1us, 24h}},
        {.name = "retry",
         .text = "The time after which a coordinator sends unanswered messages again.",
         .range = {1us, 24h}},
        {.name = "inquiry",
         .text = "How long a participant in doubt waits between questions; with threePhase longer "
                 "than voteTimeout.",
         .range = {1us, 24h}},
        {.name = "logsAborts",
         .text = "Whether an abort is on disk before the client hears of it. Otherwise a late copy "
                 "of the request can commit after a crash."},
        {.name = "checksGuesses",
         .text = "Whether heuristic needs the transaction's number while a guess from before a "
                 "restart is open. Otherwise a retry can decide a second transaction.",
         .forOldSteps = true},
        node::releaseCard(),
        {.name = "mistake", .text = "Enables a mistake that people really make."},
    };
}

std::vector<node::RequestCard> requestCards()
{
    return {
        {"transact",
         "Runs reads, writes, additions and withdrawals atomically. A withdrawal must leave at "
         "least 0.",
         "transact [read a, write b 5, add c 10]",
         {},
         false},
        {"transfer",
         "Takes an amount from one number and adds it to another.",
         "transfer a b 10",
         {},
         false},
        {"read", "Reads the value of a key, as a transaction of its own.", "read a", {}, true},
        {"write", "Sets a key to a value, as a transaction of its own.", "write a 1", {}, false},
        {.name = "heuristic",
         .text = "An operator decides for a participant in doubt, and may be wrong. Transaction 0 "
                 "means the one in doubt.",
         .sample = "heuristic 0 committed",
         .needsOperator = true},
    };
}

std::vector<node::MistakeCard> mistakeCards()
{
    return {
        {"votesBeforeForced",
         "A participant votes yes before its prepare record is on disk, and a crash takes it back.",
         "a yes vote is durable"},
        {"tellsBeforeLogging",
         "The coordinator announces a commit before the decision is on its disk.",
         "a decision is logged before it is told"},
        {"abortsAloneAfterYes",
         "A participant in doubt gets tired of waiting and aborts on its own.",
         "AC1: one decision"},
        {"forgetsTooEarly",
         "The coordinator forgets a commitment before everybody has acknowledged it, and presumes "
         "abort when it is asked.",
         "nothing is forgotten too early", "variant!=presumedCommit"},
        {"releasesAtPrepare",
         "A participant releases its locks when it votes instead of when it knows the decision.",
         "conflict serializability"},
    };
}

} // namespace

node::Card TwoPhaseCommit::card()
{
    node::Card card;
    card.id = "two_phase_commit";
    card.title = "Two-phase commit";
    card.family = "Transactions";
    card.summary = "A transaction over several participants happens everywhere or nowhere: all are "
                   "asked, then all are told.";
    card.sources = {
        "C. Mohan, Bruce Lindsay, Ron Obermarck, Transaction Management in the R* Distributed "
        "Database Management System, ACM TODS 11 (4), 1986",
        "Jim Gray, Notes on Data Base Operating Systems, Operating Systems: An Advanced Course, "
        "Springer, 1978",
        "Philip A. Bernstein, Vassos Hadzilacos, Nathan Goodman, Concurrency Control and Recovery "
        "in Database Systems, Addison-Wesley, 1987, chapter 7",
        "Dale Skeen, Nonblocking Commit Protocols, SIGMOD 1981",
        "Daniel J. Rosenkrantz, Richard E. Stearns, Philip M. Lewis, System Level Concurrency "
        "Control for Distributed Database Systems, ACM TODS 3 (2), 1978",
    };
    card.roles = {
        {"idle", "Has nothing to do."},
        {"working", "Reads and writes for a transaction, and may still abort it."},
        {"blocked", "Waits for a lock that another transaction holds."},
        {"collecting", "The coordinator gathers votes."},
        {"inDoubt", "Has voted yes, holds its locks, and does not know the decision."},
        {"preCommitting", "The coordinator of a three-phase commit announces that all voted yes."},
        {"preCommitted", "Knows that all voted yes, and waits for the order to commit."},
        {"terminating", "A participant decides in the place of the coordinator."},
        {"recovering", "The coordinator has lost the end of a transaction in a crash, and asks."},
        {"committing", "Has decided to commit; not everybody has acknowledged."},
        {"aborting", "Has decided to abort; not everybody has acknowledged."},
    };
    card.variables = {
        {"variant", "commit protocol", "forcedWrites"},
        {"voteTimeout", "time-out for votes", "failed"},
        {"participants", "number of participants", "p50"},
    };
    card.layout = node::Layout::Tiers;
    card.parameters = parameterCards();
    card.requests = requestCards();
    card.mistakes = mistakeCards();
    card.withoutEffect = {{"Aborted", "", "an abort is final"}};
    describeAlgorithm(card.pictures);
    describeData(card.pictures);
    describeEpisodes(card.pictures);
    describeNodes(card.pictures);
    return card;
}

Result<std::vector<node::Member>> TwoPhaseCommit::members(const Parameters& parameters)
{
    if (auto result = validate(parameters); !result) {
        return result.error();
    }
    const auto placement = Placement::of(parameters);
    std::vector<node::Member> members;
    for (std::uint32_t number = 1; number <= parameters.coordinators + parameters.participants;
         ++number) {
        node::Member member;
        member.id = NodeId(number);
        member.name = placement->nameOf(member.id);
        const bool coordinates = placement->isCoordinator(member.id);
        member.role = coordinates ? "coordinator" : "participant";
        member.tier = coordinates ? 0 : 1;
        member.takesRequests = coordinates;
        members.push_back(std::move(member));
    }
    return members;
}

} // namespace lightcone::protocols::two_phase_commit
