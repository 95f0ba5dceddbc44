#include "engine/protocols/partitioning/pictures.h"

namespace lightcone::protocols::partitioning {
namespace {

using node::Voice;

std::vector<node::WordsCard> milestoneRows()
{
    return {
        {"followsHint", "", "{?sent.shard}retries at {message.places.0.owner}"},
        {"followsHint", "", "updates its map"},
        {"routes", "", "routes to {1}"},
        {"redirects", "", "redirects to {1}"},
        {"triesAgain", "", "retries"},
        {"reads", "",
         "{?sent.result.outcome=found}reads {message.operation.key}={sent.result.value}"},
        {"writes", "",
         "{?message.operation=Put}writes {message.operation.key}={message.operation.value}",
         Voice::Consent},
        {"writes", "", "{?message.operation=Delete}deletes {message.operation.key}",
         Voice::Consent},
        {"writes", "", "writes to shard {1}", Voice::Consent},
        {"turnsAway", "", "refuses: moved to {1}", Voice::Refusal},
        {"fillsNode", "", "adds {1}"},
        {"emptiesNode", "", "removes {1}"},
        {"reshuffles", "", "moves {2} of {3} shards"},
        {"reshufflesAsCheap", "", "moves {2} of {3} shards"},
        {"ordersMove", "", "moves shard {1} to {3}"},
        {"publishesOwner", "", "shard {1} is on {2}", Voice::Consent},
        {"beginsCopy", "", "copies shard {message.shard}"},
        {"keepsPiece", "", "saves a chunk"},
        {"freezes", "", "freezes shard {1}"},
        {"forwards", "", "forwards to {2}"},
        {"adopts", "", "owns shard {message.shard}", Voice::Consent},
        {"retires", "", "releases shard {1}"},
        {"reportsChange", "", "{?message=Release}acknowledges"},
        {"answersClient", "", "responds"},
        {"cancelsMove", "", "keeps shard {message.shard}"},
        {"grantsLost", "", "gives shard {1} to {3}", Voice::Refusal},
        {"takesOver", "", "takes over shard {message.shard}", Voice::Refusal},
        {"splits", "", "splits shard {message.shard}"},
        {"merges", "", "merges {message.left} and {message.right}"},
        {"routesUnversioned", "", "routes to {1}"},
        {"servesUnchecked", "", "{?2}serves shard {1}"},
        {"servesUnchecked", "", "serves its old copy", Voice::Refusal},
        {"takesMap", "", "has map {message.version}"},
    };
}

} // namespace

void describeNodes(node::Pictures& pictures)
{
    pictures.fields.insert(pictures.fields.end(),
                           {{"version", "member=storage", ""}, {"version", "!version", ""}});
    pictures.roles = {{"mapService", "", "map service"}};
    pictures.facts = {
        {"", "directory.changes", "changing the map"}, {"", "outgoing", "sending keys"},
        {"", "holdings.incoming", "receiving keys"},   {"", "asks.size=1", "1 pending"},
        {"", "asks", "{asks.size} pending"},
    };
    pictures.lines = {{"member=router", "member=storage"}, {"outgoing", "holdings.incoming"}};
    pictures.offers = {
        {"Join", "member=storage", "add {node}", "member=map service and !directory.stores.{node}"},
        {"Drain", "member=storage", "drain {node}",
         "member=map service and directory.stores.{node}"},
    };
    pictures.fields.insert(pictures.fields.end(),
                           {{"newRun.tokens", "", "6"}, {"newRun.far.retry", "", "400ms"}});
    for (const auto* timer : {"timer.report", "timer.discard"}) {
        pictures.fields.push_back({timer, "", "", Voice::Routine});
    }
    pictures.milestones = milestoneRows();
    pictures.examples = {
        {"put", "strategy!=column", "put x 1"},
        {"get", "strategy!=column", "get x"},
        {"put", "strategy=column", "put x.name 1"},
        {"get", "strategy=column", "get x.name"},
        {"project", "strategy=column", "project x {name, price}"},
        {"scan", "", "scan a n"},
        {"delete", "strategy!=column", "delete x"},
        {"delete", "strategy=column", "delete x.name"},
        {"cas", "strategy!=column", "cas x 1 2"},
        {"cas", "strategy=column", "cas x.name 1 2"},
        {"split", "strategy=range", "split 1 g"},
        {"merge", "strategy=range", "merge 1"},
    };
    pictures.traffic = {{"", "Clients read and write 64 keys, spread over all nodes.",
                         R"(arrivals=even keys=64 mix="put:1 get:1")", 80,
                         "clientTimeout=200ms clientPatience=500ms"}};
    pictures.meters = {{"{} keys", "member=storage", "received", {"Do", "Gather"}}};
    pictures.evidence = {
        {"fresh reads", "", {"get"}},
        {"whole scans", "", {"scan"}},
        {"once only", "", {"put", "delete", "cas"}},
        {"nothing lost", "", {"Adopted", "Handed"}},
        {"one owner", "", {"Do", "Gather"}},
        {"limited moves", "", {"Migrate"}},
        {"monotone resizing", "strategy!=modulo", {"add", "drain", "lose"}},
    };
}

} // namespace lightcone::protocols::partitioning
