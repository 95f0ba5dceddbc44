#include "engine/protocols/raft/pictures.h"

namespace lightcone::protocols::raft {

void describeData(node::Pictures& pictures)
{
    using node::Voice;
    pictures.boards = {{"logs",
                        "",
                        {{"next", "nextIndex"},
                         {"match", "matchIndex"},
                         {"handedToDisk", "written"},
                         {"write", "Append"},
                         {"writeIndex", "index"},
                         {"writeEntries", "entries"}}},
                       {"replicas",
                        "",
                        {{"store", "store"},
                         {"write", "Append"},
                         {"writeIndex", "index"},
                         {"writeEntries", "entries"}}}};
    pictures.messages = {
        {"RequestPreVote", "", "PreVote"},
        {"PreVote", "granted", "would vote", Voice::Consent},
        {"PreVote", "", "", Voice::Refusal},
        {"RequestVote", "lastLogIndex",
         "RequestVote, log ends at {lastLogIndex} in term {lastLogTerm}"},
        {"RequestVote", "", "RequestVote, term {term}"},
        {"Vote", "granted", "yes", Voice::Consent},
        {"Vote", "", "", Voice::Refusal},
        {"AppendEntries", "entries", "AppendEntries {entries}"},
        {"AppendEntries", "", "heartbeat", Voice::Routine},
        {"Appended", "success", "ok, up to {index}", Voice::Consent},
        {"Appended", "", "", Voice::Refusal},
        {"InstallSnapshot", "done", "snapshot, last chunk"},
        {"InstallSnapshot", "", "snapshot, up to {lastIndex}"},
        {"SnapshotStored", "done", "installed", Voice::Consent},
        {"SnapshotStored", "", "next chunk"},
        {"TimeoutNow", "", "take over"},
        {"Replicate", "", "flush", Voice::Routine},
        {"Result", "outcome=found", "value {value}", Voice::Consent},
        {"Configuration", "oldVoters", "voters {oldVoters.size}→{voters.size}"},
        {"Configuration", "learners", "learner {learners}"},
        {"Configuration", "", "voters {voters.size}"},
        {"AddServer", "", "add {server}"},
        {"RemoveServer", "", "remove {server}"},
        {"ChangeMembers", "", "new members: {voters}"},
        {"TransferLeadership", "", "transfer to {to}"},
        {"Campaign", "", "campaign"},
        {"MembersChanged", "", "members changed", Voice::Consent},
        {"LeadershipTransferred", "", "{leader} leads", Voice::Consent},
        {"CampaignBegun", "", "campaigning"},
    };
}

} // namespace lightcone::protocols::raft
