#include "engine/node/algorithm_rows.h"
#include "engine/protocols/two_phase_commit/pictures.h"

namespace lightcone::protocols::two_phase_commit {
namespace {

constexpr node::RuleRow workRules[] = {
    {"sendsWork", "Operations are left: send the next ones to their owner.",
     "Only the owner of a key can lock and change it.", "Common practice",
     "{node} sends work of transaction {1} to {2}. That participant owns the next key."},
    {"works", "Work arrives: lock its keys, and keep the changes private.",
     "Nobody may see a change that can still be aborted.", "Bernstein et al. 1987, §3",
     "{node} does its work for transaction {1}. It got all the locks, and keeps them."},
    {"waitsForLock", "A key is locked: wait in line.",
     "Transactions that conflict take effect one after the other.", "Bernstein et al. 1987, §3",
     "{node} lets transaction {1} wait for a lock. Transaction {2} is ahead of it."},
    {"dies", "It would have to wait for an older transaction: give up.",
     "If only older ones wait for younger ones, no circle of waits can form.",
     "Rosenkrantz et al. 1978",
     "{node} gives up transaction {1}. It would have to wait for the older transaction {2}.",
     "deadlocks=waitDie"},
    {"endsLockWait", "The lock does not come in time: give up.",
     "The wait may be part of a deadlock.", "Bernstein et al. 1987, §3",
     "{node} gives up transaction {1}. It has waited {parameters.lockTimeout} for a lock.",
     "deadlocks=timeout"},
};

constexpr node::RuleRow coordinatorRules[] = {
    {"abortsFailedWork", "A participant has given up: abort.",
     "The transaction happens everywhere or nowhere.", "Common practice",
     "{node} aborts transaction {message.transaction}. {from} has given up its part."},
    {"asksForVotes", "All work is done: ask every participant for its vote.",
     "Only a participant knows whether it can still commit its part.", "Mohan et al. 1986, §2",
     "{node} asks for votes on transaction {1}. All reads and writes are done."},
    {"countsVote", "One agrees, and votes are missing: wait.",
     "Any missing vote can still be a no.", "Mohan et al. 1986, §2",
     "{node} counts the vote of {from} on transaction {1}. It waits until it has all {2} votes."},
    {"abortsOnNo", "One votes no: abort.", "That participant has dropped its part already.",
     "Bernstein et al. 1987, §7.4", "{node} aborts transaction {1}. {from} has voted no."},
    {"abortsOnSilence", "Work or a vote does not come in time: abort.",
     "Nobody has committed yet, and the others must not hold their locks for ever.",
     "Bernstein et al. 1987, §7.4",
     "{node} aborts transaction {1}. Its time is up, and the answer of {2} is still missing."},
    {"commits", "All agree: save the commit, and only then tell it.",
     "Otherwise a crash could take back a commit that others have executed.",
     "Mohan et al. 1986, §2",
     "{node} commits transaction {1}. All participants have agreed. The decision goes to its disk "
     "before they and the client hear of it.",
     "", "tellsBeforeLogging"},
    {"forgetsWhenConfirmed", "All have confirmed the decision: forget the transaction.",
     "Until then, one of them may still ask for it.", "Mohan et al. 1986, §2",
     "{node} forgets transaction {1}. {from} was the last to confirm the decision.", "",
     "forgetsTooEarly"},
};

constexpr node::RuleRow participantRules[] = {
    {"votesNo", "The data does not allow the change: vote no, and unlock.",
     "One no settles the outcome, so there is nothing to wait for.", "Mohan et al. 1986, §2",
     "{node} votes no on transaction {1}. Its data does not allow the change, so it frees the "
     "locks at once."},
    {"votesReadOnly", "It has only read: say so, unlock, and leave.",
     "Commit and abort are the same to it.", "Mohan et al. 1986, §3",
     "{node} votes read-only on transaction {1}. It has changed nothing, so it frees its locks and "
     "needs no decision.",
     "readOnlyVotes"},
    {"votesYes", "It can commit: save the changes, keep the locks, vote yes.",
     "A yes promises that it can go either way, even after a crash.", "Mohan et al. 1986, §2",
     "{node} votes yes on transaction {1}. It saves its part first. From now on it is in doubt, "
     "and keeps its locks until it knows the decision.",
     "", "votesBeforeForced releasesAtPrepare"},
    {"followsCommit", "Told to commit: make the changes visible, and unlock.",
     "Its yes has left the decision to others.", "Mohan et al. 1986, §2",
     "{node} commits its part of transaction {1}. {from} has told it the decision, so it frees the "
     "locks."},
    {"followsAbort", "Told to abort: drop the changes, and unlock.",
     "An aborted transaction leaves no trace in the data.", "Mohan et al. 1986, §2",
     "{node} aborts its part of transaction {1}. {from} has told it the decision, so it frees the "
     "locks."},
};

constexpr node::RuleRow doubtRules[] = {
    {"asksInDoubt", "In doubt: keep asking, and never decide alone.",
     "The coordinator may have decided either way.", "Mohan et al. 1986, §2.2",
     "{node} asks {2} how transaction {1} ended. It has voted yes and knows no decision, so it can "
     "only wait.",
     "variant!=threePhase", "abortsAloneAfterYes"},
    {"presumesAbort", "The coordinator has no record of it: answer abort.",
     "A commit is remembered until every participant has confirmed it.", "Mohan et al. 1986, §2.2",
     "{node} answers {from} that transaction {1} is aborted. It has no record of it, and would "
     "remember a commit that somebody still needs.",
     "variant!=presumedCommit"},
    {"presumesCommit", "The coordinator has no record of it: answer commit.",
     "An abort is remembered until every voter has confirmed it.", "Mohan et al. 1986, §4",
     "{node} answers {from} that transaction {1} is committed. It has no record of it, and would "
     "remember an abort that somebody still needs.",
     "variant=presumedCommit"},
};

constexpr node::RuleRow thirdPhaseRules[] = {
    {"preCommits", "All agree: announce that before the commit.",
     "Then nobody commits while a running participant is still uncertain.",
     "Bernstein et al. 1987, §7.5",
     "{node} announces that all agree to transaction {1}. It does not commit yet."},
    {"becomesCommittable", "Told that all agree: note it, and confirm.",
     "With this knowledge, participants can commit without the coordinator.",
     "Bernstein et al. 1987, §7.5",
     "{node} confirms that transaction {message.transaction} can commit. {from} has told it that "
     "all agree."},
    {"asksForStates", "No decision comes: ask the others what they know.",
     "A crashed coordinator shall not block the participants.", "Bernstein et al. 1987, §7.5",
     "{node} takes over transaction {1}. No decision has come from {2}, so it gathers what the "
     "participants know.",
     "", "abortsAloneAfterYes"},
    {"abortsUncertain", "Nobody has heard that all agree: abort.",
     "Then nobody has committed, provided that silent nodes have really crashed.",
     "Bernstein et al. 1987, §7.5",
     "{node} aborts transaction {1} in place of the coordinator. Neither it nor anybody who "
     "answered knows that all agreed."},
    {"spreadsPreCommit", "Somebody has heard that all agree: pass it on, then commit.",
     "The coordinator may have committed already.", "Bernstein et al. 1987, §7.5",
     "{node} leads transaction {1} towards a commit. A participant knows that all agreed, and "
     "uncertain ones must hear that first."},
};

constexpr node::RuleRow terminationRules[] = {
    {"countsPreCommitted", "The announcement is confirmed: count that.",
     "The commit waits for every running participant.", "Bernstein et al. 1987, §7.5",
     "{node} notes that {from} is ready to commit transaction {1}."},
    {"commitsDespiteSilence", "A confirmation does not come in time: go on without it.",
     "The silent one has voted yes, and is taken for crashed.", "Bernstein et al. 1987, §7.5",
     "{node} stops waiting for confirmations of transaction {1}. After {parameters.voteTimeout}, "
     "it takes the silent participants for crashed."},
    {"reportsState", "Asked for its state while undecided: report it.",
     "The node that takes over decides by these reports.", "Bernstein et al. 1987, §7.5",
     "{node} tells {from} how far it got with transaction {1}. It knows no decision either."},
    {"countsReport", "A report arrives: keep it until all are in, or time is up.",
     "A single report can change the decision.", "Bernstein et al. 1987, §7.5",
     "{node} notes what {from} knows of transaction {message.transaction}."},
    {"commitsInstead", "The announcement is passed on: commit, and tell all.",
     "Whoever takes over next comes to the same decision.", "Bernstein et al. 1987, §7.5",
     "{node} commits transaction {1} in place of the coordinator. Every other participant is "
     "ready, or is taken for crashed."},
    {"asksAfterCrash", "Undecided after a restart: ask the others.",
     "They may have decided in the meantime.", "Bernstein et al. 1987, §7.5",
     "{node} asks the others how transaction {1} ended. They may have decided while it was down."},
    {"waitsForAll", "Restarted, and a report is missing: do not decide.",
     "The missing node may be the only one that knows the decision.", "Bernstein et al. 1987, §7.5",
     "{node} leaves transaction {1} open. It has crashed since its vote, and only {2} of {3} have "
     "reported."},
    {"decidesWithAll", "Restarted, and all report no decision: decide.",
     "Only now is it certain that nobody has decided.", "Bernstein et al. 1987, §7.5",
     "{node} decides transaction {1} in place of the coordinator. All nodes have reported, and "
     "none had decided."},
    {"adoptsDecision", "A participant tells the coordinator a decision: adopt it.",
     "A transaction has only one decision.", "Bernstein et al. 1987, §7.5",
     "{node} adopts the decision on transaction {1} from {from}. It had none of its own."},
};

constexpr node::RuleRow clientRules[] = {
    {"begins", "A new request: begin a transaction with a fresh number.",
     "Late messages of other transactions cannot be taken for its own.", "Common practice",
     "{node} begins transaction {1} for {from}."},
    {"redirects", "It is not this client's coordinator: name the right one.",
     "Only that one recognises the client's retries.", "Lightcone's addition",
     "{node} sends {from} on to {1}. That is this client's coordinator."},
    {"refusesMalformed", "Keys, amount or number of operations are invalid: refuse.",
     "Nothing is locked for a transaction that cannot run.", "Lightcone's addition",
     "{node} refuses the request of {from}. Its operations make no valid transaction."},
    {"repeatsOutcome", "A finished request comes again: repeat the answer.",
     "A retry must not take effect a second time.", "Common practice",
     "{node} repeats its answer to {from}. Transaction {1} has settled this request already."},
    {"refusesOvertaken", "The client has sent a newer request since: refuse.",
     "The old one may have taken effect already.", "Lightcone's addition",
     "{node} refuses a late request of {from}. It has seen a newer one of that client."},
    {"resumesWork", "A lock becomes free: the next in line does its work.",
     "A transaction waits no longer than its conflict lasts.", "Bernstein et al. 1987, §3",
     "{node} goes on with transaction {1}. The lock that it waited for is free now."},
    {"reruns", "Aborted over a lock: pause, and begin again at the old age.",
     "The conflict may be over by then, and newer transactions are younger.",
     "Rosenkrantz et al. 1978",
     "{node} tries transaction {1} again as number {2}. It had not got a lock. This is retry {3} "
     "of {parameters.restarts}.",
     "restarts"},
};

constexpr node::RuleRow memoryRules[] = {
    {"savesParticipants", "Before the vote: save who takes part.",
     "After a crash, an undecided transaction must not look like a finished one.",
     "Mohan et al. 1986, §4", "{node} saves the participants of transaction {1}.",
     "variant=presumedCommit|threePhase"},
    {"commitsReadOnly", "All have only read: answer without a second phase.",
     "Nobody waits for the decision.", "Mohan et al. 1986, §3",
     "{node} commits transaction {1} without a second phase. All participants have only read.",
     "readOnlyVotes"},
    {"forgetsCommit", "A commit is told: forget it at once.",
     "Commit is presumed, so nobody has to confirm it.", "Mohan et al. 1986, §4",
     "{node} forgets transaction {1} at once. Whoever asks later is told commit.",
     "variant=presumedCommit"},
    {"savesAbort", "An abort after the call for votes: save it, and have it confirmed.",
     "A participant may be in doubt already.", "Mohan et al. 1986, §2",
     "{node} saves the abort of transaction {1}, and waits for confirmations.",
     "variant!=presumedAbort"},
    {"forgetsAbort", "An abort needs no confirmation: tell it once, and forget it.",
     "Whoever misses it aborts alone, or asks and is told abort.", "Mohan et al. 1986, §3",
     "{node} forgets transaction {1} at once. Nobody has to confirm this abort."},
    {"countsConfirmation", "One confirms, and others have not: keep the decision.",
     "The others may still be in doubt.", "Mohan et al. 1986, §2",
     "{node} notes that {from} has the decision on transaction {1}. It still waits for {2}."},
    {"dropsForgotten", "The coordinator is done with older transactions: forget their outcomes.",
     "Otherwise a participant would remember every transaction for ever.", "Lightcone's addition",
     "{node} notes that {2} has no open transaction before {1}."},
    {"abortsOrphan", "The coordinator has forgotten a part that has no vote yet: abort it.",
     "Nobody will ask for the vote, and the locks hold others up.", "Lightcone's addition",
     "{node} aborts its part of transaction {1}. {from} has forgotten that transaction before the "
     "vote."},
};

constexpr node::RuleRow lossRules[] = {
    {"repeatsWork", "Work is not answered: send it again.",
     "The question or its answer may be lost.", "Common practice",
     "{node} sends the work of transaction {1} to {2} again. No answer has come for "
     "{parameters.retry}."},
    {"repeatsRound", "A round before the decision lacks answers: ask the silent again.",
     "One lost message shall not decide the transaction.", "Common practice",
     "{node} asks again about transaction {1}. Not every participant has answered within "
     "{parameters.retry}."},
    {"holdsRepeat", "Much is unanswered, and nothing shows a loss: wait longer.",
     "Copies would only clog a slow link.", "Common practice",
     "{node} waits longer for an answer. Its message may still stand in a queue."},
    {"repeatsDecision", "A decision is not confirmed: tell it again.",
     "A participant in doubt holds its locks until it hears.", "Mohan et al. 1986, §2.2",
     "{node} tells its decision on transaction {1} again. A confirmation is still missing."},
    {"repeatsAnswer", "Work or a call for votes comes again: answer as before.",
     "Nothing is done twice, and no vote changes.", "Common practice",
     "{node} repeats its answer on transaction {1}. It has had this question from {from} before."},
    {"acceptsLateDecision", "A decision finds no open part: confirm it, if that is expected.",
     "Otherwise the coordinator could never forget the transaction.", "Mohan et al. 1986, §2",
     "{node} takes note of the decision on transaction {1}. It holds no part of it, so its data "
     "stays as it is."},
    {"abortsAlone", "No vote yet, and the coordinator stays silent: abort alone.",
     "Without its yes nobody can commit, so it may free its locks.", "Bernstein et al. 1987, §7.4",
     "{node} aborts transaction {1} alone. It has not voted, and {2} has been silent about it for "
     "twice the time that work may take."},
    {"refusesWithoutPart", "Its part is aborted or missing: refuse work, and vote no.",
     "It cannot promise changes that it does not have.", "Common practice",
     "{node} says no to transaction {1}. It holds no finished part of it."},
    {"tellsDecision", "Asked about a decision that it knows: tell it.",
     "That ends the asker's doubt.", "Bernstein et al. 1987, §7.4",
     "{node} tells {from} how transaction {1} ended. It knows the decision."},
    {"asksPeers", "In doubt: ask the other participants too.",
     "One of them may know the decision while the coordinator is down.",
     "Bernstein et al. 1987, §7.4", "{node} also asks {2} about transaction {1}.", "cooperative"},
};

constexpr node::RuleRow peerRules[] = {
    {"cannotHelp", "Asked about a decision that it does not know: say so.",
     "A guess could contradict the real decision.", "Bernstein et al. 1987, §7.4",
     "{node} cannot help {from} with transaction {1}. It does not know the decision either."},
    {"abortsWhenAsked", "Asked before it has voted: abort, and say so.",
     "Without its yes, the decision can only be abort.", "Bernstein et al. 1987, §7.4",
     "{node} aborts transaction {1}, and tells {from}. It has not voted yes, so nobody can have "
     "committed."},
};

constexpr node::RuleRow restartRules[] = {
    {"startsCoordinator", "A coordinator starts: read the log, and reserve new numbers.",
     "Saved decisions hold, and no number is used twice.", "Mohan et al. 1986, §2.2",
     "{node} starts from its log. Unfinished transactions there: {1}."},
    {"abortsUndecided", "The log has participants but no decision: abort.",
     "The votes are lost, and nobody was told to commit.", "Mohan et al. 1986, §4",
     "{node} aborts transaction {1}. It crashed before it had saved a decision.",
     "variant=presumedCommit"},
    {"startsParticipant", "A participant starts: lock again what it has voted yes on.",
     "A yes outlasts a crash. Work without a vote does not.", "Mohan et al. 1986, §2.2",
     "{node} starts from its log. Transactions in doubt there: {1}."},
    {"refusesLostPart", "Its part began before a crash: refuse work, and vote no.",
     "The locks were lost, so what it read may have changed.", "Mohan et al. 1986, §2.2",
     "{node} says no to transaction {1}. It has lost its part in a crash."},
};

constexpr node::RuleRow guessRules[] = {
    {"followsGuess", "An operator decides a part in doubt: obey, and unlock.",
     "Free keys may matter more than one common decision.", "Common practice",
     "{node} ends its part of transaction {1} as {from} says. It frees the locks without knowing "
     "the real decision."},
    {"refusesGuess", "The operator does not clearly name a part in doubt: refuse.",
     "A guess must not hit another transaction.", "Lightcone's addition",
     "{node} refuses to decide by hand. The request does not clearly name a transaction in doubt "
     "here."},
    {"asksAfterGuess", "Decided by hand: still ask for the real decision.",
     "A wrong guess must come to light.", "Common practice",
     "{node} asks how transaction {1} really ended. So far it only has an operator's guess."},
    {"confirmsGuess", "The decision is as guessed: close the part.", "The data is right already.",
     "Common practice",
     "{node} closes transaction {1}. The operator had guessed the decision right."},
    {"recordsDamage", "The decision is not as guessed: record the damage.",
     "Others may have used the data, so only a person can repair it.", "Common practice",
     "{node} records damage by transaction {1}. The real decision is the opposite of the "
     "operator's guess."},
};

constexpr node::GroupRow ruleGroups[] = {
    {"Before the vote", workRules, node::Shown::Open},
    {"As the coordinator", coordinatorRules, node::Shown::Open},
    {"As a participant", participantRules, node::Shown::Open},
    {"When the decision does not come", doubtRules, node::Shown::Open},
    {"The third phase", thirdPhaseRules, node::Shown::Open, "variant=threePhase"},
    {"Details of the third phase", terminationRules, node::Shown::Folded, "variant=threePhase"},
    {"Clients and locks", clientRules, node::Shown::Folded},
    {"What the coordinator remembers", memoryRules, node::Shown::Folded},
    {"Lost and late messages", lossRules, node::Shown::Folded},
    {"Questions among participants", peerRules, node::Shown::Folded,
     "cooperative or variant=threePhase"},
    {"Starts and crashes", restartRules, node::Shown::Folded},
    {"Decisions by hand", guessRules, node::Shown::Folded},
};

constexpr node::MeaningRow meaningRows[] = {
    {"Work", "",
     "{from} asks {to} to read or change keys for a transaction, and to keep them locked."},
    {"Worked", "", "{from} has done this work and holds its locks. That is no vote yet."},
    {"WorkFailed", "", "{from} has given up its part, so the transaction cannot commit."},
    {"Prepare", "", "{from} asks whether {to} can promise to commit its part."},
    {"VoteYes", "", "{from} promises that it can commit, and leaves the decision to {to}."},
    {"VoteNo", "", "{from} cannot commit, so {to} must abort the transaction."},
    {"VoteReadOnly", "", "{from} has changed nothing. It agrees, and needs no decision."},
    {"PreCommit", "", "{from} tells {to} that all have agreed. This is not yet the commit."},
    {"PreCommitted", "", "{from} confirms that it knows that all have agreed."},
    {"Commit", "", "{from} tells {to} that the transaction is committed."},
    {"Abort", "", "{from} tells {to} that the transaction is aborted."},
    {"Ack", "damaged", "{from} has the decision, but an operator had made it do the opposite."},
    {"Ack", "", "{from} has the decision, and will not ask for it again."},
    {"AskDecision", "", "{from} does not know how the transaction ended, and asks {to}."},
    {"Uncertain", "", "{from} does not know the decision either."},
    {"AskState", "",
     "{from} wants to decide in place of the coordinator, and asks how far {to} got."},
    {"StateReport", "", "{from} has no decision, and reports whether it knows that all agreed."},
    {"Transact", "", "{from} asks for operations that take effect together or not at all."},
    {"Transfer", "", "{from} asks to move an amount between two keys, in one transaction."},
    {"Read", "", "{from} asks for the value of a key, in a transaction of its own."},
    {"Write", "", "{from} asks to set a key, in a transaction of its own."},
    {"Heuristic", "", "{from} tells a participant in doubt to act on a guess of the decision."},
};

} // namespace

void describeAlgorithm(node::Pictures& pictures)
{
    node::addAlgorithm(pictures, ruleGroups, meaningRows);
}

} // namespace lightcone::protocols::two_phase_commit
