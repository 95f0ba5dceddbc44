#include "engine/protocols/replication/pictures.h"

#include <algorithm>
#include <iterator>

namespace lightcone::protocols::replication {
namespace {

using node::Voice;

std::vector<node::WordsCard> shippingMilestones()
{
    return {
        {"commitsWithAll", "", "commits {committed}", Voice::Consent},
        {"commitsWithAll", "", "commits write {1}", Voice::Consent},
        {"commitsWithSome", "", "commits {committed}", Voice::Consent},
        {"commitsWithSome", "", "commits write {1}", Voice::Consent},
        {"commitsAlone", "", "commits {committed}", Voice::Consent},
        {"commitsAlone", "", "commits write {1}", Voice::Consent},
        {"commitsAtTail", "", "commits {committed}", Voice::Consent},
        {"commitsAtTail", "", "commits write {1}", Voice::Consent},
        {"answersRead", "", "{?sent.outcome=found}returns {message.key}={sent.value}"},
        {"answersRead", "", "{?sent.outcome=notFound}finds no value"},
        {"answersRead", "", "serves the read"},
        {"readsAtBackup", "", "{?sent.outcome=found}returns {message.key}={sent.value}"},
        {"readsAtBackup", "", "{?sent.outcome=notFound}finds no value"},
        {"readsAtBackup", "", "serves the read"},
        {"readsClean", "", "{?sent.outcome=found}returns {message.key}={sent.value}"},
        {"readsClean", "", "{?sent.outcome=notFound}finds no value"},
        {"readsClean", "", "serves the read"},
        {"readsAsTailSays", "", "{?sent.outcome=found}returns {sent.value}"},
        {"readsAsTailSays", "", "{?sent.outcome=notFound}finds no value"},
        {"readsAsTailSays", "", "serves the read"},
        {"executesCommitted", "", "executes {committed}"},
        {"asksTail", "", "asks the tail"},
        {"stopsServing", "", "stops serving", Voice::Refusal},
        {"removesMember", "", "view {2}: without {1}"},
        {"removesUnfenced", "", "view {2}: without {1}"},
        {"replacesHead", "", "view {3}: head {2}"},
        {"replacesTail", "", "view {3}: tail {2}"},
        {"beginsFailover", "", "suspects {1}"},
        {"failsOverUnfenced", "", "suspects {1}"},
        {"seals", "", "seals at write {1}"},
        {"promotes", "", "promotes {1}"},
        {"promotesBehind", "", "promotes {1}"},
        {"takesView", "", "{?2}in view {1}"},
        {"takesView", "", "not in view {1}"},
        {"takesRole", "strategy=primaryBackup", "primary, view {1}"},
        {"takesRole", "", "{?2}tail, view {1}"},
        {"takesRole", "", "head, view {1}"},
        {"stepsDown", "", "{?2}no longer the tail"},
        {"stepsDown", "", "steps down"},
        {"discardsWrites", "", "discards {discarded}", Voice::Refusal},
        {"discardsWrites", "", "discards from {1} on", Voice::Refusal},
        {"admits", "", "admits {1}"},
        {"admitsHeirs", "", "readmits {message.view.members}"},
        {"endsOutage", "", "service is back"},
        {"installsSnapshot", "", "installs a snapshot"},
    };
}

std::vector<node::WordsCard> quorumMilestones()
{
    return {
        {"asksReplicas", "", "reads {message.key}"},
        {"looksFirst", "", "reads {message.key} first"},
        {"answersWithQuorum", "", "returns {sent.values}"},
        {"answersWithQuorum", "", "{?!2}finds no value"},
        {"answersWithQuorum", "", "serves the read"},
        {"answersEarly", "", "returns {sent.values}"},
        {"answersEarly", "", "{?!2}finds no value"},
        {"answersEarly", "", "serves the read"},
        {"writesVersion", "versions=lastWriterWins",
         "writes {sent.key}={sent.versions} at {sent.versions.0.at}"},
        {"writesVersion", "", "writes {sent.key}={sent.versions}"},
        {"writesVersion", "", "writes {write.key}"},
        {"confirmsWrite", "", "acknowledges", Voice::Consent},
        {"asksStandIn", "", "asks {1} for {2}"},
        {"givesUp", "", "no quorum", Voice::Refusal},
        {"sendsVersions", "versions=lastWriterWins",
         "has {message.key}={sent.versions} at {sent.versions.0.at}"},
        {"sendsVersions", "", "has {message.key}={sent.versions}"},
        {"keepsNewer", "", "stores {write.key}={write.versions}"},
        {"keepsSiblings", "", "{?write.versions.size=[1]}siblings {write.versions}"},
        {"keepsSiblings", "", "keeps {1} siblings"},
        {"keepsOwn", "", "{?!1}ignores {message.versions}", Voice::Refusal},
        {"holdsHint", "", "hint for {1}"},
        {"repairsOnRead", "", "{?1=[node]}repairs its copy"},
        {"repairsOnRead", "", "repairs {1}"},
        {"dropsHint", "", "deletes its hint"},
    };
}

std::vector<node::RoundCard> roundCards()
{
    return {
        {.name = "copies",
         .request = "Ship",
         .number = "after+1",
         .title = "Copy {entry}",
         .tally = "on {1} of {2} nodes",
         .entries = "entries",
         .when = "strategy=primaryBackup",
         .isCumulative = true,
         .needs = "{node} knows of {1} of the {2} copies it needs",
         .won = "{node} commits with {1} of {3} copies"},
        {.name = "seal",
         .request = "Seal",
         .number = "epoch",
         .title = "Seal for view {1}",
         .tally = "{1} of {2} logs sealed",
         .when = "strategy=primaryBackup",
         .needs = "{node} has {1} of the {2} sealed logs it waits for",
         .won = "{peers} seal their logs"},
        {.name = "readQuorum",
         .request = "Fetch",
         .number = "operation",
         .title = "Read {message.key}",
         .tally = "{1} of {2} replicas",
         .when = "strategy=quorum",
         .needs = "{node} has {1} of the {2} responses it needs",
         .won = "{node} has a quorum: {1} of {3}"},
        {.name = "lookup",
         .request = "Fetch",
         .number = "operation",
         .title = "Read {message.key} before writing",
         .tally = "{1} of {2} replicas",
         .when = "strategy=quorum",
         .needs = "{node} has {1} of the {2} responses it needs",
         .won = "{1} of {3} report the versions to replace"},
        {.name = "writeQuorum",
         .request = "StoreVersions",
         .number = "operation",
         .title = "Write {message.key}={message.versions}",
         .tally = "on {1} of {2} replicas",
         .when = "strategy=quorum",
         .needs = "{node} has {1} of the {2} acknowledgements it needs",
         .won = "{node} has a quorum: {1} of {3}"},
    };
}

} // namespace

void describeNodes(node::Pictures& pictures)
{
    pictures.fields.push_back({"epoch", "parameters.strategy=quorum", ""});
    pictures.facts = {
        {"", "watch.sealing", "changing the view"},
        {"", "role=monitor", "watches nodes"},
        {"", "role=fenced", "lease expired", Voice::Refusal},
        {"", "waitsFor", "waits for {waitsFor}"},
        {"", "receiving", "loading snapshot"},
        {"", "role=joining", "catching up"},
        {"", "conflicts", "has siblings", Voice::Refusal},
        {"", "hints.size=1", "keeps a hint"},
        {"", "hints", "keeps {hints.size} hints"},
    };
    // Only primary-backup needs a rule for the lines between nodes. A chain's lines follow from the
    // order of its members.
    pictures.lines = {{"role=primary", "role=backup|joining", "strategy=primaryBackup"}};
    pictures.fields.insert(pictures.fields.end(),
                           {{"newRun.far.suspectAfter", "", "1s"},
                            {"newRun.far.lease", "", "800ms"},
                            {"newRun.far.dropAfter", "", "2s"},
                            {"newRun.far.hintAfter", "", "400ms"},
                            {"newRun.far.giveUpAfter", "", "1s"}});
    for (const auto* timer : {"timer.heartbeat", "timer.antiEntropy"}) {
        pictures.fields.push_back({timer, "", "", Voice::Routine});
    }
    pictures.rounds = roundCards();
    pictures.milestones = shippingMilestones();
    std::ranges::move(quorumMilestones(), std::back_inserter(pictures.milestones));
    pictures.examples = {{"put", "", "put x 1"},
                         {"put", "", "put x 2"},
                         {"get", "", "get x"},
                         {"putOver", "strategy=quorum", "putOver x 1"},
                         {"deleteOver", "strategy=quorum", "deleteOver x"},
                         {"cas", "strategy!=quorum", "cas x 1 2"}};
    pictures.traffic = {{"", "Clients write 8 keys, and read them twice as often.",
                         R"(arrivals=even keys=8 mix="put:1 get:2")", 30,
                         "clientTimeout=300ms clientPatience=2s"}};
    pictures.evidence = {
        {"one unfenced primary", "strategy!=quorum", {"put", "get", "delete", "cas", "getAfter"}},
        {"no acknowledged write is lost", "strategy=chain", {"put", "delete", "cas"}},
        {"no acknowledged write is lost",
         "strategy=primaryBackup and acknowledge=sync",
         {"put", "delete", "cas"}},
        {"the least lag is promoted", "strategy=primaryBackup", {"Sealed"}},
        {"one history", "strategy!=quorum", {"Ship"}},
        {"prefixes down the chain", "strategy=chain", {"Ship"}},
        {"losses are reported", "strategy=primaryBackup and acknowledge!=sync", {"Sealed"}},
        {"reads are fresh", "strategy=chain", {"get", "getAfter"}},
        {"reads are fresh",
         "strategy=primaryBackup and acknowledge=sync and reads=single",
         {"get", "getAfter"}},
        {"session guarantees",
         "strategy=primaryBackup and reads=any and guarantees!=none",
         {"get", "getAfter"}},
        {"bounded staleness", "strategy=primaryBackup and maxStaleness!=0", {"get", "getAfter"}},
        {"the latest write is seen", "strategy=quorum and sloppy=false and r+w>n", {"get"}},
        {"nothing is dropped", "strategy=quorum", {"StoreVersions", "Exchange"}},
        {"hints come home", "strategy=quorum and sloppy=true", {"HandOff"}},
    };
}

} // namespace lightcone::protocols::replication
