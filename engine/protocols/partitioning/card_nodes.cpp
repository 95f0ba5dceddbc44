#include "engine/protocols/partitioning/pictures.h"

namespace lightcone::protocols::partitioning {

void describeNodes(node::Pictures& pictures)
{
    pictures.fields.insert(pictures.fields.end(),
                           {{"version", "member=storage", ""}, {"version", "!version", ""}});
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
