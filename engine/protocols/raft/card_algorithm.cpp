#include "engine/node/algorithm_rows.h"
#include "engine/protocols/raft/pictures.h"

namespace lightcone::protocols::raft {
namespace {

constexpr node::RuleRow termRules[] = {
    {"takesHigherTerm", "A higher term: take it, and follow.",
     "A leader or candidate of an earlier term must stop. Save the new term, with an empty "
     "votedFor, before anything is sent.",
     "Ongaro 2014, figure 3.1",
     "{node} moves on to term {2}. It was in term {1}, and has heard of the higher one from "
     "{from}."},
    {"refusesOldTerm", "A request of a term that is over: refuse.",
     "The answer tells the sender that it is out of date. An answer of an earlier term is ignored.",
     "Ongaro 2014, figure 3.1",
     "{node} refuses {from}. The message is of term {message.term}, and {node} is in term {1} "
     "already."},
};

constexpr node::RuleRow electionRules[] = {
    {"timesOut", "The election timer runs out: stop waiting for a leader.",
     "Silence is the only sign of a failed leader or a failed election. Each start of the timer "
     "draws a random time from electionTimeoutLow to electionTimeoutHigh, so votes rarely split.",
     "Ongaro 2014, §3.4",
     "{node} waits for a leader no longer. Its election timer has run out in term {1}."},
    {"asksPreVotes", "Before it campaigns: ask whether it could win.",
     "A node that is cut off then raises no term, and deposes nobody later. RequestPreVote(term, "
     "lastLogIndex, lastLogTerm) names a later term, and gets PreVote(term, granted).",
     "Ongaro 2014, §9.6",
     "{node} asks whether it could win term {1}. It keeps its term until a majority says yes.",
     "preVote"},
    {"campaigns", "To campaign: raise the term, vote for itself, and ask all.",
     "In a new term, every node has a new vote. Save term and votedFor, restart the timer, and "
     "send RequestVote(term, lastLogIndex, lastLogTerm). The answer is Vote(term, granted).",
     "Ongaro 2014, §3.4",
     "{node} stands for election in term {1}. It votes for itself, and asks the others."},
    {"countsVote", "A vote of this term arrives: count it.",
     "Votes of other terms say nothing about this one. Each voter counts once.",
     "Ongaro 2014, §3.4",
     "{node} counts the vote of {from}. It now has {1}, and a majority is {2}."},
    {"leads", "A majority has voted for it: lead, and append an empty entry.",
     "Two majorities share a node, so a term has at most one leader. For each follower, nextIndex "
     "begins at the empty entry, and matchIndex at 0.",
     "Ongaro 2014, §3.4",
     "{node} becomes leader of term {1}. A majority has voted for it. It appends an empty entry, "
     "whose commit also commits all before it."},
};

constexpr node::RuleRow voteRules[] = {
    {"refusesOlderLog", "The candidate's log is older: refuse.",
     "Otherwise a leader could lack a committed entry. A log is older if its last entry has a "
     "lower term, or the same term and a lower index.",
     "Ongaro 2014, §3.6.1",
     "{node} refuses its vote to {from}. That log is older: it ends at entry "
     "{message.lastLogIndex} of term {message.lastLogTerm}, and its own at entry {1} of term {2}."},
    {"refusesSecondVote", "It has voted for another in this term: refuse.",
     "With two votes from one node, two candidates could win.", "Ongaro 2014, §3.4",
     "{node} refuses its vote to {from}. Its vote of term {2} has gone to {1}."},
    {"grantsVote", "Its vote is free, and the log is not older: save it, and grant it.",
     "After a crash it must not vote again in this term. The same candidate may ask again. "
     "Granting restarts the election timer.",
     "Ongaro 2014, §3.4",
     "{node} votes for {from} in term {1}. It has voted for nobody else, and that log is not older "
     "than its own.",
     "", "forgetsVote"},
};

constexpr node::RuleRow followerRules[] = {
    {"follows", "It has no leader in this term yet: follow the sender.",
     "The sender has won this term, so nobody else can. Each AppendEntries of this term restarts "
     "the election timer, even one that is refused.",
     "Ongaro 2014, §3.4", "{node} follows {from}. That node has won term {1}."},
    {"refusesGap", "The entry before the new ones is missing: refuse.",
     "A log has no holes. That entry is at prevLogIndex; 0 always fits. Heartbeats are checked "
     "too.",
     "Ongaro 2014, §3.5",
     "{node} refuses what {from} sends. It belongs after entry {message.prevLogIndex}, and its own "
     "log ends at {1}.",
     "", "noConsistencyCheck"},
    {"refusesMismatch", "The entry before the new ones has another term: refuse.",
     "So two logs that share an entry are equal up to it. Its term must be prevLogTerm.",
     "Ongaro 2014, §3.5",
     "{node} refuses what {from} sends. Its entry {message.prevLogIndex} is of term {1}, and the "
     "leader's of term {message.prevLogTerm}.",
     "", "noConsistencyCheck"},
    {"dropsConflict", "An own entry differs from a new one: cut the log there.",
     "The leader has all committed entries, so these were not committed. Entries differ if they "
     "have the same index and another term. Without such a pair, cut nothing: the message may be "
     "late.",
     "Ongaro 2014, §3.5",
     "{node} drops its entries from {1} on. The leader {from} has another entry there."},
    {"storesEntries", "New entries fit: save them, and only then confirm.",
     "The leader counts this copy, so it must outlast a crash. In Appended(term, success, index), "
     "index is prevLogIndex plus the number of entries; in a refusal, prevLogIndex.",
     "Ongaro 2014, §3.5",
     "{node} stores the entries of {from} up to {1}. It confirms them once they are on its disk.",
     "", "acknowledgesBeforeDurable"},
    {"answersHeartbeat", "No new entries: confirm, and restart the election timer.",
     "While the leader is heard, nobody needs an election.", "Ongaro 2014, §3.4",
     "{node} confirms that it hears {from}. There is no new entry, and its election timer starts "
     "again."},
    {"executesCommitted", "The leader has committed more: execute it in order.",
     "The same commands in the same order give the same data. commitIndex rises to "
     "min(leaderCommit, prevLogIndex + number of entries), since later entries may not be the "
     "leader's. lastApplied follows it.",
     "Ongaro 2014, §3.5",
     "{node} executes its log up to entry {1}. The leader has said that this much is committed."},
};

constexpr node::RuleRow leaderRules[] = {
    {"appendsCommand", "A client's command: append it, and send it to the followers.",
     "One node puts all commands in order. It saves the entry. AppendEntries(term, prevLogIndex, "
     "prevLogTerm, entries, leaderCommit) has its log from nextIndex on, and its commitIndex.",
     "Ongaro 2014, §3.5",
     "{node} appends the command of {from} as entry {1}. The answer waits until a majority has "
     "it."},
    {"notesMatch", "A follower confirms: note how far its log matches.",
     "These positions tell what a majority has. matchIndex rises to the answer's index, and "
     "nextIndex stays above it.",
     "Ongaro 2014, §3.5", "{node} notes that {from} has its log up to entry {1}."},
    {"stepsBack", "A follower refuses: go back in the log, and send from there.",
     "Repair begins where the two logs still agree. nextIndex falls to the refused index or "
     "further, but stays above matchIndex.",
     "Ongaro 2014, §3.5",
     "{node} goes back to entry {1} for {from}. That log did not match at entry {message.index}."},
    {"commits", "A majority has an entry of this term: commit up to it.",
     "Every later leader needs a vote from that majority. Count its own saved copy, and each "
     "matchIndex that has reached the entry.",
     "Ongaro 2014, §3.6.2",
     "{node} commits up to entry {1}. A majority has that entry, and it is of the current term "
     "{2}."},
    {"waitsForOwnTerm", "A majority has only an older entry: do not commit yet.",
     "A candidate with a later last term could still replace it.", "Ongaro 2014, §3.6.2",
     "{node} does not commit entry {1} yet. A majority has it, but it is of the earlier term {2}.",
     "", "commitOldTermByCounting"},
    {"sendsHeartbeats", "The heartbeat is due: send to every follower.",
     "A leader that can work keeps the others from campaigning. A heartbeat is an AppendEntries, "
     "sent several times per election timeout.",
     "Ongaro 2014, §3.4",
     "{node} sends its heartbeat. Every {parameters.heartbeat} it shows that it still leads term "
     "{1}.",
     "", "heartbeatsWithoutDisk"},
    {"stepsDown", "No majority has answered for an election timeout: step down.",
     "It can commit nothing, and would only keep clients waiting.", "Ongaro 2014, §6.2",
     "{node} steps down. For {parameters.electionTimeoutHigh} no majority has answered it. Nodes "
     "in touch, with itself: {1}.",
     "checkQuorum"},
};

constexpr node::RuleRow ballotRules[] = {
    {"staysWithLeader", "It has just heard from a leader: do not answer.",
     "One node with a bad link must not depose a working leader.", "Ongaro 2014, §4.2.3",
     "{node} ignores the candidate {from}. It leads, or has heard a leader or restarted within "
     "{parameters.electionTimeoutLow}.",
     "checkQuorum"},
    {"bearsRefusal", "A no arrives, without a higher term: change nothing.",
     "A majority does not need every voter.", "Ongaro 2014, §3.4",
     "{node} gets a no from {from}. That changes nothing, because only a yes is counted."},
    {"needsNoVote", "A vote arrives after it has won: leave it.",
     "A leader does not wait for the slowest voter.", "Ongaro 2014, §3.4",
     "{node} does not need the vote of {from}. It leads term {1} already."},
};

constexpr node::RuleRow preVoteRules[] = {
    {"grantsPreVote", "It would vote for the asker: say so, and change nothing.",
     "A question alone must not disturb the cluster.", "Ongaro 2014, §9.6",
     "{node} tells {from} that it would vote for it. That log is not older than its own. This is "
     "no vote yet."},
    {"deniesPastTerm", "Asked about a term that it has reached already: say no.",
     "The answer tells the asker the current term.", "Ongaro 2014, §9.6",
     "{node} would not vote for {from}. The question is about term {message.term}, and it is in "
     "term {1} already."},
    {"deniesAsLeader", "It leads itself: say no.", "A working leader needs no successor.",
     "Ongaro 2014, §9.6", "{node} would not vote for {from}. It leads term {1} itself.",
     "checkQuorum"},
    {"deniesWithLeader", "It has just heard from a leader: say no.",
     "The fault is probably with the asker.", "Ongaro 2014, §9.6",
     "{node} would not vote for {from}. It has heard a leader, or restarted, within "
     "{parameters.electionTimeoutLow}.",
     "checkQuorum"},
    {"deniesOlderLog", "The asker's log is older: say no.", "It would refuse the real vote too.",
     "Ongaro 2014, §9.6",
     "{node} would not vote for {from}. That log is older: it ends at entry {message.lastLogIndex} "
     "of term {message.lastLogTerm}, and its own at entry {1} of term {2}."},
    {"countsPreVote", "A yes arrives: count it. With a majority, campaign.",
     "Only a node that can win raises the term.", "Ongaro 2014, §9.6",
     "{node} notes that {from} would vote for it. That makes {1}, and a majority is {2}."},
    {"suspectsLeader", "The connection to the leader closes: shorten the election timer.",
     "Its process has probably ended. If not, the pre-vote fails.", "Lightcone's addition",
     "{node} stops relying on {1}. The connection has closed, so it will not wait for the whole "
     "timeout.",
     "checkQuorum and readMode!=lease"},
};

constexpr node::RuleRow clientRules[] = {
    {"redirects", "A request reaches a follower: name the leader.",
     "Only the leader knows what is committed.", "Ongaro 2014, §6.2",
     "{node} sends {from} on to {1}. That is the leader that it knows."},
    {"knowsNoLeader", "It knows no current leader: turn the client away.",
     "Another node may know more.", "Ongaro 2014, §6.2",
     "{node} turns {from} away. It does not lead, and knows no current leader."},
    {"answersClient", "A command is committed: execute it unless it is a repeat, and answer.",
     "A retry can be in the log twice, and must count once.", "Ongaro 2014, §6.3",
     "{node} answers the client of entry {1}.", "", "forgetsClients"},
    {"holdsRead", "A read: first have a majority confirm that it still leads.",
     "A newer leader may have committed writes that it does not know.", "Ongaro 2014, §6.4",
     "{node} holds the read of {from}. A majority must first confirm that it still leads.",
     "readMode!=log", "readsFromDeposedLeader"},
    {"answersRead", "It is confirmed, and has executed enough: answer the read.",
     "The answer includes every write that ended before the read began.", "Ongaro 2014, §6.4",
     "{node} answers a waiting read. A majority has confirmed it as leader since the read came.",
     "readMode!=log"},
    {"readsOnLease", "A read while its lease runs: answer at once.",
     "No other leader can be elected yet, if the clocks keep their pace.", "Ongaro 2014, §6.4.1",
     "{node} answers the read of {from} at once. By its own clock, its lease still runs.",
     "readMode=lease"},
    {"honoursLease", "A lease may rely on it: help no election, whatever the term.",
     "The old leader still answers reads on its own.", "Ongaro 2014, §6.4.1",
     "{node} takes no part in an election yet. A leader may hold a lease that relies on it.",
     "readMode=lease", "leaseGuardsOnlyHigherTerms"},
};

constexpr node::RuleRow flowRules[] = {
    {"keepsCourse", "An answer asks for nothing new: only note that the follower is there.",
     "Several messages are under way, and one repair is enough.", "Ongaro 2014, §10.2",
     "{node} sends {from} nothing new. This answer is not about its latest try to bring that node "
     "up to date."},
    {"sendsGroup", "Commands have gathered: write and send them together.",
     "One write and one message serve many commands.", "Ongaro 2014, §10.2.2",
     "{node} stops gathering commands. Its log ends at entry {1}.", "grouped"},
    {"countsOwnDisk", "Its own disk has the entries: only now count its own copy.",
     "It sent them while it was still writing them.", "Ongaro 2014, §10.2.1",
     "{node} counts its own copy up to entry {1}. Its disk has finished writing that.", "grouped",
     "countsUnwritten"},
    {"sendsHeld", "Followers that no majority needs: send their entries later, together.",
     "They get fewer messages, and write less often.", "Lightcone's addition",
     "{node} stops holding entries back. Followers that no majority needs wait at most "
     "{parameters.thriftyDelay}.",
     "grouped and thriftyDelay"},
};

constexpr node::RuleRow snapshotRules[] = {
    {"takesSnapshot", "Enough entries are executed: save the data, and shorten the log.",
     "Otherwise the log would grow for ever.", "Ongaro 2014, §5",
     "{node} takes a snapshot up to entry {1}. Its log now begins at {2}."},
    {"sendsSnapshot", "A follower needs discarded entries: send the snapshot in pieces.",
     "Only the snapshot still has their effect.", "Ongaro 2014, §5",
     "{node} sends {1} a piece of its snapshot up to entry {2}. Its log no longer has what that "
     "node needs."},
    {"storesPiece", "The next piece arrives: save it, and ask for more.",
     "An interrupted transfer can go on from there.", "Ongaro 2014, figure 5.3",
     "{node} saves a piece of the snapshot from {from}. More must follow."},
    {"skipsPiece", "It cannot use a piece: say how far it is.",
     "Pieces can be lost, late or repeated.", "Lightcone's addition",
     "{node} cannot use this piece of a snapshot. It tells {from} how far it is."},
    {"installsSnapshot", "The last piece arrives: replace the data with the snapshot.",
     "All that a snapshot covers is committed.", "Ongaro 2014, figure 5.3",
     "{node} installs the snapshot of {from}. Its data now includes all entries up to "
     "{message.lastIndex}."},
};

constexpr node::RuleRow memberRules[] = {
    {"takesChange", "A change is asked for: begin once an entry of this term is committed.",
     "A change of an earlier leader may still be open.", "Ongaro 2014, §4.3",
     "{node} takes on the change of members that {from} asks for.", "", "changesMembersTooEarly"},
    {"refusesWhileBusy", "A change or a handover is under way: refuse another.",
     "Only one at a time keeps the majorities overlapping.", "Lightcone's addition",
     "{node} refuses the request of {from}. A change of members or a handover is still under way."},
    {"refusesVoters", "The new voters could form no majority: refuse.",
     "Such a change could neither be committed nor taken back.", "Lightcone's addition",
     "{node} refuses the change of members. The new voters are missing, unknown, or too many of "
     "them silent."},
    {"addsLearners", "A server is new: let it catch up without a vote.",
     "A voter with an empty log could hold up commits.", "Ongaro 2014, §4.2.1",
     "{node} adds the new servers as learners. They must catch up before they vote."},
    {"abandonsChange", "New voters stay behind or silent: give the change up.",
     "They would make the cluster less available.", "Ongaro 2014, §4.2.1",
     "{node} gives up the change of members. The new voters do not answer, or do not catch up."},
    {"entersJoint", "All have caught up: require majorities of old and new voters.",
     "Otherwise each set could elect a leader of its own.", "Ongaro 2014, §4.3",
     "{node} enters joint consensus with entry {1}. Each decision now needs a majority of the old "
     "and of the new voters.",
     "", "unsafeMembershipChange"},
    {"leavesJoint", "The joint entry is committed: append the new voters alone.",
     "The old voters can no longer decide on their own.", "Ongaro 2014, §4.3",
     "{node} leaves joint consensus. Entry {1} is committed, so the new voters suffice."},
    {"endsChange", "The new voters are committed: the change is done.",
     "Removed servers may now be switched off.", "Ongaro 2014, §4.3",
     "{node} completes the change of members. Voters now: {1}."},
    {"retires", "Its own removal is committed: step down.",
     "From here on, the others can elect a leader without it.", "Ongaro 2014, §4.2.2",
     "{node} steps down. It is no voter of the committed configuration."},
};

constexpr node::RuleRow handoverRules[] = {
    {"beginsHandover", "Asked to hand over: first bring the successor's log up to date.",
     "With an older log it could not win.", "Ongaro 2014, §3.10",
     "{node} is handing leadership to {1}. {from} has asked for that."},
    {"pausesCommands", "A command during the handover: name the successor.",
     "The log must stand still for the successor to reach its end.", "Ongaro 2014, §3.10",
     "{node} sends {from} on to {1}. It is handing over, and takes no commands."},
    {"urgesSuccessor", "The successor has the whole log: tell it to campaign.",
     "It then starts before any timer runs out.", "Ongaro 2014, §3.10",
     "{node} tells {1} to campaign now. That node has its whole log."},
    {"campaignsOnRequest", "The leader or an operator asks it to campaign: skip the timer.",
     "A planned change of leader needs no time-out.", "Ongaro 2014, §3.10",
     "{node} does not wait for its election timer. {from} has asked it to campaign."},
    {"confirmsHandover", "The wanted node leads: tell the operator.",
     "Only now is the handover certain.", "Ongaro 2014, §3.10",
     "{node} reports that {1} leads, as the operator wanted."},
    {"endsHandover", "The successor has not taken over in time: give the handover up.",
     "The cluster must take commands again.", "Ongaro 2014, §3.10",
     "{node} gives up the handover. It has not seen {1} take over."},
    {"refusesCandidate", "The wanted node is no voter, or leads already: refuse.",
     "An election would only interrupt the service.", "Lightcone's addition",
     "{node} refuses the request of {from}. {1} leads already, or is not among the voters that "
     "stay."},
};

constexpr node::RuleRow rescueRules[] = {
    {"starts", "A node starts: read term, vote and log, and wait for a leader.",
     "Its promises outlast a crash. Its role does not. On disk: term (at first 0), votedFor, and "
     "log, whose entries count from 1 and have a term and a command. In memory: role, votes, "
     "commitIndex and lastApplied (0 without a snapshot), and a leader's nextIndex and matchIndex.",
     "Ongaro 2014, figure 3.1",
     "{node} starts in term {1}. Its log ends at {2}, and it knows no leader yet."},
    {"forgetsLostVote", "A voter's disk was replaced: stop counting its vote.",
     "The new disk does not know what the old one promised.", "Lightcone's addition",
     "{node} no longer counts the vote of {1}. That node has lost the disk that held it.", "",
     "countsLostVotes"},
    {"forgetsMatch", "A follower's log is suddenly empty: send it everything again.",
     "Copies on a lost disk must not count.", "Lightcone's addition",
     "{node} starts over with {from}. That node had confirmed entry {1}, and now has no log."},
};

constexpr node::GroupRow ruleGroups[] = {
    {"On any message", termRules, node::Shown::Open},
    {"Without a leader", electionRules, node::Shown::Open},
    {"When asked for a vote", voteRules, node::Shown::Open},
    {"When the leader sends", followerRules, node::Shown::Open},
    {"As the leader", leaderRules, node::Shown::Open},
    {"Votes in detail", ballotRules, node::Shown::Folded},
    {"Pre-votes", preVoteRules, node::Shown::Folded, "preVote"},
    {"Clients and reads", clientRules, node::Shown::Folded},
    {"Sending entries", flowRules, node::Shown::Folded},
    {"Snapshots", snapshotRules, node::Shown::Folded, "snapshotThreshold"},
    {"Changes of members", memberRules, node::Shown::Folded},
    {"Handing over", handoverRules, node::Shown::Folded},
    {"State, starts and lost disks", rescueRules, node::Shown::Folded},
};

constexpr node::MeaningRow meaningRows[] = {
    {"RequestPreVote", "", "{from} asks whether {to} would vote for it. No term changes yet."},
    {"PreVote", "granted", "{from} would vote for {to}, but promises nothing."},
    {"PreVote", "", "{from} would not vote for {to} now."},
    {"RequestVote", "", "{from} wants to lead term {message.term}, and asks for the vote of {to}."},
    {"Vote", "granted", "{from} gives {to} its only vote of term {message.term}."},
    {"Vote", "", "{from} refuses its vote to {to}."},
    {"AppendEntries", "entries",
     "{from} asks {to} to store entries after entry {message.prevLogIndex}, if their logs agree up "
     "to there."},
    {"AppendEntries", "",
     "A heartbeat: {from} says that it leads term {message.term}, and has committed up to entry "
     "{message.leaderCommit}."},
    {"Appended", "success",
     "{from} confirms that it has the leader's log up to entry {message.index}."},
    {"Appended", "conflictIndex",
     "The log of {from} does not match at entry {message.index}, so {to} must go further back."},
    {"Appended", "", "{from} refuses a message of an earlier term: it is in term {message.term}."},
    {"InstallSnapshot", "",
     "{from} sends a piece of its snapshot, because it has discarded entries that {to} needs."},
    {"SnapshotStored", "done", "{from} has all that the snapshot covers."},
    {"SnapshotStored", "", "{from} says which piece of the snapshot it needs next."},
    {"TimeoutNow", "", "{from} hands over: {to} shall begin an election at once."},
    {"Replicate", "", "{from} reminds itself of work that it put off, to do it all at once."},
    {"AddServer", "", "{from} asks to add a voter to the cluster."},
    {"RemoveServer", "", "{from} asks to remove a server from the cluster."},
    {"ChangeMembers", "", "{from} asks for a new set of voters."},
    {"TransferLeadership", "", "{from} asks the leader to hand over to another voter."},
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

} // namespace lightcone::protocols::raft
