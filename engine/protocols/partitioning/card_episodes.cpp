#include "engine/protocols/partitioning/pictures.h"

namespace lightcone::protocols::partitioning {

void describeEpisodes(node::Pictures& pictures)
{
    pictures.waits = {
        {"map", "{node} waited for a copy of the map", {"AskMap", "NewMap"}},
        {"owner", "{node} waited for a key on {peers}", {"Do", "Done", "Moved"}},
        {"parts", "{node} waited for the rows on {peers}", {"Gather", "Gathered", "Moved"}},
        {"executed", "{node} executed the request"},
        {"overtaken", "{node} dropped the request in favour of a newer write from that client"},
        {"again", "{node} was refused and waited to retry"},
        {"forwarded", "{node} forwarded requests to the new owner {peers}", {"Do"}},
        {"handover", "{node} waited for {peers} to hand over a shard", {"Copy", "Copied"}},
        {"lease", "{node} received no lease from {peers}", {"Report", "Heard"}},
        {"newLease", "{node} had no lease yet"},
        {"ordered", "an operator had requested a map change"},
        {"lost", "an operator had declared a node lost"},
    };
    pictures.episodes = {
        {"move",
         "",
         {{"write", "Retire"},
          {"subject", "change number"},
          {"title", "Shard {shard} moved from {node} to {to}"},
          {"many", "{count} shards moved away from {node}"}}},
        {"takeOver",
         "",
         {{"write", "TakeOver"},
          {"subject", "change grant.number"},
          {"tone", "bad"},
          {"title", "{node} took over shard {grant.shard} without its data"},
          {"many", "{node} took over {count} shards without their data"}}},
        {"split",
         "",
         {{"write", "CutShard at"},
          {"subject", "change number"},
          {"title", "Shard {shard} was split on {node}"},
          {"many", "{count} shards were split"}}},
        {"merge",
         "",
         {{"write", "JoinShards done"},
          {"subject", "change number"},
          {"title", "Shards {left} and {right} were merged"},
          {"many", "{count} pairs of shards were merged"}}},
        {"tooFewLeft", "", {{"needs", "1"}, {"among", "member=router"}}},
        {"tooFewLeft", "", {{"needs", "1"}, {"among", "member=storage"}}},
    };
}

} // namespace lightcone::protocols::partitioning
