#include "engine/protocols/replication/pictures.h"

namespace lightcone::protocols::replication {
namespace {

/// Adds the rows from which real nodes tell that too few replicas are left to acknowledge a write.
/// The conditions spell out minCopiesOf().
void describeMinCopies(node::Pictures& pictures)
{
    const auto add = [&](const std::string& when, const std::string& copies) {
        pictures.episodes.push_back(
            {"tooFewLeft", when, {{"needs", copies}, {"among", "member!=monitor"}}});
        pictures.episodes.push_back(
            {"tooFewCopies",
             when,
             {{"each", "members"},
              {"fewer", copies},
              {"among", "member=monitor"},
              {"alarm",
               "writes wait, because the view has fewer replicas than a write needs copies"}}});
    };
    add("strategy=primaryBackup and acknowledge=semiSync and !fallBack", "k+1");
    for (const std::string mode :
         {"strategy=primaryBackup and acknowledge=sync", "strategy=chain"}) {
        add(mode + " and minCopies=0 and nodes!=1|2", "2");
        add(mode + " and minCopies!=0|1", "minCopies");
    }
}

void describeWaits(node::Pictures& pictures)
{
    const std::vector<std::string> shipping{"Ship", "Ack", "Missing", "Piece"};
    pictures.waits = {
        {"copies", "{node} waited for {peers} to store a write", shipping},
        {"backups", "{node} waited for enough backups to store a write", shipping},
        {"minCopies", "{node} waited for another replica to store a write", shipping},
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
}

void describeStalls(node::Pictures& pictures)
{
    pictures.stalls = {
        {"leaseExpired",
         "strategy!=quorum",
         {{"wait", "lease|noLease|fenced"},
          {"endedBy", "view"},
          {"label", "no lease"},
          {"title", "{node} had no lease for {duration}"},
          {"rule", "A node serves only with a lease from the monitor"}}},
        {"failover",
         "strategy=primaryBackup",
         {{"lacks", "leader"},
          {"endedBy", "view"},
          {"label", "no primary"},
          {"title", "No primary for {duration}"},
          {"rule", "Every write needs the primary"}}},
        {"failover",
         "strategy=chain",
         {{"lacks", "leader"},
          {"endedBy", "view"},
          {"label", "no head"},
          {"title", "The chain had no head for {duration}"},
          {"rule", "Every write enters at the head"}}},
        {"backupWait",
         "strategy=primaryBackup",
         {{"wait", "copies"},
          {"endedBy", "view"},
          {"label", "waits for a backup"},
          {"title", "Writes waited for {peers} for {duration}"},
          {"rule", "The primary acknowledges a write only after its backups have stored it"}}},
        {"tooFewBackups",
         "strategy=primaryBackup",
         {{"wait", "backups"},
          {"endedBy", "view"},
          {"label", "waits for a backup"},
          {"title", "Writes waited for a backup for {duration}"},
          {"rule", "The primary acknowledges a write only after enough backups have stored it"}}},
        {"tooFewCopies",
         "strategy!=quorum",
         {{"wait", "minCopies"},
          {"endedBy", "view"},
          {"label", "waits for a replica"},
          {"title", "Writes waited for another replica for {duration}"},
          {"rule", "A write is acknowledged only when enough replicas have stored it"}}},
        {"brokenChain",
         "strategy=chain",
         {{"wait", "successor|predecessor|tail|copies"},
          {"endedBy", "view"},
          {"label", "chain interrupted"},
          {"title", "Writes waited in the chain for {duration}"},
          {"rule", "A write must pass through every node of the chain"}}},
        {"noWriteQuorum",
         "strategy=quorum",
         {{"wait", "writeQuorum"},
          {"label", "waits for a write quorum"},
          {"title", "Writes waited for a quorum for {duration}"},
          {"rule", "A write needs replies from W replicas"}}},
        {"noReadQuorum",
         "strategy=quorum",
         {{"wait", "readQuorum"},
          {"label", "waits for a read quorum"},
          {"title", "Requests waited for a read quorum for {duration}"},
          {"rule", "A read needs replies from R replicas"}}},
    };
}

} // namespace

void describeEpisodes(node::Pictures& pictures)
{
    describeWaits(pictures);
    describeStalls(pictures);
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
        {"tooFewLeft", "strategy=quorum", {{"needs", "w"}}},
        {"tooFewLeft", "strategy=quorum", {{"needs", "r"}}},
    };
    describeMinCopies(pictures);
}

} // namespace lightcone::protocols::replication
