#include "engine/node/algorithm_rows.h"
#include "engine/protocols/partitioning/pictures.h"

namespace lightcone::protocols::partitioning {
namespace {

using enum node::Decision;
using node::decisive;
using node::routine;

constexpr node::RuleRow routerRules[] = {
    routine({"routes", "A request for a key: send it to the owner, with the shard's version.",
             "The owner can then tell whether the router's map is out of date.",
             "Chang et al. 2006, §5.1",
             "{node} sends the request for {message.key} to {1}, which owns shard {2} according to "
             "its map. The request names version {3} of that shard. | "
             "{node} sends a request to {1}, which owns shard {2} according to its map. The "
             "request names version {3} of that shard.",
             "", "noVersionCheck"}),
    routine({"scatters", "A request for many keys: ask every owner for its part.",
             "No node has all the keys, so the slowest node determines the latency.",
             "Common practice",
             "{node} asks the owners for their parts of a scan. Nodes asked: {1}."}),
    {"answersClient", "The result is complete: respond to the client.",
     "Clients need not know where keys are.", "Common practice",
     "{node} responds to {1}, because the response from {from} completes the result."},
    {"followsHint", "Refused with a newer location: update the map, and retry there.",
     "Routers need not be notified of every change.", "Common practice",
     "{?message.places.size=1}{node} learns from {from} that {message.places.0.owner} owns shard "
     "{message.places.0.shard} in version {message.places.0.epoch}. It updates its map. | "
     "{node} updates its map, because {from} knows a newer location of these keys."},
    {"triesAgain", "The request times out: fetch the map, and retry.",
     "A message may be lost, or the keys may have a new owner.", "Chang et al. 2006, §5.1",
     "{node} asks for the map and retries a request, because attempt {1} has timed out."},
};

constexpr node::RuleRow storeRules[] = {
    {"reads", "A read of an owned shard, with the right version: serve it.",
     "Each key has one owner, which has seen all its writes.", "Chang et al. 2006, §5.3",
     "{?sent.result.outcome=found}{node} reads {message.operation.key}={sent.result.value} from "
     "shard {1}, which it owns in version {2}. | "
     "{?sent.result.outcome=notFound}{node} finds no value of {message.operation.key} in shard "
     "{1}, which it owns in version {2}. | "
     "{node} serves a read from shard {1}, which it owns in version {2}."},
    decisive(
        Usual,
        {"writes", "A write to an owned shard: save it, and then respond.",
         "No other node has a copy.", "Chang et al. 2006, §5.3",
         "{?message.operation=Put}{node} writes {message.operation.key}={message.operation.value} "
         "to shard {1}, which it owns. It responds once the write is on disk. | "
         "{?message.operation=Delete}{node} deletes {message.operation.key} from shard {1}, which "
         "it owns. It responds once the write is on disk. | "
         "{node} executes a write in shard {1}, which it owns. It responds once the write is on "
         "disk."}),
    {"turnsAway", "The keys have moved: refuse, and name the new owner.",
     "The old copy is missing newer writes.", "Common practice",
     "{node} refuses a request, because it has handed these keys over to {1}.", "",
     "noVersionCheck"},
    {"refusesWithoutLease", "The lease has expired: stop serving.",
     "The map service may have reassigned this node's shards.", "Chang et al. 2006, §5.2",
     "{node} refuses a request, because it has no lease. The map service has acknowledged none of "
     "its recent reports.",
     "lease"},
};

constexpr node::RuleRow mapRules[] = {
    decisive(Unusual,
             {"fillsNode", "A node joins: move only the shards that it gets.",
              "All other keys stay where they are.", "Karger et al. 1997, §4.1",
              "{node} adds {1}, and plans to move {2} of {3} shards. All other keys stay where "
              "they are.",
              "strategy!=modulo"}),
    decisive(Unusual,
             {"emptiesNode", "A node leaves: find new owners only for its shards.",
              "All other keys stay where they are.", "Karger et al. 1997, §4.1",
              "{node} removes {1}, and plans new owners for {2} of {3} shards. All other keys stay "
              "where they are.",
              "strategy!=modulo"}),
    decisive(Unusual,
             {"reshuffles", "A node joins or leaves: recompute the placement of all shards.",
              "With a different modulus, most hashes map to a different node.",
              "Karger et al. 1997",
              "{node} plans to move {2} of {3} shards, because the modulus changes as {1} joins or "
              "leaves.",
              "strategy=modulo", "moduloSoldAsCheap"}),
    {"ordersMove", "A move is planned, and few are in progress: number it, and start it.",
     "The number distinguishes this move from all earlier ones.", "Lightcone's addition",
     "{node} orders {2} to move shard {1} to {3}. The move was planned, and the limit on "
     "concurrent moves now allows it."},
    decisive(Usual,
             {"publishesOwner", "The new owner has the shard: update the map.",
              "The map never sends routers to a node before the data is there.",
              "Corbett et al. 2012, §2.2",
              "{node} records {2} as the owner of shard {1}, because {from} has reported the "
              "takeover. The map now has version {3}."}),
};

constexpr node::RuleRow moveRules[] = {
    {"beginsCopy", "Ordered to move a shard: copy it in chunks, and keep serving.",
     "Clients do not wait for the copy.", "Corbett et al. 2012, §2.2",
     "{node} begins to copy shard {message.shard} to {message.to}, and keeps serving it. Keys to "
     "copy: {1}."},
    {"keepsPiece", "A chunk arrives: save it, acknowledge, and do not serve it yet.",
     "The old owner still accepts writes.", "Common practice",
     "{node} saves a chunk of shard {message.shard} from {from}, but does not own the shard yet."},
    routine({"sendsNextPiece",
             "A chunk is acknowledged: send the next, then the keys written since.",
             "The copy must catch up with the writes.", "Common practice",
             "{node} sends the next chunk of shard {message.shard}. {from} has saved the previous "
             "chunk."}),
    decisive(Usual,
             {"freezes", "Few keys remain: stop serving the shard, and send the rest.",
              "Two nodes must never serve one shard at the same time.", "Corbett et al. 2012, §2.2",
              "{node} stops serving shard {1}, so that it can hand the shard over to {2}. The last "
              "chunk makes {2} the owner.",
              "", "oldOwnerServes"}),
    {"forwards", "A request for a shard in handover: forward it.",
     "The new owner may have accepted writes already.", "Lightcone's addition",
     "{node} forwards a request to {2}, because it is handing shard {1} over to that node.", "",
     "oldOwnerServes"},
    decisive(
        Unusual,
        {"adopts", "The last chunk arrives: take ownership, and announce it.",
         "Only now does the new owner have every write.", "Common practice",
         "{node} now owns shard {message.shard}, because the last chunk has arrived from {from}."}),
    {"retires", "The new owner has the shard: end the move, and remember the owner.",
     "Routers with an old map will still send requests here.", "Lightcone's addition",
     "{node} releases shard {1}, because it has learned that {2} owns it now."},
    decisive(Unusual,
             {"cancelsMove", "A move is cancelled before the handover: keep the shard.",
              "Only the owner knows that the target cannot be serving yet.", "Lightcone's addition",
              "{node} keeps shard {message.shard}, because {from} has cancelled the move before "
              "the handover."}),
};

constexpr node::RuleRow lossRules[] = {
    decisive(
        Unusual,
        {"grantsLost", "A node is declared lost, and its lease has expired: reassign its shards.",
         "Only now is it certain that the node has stopped serving.", "Chang et al. 2006, §5.2",
         "{node} reassigns shard {1} to {3}, because {2} is declared lost and its lease has "
         "expired."}),
    decisive(Loss,
             {"takesOver", "Assigned a lost node's shard: serve it with the local data.",
              "The keys can be used again, although their values may be gone.",
              "Lightcone's addition",
              "{?1}{node} takes over shard {message.shard} after the loss of a node, with only the "
              "keys on its own disk. Keys: {1}. | "
              "{node} takes over shard {message.shard} after the loss of a node, without any of "
              "its keys."}),
};

constexpr node::RuleRow splitRules[] = {
    decisive(Unusual,
             {"splits", "Ordered to split: cut between two rows, and increment the version.",
              "No data moves, and routers with the old map are refused.", "Chang et al. 2006, §5.2",
              "{node} splits shard {message.shard} at {write.at}, and the right part becomes shard "
              "{message.into}."}),
    decisive(
        Unusual,
        {"merges", "Ordered to merge two adjacent shards that it owns: merge them.",
         "Fewer shards keep the map small.", "Chang et al. 2006, §5.2",
         "{node} merges shard {message.right} into shard {message.left}, because it owns both."}),
};

constexpr node::RuleRow bugRules[] = {
    routine({"routesUnversioned", "A request for a key: send it to the owner, without a version.",
             "With this bug, the receiver cannot tell that the map is out of date.",
             "Lightcone's addition",
             "{node} sends a request for shard {2} to {1}, without the version of that shard.",
             "mistake=noVersionCheck"}),
    decisive(Usual,
             {"servesUnchecked", "A request for keys on this disk: serve it, whoever owns them.",
              "With this bug, a former owner serves stale reads and loses writes.",
              "Lightcone's addition",
              "{?2}{node} serves a request from shard {1}, without checking its version. | "
              "{node} serves a request from its old copy of shard {1}, although it no longer owns "
              "that shard.",
              "mistake=noVersionCheck"}),
    decisive(
        Unusual,
        {"reshufflesAsCheap",
         "A node joins or leaves: recompute all shards, but claim that few move.",
         "With this bug, shards move between nodes that the change does not concern.",
         "Lightcone's addition",
         "{node} plans to move {2} of {3} shards, although it claims that only those of {1} move.",
         "strategy=modulo and mistake=moduloSoldAsCheap"}),
};

constexpr node::RuleRow routingRules[] = {
    {"redirects", "A request reaches the wrong kind of node: redirect the client.",
     "Routers handle data requests, and the map service handles operator requests.",
     "Common practice", "{node} redirects {from} to {1}. It does not handle such requests itself."},
    {"refusesQuery", "Unknown columns, an empty range, or too large a result: refuse.",
     "No retry could succeed.", "Lightcone's addition",
     "{node} refuses a request. The request names no stored column or range, or its result is too "
     "large."},
    {"waitsForMap", "No known owner serves the keys: wait, and ask for the map.",
     "An immediate retry at the same node would get the same response.", "Chang et al. 2006, §5.1",
     "{node} holds a request, and asks for the map. It knows no owner that serves these keys now."},
    {"sendsMap", "Asked for the map: send it.",
     "With their own copies, routers work even without the map service.", "Chang et al. 2006, §5.1",
     "{node} sends version {1} of the map to {from}. That node had version {message.version}."},
    {"takesMap", "A map arrives: apply its newer entries, and send waiting requests.",
     "A delayed map must not overwrite newer information.", "Chang et al. 2006, §5.1",
     "{node} applies the changes in version {message.version} of the map."},
    {"keepsMap", "A map or a hint has no newer version: keep the known owners.",
     "A late message must not lead back to an old owner.", "Lightcone's addition",
     "{node} keeps the owners on its map. {from} has sent no newer version."},
    {"keepsPart", "A part of a scan arrives, and others are missing: wait.",
     "A partial result would look like missing keys.", "Common practice",
     "{node} buffers the part from {from}. Other parts of the scan are still missing."},
    {"defersRetry", "Many or large requests are overdue: resend only those that seem lost.",
     "An owner that is merely slow must not get all its work twice.", "Common practice",
     "{node} does not resend request {1}#{2} yet. No later response has shown that it is lost."},
    {"sharesFetch", "Many requests need the map: fetch it only once.",
     "The failure of a storage node must not overload the map service.", "Common practice",
     "{node} reuses its last request for the map, which is less than {parameters.retry} old."},
    {"dropsExpired", "The client's deadline has passed: drop the request.",
     "Work that nobody waits for prolongs an overload.", "Common practice",
     "{node} drops request {1}#{2}. Its client is no longer waiting."},
    {"dropsLateAnswer", "A response arrives after its request has ended: discard it.",
     "A late response only shows that its sender is still working.", "Common practice",
     "{node} discards the response from {from}. That request has ended already."},
    {"givesUp", "Many attempts time out: drop the request without a response.",
     "The router cannot know whether a write has taken effect.", "Lightcone's addition",
     "{node} abandons request {2}#{3}. Its {1} attempts have brought no result."},
    {"refusesOtherVersion", "The shard's version differs from the sender's: refuse.",
     "One of the two nodes has not learned of a change yet.", "Common practice",
     "{node} refuses a request, because it does not own these keys in the version that the sender "
     "names.",
     "", "noVersionCheck"},
    {"repeatsResult", "An executed request arrives again: only resend the response.",
     "A retry must not take effect a second time.", "Ongaro 2014, §6.3",
     "{node} responds to a request without executing it. It has already seen this request, or a "
     "newer one from that client."},
};

constexpr node::RuleRow changeRules[] = {
    {"plansMoves", "An operator asks for moves: save the plan, and respond.",
     "The moves run a few at a time, even after a crash.", "Lightcone's addition",
     "{node} saves the plan from {from}. Shards to move: {1}."},
    {"refusesNode", "The named node cannot join, leave or take shards: refuse.",
     "Every shard needs exactly one active owner.", "Lightcone's addition",
     "{node} refuses the command from {from}. The state of {1} on the map does not allow it."},
    {"refusesLoss", "A node is declared lost, but leases are off: refuse.",
     "Nothing would stop that node from serving.", "Lightcone's addition",
     "{node} refuses to declare {1} lost. Without leases, that node may still serve its shards.",
     "!lease"},
    {"refusesShard", "The named shard is unknown, busy, or cannot change that way: refuse.",
     "Shards must cover all keys, without overlap.", "Lightcone's addition",
     "{node} refuses the command from {from}. Shard {message.shard} does not exist, or cannot "
     "change that way now."},
    {"repeatsOrder", "A change is still pending: resend its order.",
     "The order or its response may be lost, or the node may have restarted.", "Common practice",
     "{node} resends its order for shard {1}. Change {2} is not finished yet."},
    {"probesTarget", "A large chunk is not acknowledged: send a small probe after it.",
     "On a slow link, a second copy would delay the next chunk.", "Lightcone's addition",
     "{node} sends a probe for shard {1}. The chunk may still be in flight."},
    {"answersProbe", "A probe arrives: respond.",
     "The sender learns that no earlier message is still in flight.", "Lightcone's addition",
     "{node} responds to a probe from {from}."},
    {"hearsProbe", "A probe returns: treat an earlier, unacknowledged chunk as lost.",
     "A link keeps the order of its messages.", "Lightcone's addition",
     "{node} learns that probe {message.piece} has reached {from}."},
    {"repeatsPiece", "A chunk is not acknowledged: send it again.",
     "The chunk or its acknowledgement may be lost.", "Common practice",
     "{node} resends a chunk of shard {1}. No acknowledgement has arrived for {parameters.retry}."},
    {"reportsChange", "Asked about a change that has already ended: report its outcome.",
     "The sender retries until it learns the outcome.", "Lightcone's addition",
     "{node} tells {from} that change {message.number} has already ended on this node."},
    {"holdsRequest", "A request overtakes the shard's last chunk: hold it.",
     "The copy may still be missing writes.", "Lightcone's addition",
     "{node} holds a request for shard {1}, because the last chunk has not come from {2} yet."},
    {"endsMove", "The old owner has released the shard: close the change.",
     "The next move can then start.", "Lightcone's addition",
     "{node} closes the move of shard {message.shard}. {from} has released the shard."},
    {"discardsCopy", "A shard moved away a while ago: delete the old copy.",
     "The old copy only takes up space.", "Common practice",
     "{node} deletes its old copy of shard {1}. It has kept it for {parameters.retention}."},
    {"endsCancelled", "The owner has kept the shard: close the change, and notify the target.",
     "The shard is then free for another plan.", "Lightcone's addition",
     "{node} closes the cancelled move of shard {1} to {2}. {from} has kept the shard."},
    {"checksIdleMove", "An incoming move has stopped: fetch the map.",
     "The move may be cancelled, and the notice may be lost.", "Lightcone's addition",
     "{node} asks {from} for the map. No further chunk has arrived for a while."},
    {"discardsPieces", "The map no longer shows the incoming move: delete its chunks.",
     "The remaining chunks will never arrive.", "Lightcone's addition",
     "{node} deletes its chunks of shard {1}. According to the map, that move is cancelled."},
};

constexpr node::RuleRow shapeRules[] = {
    {"splitsLarge", "A shard is too large or too busy: order a split.",
     "The two halves can go to different nodes.", "Lightcone's addition",
     "{node} orders a split of shard {1}. The shard exceeds a limit. Keys: {2}, requests per "
     "second: {3}.",
     "splitKeys or splitLoad"},
    {"mergesSmall", "Two adjacent shards are small and idle: plan a merge.",
     "Fewer shards keep the map small.", "Chang et al. 2006, §5.2",
     "{node} plans to merge shards {1} and {2}. Keys in total: {3}.", "mergeKeys"},
    {"ordersSplit", "An operator asks for a split: order it.",
     "The two halves can go to different nodes.", "Lightcone's addition",
     "{node} orders {1} to split shard {message.shard}. {from} has requested the split."},
    {"plansMerge", "An operator asks for a merge: bring both shards to one node first.",
     "The merge is then one write on one disk.", "Lightcone's addition",
     "{node} plans to merge shard {message.shard} with the next one. {from} has requested the "
     "merge."},
    {"keepsShape", "There is no split point, or no such neighbour: refuse permanently.",
     "A delayed duplicate of the order must get the same response.", "Lightcone's addition",
     "{node} leaves shard {1} unchanged. It finds no row to split at, or no neighbour to merge "
     "with."},
    {"publishesShape", "The owner reports a split or a merge: update the map.",
     "Only the owner knows whether and where the change happened.", "Chang et al. 2006, §5.2",
     "{node} closes the change of shard {1}, as {from} reports it. Shards on the map now: {2}."},
};

constexpr node::RuleRow reportRules[] = {
    {"reports", "A report is due: send each shard's size and load.",
     "The map service sees no requests for data itself.", "Common practice",
     "{node} reports to the map service, as it does every {parameters.report}. Shards that it "
     "owns: {1}."},
    {"hearsReport", "A report arrives: record the load, and respond.",
     "Planning needs to know which nodes are alive, and their load.", "Common practice",
     "{node} records that {from} is alive, and the load of its shards."},
    {"notesVersion", "A report is acknowledged: record the map's version.",
     "The version shows how recently the node reached the map service.", "Lightcone's addition",
     "{node} learns that its report has arrived. The map has version {message.version}."},
    {"renewsLease", "A recent report is acknowledged: renew the lease from its send time.",
     "The lease then expires on this node before it does on the map service.", "Common practice",
     "{node} renews its lease. It may serve for {parameters.lease} from when it sent this report.",
     "lease"},
    {"balances", "One node is far busier than the mean: plan moves to balance the load.",
     "The busiest node limits the whole store.", "Chang et al. 2006, §5",
     "{node} plans to balance the load. One node gets far more requests than the mean. Shards to "
     "move: {1}.",
     "balance"},
};

constexpr node::RuleRow rescueRules[] = {
    {"startsRouter", "A router starts: ask for the map.", "A router keeps nothing on disk.",
     "Chang et al. 2006, §5.1", "{node} starts without a map, and asks for one."},
    {"startsMap", "The map service starts: read the map, and resume pending changes.",
     "A crash must not leave a shard between two owners.", "Chang et al. 2006, §5.2",
     "{node} starts with version {1} of the map. Pending changes: {2}."},
    {"startsStore", "A storage node starts: read its shards, and resume pending handovers.",
     "A shard that it had stopped serving may have a new owner.", "Chang et al. 2006, §5.3",
     "{node} starts with the shards that are assigned to it."},
    {"avoidsSilent", "A shard must move, and its target is unresponsive: choose another.",
     "One dead node must not prevent another from being drained.", "Lightcone's addition",
     "{node} plans to move shard {1} to {3} instead. {2} has stopped reporting.", "silentAfter"},
    {"closesLost", "A change waits for a lost node: close it.", "That node will never respond.",
     "Lightcone's addition",
     "{node} closes the change of shard {1}. It waited for {2}, which is declared lost.", "lease"},
};

constexpr node::GroupRow ruleGroups[] = {
    {"As a router", routerRules, node::Shown::Open},
    {"As a storage node", storeRules, node::Shown::Open},
    {"As the map service", mapRules, node::Shown::Open},
    {"When a shard moves", moveRules, node::Shown::Open},
    {"When a node is lost", lossRules, node::Shown::Open, "lease"},
    {"Splits and merges", splitRules, node::Shown::Open, "strategy=range"},
    {"The injected bug", bugRules, node::Shown::Open},
    {"Maps and requests", routingRules, node::Shown::Folded},
    {"Moves in detail", changeRules, node::Shown::Folded},
    {"Splits and merges in detail", shapeRules, node::Shown::Folded, "strategy=range"},
    {"Reports and load", reportRules, node::Shown::Folded},
    {"Startup and lost nodes", rescueRules, node::Shown::Folded},
};

constexpr node::MeaningRow meaningRows[] = {
    {"AskMap", "", "{from} asks which node owns which keys."},
    {"NewMap", "", "{from} sends version {message.version} of the map of shards and owners."},
    {"Do", "",
     "{from} considers {to} the owner of shard {message.shard}, and forwards a client's request to "
     "it."},
    {"Done", "", "{from} has served the request from shard {message.shard}, and sends the result."},
    {"Gather", "", "{from} asks {to} for its part of a scan."},
    {"Gathered", "covered", "{from} sends its part of a scan."},
    {"Gathered", "", "The part of the scan on {from} is too large to send."},
    {"Moved", "",
     "{from} does not serve these keys as requested, and reports their last known location."},
    {"Migrate", "", "{from} orders {to} to move shard {message.shard} to {message.to}."},
    {"Copy", "last", "The last chunk of shard {message.shard}: it makes {to} the owner."},
    {"Copy", "!attempt",
     "A probe: {from} checks whether a chunk of shard {message.shard} is still in flight."},
    {"Copy", "",
     "{from} copies a chunk of shard {message.shard} to {to}, which must not serve the shard yet."},
    {"Copied", "!attempt", "{from} has received a probe."},
    {"Copied", "", "{from} has saved a chunk of shard {message.shard}, and is ready for the next."},
    {"Adopted", "", "{from} has taken over shard {message.shard}."},
    {"Handed", "", "{from} reports that the new owner has shard {message.shard}."},
    {"Release", "",
     "The map shows the new owner of shard {message.shard}, so {to} can release the shard."},
    {"Released", "",
     "From a storage node: the node has released shard {message.shard}. From the map service: that "
     "move is cancelled."},
    {"Grant", "", "{from} reassigns shard {message.shard} to {to}, because a node is lost."},
    {"SplitShard", "", "{from} orders {to} to split shard {message.shard} in two."},
    {"MergeShards", "", "{from} orders {to} to merge shards {message.left} and {message.right}."},
    {"Reshaped", "done", "{from} has split or merged as ordered."},
    {"Reshaped", "", "{from} leaves the shard unchanged: the split or merge is refused."},
    {"Report", "", "{from} reports that it is alive, with the size and load of its shards."},
    {"Heard", "parameters.lease",
     "{from} has received the report, which renews the lease of {to}."},
    {"Heard", "", "{from} has received the report from {to}."},
    {"Scan", "", "{from} asks for a range of rows, which may span several nodes."},
    {"Project", "", "{from} asks for columns of one row."},
    {"Add", "", "{from} asks to give a storage node its share of the keys."},
    {"Drain", "", "{from} asks to move all shards off a storage node."},
    {"Lose", "", "{from} declares a storage node permanently lost, with its data."},
    {"Move", "", "{from} asks to move a shard to another node."},
    {"Split", "", "{from} asks to split a shard in two."},
    {"Merge", "", "{from} asks to merge a shard with the next one."},
    {"Rebalance", "", "{from} asks to rebalance the shards."},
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

} // namespace lightcone::protocols::partitioning
