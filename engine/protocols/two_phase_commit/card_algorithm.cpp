#include "engine/node/algorithm_rows.h"
#include "engine/protocols/two_phase_commit/pictures.h"

namespace lightcone::protocols::two_phase_commit {
namespace {

using node::decisive;
using node::routine;
using enum node::Decision;

constexpr node::RuleRow workRules[] = {
    routine(
        {"sendsWork", "Operations remain: send the next ones to the key's owner.",
         "Only the owner of a key can lock and change it.", "Common practice",
         "{node} sends operations of transaction {1} to {2}. That participant owns the next key."}),
    {"works", "Operations arrive: lock their keys, and keep the changes private.",
     "No other transaction may see a change that can still be aborted.",
     "Bernstein et al. 1987, §3",
     "{node} executes its part of transaction {1}. It has acquired all the locks, and holds them."},
    {"waitsForLock", "A key is locked: queue for the lock.",
     "Conflicting transactions take effect one after the other.", "Bernstein et al. 1987, §3",
     "{node} queues transaction {1} for a lock, behind transaction {2}."},
    decisive(Usual,
             {"dies", "An older transaction blocks the lock: abort.",
              "If only older transactions wait for younger ones, no deadlock can form.",
              "Rosenkrantz et al. 1978",
              "{node} aborts transaction {1}, because it would have to wait for the older "
              "transaction {2}.",
              "deadlocks=waitDie"}),
    decisive(Usual,
             {"endsLockWait", "The wait for a lock times out: abort.",
              "The wait may be part of a deadlock.", "Bernstein et al. 1987, §3",
              "{node} aborts transaction {1}, because it has waited {parameters.lockTimeout} for a "
              "lock.",
              "deadlocks=timeout"}),
    decisive(Unusual,
             {"abortsAlone", "No vote yet, and the coordinator times out: abort unilaterally.",
              "No commit is possible without this vote, so the locks can be released.",
              "Bernstein et al. 1987, §7.4",
              "{node} aborts transaction {1} unilaterally, because {2} is silent and {node} has "
              "not voted. The timeout is twice the work timeout."}),
    decisive(Usual,
             {"abortsOrphan", "The coordinator has forgotten an unprepared transaction: abort it.",
              "No Prepare will arrive, and the locks block other transactions.",
              "Lightcone's addition",
              "{node} aborts its part of transaction {1}, because {from} has forgotten it before "
              "the vote."}),
    decisive(Unusual,
             {"abortsWhenAsked", "Asked before voting: abort, and report the abort.",
              "Without this yes vote, the decision can only be abort.",
              "Bernstein et al. 1987, §7.4",
              "{node} aborts transaction {1} when {from} asks, because it has not voted yes. So no "
              "node can have committed.",
              "cooperative or variant=threePhase"}),
};

constexpr node::RuleRow coordinatorRules[] = {
    decisive(
        Usual,
        {"abortsFailedWork", "A participant has aborted its part: abort.",
         "A transaction commits on all participants or on none.", "Common practice",
         "{?message.reason=died|lockTimeout}{node} aborts transaction {message.transaction}, "
         "because {from} could not get a lock. | {?message.reason=restarted}{node} aborts "
         "transaction {message.transaction}, because {from} has lost its part in a crash. | {node} "
         "aborts transaction {message.transaction}, because {from} has aborted its part."}),
    {"asksForVotes", "All work is done: ask every participant for its vote.",
     "Only a participant knows whether it can still commit its part.", "Mohan et al. 1986, §2",
     "{node} asks for votes on transaction {1}. All reads and writes are done."},
    {"countsVote", "A yes vote, but others are missing: wait.",
     "Any missing vote can still be a no.", "Mohan et al. 1986, §2",
     "{?2=1}{node} counts the vote of {from} on transaction {1}, and still needs the vote of {3}. "
     "| {node} counts the vote of {from} on transaction {1}, and still needs {2} votes."},
    decisive(Usual,
             {"abortsOnNo", "A participant votes no: abort.",
              "That participant has already discarded its part.", "Bernstein et al. 1987, §7.4",
              "{node} aborts transaction {1}, because {from} has voted no."}),
    decisive(Unusual,
             {"abortsOnSilence", "An operation or a vote times out: abort.",
              "No participant has committed yet, and locks must not be held for ever.",
              "Bernstein et al. 1987, §7.4",
              "{node} aborts transaction {1}, because {2} has not responded in time."}),
    decisive(Usual,
             {"commits", "All vote yes: log the commit, and only then announce it.",
              "Otherwise a crash could lose a commit that participants have executed.",
              "Mohan et al. 1986, §2",
              "{node} commits transaction {1} and logs the decision, because all participants have "
              "agreed. It notifies them and the client once the decision is on disk.",
              "", "tellsBeforeLogging"}),
    decisive(Usual,
             {"commitsUnlogged", "All vote yes: announce the commit before it is on disk.",
              "A crash can now lose a commit that participants have executed.", "Injected bug",
              "{node} commits transaction {1}, and announces the decision before it is on disk.",
              "mistake=tellsBeforeLogging"}),
    decisive(
        Usual,
        {"commitsReadOnly", "All votes are read-only: respond without a second phase.",
         "No participant waits for the decision.", "Mohan et al. 1986, §3",
         "{node} commits transaction {1} without a second phase, because all votes are read-only.",
         "readOnlyVotes"}),
    {"forgetsWhenConfirmed", "All have acknowledged the decision: forget the transaction.",
     "Until then, a participant may still ask for the decision.", "Mohan et al. 1986, §2",
     "{node} forgets transaction {1}, because all have acknowledged the decision. {from} was the "
     "last.",
     "", "forgetsTooEarly"},
};

constexpr node::RuleRow participantRules[] = {
    decisive(
        Usual,
        {"votesNo", "Unable to commit: vote no, and unlock.",
         "A single no decides the outcome, so there is nothing to wait for.",
         "Mohan et al. 1986, §2",
         "{?message.boot!=[after.boot]}{node} votes no on transaction {1}, because it has lost its "
         "part in a crash. | {?before.branches[1].worked}{node} votes no on transaction {1}, "
         "because its data does not allow the change. It releases the locks immediately. | {node} "
         "votes no on transaction {1}, because it cannot commit its part."}),
    {"votesReadOnly", "No changes: vote read-only, and unlock.",
     "The outcome makes no difference to this participant.", "Mohan et al. 1986, §3",
     "{node} votes read-only on transaction {1}, because it has changed nothing. It releases its "
     "locks, and needs no decision.",
     "readOnlyVotes"},
    decisive(Usual,
             {"votesYes", "Able to commit: log the changes, keep the locks, vote yes.",
              "A yes vote is a promise to follow either decision, even after a crash.",
              "Mohan et al. 1986, §2",
              "{node} votes yes on transaction {1}, and is now in doubt. It logs its changes "
              "first, and holds its locks until it knows the decision.",
              "", "votesBeforeForced releasesAtPrepare"}),
    decisive(Usual,
             {"votesYesUnsafely", "Able to commit: vote yes, without securing the part.",
              "The participant may be unable to keep its promise.", "Injected bug",
              "{?parameters.mistake=releasesAtPrepare}{node} votes yes on transaction {1}, and "
              "releases its locks although it is in doubt. | {node} votes yes on transaction {1} "
              "before its changes are on disk, and is now in doubt.",
              "mistake=votesBeforeForced|releasesAtPrepare"}),
    decisive(Usual,
             {"followsCommit", "Commit received: make the changes visible, and unlock.",
              "A participant that has voted yes must follow the decision.", "Mohan et al. 1986, §2",
              "{node} commits its part of transaction {1}, because {from} has sent the decision. "
              "It releases the locks."}),
    decisive(Usual,
             {"followsAbort", "Abort received: discard the changes, and unlock.",
              "An aborted transaction leaves no trace in the data.", "Mohan et al. 1986, §2",
              "{node} aborts its part of transaction {1}, because {from} has sent the decision. It "
              "releases the locks."}),
};

constexpr node::RuleRow doubtRules[] = {
    {"asksInDoubt", "In doubt: keep asking, and never decide alone.",
     "The coordinator may have decided either way.", "Mohan et al. 1986, §2.2",
     "{node} is in doubt about transaction {1}, and asks {2} for the decision. It has voted yes, "
     "so it can only wait.",
     "variant!=threePhase", "abortsAloneAfterYes"},
    decisive(Unusual,
             {"abortsInDoubt", "In doubt for too long: abort alone.",
              "The coordinator may have committed the transaction.", "Injected bug",
              "{node} aborts transaction {1} alone, although it has voted yes and is in doubt.",
              "mistake=abortsAloneAfterYes"}),
    decisive(
        Unusual,
        {"recoversDecision", "After a crash, the log has a decision: send it again.",
         "A logged decision is final, and participants may still be in doubt.",
         "Mohan et al. 1986, §2.2",
         "{?2}{node} restarts, finds the commit of transaction {1} in its log, and sends it again. "
         "| {node} restarts, finds the abort of transaction {1} in its log, and sends it again."}),
    decisive(Unusual,
             {"abortsUndecided", "The log has participants but no decision: abort.",
              "The votes are lost, and no commit was sent.", "Mohan et al. 1986, §4",
              "{node} aborts transaction {1}, because it crashed before it had logged a decision.",
              "variant=presumedCommit"}),
    decisive(Unusual,
             {"presumesAbort", "The coordinator has no record: presume abort.",
              "A commit is remembered until every participant has acknowledged it.",
              "Mohan et al. 1986, §2.2",
              "{node} tells {from} that transaction {1} is aborted, because it has no record of "
              "it. A coordinator never forgets an unacknowledged commit.",
              "variant!=presumedCommit"}),
    decisive(Unusual,
             {"presumesCommit", "The coordinator has no record: presume commit.",
              "An abort is remembered until every voter has acknowledged it.",
              "Mohan et al. 1986, §4",
              "{node} tells {from} that transaction {1} is committed, because it has no record of "
              "it. A coordinator never forgets an unacknowledged abort.",
              "variant=presumedCommit"}),
    decisive(
        Unusual,
        {"followsGuess", "An operator makes a heuristic decision: apply it, and unlock.",
         "Releasing the locks may matter more than atomicity.", "Common practice",
         "{?2}{node} commits its part of transaction {1} on the order of {from}, without knowing "
         "the real decision. It releases the locks. | {node} aborts its part of transaction {1} on "
         "the order of {from}, without knowing the real decision. It releases the locks."}),
    decisive(Loss,
             {"recordsDamage", "The heuristic decision was wrong: record the damage.",
              "Other transactions may have used the data, so it needs manual repair.",
              "Common practice",
              "{?2}{node} records heuristic damage, because transaction {1} committed and an "
              "operator had aborted it here. | {node} records heuristic damage, because "
              "transaction {1} aborted and an operator had committed it here."}),
};

constexpr node::RuleRow thirdPhaseRules[] = {
    {"preCommits", "All vote yes: send a pre-commit first.",
     "Then no node commits while a live participant is still uncertain.",
     "Bernstein et al. 1987, §7.5",
     "{node} pre-commits transaction {1}, because all participants have voted yes. It does not "
     "commit yet."},
    {"becomesCommittable", "Pre-commit received: record and acknowledge it.",
     "With this knowledge, participants can commit without the coordinator.",
     "Bernstein et al. 1987, §7.5",
     "{node} acknowledges the pre-commit of transaction {message.transaction}. {from} has reported "
     "that all voted yes."},
    {"asksForStates", "No decision arrives: ask the participants for their states.",
     "A crashed coordinator must not block the participants.", "Bernstein et al. 1987, §7.5",
     "{node} takes over transaction {1}, because no decision has come from {2}. It collects the "
     "participants' states.",
     "", "abortsAloneAfterYes"},
    decisive(Unusual,
             {"abortsUncertain", "No participant has pre-committed: abort.",
              "Then no node has committed, provided that unresponsive nodes have really crashed.",
              "Bernstein et al. 1987, §7.5",
              "{node} aborts transaction {1} for the coordinator, because no reachable participant "
              "has pre-committed."}),
    {"spreadsPreCommit", "A participant has pre-committed: pre-commit all, then commit.",
     "The coordinator may have committed already.", "Bernstein et al. 1987, §7.5",
     "{node} pre-commits transaction {1} for the coordinator, because a participant has "
     "pre-committed. The uncertain participants must do so before the commit."},
    decisive(Unusual,
             {"commitsInstead", "The pre-commit round is complete: commit, and notify all.",
              "Any node that takes over next reaches the same decision.",
              "Bernstein et al. 1987, §7.5",
              "{node} commits transaction {1} for the coordinator, because all others have "
              "pre-committed or seem down."}),
    decisive(Unusual,
             {"decidesWithAll", "Restarted, and all report no decision: decide.",
              "Only now is it certain that no node has decided.", "Bernstein et al. 1987, §7.5",
              "{?2}{node} commits transaction {1} for the coordinator, because all nodes report "
              "that none has decided. | {node} aborts transaction {1} for the coordinator, because "
              "all nodes report that none has decided."}),
    decisive(Unusual,
             {"adoptsDecision", "A participant tells the coordinator a decision: adopt it.",
              "A transaction has only one decision.", "Bernstein et al. 1987, §7.5",
              "{?2}{node} adopts the commit of transaction {1} from {from}, because it had no "
              "decision of its own. | {node} adopts the abort of transaction {1} from {from}, "
              "because it had no decision of its own."}),
};

constexpr node::RuleRow terminationRules[] = {
    {"countsPreCommitted", "A pre-commit is acknowledged: count it.",
     "The commit waits for every live participant.", "Bernstein et al. 1987, §7.5",
     "{node} records that {from} is ready to commit transaction {1}."},
    {"commitsDespiteSilence", "An acknowledgement times out: continue without it.",
     "That participant has voted yes, and is presumed to have crashed.",
     "Bernstein et al. 1987, §7.5",
     "{node} stops waiting for acknowledgements of transaction {1}. After "
     "{parameters.voteTimeout}, it presumes that the remaining participants have crashed."},
    {"reportsState", "A state request while undecided: report the state.",
     "The node that takes over bases its decision on these reports.", "Bernstein et al. 1987, §7.5",
     "{node} sends {from} its state of transaction {1}. It knows no decision either."},
    {"countsReport", "A report arrives: keep it until all are in, or the timer expires.",
     "A single report can change the decision.", "Bernstein et al. 1987, §7.5",
     "{node} records the state that {from} reports for transaction {message.transaction}."},
    {"asksAfterCrash", "Undecided after a restart: ask the others.",
     "The other nodes may have decided in the meantime.", "Bernstein et al. 1987, §7.5",
     "{node} asks the others how transaction {1} ended. They may have decided while it was down."},
    {"waitsForAll", "Restarted, and a report is missing: do not decide.",
     "The missing node may be the only one that knows the decision.", "Bernstein et al. 1987, §7.5",
     "{node} leaves transaction {1} in doubt, because it has restarted and has only {2} of {3} "
     "reports."},
};

constexpr node::RuleRow clientRules[] = {
    {"begins", "A new request: begin a transaction with a fresh number.",
     "Late messages of other transactions cannot be mistaken for this one's.", "Common practice",
     "{node} begins transaction {1} for {from}."},
    {"redirects", "The client has another coordinator: redirect it.",
     "Only that coordinator recognises the client's retries.", "Lightcone's addition",
     "{node} redirects {from} to {1}, the client's coordinator."},
    {"refusesMalformed", "Keys, amount or number of operations are invalid: refuse.",
     "Nothing is locked for a transaction that cannot run.", "Lightcone's addition",
     "{node} refuses the request from {from}. The operations do not form a valid transaction."},
    {"repeatsOutcome", "Duplicate of a finished request: repeat the response.",
     "A retry must not take effect a second time.", "Common practice",
     "{node} repeats its response to {from}. Transaction {1} has already handled this request."},
    {"refusesOvertaken", "The client has sent a newer request since: do not execute this one.",
     "The old request may already have taken effect.", "Lightcone's addition",
     "{node} drops a late request from {from}. It has seen a newer one from that client."},
    {"resumesWork", "A lock is released: resume the next transaction in the queue.",
     "A transaction waits no longer than its conflict lasts.", "Bernstein et al. 1987, §3",
     "{node} resumes transaction {1}. The lock that it waited for has been released."},
    {"reruns", "Aborted by a lock conflict: back off, and retry with the same age.",
     "The conflict may be over by then, and newer transactions are younger.",
     "Rosenkrantz et al. 1978",
     "{node} retries transaction {1} as number {2}. It had failed to acquire a lock. This is retry "
     "{3} of {parameters.restarts}.",
     "restarts"},
};

constexpr node::RuleRow memoryRules[] = {
    {"savesParticipants", "Before the vote: log the participants.",
     "After a crash, an undecided transaction must not look like a finished one.",
     "Mohan et al. 1986, §4", "{node} logs the participants of transaction {1}.",
     "variant=presumedCommit|threePhase"},
    {"forgetsCommit", "A commit is sent: forget it immediately.",
     "Commit is presumed, so it needs no acknowledgement.", "Mohan et al. 1986, §4",
     "{node} forgets transaction {1} immediately. A later inquiry gets the presumed commit.",
     "variant=presumedCommit"},
    {"savesAbort", "An abort after Prepare: log it, and collect acknowledgements.",
     "A participant may be in doubt already.", "Mohan et al. 1986, §2",
     "{node} logs the abort of transaction {1}, and waits for acknowledgements.",
     "variant!=presumedAbort"},
    {"forgetsAbort", "An abort needs no acknowledgement: send it once, and forget it.",
     "A participant that misses it aborts on its own, or learns it by asking.",
     "Mohan et al. 1986, §3",
     "{node} forgets transaction {1} immediately. This abort needs no acknowledgement."},
    {"countsConfirmation", "Some acknowledgements are still missing: keep the decision.",
     "The other participants may still be in doubt.", "Mohan et al. 1986, §2",
     "{node} records that {from} has the decision on transaction {1}. It still waits for {2}."},
    {"dropsForgotten", "The coordinator is done with older transactions: forget their outcomes.",
     "Otherwise a participant would remember every transaction for ever.", "Lightcone's addition",
     "{node} records that {2} has no open transaction before {1}."},
};

constexpr node::RuleRow lossRules[] = {
    {"repeatsWork", "Operations get no response: resend them.",
     "The request or its response may have been lost.", "Common practice",
     "{node} resends the operations of transaction {1} to {2}. No response has arrived for "
     "{parameters.retry}."},
    {"repeatsRound", "Responses are missing before the decision: ask again.",
     "One lost message must not decide the transaction.", "Common practice",
     "{node} asks again about transaction {1}. Not every participant has responded within "
     "{parameters.retry}."},
    {"notesBusy", "A busy or overdue participant responds: note that it is alive.",
     "A slow participant needs less work, and no duplicates.", "Common practice",
     "{node} notes that {from} is still responding."},
    {"limitsTransactions", "A participant responds late: refuse transactions beyond its limit.",
     "In a longer queue, every transaction would time out.", "Common practice",
     "{node} refuses a transaction from {from}. {1} has reached its concurrency limit: {2}."},
    {"holdsRepeat", "Many responses pending, and no sign of loss: wait longer.",
     "Duplicates would only congest a slow link.", "Common practice",
     "{node} waits longer for a response. Its message may still be queued."},
    {"repeatsDecision", "A decision is not acknowledged: resend it.",
     "A participant in doubt holds its locks until it learns the decision.",
     "Mohan et al. 1986, §2.2",
     "{?2}{node} resends the commit of transaction {1}, because an acknowledgement is missing. | "
     "{node} resends the abort of transaction {1}, because an acknowledgement is missing."},
    {"repeatsAnswer", "Duplicate operations or Prepare: repeat the response.",
     "Nothing is done twice, and no vote changes.", "Common practice",
     "{node} repeats its response for transaction {1}. The message from {from} is a duplicate."},
    {"acceptsLateDecision", "A decision for an inactive transaction: acknowledge it if required.",
     "Otherwise the coordinator could never forget the transaction.", "Mohan et al. 1986, §2",
     "{?2}{?before.outcomes[1]=committed}{?sent.transaction}{node} has already committed "
     "transaction {1}, and acknowledges again. | {?2}{?before.outcomes[1]=committed}{node} has "
     "already committed transaction {1}, so nothing changes. | "
     "{?!2}{?before.outcomes[1]=aborted}{node} has already aborted transaction {1}, so nothing "
     "changes. | {?2}{node} receives the commit of transaction {1}, which is not active here. The "
     "data is unchanged. | {node} receives the abort of transaction {1}, which is not active here. "
     "The data is unchanged."},
    {"refusesWithoutPart", "The local part is aborted or missing: refuse work, and vote no.",
     "A participant cannot promise changes that it does not have.", "Common practice",
     "{node} refuses transaction {1}, because it holds no finished part of it."},
    {"tellsDecision", "Asked about a known decision: send it.",
     "The sender is then no longer in doubt.", "Bernstein et al. 1987, §7.4",
     "{?2}{node} tells {from} that transaction {1} is committed. | {node} tells {from} that "
     "transaction {1} is aborted."},
    {"asksPeers", "In doubt: ask the other participants too.",
     "Another participant may know the decision while the coordinator is down.",
     "Bernstein et al. 1987, §7.4", "{node} also asks {2} about transaction {1}.", "cooperative"},
    {"cannotHelp", "Asked about an unknown decision: respond as uncertain.",
     "A guess could contradict the real decision.", "Bernstein et al. 1987, §7.4",
     "{node} cannot tell {from} how transaction {1} ended, because it does not know either.",
     "cooperative or variant=threePhase"},
};

constexpr node::RuleRow restartRules[] = {
    {"startsCoordinator", "A coordinator starts: read the log, and reserve new numbers.",
     "Logged decisions stay valid, and no number is used twice.", "Mohan et al. 1986, §2.2",
     "{?1}{node} starts from its log. Unfinished transactions there: {1}. | {node} starts, and "
     "finds no unfinished transaction in its log."},
    {"startsParticipant", "A participant starts: reacquire the locks of prepared transactions.",
     "A yes vote survives a crash, but unprepared work does not.", "Mohan et al. 1986, §2.2",
     "{node} starts from its log. Transactions in doubt there: {1}."},
    {"refusesLostPart", "The local part began before a crash: refuse work, and vote no.",
     "The locks were lost, so the values that were read may have changed.",
     "Mohan et al. 1986, §2.2",
     "{node} refuses transaction {1}, because it has lost its part in a crash."},
};

constexpr node::RuleRow guessRules[] = {
    {"refusesGuess", "The request identifies no transaction in doubt: refuse.",
     "A heuristic decision must not affect another transaction.", "Lightcone's addition",
     "{node} refuses the heuristic decision. The request does not clearly identify a transaction "
     "in doubt here."},
    {"asksAfterGuess", "After a heuristic decision: still ask for the real one.",
     "A wrong heuristic decision must be detected.", "Common practice",
     "{node} asks how transaction {1} really ended. So far it only has an operator's heuristic "
     "decision."},
    {"confirmsGuess", "The heuristic decision was right: close the transaction.",
     "The data is already correct.", "Common practice",
     "{?2}{node} learns that transaction {1} is committed, as the operator had decided. | {node} "
     "learns that transaction {1} is aborted, as the operator had decided."},
};

constexpr node::GroupRow ruleGroups[] = {
    {"Before the vote", workRules, node::Shown::Open},
    {"As the coordinator", coordinatorRules, node::Shown::Open},
    {"As a participant", participantRules, node::Shown::Open},
    {"When no decision arrives", doubtRules, node::Shown::Open},
    {"The third phase", thirdPhaseRules, node::Shown::Open, "variant=threePhase"},
    {"Details of the third phase", terminationRules, node::Shown::Folded, "variant=threePhase"},
    {"Clients and locks", clientRules, node::Shown::Folded},
    {"What the coordinator remembers", memoryRules, node::Shown::Folded},
    {"Lost and late messages", lossRules, node::Shown::Folded},
    {"Startup and crashes", restartRules, node::Shown::Folded},
    {"Heuristic decisions", guessRules, node::Shown::Folded},
};

constexpr node::MeaningRow meaningRows[] = {
    {"Work", "",
     "{from} asks {to} to read or change keys for a transaction, and to keep them locked."},
    {"Worked", "",
     "{from} has executed the operations, and holds their locks. This is not yet a vote."},
    {"WorkFailed", "", "{from} has aborted its part, so the transaction cannot commit."},
    {"Prepare", "", "{from} asks whether {to} can promise to commit its part."},
    {"VoteYes", "", "{from} promises that it can commit, and leaves the decision to {to}."},
    {"VoteNo", "", "{from} cannot commit, so {to} must abort the transaction."},
    {"VoteReadOnly", "", "{from} has changed nothing. It agrees, and needs no decision."},
    {"PreCommit", "",
     "{from} tells {to} that all participants have voted yes. This is not yet the commit."},
    {"PreCommitted", "", "{from} acknowledges the pre-commit."},
    {"Commit", "", "{from} tells {to} that the transaction is committed."},
    {"Abort", "", "{from} tells {to} that the transaction is aborted."},
    {"Ack", "damaged",
     "{from} acknowledges the decision, but an operator had forced the opposite outcome."},
    {"Ack", "", "{from} acknowledges the decision, and will not ask for it again."},
    {"AskDecision", "", "{from} does not know how the transaction ended, and asks {to}."},
    {"Uncertain", "", "{from} does not know the decision either."},
    {"AskState", "", "{from} takes over from the coordinator, and asks {to} for its state."},
    {"StateReport", "", "{from} has no decision, and reports whether it has pre-committed."},
    {"Transact", "", "{from} asks for operations that take effect together or not at all."},
    {"Transfer", "", "{from} asks to move an amount between two keys, in one transaction."},
    {"Read", "", "{from} asks for the value of a key, in a transaction of its own."},
    {"Write", "", "{from} asks to set a key, in a transaction of its own."},
    {"Heuristic", "", "{from} forces a heuristic decision on a participant in doubt."},
};

} // namespace

void describeAlgorithm(node::Pictures& pictures)
{
    node::addAlgorithm(pictures, ruleGroups, meaningRows);
}

} // namespace lightcone::protocols::two_phase_commit
