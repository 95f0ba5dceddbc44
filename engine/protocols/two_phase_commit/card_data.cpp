#include "engine/protocols/two_phase_commit/pictures.h"

namespace lightcone::protocols::two_phase_commit {
namespace {

node::BoardCard transactionBoard()
{
    return {"transaction",
            "",
            {{"number", "transaction"},
             {"coordinators", "member=coordinator"},
             {"threePhases", "variant=threePhase"},
             {"newest", "transaction"},
             // A coordinator's state.
             {"coordinated", "transactions"},
             {"hasAsked", "phase!=working"},
             {"isPreCommitted", "phase=preCommitting|preCommitted"},
             {"isCommitted", "phase=committing"},
             {"isAborted", "phase=aborting"},
             {"parts", "parts"},
             {"hasAgreed", "vote=yes|readOnly"},
             {"hasConfirmed", "acknowledged"},
             // A participant's state.
             {"branches", "branches"},
             {"hasVotedYes", "participants"},
             {"writes", "writes"},
             {"since", "since"},
             {"byHand", "heuristic"},
             {"outcomes", "outcomes"},
             {"overruled", "damages"},
             {"committed", "committed"},
             {"locks", "locks"},
             {"key", "key"},
             {"waits", "waits"},
             {"shared", "!exclusive"},
             // Messages and records.
             {"start", "StartRecord"},
             {"startValues", "values"},
             {"begin", "Work step=1"},
             {"ask", "Prepare|CollectingRecord"},
             {"yes", "PrepareRecord|VoteYes"},
             {"no", "VoteNo"},
             {"readOnly", "VoteReadOnly"},
             {"preCommit", "PreCommit"},
             {"preCommitted", "PreCommitted"},
             {"commit", "Commit|CommitRecord"},
             {"commit", "DecisionRecord outcome=committed"},
             {"abort", "Abort|AbortRecord|DecisionRecord"},
             {"givesUp", "WorkFailed"},
             {"commitByHand", "HeuristicRecord outcome=committed"},
             {"abortByHand", "HeuristicRecord"},
             {"other", "Ack|AskDecision|Uncertain|AskState|StateReport"}}};
}

} // namespace

void describeData(node::Pictures& pictures)
{
    using node::Voice;
    pictures.boards = {transactionBoard()};
    pictures.messages = {
        {"Work", "operations.size=1 and operations.0=Take",
         "take {operations.0.amount} from {operations.0.key}"},
        {"Work", "operations.size=1 and operations.0=Add",
         "add {operations.0.amount} to {operations.0.key}"},
        {"Work", "operations.size=1 and operations.0=Read", "read {operations.0.key}"},
        {"Work", "operations.size=1", "write {operations.0.key}={operations.0.value}"},
        {"Work", "", "{operations.size} operations"},
        {"Worked", "", "work done"},
        {"WorkFailed", "", "{reason}", Voice::Refusal},
        {"Prepare", "", "Prepare"},
        {"VoteYes", "", "yes", Voice::Consent},
        {"VoteNo", "", "{why}", Voice::Refusal},
        {"VoteReadOnly", "", "read-only", Voice::Consent},
        {"PreCommit", "", "PreCommit, all voted yes"},
        {"PreCommitted", "", "ack", Voice::Consent},
        {"Commit", "", "Commit", Voice::Consent},
        {"Abort", "", "Abort"},
        {"Ack", "damaged", "damage: wrong heuristic decision"},
        {"Ack", "", "ack"},
        {"AskDecision", "", "what was decided?"},
        {"Uncertain", "", "I do not know"},
        {"AskState", "", "what do you know?"},
        {"StateReport", "standing=committable", "all voted yes"},
        {"StateReport", "standing=recovered", "I had crashed"},
        {"StateReport", "", "I do not know"},
        {"Transact", "operations.size=1 and operations.0=Take",
         "take {operations.0.amount} from {operations.0.key}"},
        {"Transact", "operations.size=1 and operations.0=Add",
         "add {operations.0.amount} to {operations.0.key}"},
        {"Transact", "operations.size=1", "one operation on {operations.0.key}"},
        {"Transact", "operations.size=2 and operations.0=Write and operations.1=Write",
         "write {operations.0.key} and {operations.1.key}"},
        {"Transact", "operations.size=2 and operations.0=Read and operations.1=Read",
         "read {operations.0.key} and {operations.1.key}"},
        {"Transact", "operations.size=2",
         "transaction on {operations.0.key} and {operations.1.key}"},
        {"Transact", "", "{operations.size} operations"},
        {"Transfer", "", "move {amount} from {from} to {to}"},
        {"Read", "", "read {key}"},
        {"Write", "", "write {key}={value}"},
        {"Heuristic", "outcome=committed", "force commit"},
        {"Heuristic", "", "force abort"},
        {"Committed", "values.size=1", "committed, read {values.last}", Voice::Consent},
        {"Committed", "", "committed", Voice::Consent},
        {"Aborted", "", "aborted: {reason}"},
        {"Resolved", "", "manual decision"},
    };
}

} // namespace lightcone::protocols::two_phase_commit
