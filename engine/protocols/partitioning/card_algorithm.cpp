#include "engine/node/algorithm_rows.h"
#include "engine/protocols/partitioning/pictures.h"

namespace lightcone::protocols::partitioning {
namespace {

constexpr node::RuleRow routerRules[] = {
    {"routes", "A request for a key: ask its owner, naming the shard's version.",
     "The owner can then tell whether the router's map is out of date.", "Chang et al. 2006, §5.1",
     "{node} sends a request to {1}. By its map, the key is in shard {2}, which that node owns in "
     "version {3}.",
     "", "noVersionCheck"},
    {"scatters", "A request for many keys: ask every owner for its part.",
     "No node has them all, so the slowest sets the pace.", "Common practice",
     "{node} asks the owners for their parts of a scan. Nodes asked: {1}."},
    {"answersClient", "The result is complete: answer the client.",
     "Clients need not know where keys are.", "Common practice",
     "{node} answers its client. With the answer of {from}, the result is complete."},
    {"followsHint", "Turned away with a newer place: correct the map, and ask there.",
     "Routers need not be told of every change.", "Common practice",
     "{node} corrects its map. {from} knows a newer place of these keys."},
    {"triesAgain", "No result comes in time: fetch the map, and ask again.",
     "A message may be lost, or the keys may have a new owner.", "Chang et al. 2006, §5.1",
     "{node} tries a request again, and asks for the map. Try {1} has brought no result in time."},
};

constexpr node::RuleRow storeRules[] = {
    {"reads", "A read of its own shard, in the right version: answer.",
     "Each key has one owner, which has seen all its writes.", "Chang et al. 2006, §5.3",
     "{node} answers a read from shard {1}. It owns that shard in version {2}, as the sender "
     "expects."},
    {"writes", "A write to its own shard: save it, and then answer.", "No other node has a copy.",
     "Chang et al. 2006, §5.3",
     "{node} executes a write in shard {1}. It answers once that is on its disk."},
    {"turnsAway", "The keys are no longer its own: refuse, and name the new owner.",
     "Its old copy lacks the newer writes.", "Common practice",
     "{node} turns a request away. It has given these keys to {1}.", "", "noVersionCheck"},
    {"refusesWithoutLease", "Its lease has run out: serve nothing.",
     "The map service may have given its shards to others.", "Chang et al. 2006, §5.2",
     "{node} turns a request away. It has no lease: the map service has answered none of its "
     "recent reports.",
     "lease"},
};

constexpr node::RuleRow mapRules[] = {
    {"fillsNode", "A node joins: move only the shards that it gets.",
     "All other keys stay where they are.", "Karger et al. 1997, §4.1",
     "{node} lets {1} join. It plans to move {2} of {3} shards.", "strategy!=modulo"},
    {"emptiesNode", "A node leaves: find new owners only for its shards.",
     "All other keys stay where they are.", "Karger et al. 1997, §4.1",
     "{node} lets {1} leave. It plans new owners for {2} of {3} shards.", "strategy!=modulo"},
    {"reshuffles", "A node joins or leaves: place all shards anew, and promise no less.",
     "With another divisor, most hashes have another remainder.", "Karger et al. 1997",
     "{node} places all shards anew as {1} joins or leaves. That moves {2} of {3} shards.",
     "strategy=modulo", "moduloSoldAsCheap"},
    {"ordersMove", "A move is planned, and few are under way: number it, and order it.",
     "The number tells this move from all earlier ones.", "Lightcone's addition",
     "{node} orders {2} to move shard {1} to {3}. That move was planned, and there is room for it "
     "now."},
    {"publishesOwner", "The new owner has the shard: put that on the map.",
     "The map never sends routers to a node before the data is there.", "Corbett et al. 2012, §2.2",
     "{node} enters {2} as the owner of shard {1}. {from} has reported the takeover, and the map "
     "now has version {3}."},
};

constexpr node::RuleRow moveRules[] = {
    {"beginsCopy", "Ordered to move it: copy it in pieces, and go on serving.",
     "Clients do not wait for the copy.", "Corbett et al. 2012, §2.2",
     "{node} begins to copy shard {message.shard} to {message.to}. It serves the shard meanwhile. "
     "Keys to copy: {1}."},
    {"keepsPiece", "A piece arrives: save it, confirm, and do not serve it yet.",
     "The old owner still takes writes.", "Common practice",
     "{node} confirms a piece of shard {message.shard} to {from}. It does not own the shard yet."},
    {"sendsNextPiece", "A piece is confirmed: send the next, then keys written meanwhile.",
     "The copy must catch up with the writes.", "Common practice",
     "{node} sends the next piece of shard {message.shard}. {from} has saved the one before."},
    {"freezes", "Little is left: stop serving for good, and send the rest.",
     "Two nodes must never serve one shard at the same time.", "Corbett et al. 2012, §2.2",
     "{node} stops serving shard {1}. It sends the rest, with which {2} becomes the owner.", "",
     "oldOwnerServes"},
    {"forwards", "A request for a shard that it is handing over: pass it on.",
     "The new owner may have taken writes already.", "Lightcone's addition",
     "{node} passes a request on to {2}. It is handing shard {1} over to that node.", "",
     "oldOwnerServes"},
    {"adopts", "The last piece arrives: own the shard, and say so.",
     "Only now does it have every write.", "Common practice",
     "{node} owns shard {message.shard} from now on. The last piece has come from {from}."},
    {"retires", "The new owner has it: end the move, and remember where it went.",
     "Routers with an old map will still ask here.", "Lightcone's addition",
     "{node} is done with shard {1}. It has heard that {2} owns it now."},
};

constexpr node::RuleRow routingRules[] = {
    {"redirects", "A request reaches the wrong kind of node: name the right one.",
     "Routers take requests for data, and the map service those of operators.", "Common practice",
     "{node} sends {from} on to {1}. It does not take such requests itself."},
    {"refusesQuery", "Unknown columns, an empty range, or too large a result: refuse.",
     "No retry could succeed.", "Lightcone's addition",
     "{node} refuses a request. It names no stored column or range, or its result is too large."},
    {"waitsForMap", "It knows no owner that serves the keys: wait, and ask for the map.",
     "Asking the same node at once would bring the same answer.", "Chang et al. 2006, §5.1",
     "{node} lets a request wait, and asks for the map. It knows no owner that serves these keys "
     "now."},
    {"sendsMap", "Asked for the map: send it.",
     "With their own copies, routers work even without the map service.", "Chang et al. 2006, §5.1",
     "{node} sends version {1} of the map to {from}. That node had version {message.version}."},
    {"takesMap", "A map arrives: take what is newer, and send waiting requests.",
     "A late map must not undo what it has learned since.", "Chang et al. 2006, §5.1",
     "{node} takes over what is new in version {message.version} of the map."},
    {"keepsMap", "A map or a hint has no newer version: keep the known owners.",
     "A late message must not lead back to an old owner.", "Lightcone's addition",
     "{node} keeps the owners on its map. {from} has told it of no newer version."},
    {"keepsPart", "A part of a scan arrives, and others are missing: wait.",
     "A partial result would look like missing keys.", "Common practice",
     "{node} keeps the part of {from}. Other parts of the scan are still missing."},
    {"givesUp", "Many tries bring no result: drop the request without an answer.",
     "It cannot say whether a write has happened.", "Lightcone's addition",
     "{node} stops trying request {2}#{3}. Its own {1} tries have brought no result."},
    {"refusesOtherVersion", "It does not have the shard in the sender's version: refuse.",
     "One of the two has not heard of a change yet.", "Common practice",
     "{node} turns a request away. It does not own these keys in the version that the sender "
     "names.",
     "", "noVersionCheck"},
    {"repeatsResult", "An executed request comes again: only repeat the answer.",
     "A retry must not take effect a second time.", "Ongaro 2014, §6.3",
     "{node} answers a request without executing it. It has had this one, or a newer one of that "
     "client."},
};

constexpr node::RuleRow changeRules[] = {
    {"plansMoves", "An operator asks for moves: save the plan, and answer.",
     "The moves follow a few at a time, even after a crash.", "Lightcone's addition",
     "{node} saves the plan of {from}. Shards to move: {1}."},
    {"refusesNode", "The named node cannot join, leave or take shards: refuse.",
     "Every shard needs exactly one owner that takes part.", "Lightcone's addition",
     "{node} refuses the order of {from}. The state of {1} on the map does not allow it."},
    {"refusesLoss", "Told that a node is lost, without leases: refuse.",
     "Nothing would stop that node from serving.", "Lightcone's addition",
     "{node} refuses to give up {1}. Without leases, that node may still serve its shards.",
     "!lease"},
    {"refusesShard", "The named shard is unknown, busy, or cannot change that way: refuse.",
     "Shards must cover all keys, without overlap.", "Lightcone's addition",
     "{node} refuses the order of {from}. Shard {message.shard} does not exist, or cannot change "
     "that way now."},
    {"repeatsOrder", "A change is still open: repeat its order.",
     "The order or its answer may be lost, or the node has restarted.", "Common practice",
     "{node} repeats its order for shard {1}. Change {2} is not finished yet."},
    {"repeatsPiece", "A piece is not confirmed: send it again.",
     "The piece or its answer may be lost.", "Common practice",
     "{node} sends a piece of shard {1} again. No confirmation has come for {parameters.retry}."},
    {"reportsChange", "Asked about a change that has ended here: say how it ended.",
     "The sender repeats itself until it knows.", "Lightcone's addition",
     "{node} tells {from} that change {message.number} has ended here. Nothing is left for it to "
     "do."},
    {"holdsRequest", "A request overtakes the shard's last piece: hold it.",
     "The copy may still lack writes.", "Lightcone's addition",
     "{node} holds a request for shard {1}. The last piece has not come from {2} yet."},
    {"endsMove", "The old owner has let go: close the change.",
     "That makes room for the next move.", "Lightcone's addition",
     "{node} closes the move of shard {message.shard}. {from} has let go of it."},
    {"discardsCopy", "A shard has been gone for a while: delete the old copy.",
     "It only takes up space.", "Common practice",
     "{node} deletes its old copy of shard {1}. It has kept it for {parameters.retention}."},
    {"cancelsMove", "A move is called off before the handover: keep the shard.",
     "Only the owner knows that the target cannot be serving yet.", "Lightcone's addition",
     "{node} keeps shard {message.shard}. {from} has called the move off, and the handover has not "
     "begun.",
     "cancelsMoves"},
    {"endsCancelled", "The owner has kept the shard: close the change, and tell the target.",
     "The shard is then free for another plan.", "Lightcone's addition",
     "{node} closes the cancelled move of shard {1} to {2}. {from} has kept the shard.",
     "cancelsMoves"},
    {"discardsPieces", "The map no longer shows a move to it: delete the pieces.",
     "It will never get the rest.", "Lightcone's addition",
     "{node} deletes its pieces of shard {1}. By the map, that move is cancelled.", "cancelsMoves"},
};

constexpr node::RuleRow shapeRules[] = {
    {"splitsLarge", "A shard is too large or too busy: order a split.",
     "Its halves can go to different nodes.", "Lightcone's addition",
     "{node} orders a split of shard {1}. With {2} keys and {3} requests a second, it is over a "
     "limit.",
     "splitKeys or splitLoad"},
    {"mergesSmall", "Two neighbours are small and quiet: plan a merge.",
     "Fewer shards keep the map small.", "Chang et al. 2006, §5.2",
     "{node} plans to merge shards {1} and {2}. Keys in both together: {3}.", "mergeKeys"},
    {"ordersSplit", "An operator asks for a split: order it.",
     "Its halves can go to different nodes.", "Lightcone's addition",
     "{node} orders {1} to split shard {message.shard}. {from} has asked for that."},
    {"plansMerge", "An operator asks for a merge: bring both shards to one node first.",
     "The merge is then one write on one disk.", "Lightcone's addition",
     "{node} plans to merge shard {message.shard} with the next one. {from} has asked for that."},
    {"splits", "Ordered to split: cut between two rows, and raise the version.",
     "No data moves, and routers with the old map are turned away.", "Chang et al. 2006, §5.2",
     "{node} splits shard {message.shard}. Its right part becomes shard {message.into}."},
    {"merges", "Ordered to merge two of its neighbouring shards: join them.",
     "Fewer shards keep the map small.", "Chang et al. 2006, §5.2",
     "{node} merges shard {message.right} into shard {message.left}. It owns both."},
    {"keepsShape", "There is no place to cut, or no such neighbour: refuse for good.",
     "A late copy of the order must get the same answer.", "Lightcone's addition",
     "{node} leaves shard {1} as it is. It finds no row to cut at, or no neighbour to join."},
    {"publishesShape", "The owner answers a split or a merge: put the result on the map.",
     "Only the owner knows whether and where it happened.", "Chang et al. 2006, §5.2",
     "{node} closes the change of shard {1}, as {from} reports it. Shards on the map now: {2}."},
};

constexpr node::RuleRow reportRules[] = {
    {"reports", "A report is due: send each shard's size and load.",
     "The map service sees no requests for data itself.", "Common practice",
     "{node} reports to the map service, as it does every {parameters.report}. Shards that it "
     "owns: {1}."},
    {"hearsReport", "A report arrives: note the load, and answer.",
     "Plans need to know who is there, and how busy.", "Common practice",
     "{node} notes that {from} is there, and how busy its shards are."},
    {"notesVersion", "A report is answered: note the map's version.",
     "That shows how recently the node was in touch.", "Lightcone's addition",
     "{node} hears that its report has arrived. The map has version {message.version}."},
    {"renewsLease", "A recent report is answered: serve for one lease from its sending.",
     "So the lease ends here before it ends for the map service.", "Common practice",
     "{node} renews its lease. It may serve for {parameters.lease} from when it sent this report.",
     "lease"},
    {"balances", "One node is far busier than the mean: plan moves that even it out.",
     "The busiest node limits the whole store.", "Chang et al. 2006, §5",
     "{node} plans to even out the load. One node gets far more requests than the mean. Shards to "
     "move: {1}.",
     "balance"},
};

constexpr node::RuleRow rescueRules[] = {
    {"startsRouter", "A router starts: ask for the map.", "It keeps nothing on disk.",
     "Chang et al. 2006, §5.1", "{node} starts without a map, and asks for one."},
    {"startsMap", "The map service starts: read the map, and go on with open changes.",
     "A crash must not leave a shard between two owners.", "Chang et al. 2006, §5.2",
     "{node} starts with version {1} of the map. Open changes: {2}."},
    {"startsStore", "A storage node starts: read its shards, and repeat open handovers.",
     "A shard that it had stopped serving may have a new owner.", "Chang et al. 2006, §5.3",
     "{node} starts with the shards that are assigned to it."},
    {"avoidsSilent", "A shard must leave, and its target is silent: choose another.",
     "One dead node shall not keep another from leaving.", "Lightcone's addition",
     "{node} plans shard {1} for {3} instead. {2} has stopped reporting.", "silentAfter"},
    {"grantsLost", "A node is declared lost, and its lease is over: give its shards away.",
     "Only now is it certain that the node has stopped serving.", "Chang et al. 2006, §5.2",
     "{node} gives shard {1} to {3}. {2} is declared lost, and its lease is over.", "lease"},
    {"closesLost", "A change waits for a lost node: close it.", "That node will never answer.",
     "Lightcone's addition",
     "{node} closes the change of shard {1}. It waited for {2}, which is declared lost.", "lease"},
    {"takesOver", "Given a lost node's shard: serve it with what is here.",
     "The keys can be used again, although their values may be gone.", "Lightcone's addition",
     "{node} takes over shard {message.shard} after the loss of a node. Keys that it has of it: "
     "{1}.",
     "lease"},
};

constexpr node::GroupRow ruleGroups[] = {
    {"As a router", routerRules, node::Shown::Open},
    {"As a storage node", storeRules, node::Shown::Open},
    {"As the map service", mapRules, node::Shown::Open},
    {"When a shard moves", moveRules, node::Shown::Open},
    {"Maps and requests", routingRules, node::Shown::Folded},
    {"Moves in detail", changeRules, node::Shown::Folded},
    {"Splits and merges", shapeRules, node::Shown::Folded, "strategy=range"},
    {"Reports and load", reportRules, node::Shown::Folded},
    {"Starts and lost nodes", rescueRules, node::Shown::Folded},
};

constexpr node::MeaningRow meaningRows[] = {
    {"AskMap", "", "{from} asks which node owns which keys."},
    {"NewMap", "", "{from} sends version {message.version} of the map of shards and owners."},
    {"Do", "",
     "{from} takes {to} for the owner of shard {message.shard}, and passes it a client's request."},
    {"Done", "", "{from} has served the request from shard {message.shard}, and sends the result."},
    {"Gather", "", "{from} asks {to} for its part of a scan."},
    {"Gathered", "covered", "{from} sends its part of a scan."},
    {"Gathered", "", "The part of {from} is too large to send."},
    {"Moved", "",
     "{from} does not serve these keys as asked, and says what it knows of their place."},
    {"Migrate", "", "{from} orders {to} to move shard {message.shard} to {message.to}."},
    {"Copy", "last", "The last piece of shard {message.shard}: with it, {to} becomes the owner."},
    {"Copy", "",
     "{from} copies a piece of shard {message.shard} to {to}, which may not serve it yet."},
    {"Copied", "", "{from} has saved a piece of shard {message.shard}, and is ready for the next."},
    {"Adopted", "", "{from} has taken over shard {message.shard}."},
    {"Handed", "", "{from} reports that the new owner has shard {message.shard}."},
    {"Release", "",
     "The map shows the new owner of shard {message.shard}, so {to} can let go of it."},
    {"Released", "",
     "From a storage node: it has let go of shard {message.shard}. From the map service: that move "
     "is called off."},
    {"Grant", "", "{from} gives shard {message.shard} to {to}, because a node is lost."},
    {"SplitShard", "", "{from} orders {to} to cut shard {message.shard} in two."},
    {"MergeShards", "", "{from} orders {to} to join shards {message.left} and {message.right}."},
    {"Reshaped", "done", "{from} has split or merged as ordered."},
    {"Reshaped", "", "{from} leaves the shard as it was: this change does not happen."},
    {"Report", "", "{from} shows that it is there, and tells the size and load of its shards."},
    {"Heard", "parameters.lease", "{from} has got the report, which renews the lease of {to}."},
    {"Heard", "", "{from} has got the report of {to}."},
    {"Scan", "", "{from} asks for a range of rows, which may lie on several nodes."},
    {"Project", "", "{from} asks for columns of one row."},
    {"Add", "", "{from} asks to give a storage node its share of the keys."},
    {"Drain", "", "{from} asks to move all shards off a storage node."},
    {"Lose", "", "{from} declares a storage node gone for good, with its data."},
    {"Move", "", "{from} asks to move a shard to another node."},
    {"Split", "", "{from} asks to cut a shard in two."},
    {"Merge", "", "{from} asks to join a shard with the next one."},
    {"Rebalance", "", "{from} asks to spread the shards anew."},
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
