#include "engine/node/algorithm_rows.h"
#include "engine/protocols/paxos/pictures.h"

namespace lightcone::protocols::paxos {
namespace {

using node::decisive;
using node::routine;
using enum node::Decision;

constexpr node::RuleRow prepareRules[] = {
    {"prepares", "To propose: pick a higher, unique ballot, and request promises.",
     "No two proposers share a ballot, so a ballot has only one value.", "Lamport 2001, §2.2",
     "{?parameters.mode=single}{node} wants to propose {message.value}, and requests promises for "
     "ballot {1}. This ballot is higher than any that it has seen. | {node} requests promises for "
     "ballot {1}. This ballot is higher than any that it has seen.",
     "", "sharedBallots"},
    {"countsPromise", "A promise arrives: count it, and keep the newest value reported.",
     "That value may have been chosen already.", "Lamport 2001, §2.2",
     "{?parameters.mode=single}{node} counts the promise of {from}, which reports "
     "{message.entries} from ballot {message.entries.0.ballot}. Promises for ballot {1} so far: "
     "{2}. | {?3}{node} counts the promise of {from} for ballot {1}, and has {2} of the {3} it "
     "needs. | {node} counts the promise of {from} for ballot {1}. It now has {2}."},
    {"winsBallot", "A quorum has promised: start phase 2.",
     "This quorum intersects every phase 2 quorum, so no chosen value is missed.",
     "Lamport 2001, §2.2", "{node} wins ballot {1}. A quorum has promised, so it may now propose.",
     "", "disjointQuorums"},
    {"yields", "Higher ballot seen: abandon the current one.",
     "Acceptors that have promised the higher ballot would refuse it.", "Lamport 2001, §2.2",
     "{node} abandons its ballot {1}, because it has seen the higher ballot {2}."},
};

constexpr node::RuleRow decreeRules[] = {
    decisive(
        Unusual,
        {"proposesFound", "Promises report values: propose the one with the highest ballot.",
         "If a value was chosen, it is this one.", "Lamport 2001, §2.2",
         "{node} must propose {write.entries}, not {before.wants[2].command}. The newest value in "
         "the promises is from ballot {1}, and may already be chosen. | {node} must propose "
         "{write.entries}, because a promise reports it from ballot {1}. That value may already be "
         "chosen. | {node} must propose the value of ballot {1}, which may already be chosen.",
         "", "ignoresAccepted"}),
    {"proposesOwn", "No promise reports a value: propose the client's value.",
     "Nothing was chosen with a lower ballot, and nothing can be.", "Lamport 2001, §2.2",
     "{node} proposes {write.entries} in ballot {1}, because no promise reports a value. | {node} "
     "proposes its own value in ballot {1}, because no promise reports a value."},
    {"ignoresPromises", "Whatever the promises report: propose the client's value.",
     "A second value can now be chosen.", "Injected bug",
     "{node} proposes {write.entries} in ballot {1}, without looking at what the promises report. "
     "| "
     "{node} proposes its own value in ballot {1}, without looking at what the promises report.",
     "mistake=ignoresAccepted"},
    {"answersNothing", "Only inquiries, and no promise reports a value: return none.",
     "A member of the quorum would know any chosen value.", "Lamport 2001, §2.3",
     "{node} responds that nothing is chosen, because no promise for ballot {1} reports a value. "
     "It has no value of its own to propose."},
    routine({"backsOff", "Preempted: back off for a random time before the next ballot.",
             "Two proposers could otherwise preempt each other for ever.", "Lamport 2001, §2.4",
             "{node} backs off before its next ballot. This gives ballot {1} time to finish."}),
};

constexpr node::RuleRow leaderRules[] = {
    {"missesLeader", "The election timer expires: try to become leader.",
     "Without a leader, nothing is proposed.", "Lamport 2001, §3",
     "{node} tries to become the leader. No leader's message has arrived for an election timeout."},
    decisive(Unusual,
             {"leads", "Phase 1 is won: become the leader for all slots.",
              "One phase 1 serves every later proposal of this ballot.", "Lamport 2001, §3",
              "{node} becomes leader with ballot {1}, promised by {after.promisedBy}. | {node} "
              "becomes leader with ballot {1}, because a quorum has promised."}),
    decisive(Unusual,
             {"finishesSlot", "Promises report a value for a slot: propose the newest again.",
              "The value may have been chosen under an earlier leader.", "Lamport 2001, §3",
              "{node} must propose {after.log[1]} for slot {1} again, because ballot {2} may have "
              "chosen it. | {node} must propose the value of ballot {2} for slot {1} again, "
              "because it may be chosen.",
              "", "ignoresAccepted skipsOpenSlots"}),
    {"fillsGap", "An empty slot precedes a used one: propose a no-op.",
     "Later slots cannot be executed across a gap.", "Lamport 2001, §3",
     "{node} proposes a no-op for slot {1}, because no promise reports a value there. Later slots "
     "wait for that slot."},
    decisive(Unusual,
             {"skipsSlot", "An open slot: treat it as a chosen no-op.",
              "An earlier leader may have had another value chosen there.", "Injected bug",
              "{node} treats slot {1} as a chosen no-op, although no quorum has accepted one.",
              "mistake=skipsOpenSlots"}),
    {"proposesCommands", "A client's write or read: propose it in the next free slot.",
     "Phase 1 covers all slots, but only a quorum can confirm the leadership.", "Lamport 2001, §3",
     "{?3=1}{node} proposes {after.log[1]} for slot {1}. Its ballot {2} needs no new phase 1. | "
     "{node} proposes client commands up to slot {1}. Its ballot {2} needs no new phase 1.",
     "", "staleReads"},
    routine({"sendsHeartbeats", "A heartbeat is due: announce how far the log is chosen.",
             "Followers learn the chosen slots, and start no ballots.", "Ongaro 2014, §3.4",
             "{node} sends a heartbeat. It is the leader with ballot {1}, and knows the chosen "
             "slots up to {2}."}),
    decisive(Unusual,
             {"stepsDown", "No quorum has responded for an election timeout: step down.",
              "The leader can get nothing chosen, and blocks other proposers.", "Ongaro 2014, §6.2",
              "{node} steps down as leader of ballot {2}, because no quorum has responded for "
              "{parameters.electionTimeoutHigh}. Responsive acceptors: {1}."}),
    decisive(
        Unusual,
        {"isDeposed", "The leader sees a higher ballot: step down.",
         "Another proposer may already be the leader.", "Lamport 2001, §3",
         "{node} steps down as leader of ballot {1}, because it has seen the higher ballot {2}."}),
};

constexpr node::RuleRow acceptorRules[] = {
    {"refusesLower", "The ballot is below the highest one seen: refuse.",
     "The higher ballot relies on what the promises have reported.", "Lamport 2001, §2.2",
     "{node} refuses ballot {message.ballot} from {from}, because it has promised ballot {1}."},
    {"promises", "Asked to promise: persist the ballot, and report accepted values.",
     "The report stays complete only if no lower ballot is accepted later.", "Lamport 2001, §2.2",
     "{?parameters.mode=single}{?1}{node} promises ballot {message.ballot}, and reports that it "
     "accepted {after.log[2]} in ballot {after.log[2].ballot}. | "
     "{?parameters.mode=single}{?1}{node} promises ballot {message.ballot}, and reports the value "
     "that it has accepted. | {?1=1}{node} promises ballot {message.ballot}, and reports "
     "{after.log[2]} of ballot {after.log[2].ballot} in slot {2}. | {?1}{node} promises ballot "
     "{message.ballot}, and reports its values from slot {2} on. | {node} promises ballot "
     "{message.ballot} to {from}, and reports no value. It will refuse all lower ballots.",
     "", "forgetsPromise"},
    {"promisesUnsaved", "Asked to promise: report accepted values, but do not persist the ballot.",
     "After a crash, the acceptor can accept a lower ballot.", "Injected bug",
     "{node} promises ballot {message.ballot} to {from}, but does not persist the promise.",
     "mistake=forgetsPromise"},
    {"accepts", "Asked to accept: persist the value, and only then respond.",
     "Later ballots must find a chosen value, even after crashes.", "Lamport 2001, §2.2",
     "{?parameters.mode=single}{node} accepts {message.entries} in ballot {message.ballot}. It has "
     "promised no higher ballot. | {?message.entries.size=1}{node} accepts {message.entries} for "
     "slot {message.first} in ballot {message.ballot}. It has promised no higher ballot. | {node} "
     "accepts {message.entries} from slot {message.first} on, in ballot {message.ballot}.",
     "", "acceptsBeforeDurable"},
    {"acceptsUnsynced", "Asked to accept: respond before the value is on disk.",
     "A crash can erase an acceptance that the proposer has counted.", "Injected bug",
     "{node} accepts {message.entries} in ballot {message.ballot}, and responds before that is on "
     "disk.",
     "mistake=acceptsBeforeDurable"},
    decisive(
        Loss,
        {"replacesValue", "A higher ballot has another value: replace the accepted one.",
         "The old value was not chosen, or the higher ballot would have adopted it.",
         "Lamport 2001, §2.2",
         "{?parameters.mode=single}{node} discards {before.log[1]} of ballot {2}, because ballot "
         "{3} proposes {after.log[1]}. | {?parameters.mode=single}{node} discards its value of "
         "ballot {2}, because ballot {3} proposes another. | {node} discards {before.log[1]} in "
         "slot {1}, because the higher ballot {3} proposes {after.log[1]}. | {node} discards its "
         "value of ballot {2} in slot {1}, because ballot {3} proposes another."}),
};

constexpr node::RuleRow learnerRules[] = {
    {"countsAcceptance", "An acceptance arrives: count it for its ballot.",
     "Acceptances of different ballots do not add up.", "Lamport 2001, §2.3",
     "{?parameters.mode=single}{node} counts the acceptance of {3} in ballot {message.ballot}. It "
     "now has {2}, which is not yet a quorum. | {node} counts the acceptance of {3} for slot {1}. "
     "It now has {2}, which is not yet a quorum."},
    decisive(
        Usual,
        {"seesChosen", "A quorum has accepted in one ballot: the value is chosen.",
         "Every higher ballot will find the value, and propose it again.", "Lamport 2001, §2.2",
         "{?parameters.mode=single}{node} learns that {after.log[1]} is chosen, because a quorum "
         "has accepted it in ballot {2}. | {?parameters.mode=single}{node} learns that the value "
         "of ballot {2} is chosen, because a quorum has accepted it. | {node} learns that "
         "{after.log[1]} is chosen for slot {1}, because a quorum has accepted it in ballot {2}. | "
         "{node} learns that slot {1} is chosen, because a quorum has accepted it in ballot {2}."}),
    routine({"tellsLearners", "The proposer sees a value chosen: notify the learners.",
             "The acceptors have responded only to the proposer.", "Lamport 2001, §2.3",
             "{node} sends the chosen value to the learners.",
             "mode=single and learning=distinguished"}),
    {"learnsChosen", "Another node reports chosen values: adopt them.",
     "A chosen value never changes, so one report is enough.", "Lamport 2001, §2.3",
     "{?parameters.mode=single}{node} learns from {from} that {after.log[1]} is chosen. | "
     "{?parameters.mode=single}{node} learns from {from} which value is chosen. | {?2}{node} "
     "accepts {message.entries}, and learns what is already chosen: {committed}. | "
     "{?committed.size=1}{node} learns from {from} that {committed} is chosen for slot {1}. | "
     "{node} learns from {from} that {committed} are chosen, up to slot {1}. | {node} learns from "
     "{from} what is chosen up to slot {1}."},
    routine({"executes", "The next slots are chosen: execute them in order.",
             "The same commands in the same order produce the same state.", "Lamport 2001, §3",
             "{node} executes its log up to slot {1}. All slots up to there are chosen.",
             "mode=multi"}),
};

constexpr node::RuleRow clientRules[] = {
    {"awaitsDecree", "A request, and no chosen value is known: wait for a ballot.",
     "A value may have been chosen without this node's knowledge.", "Lamport 2001, §2.3",
     "{node} makes {from} wait for a ballot. It knows no chosen value.", "mode=single"},
    {"answersDecree", "The chosen value is known: return it.",
     "All clients get the same value, whatever they proposed.", "Lamport 2001, §2.3",
     "{node} responds to a client that {after.log.0} is chosen. | {node} returns the chosen value "
     "to a client.",
     "mode=single"},
    {"batchesForBusy", "An acceptor responds late: send it proposals in batches.",
     "One message for each command would lengthen its queue without end.", "Common practice",
     "{node} sends the busy acceptor {1} a batch that begins at slot {2}.", "mode=multi"},
    {"dropsExpired", "A queued command's deadline has passed: drop it.",
     "The command would only delay others whose clients still wait.", "Common practice",
     "{node} drops a command that has no slot yet. Its deadline has passed.", "mode=multi"},
    {"waitsForWindow", "Too many slots are open: queue the command.",
     "The window limits what the next leader has to finish.", "Lamport 2001, §3",
     "{node} queues the command from {from}. Its window is full, and slot {1} is not chosen yet.",
     "mode=multi"},
    {"redirects", "A request, and another node is the leader: redirect to it.",
     "A second proposer would only compete with the leader.", "Lamport 2001, §3",
     "{node} redirects {from} to {1}, the last known leader.", "mode=multi"},
    {"knowsNoLeader", "Unable to propose, and no leader is known: refuse the request.",
     "Another node may know the leader.", "Ongaro 2014, §6.2",
     "{?parameters.mode=single}{node} refuses the request from {from}, because it is not a "
     "proposer. | {node} refuses the request from {from}. It cannot propose now, and knows no "
     "current leader."},
    {"refusesOtherMode", "The request belongs to the other mode: refuse.",
     "A cluster agrees on one value or on a log, not on both.", "Lightcone's addition",
     "{node} refuses the request from {from}. This request is not supported with "
     "mode={parameters.mode}."},
};

constexpr node::RuleRow electionRules[] = {
    {"followsLeader", "The leader's heartbeat arrives: keep following it.",
     "While heartbeats arrive, no new ballot is needed.", "Ongaro 2014, §3.4",
     "{node} follows {from}. It has seen no ballot above {message.ballot}, so it starts none of "
     "its own."},
    {"notesAlive", "An acceptor responds to the leader: record that it is alive.",
     "The leader keeps its role only while a quorum responds.", "Ongaro 2014, §6.2",
     "{node} records that {from} still follows ballot {message.ballot}."},
    {"campaignsOnRequest", "An operator requests a campaign: skip the timer.",
     "A planned leader change need not wait for a timeout.", "Lightcone's addition",
     "{node} does not wait for its election timer. {from} has asked it to campaign."},
    {"refusesCampaign", "Already the leader, or not a proposer: refuse to campaign.",
     "A new ballot would only interrupt the service.", "Lightcone's addition",
     "{node} refuses to campaign. It is already the leader, or is not a proposer."},
    {"asksPreVotes", "With preVote, or while catching up: first run a pre-vote.",
     "A higher ballot would depose a working leader.", "Ongaro 2014, §9.6",
     "{node} asks whether the others have lost the leader too. It starts no new ballot yet."},
    {"grantsPreVote", "No leader here either: grant the pre-vote, and promise nothing.",
     "A pre-vote must not disrupt the cluster.", "Ongaro 2014, §9.6",
     "{node} tells {from} that it has no leader either."},
    {"countsPreVote", "Pre-vote granted: count it. With a quorum, start a ballot.",
     "Only a node that can win raises the ballot.", "Ongaro 2014, §9.6",
     "{node} counts the pre-vote of {1}. It now has {2}."},
    {"waitsLonger", "A response arrives after its ballot has timed out: double the timeouts.",
     "The proposer would abandon every ballot, and preempt all others.", "Common practice",
     "{node} doubles its timeouts. The response from {from} came too late."},
};

constexpr node::RuleRow leaseRules[] = {
    {"readsOnLease", "A read while the lease is valid: respond immediately.",
     "No other node can win a ballot yet, if clock drift is bounded.", "Chandra et al. 2007, §5.2",
     "{node} serves the read from {from} immediately. By its own clock, its lease is still valid.",
     "", "staleReads"},
    {"honoursLease", "A lease may still be valid: ignore new ballots.",
     "The old leader may still serve reads locally.", "Chandra et al. 2007, §5.2",
     "{node} takes no part in a new ballot yet. A leader may still hold a lease that this node "
     "granted."},
};

constexpr node::RuleRow lossRules[] = {
    {"repeatsPrepare", "Promises are missing: ask those acceptors again.",
     "The request or its response may have been lost.", "Common practice",
     "{node} requests promises for ballot {1} again. It has {2}, which is not a quorum."},
    {"repeatsProposal", "Acceptances are missing: send the proposal again.",
     "The request or its response may have been lost.", "Common practice",
     "{?parameters.mode=single}{node} resends its proposal to {1}. That acceptor has not "
     "responded, and there is no quorum yet. | {node} resends its proposal for slot {2} to {1}. "
     "That acceptor has not responded, and there is no quorum yet."},
    {"notesBallot", "A late refusal reports a higher ballot: remember it.",
     "The next ballot must be even higher.", "Lamport 2001, §2.2",
     "{node} records that {from} has reached ballot {message.promised}."},
    {"asksForChosen", "Another node knows more chosen slots: ask for them.",
     "A node cannot execute its log across a gap.", "Lamport 2001, §2.3",
     "{node} asks {from} for the values from slot {1} on. They are chosen, but missing from its "
     "log.",
     "mode=multi"},
    {"asksAround", "Still no chosen value known: poll the other nodes.",
     "The notification may be lost, or its sender may have crashed.", "Lamport 2001, §2.3",
     "{node} asks the others whether a value is chosen. It has not learned one for "
     "{parameters.catchUp}.",
     "mode=single"},
    {"teaches", "Asked for chosen values that are known here: send them.",
     "A learner needs no new ballot to catch up.", "Lamport 2001, §2.3",
     "{?parameters.mode=single}{node} tells {from} that {after.log[1]} is chosen. That node has "
     "asked. | {?parameters.mode=single}{node} sends {from} the chosen value. | {node} sends "
     "{from} the chosen values up to slot {1}. That node has asked for them."},
    {"holdsAnswer", "Asked again while the response is in flight: send nothing.",
     "Duplicates would only congest a slow link.", "Lightcone's addition",
     "{node} does not respond to {from} again yet. Its last response may still be in flight.",
     "mode=multi and catchUpWindow"},
    {"learnsFirst", "A promise shows a large lag: abandon the ballot, and catch up.",
     "One promise cannot carry all the missing values.", "Lightcone's addition",
     "{node} abandons ballot {message.ballot} to catch up. It knows the slots up to {1}, and "
     "{from} up to {message.chosen}.",
     "mode=multi"},
};

constexpr node::RuleRow snapshotRules[] = {
    {"takesSnapshot", "Enough slots are executed: take a snapshot, and compact the log.",
     "Otherwise the log would grow without bound.", "Chandra et al. 2007, §5.5",
     "{node} takes a snapshot up to slot {1}. Its log now begins at {2}."},
    {"sendsSnapshot", "Asked for compacted slots: send the snapshot in chunks.",
     "Only the snapshot still contains their effects.", "Chandra et al. 2007, §5.5",
     "{node} sends {from} a snapshot chunk. Its log no longer has slot {message.from}."},
    {"storesPiece", "The next chunk arrives: keep it, and request more.",
     "The receiver sets the pace of the transfer.", "Ongaro 2014, figure 5.3",
     "{node} keeps a snapshot chunk from {from}. More chunks follow."},
    {"installsSnapshot", "The last chunk arrives: replace the state with the snapshot.",
     "A snapshot covers only chosen slots.", "Chandra et al. 2007, §5.5",
     "{node} installs the snapshot from {from}. Its state now includes all slots up to "
     "{message.last}."},
};

constexpr node::RuleRow rescueRules[] = {
    {"starts", "A node starts: read its ballot and its accepted values.",
     "Promises survive a crash, but the role does not.", "Lamport 2001, §2.5",
     "{?parameters.mode=single}{node} restarts, and finds ballot {1} and the value {after.log.0} "
     "on its disk. | {?1}{node} restarts, and finds ballot {1} on its disk. | {node} starts, and "
     "finds no ballot on its disk."},
    {"forgetsLostVote", "An acceptor's disk was replaced: stop counting its response.",
     "The new disk has no record of earlier promises.", "Lightcone's addition",
     "{node} no longer counts the response of {1}, because that node has lost its disk.", "",
     "countsLostVotes"},
};

constexpr node::GroupRow ruleGroups[] = {
    {"Phase 1, as a proposer", prepareRules, node::Shown::Open},
    {"Phase 2, as a proposer", decreeRules, node::Shown::Open, "mode=single"},
    {"As the leader", leaderRules, node::Shown::Open, "mode=multi"},
    {"As an acceptor", acceptorRules, node::Shown::Open},
    {"As a learner", learnerRules, node::Shown::Open},
    {"Clients", clientRules, node::Shown::Folded},
    {"Heartbeats and elections", electionRules, node::Shown::Folded, "mode=multi"},
    {"Leases", leaseRules, node::Shown::Folded, "mode=multi and reads=lease"},
    {"Lost messages and catching up", lossRules, node::Shown::Folded},
    {"Snapshots", snapshotRules, node::Shown::Folded, "mode=multi and snapshotThreshold"},
    {"Startup and lost disks", rescueRules, node::Shown::Folded},
};

constexpr node::MeaningRow meaningRows[] = {
    {"Prepare", "ballot",
     "{from} asks {to} to refuse all ballots below {message.ballot}, and to report what it has "
     "accepted."},
    {"Prepare", "",
     "A pre-vote: {from} asks whether {to} has lost the leader too. No ballot changes yet."},
    {"Promise", "entries",
     "{from} will refuse all ballots below {message.ballot}, and reports values that {to} must "
     "respect."},
    {"Promise", "", "{from} will refuse all ballots below {message.ballot}, and reports no value."},
    {"Accept", "", "{from} asks {to} to accept its proposal of ballot {message.ballot}."},
    {"Accepted", "",
     "{from} has accepted the proposal of ballot {message.ballot}. Once a quorum has, the value is "
     "chosen."},
    {"Nack", "ballot",
     "{from} refuses ballot {message.ballot}, because it has reached ballot {message.promised}."},
    {"Nack", "", "{from} has no leader either, so {to} may try to become leader."},
    {"Heartbeat", "",
     "A heartbeat: {from} is the leader with ballot {message.ballot}, and the slots up to "
     "{message.chosen} are chosen."},
    {"Alive", "", "{from} acknowledges a heartbeat: it still follows {to}."},
    {"Learn", "",
     "{?parameters.mode=single}{from} asks which value is chosen. | {from} asks what is chosen "
     "from slot {message.from} on."},
    {"Chosen", "", "{from} tells {to} what is chosen: {message.entries}."},
    {"SnapshotPiece", "",
     "{from} sends a snapshot chunk, because it has compacted slots that {to} needs."},
    {"Propose", "", "{from} proposes a value. The response contains the value that was chosen."},
    {"Inquire", "", "{from} asks which value is chosen, if any."},
    {"Campaign", "", "{from} asks {to} to try to become the leader now."},
    {"Put", "", "{from} asks to set a key to a value."},
    {"Get", "", "{from} asks for the value of a key."},
    {"Delete", "", "{from} asks to remove a key."},
    {"Cas", "", "{from} asks to change a key, but only if it still has the expected value."},
};

} // namespace

void describeAlgorithm(node::Pictures& pictures)
{
    node::addAlgorithm(pictures, ruleGroups, meaningRows);
}

} // namespace lightcone::protocols::paxos
