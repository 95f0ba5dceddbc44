#include "engine/protocols/paxos/pictures.h"

namespace lightcone::protocols::paxos {

void describeEpisodes(node::Pictures& pictures)
{
    pictures.waits = {
        {"accept",
         "{node} waited for a quorum to accept the proposal",
         {"Accept", "Accepted", "Nack"}},
        {"order", "{node} had to execute an earlier slot first"},
        {"window", "{node} had too many open slots"},
        {"quorum",
         "{node} got no response from a quorum",
         {"Heartbeat", "Alive", "Accept", "Accepted", "Nack"}},
        {"heartbeat", "{node} missed the heartbeats of {peers}", {"Heartbeat", "Accept"}},
        {"candidate", "{node} waited for {peers} to become leader", {"Heartbeat", "Accept"}},
        {"preVotes", "{node} waited for a quorum of pre-votes", {"Prepare", "Nack"}},
        {"promises", "{node} waited for the promises of a quorum", {"Prepare", "Promise", "Nack"}},
        {"executed", "{node} executed the request"},
        {"noLeader", "{node} knew no leader"},
        {"deposed", "{node} stepped down"},
        {"asked", "{node} was asked to campaign"},
        {"start", "{node} had seen no leader since it started"},
        {"election", "{node} waited for an election", {"Prepare", "Heartbeat", "Accept"}},
        {"ballot", "{node} learned of a higher ballot"},
        {"behind", "{node} was too far behind to lead"},
        {"outbid", "{node} was preempted, and backed off before its next ballot"},
        {"noProposer", "{node} was not a proposer"},
    };
    pictures.episodes = {
        {"duel",
         "mode=single",
         {{"message", "Nack"},
          {"times", "4"},
          {"title", "A ballot of {node} was rejected"},
          {"many", "{node} preempted each other: {count} rejections in {duration}"}}},
        {"snapshot",
         "",
         {{"message", "SnapshotPiece done"},
          {"is", "catchUp"},
          {"title", "{node} received a snapshot up to slot {last}"},
          {"many", "{node} received snapshots"}}},
        {"tooFewLeft", "quorums=counted", {{"needs", "1"}, {"among", "member!=acceptor|learner"}}},
        {"tooFewLeft",
         "quorums=counted and q1=0 and q2=0",
         {{"needs", "majority"}, {"among", "member!=proposer|learner"}}},
        {"tooFewLeft",
         "quorums=counted and q2!=0",
         {{"needs", "q2"}, {"among", "member!=proposer|learner"}}},
        {"tooFewLeft",
         "quorums=counted and q1!=0 and mode=single",
         {{"needs", "q1"}, {"among", "member!=proposer|learner"}}},
        {"tooFewLeft",
         "quorums=counted and q1!=0 and q2=0",
         {{"needs", "all+1-q1"}, {"among", "member!=proposer|learner"}}},
        {"tooFewLeft",
         "quorums=counted and q1=0 and q2!=0 and mode=single",
         {{"needs", "all+1-q2"}, {"among", "member!=proposer|learner"}}},
    };
}

} // namespace lightcone::protocols::paxos
