#include "engine/protocols/replication/pictures.h"

namespace lightcone::protocols::replication {

void describeEpisodes(node::Pictures& pictures)
{
    const std::vector<std::string> shipping{"Ship", "Ack", "Missing", "Piece"};
    pictures.waits = {
        {"copies", "{node} waited for {peers} to store a write", shipping},
        {"backups", "{node} waited for enough backups to store a write", shipping},
        {"successor", "{node} waited for its successor {peers}", shipping},
        {"predecessor", "{node} waited for its predecessor {peers}", {"Ship"}},
        {"follower", "{node} waited too long for a response from {peers}", shipping},
        {"tail",
         "{node} asked the tail {peers} which writes are committed",
         {"AskTail", "TailSays"}},
        {"tooOld", "{node} could not tell whether its copy was fresh", shipping},
        {"session",
         "{node} was missing a write that the client had seen",
         {"Ship", "Missing", "Piece"}},
        {"fenced", "{node} was not allowed to serve"},
        {"lease", "{node} needed a lease from the monitor", {"Alive", "Lease"}},
        {"noLease", "{node} received no lease in time", {"Alive", "Lease"}},
        {"takingOver", "{node} was still taking over"},
        {"admission", "{node} waited to be admitted to the view", {"Alive"}},
        {"viewChanged", "the view changed before {node} could respond"},
        {"executed", "{node} executed the request"},
        {"spread", "{node} sent its value to the replicas"},
        {"unanswered", "{node} did not respond to the request"},
        {"reports", "the monitor received no report from {peers} in time", {"Alive"}},
        {"service", "the monitor saw that {peers} did not serve", {"Lease"}},
        {"withheld", "the monitor withheld a lease"},
        {"seal", "the monitor found no new primary among {peers}", {"Seal", "Sealed"}},
        {"readQuorum", "{node} waited for {peers} to complete a read quorum", {"Fetch", "Fetched"}},
        {"writeQuorum",
         "{node} waited for {peers} to complete a write quorum",
         {"StoreVersions", "Stored"}},
        {"keepers",
         "{node} received no response from {peers} in time",
         {"Fetch", "Fetched", "StoreVersions", "Stored"}},
        {"caughtUp", "{peers} had caught up"},
    };
    pictures.episodes = {
        {"divergence"},
        {"view",
         "",
         {{"write", "TakeView member=monitor and view.epoch!=1"},
          {"is", "adaptation"},
          {"subject", "view view.epoch"},
          {"title", "The monitor chose a new view: {view.members}"},
          {"many", "The monitor changed the view {count} times"}}},
        {"hints",
         "strategy=quorum",
         {{"state", "hints"},
          {"subject", "hints"},
          {"band", "keeps hints"},
          {"title", "{node} kept hints for replicas that did not respond"}}},
        {"tooFewLeft", "", {{"needs", "1"}, {"among", "member!=monitor"}}},
        {"tooFewLeft", "strategy!=quorum", {{"needs", "1"}, {"among", "member=monitor"}}},
        {"tooFewLeft",
         "strategy=primaryBackup and acknowledge=semiSync and !fallBack",
         {{"needs", "k+1"}, {"among", "member!=monitor"}}},
        {"tooFewLeft", "strategy=quorum", {{"needs", "w"}}},
        {"tooFewLeft", "strategy=quorum", {{"needs", "r"}}},
    };
}

} // namespace lightcone::protocols::replication
