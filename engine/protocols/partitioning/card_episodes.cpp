#include "engine/protocols/partitioning/pictures.h"

namespace lightcone::protocols::partitioning {

void describeEpisodes(node::Pictures& pictures)
{
    pictures.episodes = {
        {"move",
         "",
         {{"write", "Retire"},
          {"title", "Shard {shard} moved from {node} to {to}"},
          {"many", "{count} shards moved away from {node}"}}},
        {"takeOver",
         "",
         {{"write", "TakeOver"},
          {"tone", "bad"},
          {"title", "{node} took over shard {grant.shard} without its data"},
          {"many", "{node} took over {count} shards without their data"}}},
        {"split",
         "",
         {{"write", "CutShard at"},
          {"title", "Shard {shard} was split on {node}"},
          {"many", "{count} shards were split"}}},
        {"merge",
         "",
         {{"write", "JoinShards done"},
          {"title", "Shards {left} and {right} were merged"},
          {"many", "{count} pairs of shards were merged"}}},
    };
}

} // namespace lightcone::protocols::partitioning
