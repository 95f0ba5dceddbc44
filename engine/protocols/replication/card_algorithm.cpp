#include "engine/node/algorithm_rows.h"
#include "engine/protocols/replication/pictures.h"

namespace lightcone::protocols::replication {
namespace {

constexpr node::RuleRow writeRules[] = {
    {"ordersWrite", "A write reaches the view's first node: number it, save it, ship it.",
     "One node puts all writes in order.", "van Renesse and Schneider 2004, §3",
     "{node} takes the write of {from} as number {1}. It is the first node of view {2}."},
    {"storesWrites", "Shipped writes continue its log: save them, and only then confirm.",
     "The sender counts this copy, so it must outlast a crash.",
     "van Renesse and Schneider 2004, §3",
     "{node} stores the writes of {from} up to number {1}. It confirms them once they are on its "
     "disk.",
     "", "acknowledgesOnReceipt"},
    {"asksForGap", "Writes before the shipped ones are missing: ask for them.",
     "A log has no holes.", "Common practice",
     "{node} asks {from} for the writes from number {1} on. The sender has gone on to "
     "{message.after} already."},
    {"notesCopy", "A node confirms: note how far its copy goes.",
     "These positions tell which writes are safe, and what to ship next.",
     "van Renesse and Schneider 2004, §3",
     "{node} notes that {from} has the writes up to number {1}."},
    {"commitsWithAll", "Every backup has a write: execute it, and answer.",
     "Then any backup can take over without a loss.", "Alsberg and Day 1976",
     "{node} commits the writes up to number {1}. No backup of its view lacks them.",
     "strategy=primaryBackup and acknowledge=sync"},
    {"commitsWithSome", "Enough backups have a write: execute it, and answer.",
     "It outlasts the primary, and the slowest backup delays nobody.", "Common practice",
     "{node} commits the writes up to number {1}. As many backups have them as it has to wait for.",
     "strategy=primaryBackup and acknowledge=semiSync"},
    {"commitsAlone", "The primary has a write: answer without waiting for backups.",
     "That is fast, but a failover can lose the write.", "Gray et al. 1996, §1",
     "{node} commits the writes up to number {1}. It waits for no backup, so they may be on its "
     "disk alone.",
     "strategy=primaryBackup and acknowledge=async"},
    {"commitsAtTail", "A write reaches the tail: execute it, and send word back up.",
     "It has passed every node of the chain.", "van Renesse and Schneider 2004, §3",
     "{node} commits the writes up to number {1}. It is the tail, so the whole chain has them.",
     "strategy=chain"},
    {"executesCommitted", "Told that writes are committed: execute them in order.",
     "The same writes in the same order give the same data.", "Terrace and Freedman 2009, §2.3",
     "{node} executes the writes up to number {1}. {from} has said that they are committed."},
};

constexpr node::RuleRow readRules[] = {
    {"answersRead", "A read reaches the node that commits: answer from its own data.",
     "While its lease runs, no other node commits.", "van Renesse and Schneider 2004, §3",
     "{node} answers the read of {from}. It is the node that commits in view {2}, and has executed "
     "the writes up to {1}."},
    {"readsAtBackup", "A read reaches a backup: answer, perhaps with an old value.",
     "That takes load off the primary.", "Gray et al. 1996, §1",
     "{node} answers the read of {from} from its copy. That has the writes up to {1}, and the "
     "primary may be further.",
     "strategy=primaryBackup and reads=any"},
    {"keepsSession", "The client knows a write that the backup lacks: name the primary.",
     "A client must not see time run backwards.", "Terry et al. 1994, §3",
     "{node} sends {from} on to {1}. The client knows a write that this copy has not executed.",
     "strategy=primaryBackup and reads=any and guarantees!=none"},
    {"boundsStaleness", "The backup's copy may be too old: name the primary.",
     "A backup that is cut off would answer with ever older values.", "Common practice",
     "{node} sends {from} on to {1}. Its copy may be more than {parameters.maxStaleness} old.",
     "strategy=primaryBackup and reads=any and maxStaleness"},
    {"readsClean", "A read of a key with no open write here: answer alone.",
     "Every write passes this node before the tail commits it.", "Terrace and Freedman 2009, §2.3",
     "{node} answers the read of {from} alone. It has no uncommitted write of {message.key}.",
     "strategy=chain and reads=any"},
    {"asksTail", "The key has an open write: ask the tail what is committed.",
     "The tail may have shown the new value already, or not yet.",
     "Terrace and Freedman 2009, §2.3",
     "{node} asks {1} before it answers {from}. It does not know whether its newest write of "
     "{message.key} is committed.",
     "strategy=chain and reads=any"},
};

constexpr node::RuleRow failoverRules[] = {
    {"stopsServing", "Its lease has ended: stop serving.",
     "The monitor may put another node in its place.", "Common practice",
     "{node} stops serving. It has no valid lease from the monitor any more.", "", "noFencing"},
    {"removesMember", "A member's lease is surely over: make a view without it.",
     "Writes need not wait for it, and it cannot be serving.", "van Renesse and Schneider 2004, §3",
     "{node} drops {1} from the view. It has granted {1} no lease for over "
     "{parameters.suspectAfter}, as with any member that is silent or cut off from the others.",
     "", "noFencing"},
    {"beginsFailover", "The primary's lease is surely over: have the backups seal their logs.",
     "Logs can be compared only when they no longer grow.", "Common practice",
     "{node} looks for a successor to {1}. It has not renewed that lease for over "
     "{parameters.suspectAfter}, and asks the backups where their logs end.",
     "strategy=primaryBackup", "noFencing"},
    {"seals", "Asked to seal: shut out the old view, and report the log's end.",
     "The old primary can then get no more confirmations here.", "Common practice",
     "{node} seals its log at write {1}. It takes nothing more from views before {message.epoch}.",
     "strategy=primaryBackup"},
    {"promotes", "The logs are sealed: promote the backup that is furthest.",
     "What the new primary lacks is lost.", "Common practice",
     "{node} makes {1} the primary of view {3}. Its log ends at write {2}, and no backup that "
     "answered is further.",
     "strategy=primaryBackup", "promotesLaggard"},
    {"takesView", "It hears of a newer view: save it, and take its place there.",
     "All nodes follow the one order of views that the monitor decides.",
     "van Renesse and Schneider 2004, §3",
     "{node} learns of view {1} from {from}. That view consists of {after.members}."},
    {"discardsWrites", "It has writes that the new view's log lacks: discard them.",
     "All copies must follow one history.", "Common practice",
     "{node} discards its writes from number {1} on. What {from} ships in view {2} does not "
     "include them."},
    {"asksToAdmit", "A node outside the view has caught up: ask to admit it.",
     "A member must be fit to take over.", "van Renesse and Schneider 2004, §3",
     "{node} asks the monitor to admit {1}. That node has caught up to write {2}."},
    {"admits", "Asked to admit a node that reports: add it at the view's end.",
     "The cluster gets its number of copies back.", "van Renesse and Schneider 2004, §3",
     "{node} admits {1} in view {2}. {from} has said that {1} has caught up."},
};

constexpr node::RuleRow coordinatorRules[] = {
    {"asksReplicas", "A read: ask all N replicas of the key.",
     "Any of them may be slow, down or behind.", "DeCandia et al. 2007, §4.5",
     "{node} asks the replicas of {message.key} for {from}. The key has {parameters.n} of them."},
    {"looksFirst", "A write that must learn what it replaces: read first.",
     "The new version must rank above them, whatever the clocks say.", "Lightcone's addition",
     "{node} reads {message.key} before it writes for {from}. It must know the versions that the "
     "write replaces.",
     "", "trustsClocks"},
    {"countsAnswer", "A replica answers, and there are too few yet: wait.",
     "With R + W above N, every read meets every finished write.", "DeCandia et al. 2007, §4.5",
     "{node} counts the answer of {1}. It has {2}, and needs {3}."},
    {"answersWithQuorum", "R have answered a read: return the newest versions.",
     "Fewer answers could all have missed a write.", "DeCandia et al. 2007, §4.5",
     "{node} answers a read. {1} of the nodes have answered, which is enough. Newest values among "
     "them: {2}.",
     "", "weakQuorums"},
    {"writesVersion", "A write is ready: send its version to all N replicas.",
     "Replicas can rank versions in whatever order they arrive.", "DeCandia et al. 2007, §4.5",
     "{node} sends the version of a write to the key's replicas. It needs {parameters.w} of "
     "{parameters.n} to store it."},
    {"confirmsWrite", "W have stored a write: answer the client.",
     "The other replicas may be slow or down.", "DeCandia et al. 2007, §4.5",
     "{node} confirms a write. It is stored on {1} of the nodes, which is enough."},
    {"asksStandIn", "A replica seems gone: ask the next node on the ring instead.",
     "Requests go on, but a read may now miss a write.", "DeCandia et al. 2007, §4.6",
     "{node} lets {1} stand in for {2}. It has no answer from that replica.", "sloppy"},
    {"givesUp", "Too few answer in time: drop the request without an answer.",
     "A write may have reached some replicas, so it cannot report a failure.",
     "DeCandia et al. 2007, §5",
     "{node} gives up a request after {parameters.giveUpAfter}. Answers by then: {1}."},
};

constexpr node::RuleRow replicaRules[] = {
    {"sendsVersions", "Asked for a key: send all its versions.",
     "Only the coordinator can compare them with those of others.", "DeCandia et al. 2007, §4.5",
     "{node} sends {from} what it has of {message.key}."},
    {"keepsNewer", "A newer version arrives: save it in place of the older.",
     "Replicas with the same versions end with the same value.", "DeCandia et al. 2007, §4.4",
     "{node} saves a version. It is newer than all that it had of that key."},
    {"keepsSiblings", "Neither version has seen the other: keep both.",
     "Only a client can merge them without losing a write.", "DeCandia et al. 2007, §4.4",
     "{node} keeps {1} versions of one key. Their writers had not seen each other's.",
     "versions=vectorClock"},
    {"keepsOwn", "A known or older version arrives: change nothing.",
     "A late message must not bring an old value back.", "DeCandia et al. 2007, §4.4",
     "{node} keeps what it has of a key. The version that came is not newer."},
    {"holdsHint", "A version is meant for another node: hold it for that one.",
     "The write keeps its number of copies.", "DeCandia et al. 2007, §4.6",
     "{node} holds a version for {1}. The coordinator had no answer from that replica.", "sloppy"},
};

constexpr node::RuleRow repairRules[] = {
    {"repairsOnRead", "A read shows that a replica is behind: send it the newest.",
     "Keys that are read heal first.", "DeCandia et al. 2007, §5",
     "{node} repairs the copy on {1}. Its answer to a read has lacked a version.", "readRepair"},
    {"handsOff", "It holds versions for others: offer them now and then.",
     "Reads look for them at their own replicas.", "DeCandia et al. 2007, §4.6",
     "{node} offers held versions to their replicas. Keys that it holds: {1}.", "sloppy"},
    {"compares", "A comparison is due: send another replica the hash of a range.",
     "Keys that nobody reads must heal too.", "DeCandia et al. 2007, §4.7",
     "{node} compares range {2} with {1}. One hash stands for all its keys there."},
    {"findsEqual", "The hashes are equal: do not answer.",
     "Replicas that agree spend one message on it.", "DeCandia et al. 2007, §4.7",
     "{node} finds no difference to {from}. Their hashes of these keys of range {message.range} "
     "are equal."},
    {"narrowsDown", "The hashes differ: answer with those of both halves.",
     "Equal parts need not be sent.", "DeCandia et al. 2007, §4.7",
     "{node} narrows down a difference with {from}. Their hashes of a part of range "
     "{message.range} differ."},
    {"exchangesKeys", "A smallest part differs: exchange its keys.",
     "Each of the two may have what the other lacks.", "DeCandia et al. 2007, §4.7",
     "{node} sends {from} its keys of a small part of range {message.range}. Their copies differ "
     "there."},
};

constexpr node::RuleRow stragglerRules[] = {
    {"suspects", "A replica has not answered yet: take it for gone.",
     "Where stand-ins are allowed, the next request need not wait for it.",
     "DeCandia et al. 2007, §4.6",
     "{node} takes {1} for gone. That replica has not answered a request yet."},
    {"trustsAgain", "A node that seemed gone sends anything: count on it again.",
     "Silence was only a guess.", "Common practice",
     "{node} counts on {from} again. It had taken that node for gone."},
    {"notesLateAnswer", "A replica answers after the client has its result: note it.",
     "That shows which replicas are behind or gone.", "DeCandia et al. 2007, §5",
     "{node} notes the answer of {1}. The client has its result already."},
    {"closesRequest", "The client has its result or has gone on: stop waiting for replicas.",
     "Comparisons will bring the others up to date.", "Lightcone's addition",
     "{node} closes a request. Its client no longer waits for it."},
    {"dropsHint", "The replica confirms held versions: delete them here.",
     "They are where they belong now.", "DeCandia et al. 2007, §4.6",
     "{node} stops holding versions of {message.key} for {from}. That replica has them now.",
     "sloppy"},
};

constexpr node::RuleRow leaseRules[] = {
    {"reports", "The heartbeat is due: report to the monitor, and ship to followers.",
     "That renews leases, and shows lost writes.", "Common practice",
     "{node} reports to the monitor. It is in view {1}, and its log ends at write {2}."},
    {"grantsLease", "A member reports: renew its lease.",
     "It promises not to replace that member meanwhile.", "Common practice",
     "{node} renews the lease of {from}. That node is a member of view {1}."},
    {"withholdsLease", "A node outside the view, or about to leave, reports: only tell the view.",
     "Its last lease must run out.", "Lightcone's addition",
     "{node} gives {from} no lease. That node is not in view {1}, or is to leave it."},
    {"takesLease", "A lease arrives: count it from when it asked.",
     "So the lease ends here before it ends for the monitor.", "Common practice",
     "{node} takes a lease of {parameters.lease}. It counts from the report that this answers."},
    {"notesNoLease", "The monitor tells only the view: extend no lease.",
     "Only the answer to a member's own report can be timed safely.", "Lightcone's addition",
     "{node} gets no new lease. This message only tells view {message.view.epoch}."},
    {"confirmsHeartbeat", "Nothing new is shipped: keep the log as it is, and confirm.",
     "Newer messages may have overtaken this one.", "Common practice",
     "{node} confirms to {from} that it has the writes up to {1}. The message brings no new one.",
     "", "trustsOldHeartbeats"},
    {"keepsView", "Every member's lease may still run: keep the view.",
     "A member that may be serving cannot be replaced.", "Common practice",
     "{node} keeps view {1}. No member has been without a new lease for long enough."},
    {"waitsForMember", "All members are silent: wait for one of them.",
     "A node outside the view may lack finished writes.", "Lightcone's addition",
     "{node} waits with view {1}. It hears none of its members, and no other node may take over."},
    {"countsOutage", "Nobody has reported service for a while: count an outage.",
     "That measures what a failure costs.", "Lightcone's addition",
     "{node} counts the time up to now as an outage. For over {parameters.suspectAfter}, the "
     "reports have not shown that writes finish."},
};

constexpr node::RuleRow clientRules[] = {
    {"redirects", "Another node takes such requests: name it.",
     "Only there is the order of writes known.", "Common practice",
     "{node} sends {from} on to {1}. In view {2}, that node takes such requests.",
     "strategy!=quorum"},
    {"refusesWithoutLease", "A request finds it without a lease: do not serve it.",
     "A newer view may exist that it does not know.", "Common practice",
     "{node} does not serve a request. It has no lease, so another node may have taken its place.",
     "strategy!=quorum", "noFencing"},
    {"waitsAfterTakeover", "A read comes before its inherited writes are committed: turn it away.",
     "Clients may have been told already that those are done.", "Lightcone's addition",
     "{node} turns {from} away. It has only just taken its place, and may not have executed every "
     "finished write.",
     "strategy!=quorum"},
    {"refusesOtherStrategy", "The request belongs to another strategy: refuse.",
     "Only a log can compare and swap, and only quorums keep versions.", "Lightcone's addition",
     "{node} refuses the request of {from}. This strategy does not offer it."},
};

constexpr node::RuleRow tailRules[] = {
    {"tellsCommitted", "The tail is asked: answer with the last committed number.",
     "The asker has the values already.", "Terrace and Freedman 2009, §2.3",
     "{node} tells {from} that the writes up to {1} are committed."},
    {"readsAsTailSays", "The tail answers: execute up to there, and answer the read.",
     "The client sees what the tail would have shown.", "Terrace and Freedman 2009, §2.3",
     "{node} answers a waiting read. {from} has said that the writes up to {message.commit} are "
     "committed."},
};

constexpr node::RuleRow viewRules[] = {
    {"refusesOldView", "Writes of a view that is over: refuse them.",
     "A replaced node must get nothing confirmed.", "Common practice",
     "{node} refuses what {from} ships. That is of view {1}, and it is bound to view {2}."},
    {"dropsLease", "Refused because of a newer view: give the lease up.",
     "It does not know its place in that view.", "Lightcone's addition",
     "{node} gives its lease up. {from} knows of the newer view {message.epoch}.", "", "noFencing"},
    {"countsSealed", "A backup has sealed: note where its log ends.",
     "The choice waits for all, or until time is up.", "Common practice",
     "{node} notes that the log of {from} ends at write {message.last.index}. It has {1} of {2} "
     "answers.",
     "strategy=primaryBackup"},
    {"repeatsSeal", "A backup has not answered the seal: ask again.",
     "It may have the only copy of a finished write.", "Common practice",
     "{node} asks the backups again to seal their logs. Answers still missing: {1}.",
     "strategy=primaryBackup and repeatsSeal"},
    {"renewsView", "A change cannot be finished: make a new view of the same members.",
     "Nodes that have prepared for the change wait for a new view.", "Lightcone's addition",
     "{node} keeps the same members in view {1}. The failover or admission that had begun cannot "
     "be finished."},
    {"reportsStall", "Writes wait too long for other nodes: tell the monitor.",
     "The monitor cannot see a cut between two members.", "Lightcone's addition",
     "{node} tells the monitor that it cannot go on. It proposes a view with {1} of the {2} "
     "members.",
     "dropAfter"},
    {"hearsStall", "A member reports a stall: renew no lease of those that it leaves out.",
     "They can be removed safely once their leases are over.", "Lightcone's addition",
     "{node} hears that {from} cannot go on. That node asks for a view of {message.view.members}.",
     "dropAfter"},
    {"dropsDeaf", "A needed member reports, but never serves: let its lease run out.",
     "It probably does not hear the monitor.", "Lightcone's addition",
     "{node} stops renewing the lease of {1}. That node reports, but has long not served, and "
     "another could.",
     "dropAfter and dropsDeaf"},
    {"endsParting", "Withheld leases are over, or another member fails: judge the view anew.",
     "A second failure may have changed who should stay.", "Lightcone's addition",
     "{node} stops waiting for leases to run out. They have, or another member has failed "
     "meanwhile.",
     "dropAfter"},
};

constexpr node::RuleRow catchUpRules[] = {
    {"asksFurtherBack", "Its log differs from the sender's: ask from further back.",
     "Repair begins where the two logs still agree.", "Common practice",
     "{node} asks {from} for earlier writes. Their logs differ at write {1}."},
    {"shipsAgain", "A node lacks writes: ship again from there.",
     "Messages get lost, and nodes miss them while down.", "van Renesse and Schneider 2004, §3",
     "{node} ships to {from} again from write {1} on. That node has asked for what it lacks."},
    {"holdsAnswer", "Asked again while the answer is on its way: send nothing.",
     "Copies would only clog a slow link.", "Lightcone's addition",
     "{node} does not answer {from} again yet. Its last answer may still be on the way."},
    {"takesSnapshot", "Enough writes are executed: save the data, and shorten the log.",
     "Otherwise the log would grow for ever.", "Common practice",
     "{node} takes a snapshot up to write {1}.", "snapshotThreshold"},
    {"sendsSnapshot", "The log cannot repair a node: send the snapshot in pieces.",
     "Only the snapshot still has the effect of discarded writes.", "Common practice",
     "{node} sends {from} a piece of its snapshot up to write {1}. Its log alone cannot bring that "
     "node up to date.",
     "snapshotThreshold"},
    {"storesPiece", "The next piece arrives: keep it, and ask for more.",
     "The receiver sets the pace of the transfer.", "Common practice",
     "{node} keeps a piece of the snapshot from {from}. More must follow.", "snapshotThreshold"},
    {"skipsPiece", "A piece is needless, or not the next: leave it.",
     "Pieces can be lost, late or repeated.", "Lightcone's addition",
     "{node} does not take this piece from {from}. It needs another piece, or not this snapshot.",
     "snapshotThreshold"},
    {"installsSnapshot", "The last piece arrives: replace data and log with the snapshot.",
     "All copies must follow one history.", "Common practice",
     "{node} installs the snapshot of {from}. Its data now includes all writes up to "
     "{message.last}.",
     "snapshotThreshold"},
};

constexpr node::RuleRow rescueRules[] = {
    {"startsReplica", "A replica starts: read its versions, and serve at once.",
     "Quorums make up for what it has missed.", "Common practice",
     "{node} starts from its disk. Keys there: {1}.", "strategy=quorum"},
    {"forgetsLostCopy", "A replica's disk was replaced: stop counting its copies.",
     "The new disk may never get a write that only the old one had.", "Lightcone's addition",
     "{node} no longer counts the copies on {1}. That node has lost the disk that held them.",
     "strategy=quorum"},
    {"startsMember", "A node starts: read its view and log, and ask for a lease.",
     "The view may have changed while it was down.", "Common practice",
     "{node} starts in view {1}, without a lease. Its log ends at write {2}.", "strategy!=quorum"},
    {"startsMonitor", "The monitor starts: assume that every node has a fresh lease.",
     "It may have granted one just before a crash.", "Lightcone's addition",
     "{node} starts with view {1}. It removes nobody before a whole lease has passed.",
     "strategy!=quorum"},
    {"admitsHeirs", "The members have lost their data: take back nodes that still have it.",
     "Otherwise the view would consist of empty disks.", "Lightcone's addition",
     "{node} takes {message.view.members} back into the view. {from} has lost its data.",
     "strategy!=quorum and avoidsDeadViews"},
};

constexpr node::GroupRow ruleGroups[] = {
    {"Writes", writeRules, node::Shown::Open, "strategy!=quorum"},
    {"Reads", readRules, node::Shown::Open, "strategy!=quorum"},
    {"When a node fails", failoverRules, node::Shown::Open, "strategy!=quorum"},
    {"As the coordinator of a request", coordinatorRules, node::Shown::Open, "strategy=quorum"},
    {"As a replica", replicaRules, node::Shown::Open, "strategy=quorum"},
    {"Making copies equal", repairRules, node::Shown::Open, "strategy=quorum"},
    {"Slow and late answers", stragglerRules, node::Shown::Folded, "strategy=quorum"},
    {"Heartbeats and leases", leaseRules, node::Shown::Folded, "strategy!=quorum"},
    {"Turning clients away", clientRules, node::Shown::Folded},
    {"Questions to the tail", tailRules, node::Shown::Folded, "strategy=chain and reads=any"},
    {"Changes of view in detail", viewRules, node::Shown::Folded, "strategy!=quorum"},
    {"Catching up, and snapshots", catchUpRules, node::Shown::Folded, "strategy!=quorum"},
    {"Starts and lost disks", rescueRules, node::Shown::Folded},
};

constexpr node::MeaningRow meaningRows[] = {
    {"Alive", "", "{from} tells the monitor that it is there, and asks for a lease."},
    {"Lease", "at!=none",
     "{from} promises {to} its place in view {message.view.epoch} for one more lease."},
    {"Lease", "",
     "{from} names the members {message.view.members}, without a lease. Only the monitor decides "
     "on a view; others can propose one."},
    {"Admit", "",
     "{from} asks the monitor to add {message.node} to the view, because it has caught up."},
    {"Seal", "",
     "{from} looks for a new primary: {to} shall shut out the old one, and say where its log "
     "ends."},
    {"Sealed", "",
     "{from} takes nothing more from the old primary. Its log ends at write {message.last.index}."},
    {"Ship", "entries", "{from} asks {to} to store the writes after number {message.after}."},
    {"Ship", "",
     "A heartbeat: {from} has shipped up to write {message.after}, and knows those up to "
     "{message.commit} as committed."},
    {"Ack", "",
     "{from} has the writes up to {message.match}, and knows those up to {message.commit} as "
     "committed."},
    {"Missing", "from", "{from} asks for the writes from number {message.from} on."},
    {"Missing", "", "{from} asks for a snapshot, or for its next piece."},
    {"Piece", "",
     "{from} sends a piece of its snapshot, because its log cannot bring {to} up to date."},
    {"Outdated", "",
     "{from} refuses what {to} ships, because it knows of the newer view {message.epoch}."},
    {"AskTail", "", "{from} asks the tail which writes are committed, to answer a read."},
    {"TailSays", "", "{from} says that the writes up to {message.commit} are committed."},
    {"StoreVersions", "owner",
     "{from} asks {to} to hold a version of {message.key} for {message.owner}, which has not "
     "answered."},
    {"StoreVersions", "operation", "{from} asks {to} to store a new version of {message.key}."},
    {"StoreVersions", "",
     "A repair: a read has shown {from} that {to} is behind on {message.key}."},
    {"Stored", "", "{from} has the version on its disk, or a newer one."},
    {"Fetch", "", "{from} asks which versions of {message.key} {to} has."},
    {"Fetched", "", "{from} sends the versions that it has of the key."},
    {"HandOff", "", "{from} delivers versions of {message.key} that it has held for {to}."},
    {"HandedOff", "", "{from} has the held versions now, so {to} may delete them."},
    {"Compare", "",
     "{from} sends a hash of some of its keys. {to} answers only if its own differs."},
    {"Exchange", "", "{from} sends its versions of keys on which the two replicas may differ."},
    {"GetAfter", "", "{from} asks for a value that is not older than what it has written or seen."},
    {"PutOver", "", "{from} asks to replace the versions that it has read with a new value."},
    {"DeleteOver", "", "{from} asks to remove the versions that it has read."},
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

} // namespace lightcone::protocols::replication
