#include "engine/protocols/replication/pictures.h"

namespace lightcone::protocols::replication {

void describeNodes(node::Pictures& pictures)
{
    using node::Voice;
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
    pictures.rounds = {
        {.name = "copies",
         .request = "Ship",
         .number = "after+1",
         .title = "Copy {entry}",
         .tally = "on {1} of {2} nodes",
         .entries = "entries",
         .when = "strategy=primaryBackup",
         .isCumulative = true},
        {.name = "readQuorum",
         .request = "Fetch",
         .number = "operation",
         .title = "Read {message.key}",
         .tally = "{1} of {2} replicas",
         .when = "strategy=quorum"},
        {.name = "writeQuorum",
         .request = "StoreVersions",
         .number = "operation",
         .title = "Write {message.key}={message.versions}",
         .tally = "on {1} of {2} replicas",
         .when = "strategy=quorum"},
    };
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
