#include "engine/protocols/raft/pictures.h"

namespace lightcone::protocols::raft {

void describeEpisodes(node::Pictures& pictures)
{
    const std::vector<std::string> replication{"AppendEntries", "Appended", "InstallSnapshot",
                                               "SnapshotStored"};
    pictures.waits = {
        {"commit", "{node} waited for a majority to store the entry", replication},
        {"behind", "{node} could not reach {peers} and needed a lagging follower", replication},
        {"confirm", "{node} waited for a majority to confirm its leadership", replication},
        {"majority", "{node} got no response from a majority", replication},
        {"heartbeat",
         "{node} missed the heartbeats of {peers}",
         {"AppendEntries", "InstallSnapshot"}},
        {"candidate",
         "{node} waited for {peers} to become leader",
         {"AppendEntries", "InstallSnapshot"}},
        {"preVotes",
         "{node} waited for a majority of the pre-votes",
         {"RequestPreVote", "PreVote"}},
        {"votes", "{node} waited for a majority of the votes", {"RequestVote", "Vote"}},
        {"executed", "{node} executed the request"},
        {"noLeader", "{node} knew no leader"},
        {"deposed", "{node} stepped down"},
        {"asked", "{node} was asked to campaign"},
        {"start", "{node} had seen no leader since it started"},
        {"election", "{node} waited for an election"},
        {"term", "{node} learned of a higher term"},
        {"noMember", "{node} was not a member"},
        {"learners", "{node} waited for {peers} to catch up", replication},
        {"changing", "{node} was changing the membership"},
        {"successor",
         "{node} waited for {peers} to take over",
         {"AppendEntries", "Appended", "InstallSnapshot", "SnapshotStored", "TimeoutNow"}},
        {"handOver", "{node} was transferring leadership"},
    };
    pictures.episodes = {
        {"divergence"},
        {"members",
         "",
         {{"reply", "MembersChanged"},
          {"title", "The voters are now {voters}"},
          {"many", "The voters changed {count} times"}}},
        {"snapshot",
         "",
         {{"message", "InstallSnapshot done"},
          {"is", "catchUp"},
          {"title", "{node} received a snapshot up to entry {lastIndex}"},
          {"many", "{node} received snapshots"}}},
    };
    pictures.stalls = {
        {"noMajority",
         "spares=0",
         {{"lacks", "quorum"},
          {"label", "no majority"},
          {"title", "No majority for {duration}"},
          {"rule", "Raft needs {quorum} of {voters} nodes"}}},
        // Spares can join, so the number of voters is not fixed.
        {"noMajority",
         "spares!=0",
         {{"lacks", "quorum"},
          {"label", "no majority"},
          {"title", "No majority for {duration}"},
          {"rule", "Raft needs a majority of its voters"}}},
        {"election",
         "",
         {{"lacks", "leader"},
          {"label", "election"},
          {"title", "No working leader for {duration}"},
          {"rule", "Every request needs a leader"}}},
        {"leaderUnknown",
         "",
         {{"wait", "noLeader|deposed|heartbeat"},
          {"label", "out of contact"},
          {"title", "{node} had no contact with a leader for {duration}"},
          {"rule", "A node can only redirect its clients to a leader"}}},
        {"majorityWait",
         "",
         {{"wait", "commit|confirm|behind|majority"},
          {"label", "waits for a majority"},
          {"title", "{node} waited for a majority for {duration}"},
          {"rule", "The leader responds only after a majority has replied"}}},
    };
}

} // namespace lightcone::protocols::raft
