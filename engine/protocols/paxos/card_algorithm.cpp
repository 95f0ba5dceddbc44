#include "engine/node/algorithm_rows.h"
#include "engine/protocols/paxos/pictures.h"

namespace lightcone::protocols::paxos {
namespace {

constexpr node::RuleRow prepareRules[] = {
    {"prepares", "To propose: take a higher ballot of its own, and ask for promises.",
     "No two proposers share a ballot, so it stands for one value.", "Lamport 2001, §2.2",
     "{node} asks for promises for ballot {1}. That is above every ballot that it knows.", "",
     "sharedBallots"},
    {"countsPromise", "A promise arrives: count it, and keep the newest value reported.",
     "That value may have been chosen already.", "Lamport 2001, §2.2",
     "{node} counts the promise of {from} for ballot {1}. That makes {2}."},
    {"winsBallot", "A quorum has promised: go on to phase 2.",
     "It meets every quorum of phase 2, so no chosen value is missed.", "Lamport 2001, §2.2",
     "{node} wins ballot {1}. A quorum has promised, so it may now propose.", "",
     "disjointQuorums"},
    {"yields", "It hears of a higher ballot: give up its own.",
     "Acceptors that have promised the higher one would refuse it.", "Lamport 2001, §2.2",
     "{node} gives up its ballot {1}. It has heard of the higher ballot {2}."},
};

constexpr node::RuleRow decreeRules[] = {
    {"proposesFound", "A promise reports a value: propose that of the highest ballot.",
     "If a value was chosen, it is this one.", "Lamport 2001, §2.2",
     "{node} proposes the value of ballot {1} again. That is the newest in the promises, and may "
     "be chosen already.",
     "", "ignoresAccepted"},
    {"proposesOwn", "No promise reports a value: propose its own.",
     "Nothing was chosen with a lower ballot, and nothing can be.", "Lamport 2001, §2.2",
     "{node} proposes its own value with ballot {1}. No promise has reported another."},
    {"backsOff", "Outbid: pause for a random time before the next ballot.",
     "Two proposers could otherwise outbid each other for ever.", "Lamport 2001, §2.4",
     "{node} pauses before its next ballot. That gives ballot {1} time to finish."},
};

constexpr node::RuleRow leaderRules[] = {
    {"missesLeader", "No leader is heard for an election timeout: try to lead.",
     "Without a leader, nothing is proposed.", "Lamport 2001, §3",
     "{node} tries to become the leader. It has heard no leader for a whole election timeout."},
    {"finishesSlot", "Promises report a value for a slot: propose the newest again.",
     "An earlier leader may have got it chosen.", "Lamport 2001, §3",
     "{node} proposes the value of ballot {2} for slot {1} again. It may be chosen already.", "",
     "ignoresAccepted skipsOpenSlots"},
    {"fillsGap", "An empty slot lies before a used one: propose a no-op.",
     "Later slots cannot be executed across a gap.", "Lamport 2001, §3",
     "{node} proposes a no-op for slot {1}. It has found no value there, and later slots wait for "
     "it."},
    {"proposesCommands", "A client's write or read: propose it in the next free slot.",
     "Phase 1 holds for all slots, but only a quorum shows that it still leads.",
     "Lamport 2001, §3",
     "{node} proposes client commands up to slot {1}. Its ballot {2} needs no new phase 1.", "",
     "staleReads"},
    {"sendsHeartbeats", "The heartbeat is due: tell all how far the log is chosen.",
     "The others learn from it, and begin no ballots.", "Ongaro 2014, §3.4",
     "{node} sends its heartbeat. It leads with ballot {1}, and knows the chosen slots up to {2}."},
    {"stepsDown", "No quorum has answered for an election timeout: step down.",
     "It can get nothing chosen, and keeps others from trying.", "Ongaro 2014, §6.2",
     "{node} steps down. For {parameters.electionTimeoutHigh} it has heard no quorum, only {1} of "
     "the acceptors."},
};

constexpr node::RuleRow acceptorRules[] = {
    {"refusesLower", "The ballot is below the highest that it knows: refuse.",
     "The higher ballot relies on what the promises have reported.", "Lamport 2001, §2.2",
     "{node} refuses ballot {message.ballot} of {from}. It is bound to the higher ballot {1}."},
    {"promises", "Asked to promise: save the ballot, and report what it has accepted.",
     "The report stays complete only if no lower ballot gets in later.", "Lamport 2001, §2.2",
     "{node} promises ballot {message.ballot} to {from}. It knows no higher one, and will refuse "
     "all lower ones.",
     "", "forgetsPromise"},
    {"accepts", "Asked to accept: save the value, and only then answer.",
     "Later ballots must find a chosen value, even after crashes.", "Lamport 2001, §2.2",
     "{node} accepts the proposal of {from}. It has promised nothing above ballot "
     "{message.ballot}.",
     "", "acceptsBeforeDurable"},
};

constexpr node::RuleRow learnerRules[] = {
    {"countsAcceptance", "An acceptance arrives: count it for its ballot.",
     "Acceptances of different ballots do not add up.", "Lamport 2001, §2.3",
     "{node} counts the acceptance of {3} for slot {1}. That makes {2}, which is no quorum yet."},
    {"seesChosen", "A quorum has accepted in one ballot: the value is chosen.",
     "Every higher ballot will find it, and propose it again.", "Lamport 2001, §2.2",
     "{node} sees that the value of slot {1} is chosen. A quorum has accepted it in ballot {2}."},
    {"tellsLearners", "The value is chosen while it proposes: tell the learners.",
     "The acceptors have answered only the proposer.", "Lamport 2001, §2.3",
     "{node} tells the learners the chosen value.", "mode=single and learning=distinguished"},
    {"learnsChosen", "Another node says what is chosen: take it over.",
     "A chosen value never changes, so one witness is enough.", "Lamport 2001, §2.3",
     "{node} learns from {from} what is chosen up to slot {1}."},
    {"executes", "The next slots are chosen: execute them in order.",
     "The same commands in the same order give the same data.", "Lamport 2001, §3",
     "{node} executes its log up to slot {1}. All slots until there are chosen.", "mode=multi"},
};

constexpr node::RuleRow clientRules[] = {
    {"awaitsDecree", "A request comes, and it knows no chosen value: let it wait for a ballot.",
     "A value may have been chosen without its knowledge.", "Lamport 2001, §2.3",
     "{node} lets {from} wait for a ballot. It knows no chosen value.", "mode=single"},
    {"answersDecree", "It knows the chosen value: answer with it.",
     "All clients hear the same value, whatever they proposed.", "Lamport 2001, §2.3",
     "{node} tells a client the chosen value.", "mode=single"},
    {"answersNothing", "Clients only ask, and no promise reports a value: answer none.",
     "A chosen value would be known to one of the quorum.", "Lamport 2001, §2.3",
     "{node} answers that nothing is chosen. Ballot {1} has found no value, and it has none to "
     "propose.",
     "mode=single"},
    {"dropsExpired", "The client of a waiting command has given up: drop it.",
     "It would only delay commands that somebody waits for.", "Common practice",
     "{node} drops a command that has no slot yet. Its deadline has passed.", "mode=multi"},
    {"waitsForWindow", "Too many slots are open: let the command wait.",
     "That limits what the next leader has to finish.", "Lamport 2001, §3",
     "{node} lets the command of {from} wait. Its window is full, and slot {1} is not chosen yet.",
     "mode=multi"},
    {"redirects", "A request comes, and another node leads: name the leader.",
     "A second proposer would only compete with it.", "Lamport 2001, §3",
     "{node} sends {from} on to {1}. That is the leader that it knows.", "mode=multi"},
    {"knowsNoLeader", "It cannot propose, and knows no leader: turn the client away.",
     "Another node may know more.", "Ongaro 2014, §6.2",
     "{node} turns {from} away. It cannot propose now, and knows no current leader."},
    {"refusesOtherMode", "The request belongs to the other mode: refuse.",
     "A cluster agrees on one value or on a log, not on both.", "Lightcone's addition",
     "{node} refuses the request of {from}. It does not exist with mode={parameters.mode}."},
};

constexpr node::RuleRow electionRules[] = {
    {"followsLeader", "The leader's heartbeat arrives: keep following it.",
     "While the leader is heard, nobody needs a new ballot.", "Ongaro 2014, §3.4",
     "{node} follows {from}. It knows no ballot above {message.ballot}, so it begins none of its "
     "own."},
    {"notesAlive", "An acceptor answers the leader: note that it is there.",
     "The leader stays only while a quorum answers.", "Ongaro 2014, §6.2",
     "{node} notes that {from} still follows ballot {message.ballot}."},
    {"campaignsOnRequest", "An operator asks it to lead: skip the timer.",
     "A planned change of leader needs no time-out.", "Lightcone's addition",
     "{node} does not wait for its election timer. {from} has asked it to campaign."},
    {"refusesCampaign", "It leads already, or is no proposer: refuse to campaign.",
     "A new ballot would only interrupt the service.", "Lightcone's addition",
     "{node} refuses to campaign. It leads already, or is no proposer."},
    {"asksPreVotes", "With pre-votes, or while it catches up: first ask who misses a leader.",
     "A higher ballot would depose a working leader.", "Ongaro 2014, §9.6",
     "{node} asks whether the others miss a leader too. It takes no new ballot yet."},
    {"grantsPreVote", "It misses a leader too: say so, and promise nothing.",
     "A question alone must not disturb the cluster.", "Ongaro 2014, §9.6",
     "{node} tells {from} that it has no leader either."},
    {"countsPreVote", "An acceptor agrees: count it. With a quorum, begin a ballot.",
     "Only a node that can win raises the ballot.", "Ongaro 2014, §9.6",
     "{node} counts {1} among those without a leader. That makes {2}."},
};

constexpr node::RuleRow leaseRules[] = {
    {"readsOnLease", "A read while its lease runs: answer at once.",
     "Nobody else can win a ballot yet, if the clocks keep their pace.",
     "Chandra et al. 2007, §5.2",
     "{node} answers the read of {from} at once. By its own clock, its lease still runs.", "",
     "staleReads"},
    {"honoursLease", "A lease may rely on it: help no new ballot.",
     "The old leader still answers reads on its own.", "Chandra et al. 2007, §5.2",
     "{node} takes no part in a new ballot yet. A leader may hold a lease that relies on it."},
};

constexpr node::RuleRow lossRules[] = {
    {"repeatsPrepare", "Promises are missing: ask the silent acceptors again.",
     "The question or its answer may be lost.", "Common practice",
     "{node} asks again for promises for ballot {1}. It has {2}, which is no quorum."},
    {"repeatsProposal", "Acceptances are missing: send the proposal again.",
     "The question or its answer may be lost.", "Common practice",
     "{node} sends its proposal for slot {2} to {1} again. That acceptor has not answered, and "
     "there is no quorum yet."},
    {"notesBallot", "A refusal names a higher ballot while it has none open: remember it.",
     "Its next ballot must be higher still.", "Lamport 2001, §2.2",
     "{node} notes that {from} has reached ballot {message.promised}."},
    {"asksForChosen", "Another node knows more chosen slots: ask for them.",
     "It cannot execute across a gap.", "Lamport 2001, §2.3",
     "{node} asks {from} for the values from slot {1} on. They are chosen, and it lacks them.",
     "mode=multi"},
    {"asksAround", "It still knows no chosen value: ask the others now and then.",
     "The news may be lost, or its sender crashed.", "Lamport 2001, §2.3",
     "{node} asks the others whether a value is chosen. It has not learned one for "
     "{parameters.catchUp}.",
     "mode=single"},
    {"teaches", "Asked for chosen values that it knows: send them.",
     "A learner needs no new ballot to catch up.", "Lamport 2001, §2.3",
     "{node} sends {from} the chosen values up to slot {1}. That node has asked for them."},
    {"holdsAnswer", "Asked again while the answer is on its way: send nothing.",
     "Copies would only clog a slow link.", "Lightcone's addition",
     "{node} does not answer {from} again yet. Its last answer may still be on the way.",
     "mode=multi and catchUpWindow"},
    {"learnsFirst", "A promise shows that it is far behind: drop the ballot, and learn.",
     "One promise cannot carry all the values that it lacks.", "Lightcone's addition",
     "{node} gives up ballot {message.ballot} to learn first. It knows the slots up to {1}, and "
     "{from} up to {message.chosen}.",
     "mode=multi"},
};

constexpr node::RuleRow snapshotRules[] = {
    {"takesSnapshot", "Enough slots are executed: save the data, and shorten the log.",
     "Otherwise the log would grow for ever.", "Chandra et al. 2007, §5.5",
     "{node} takes a snapshot up to slot {1}. Its log now begins at {2}."},
    {"sendsSnapshot", "Asked for discarded slots: send the snapshot in pieces.",
     "Only the snapshot still has their effect.", "Chandra et al. 2007, §5.5",
     "{node} sends {from} a piece of its snapshot. Its log no longer has slot {message.from}."},
    {"storesPiece", "The next piece arrives: keep it, and ask for more.",
     "The receiver sets the pace of the transfer.", "Ongaro 2014, figure 5.3",
     "{node} keeps a piece of the snapshot from {from}. More must follow."},
    {"installsSnapshot", "The last piece arrives: replace the data with the snapshot.",
     "All that a snapshot covers is chosen.", "Chandra et al. 2007, §5.5",
     "{node} installs the snapshot of {from}. Its data now includes all slots up to "
     "{message.last}."},
};

constexpr node::RuleRow rescueRules[] = {
    {"starts", "A node starts: read its ballot and its accepted values.",
     "Its promises outlast a crash. Its role does not.", "Lamport 2001, §2.5",
     "{node} starts from its disk. The highest ballot there is {1}."},
    {"forgetsLostVote", "An acceptor's disk was replaced: stop counting its answer.",
     "The new disk does not know what the old one promised.", "Lightcone's addition",
     "{node} no longer counts the answer of {1}. That node has lost the disk that held it.", "",
     "countsLostVotes"},
};

constexpr node::GroupRow ruleGroups[] = {
    {"Phase 1, as a proposer", prepareRules, node::Shown::Open},
    {"Phase 2, as a proposer", decreeRules, node::Shown::Open, "mode=single"},
    {"Leading", leaderRules, node::Shown::Open, "mode=multi"},
    {"As an acceptor", acceptorRules, node::Shown::Open},
    {"As a learner", learnerRules, node::Shown::Open},
    {"Clients", clientRules, node::Shown::Folded},
    {"Heartbeats and elections", electionRules, node::Shown::Folded, "mode=multi"},
    {"Leases", leaseRules, node::Shown::Folded, "mode=multi and reads=lease"},
    {"Lost messages and catching up", lossRules, node::Shown::Folded},
    {"Snapshots", snapshotRules, node::Shown::Folded, "mode=multi and snapshotThreshold"},
    {"Starts and lost disks", rescueRules, node::Shown::Folded},
};

constexpr node::MeaningRow meaningRows[] = {
    {"Prepare", "ballot",
     "{from} asks {to} to refuse all ballots below {message.ballot}, and to report what it has "
     "accepted."},
    {"Prepare", "", "{from} asks whether {to} misses a leader too. No ballot changes yet."},
    {"Promise", "entries",
     "{from} will refuse all ballots below {message.ballot}, and reports values that {to} must "
     "respect."},
    {"Promise", "", "{from} will refuse all ballots below {message.ballot}, and reports no value."},
    {"Accept", "", "{from} asks {to} to accept its proposal of ballot {message.ballot}."},
    {"Accepted", "",
     "{from} has accepted the proposal of ballot {message.ballot}. A quorum of these makes it "
     "chosen."},
    {"Nack", "ballot",
     "{from} refuses ballot {message.ballot}, because it has reached ballot {message.promised}."},
    {"Nack", "", "{from} misses a leader too, so {to} may try to lead."},
    {"Heartbeat", "",
     "{from} says that it leads with ballot {message.ballot}, and that the slots up to "
     "{message.chosen} are chosen."},
    {"Alive", "", "{from} answers a heartbeat: it still follows {to}."},
    {"Learn", "", "{from} asks what is chosen from slot {message.from} on."},
    {"Chosen", "", "{from} tells {to} what is chosen for good."},
    {"SnapshotPiece", "",
     "{from} sends a piece of its snapshot, because it has discarded slots that {to} needs."},
    {"Propose", "", "{from} asks to have its value chosen, and will hear which one was."},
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
