#include "engine/protocols/partitioning/pictures.h"

#include <utility>

namespace lightcone::protocols::partitioning {
namespace {

node::BoardCard keysBoard(std::string when, std::vector<node::FieldCard> fields)
{
    fields.insert(fields.end(),
                  {{"rows", "member=storage"},
                   {"parts", "directory.places"},
                   {"number", "shard"},
                   {"planned", "directory.wishes"},
                   {"copy", "places"},
                   {"shards", "holdings.shards"},
                   {"arriving", "holdings.incoming"},
                   {"entries", "entries"},
                   {"owned", "standing=owned"},
                   {"leaving", "standing=frozen"},
                   {"separator", "."},
                   {"changed", "directory.resize.node"},
                   {"joins", "directory.resize.joins"},
                   {"moved", "directory.resize.keys"},
                   {"load", "loads.*.rate"},
                   {"lease", "leaseUntil"},
                   {"leaseIf", "lease"},
                   {"found", "cells"},
                   {"asked", "nodes"}});
    return {"keys", std::move(when), std::move(fields)};
}

} // namespace

void describeData(node::Pictures& pictures)
{
    using node::Voice;
    pictures.boards = {
        keysBoard("strategy=consistent", {{"shape", "ring"}, {"hash", "Hasher"}}),
        keysBoard("strategy=modulo|rendezvous", {{"shape", "slots"}}),
        keysBoard("strategy=range", {{"shape", "ranges"}}),
        keysBoard("strategy=column",
                  {{"shape", "table"}, {"groups", "parameters.groups"}, {"groupEnd", "/"}}),
    };
    pictures.messages = {
        {"AskMap", "", "map?"},
        {"NewMap", "", "map, version {version}"},
        {"Do", "operation=Put", "put {operation.key}={operation.value}, shard version {epoch}"},
        {"Do", "operation=Get", "get {operation.key}, shard version {epoch}"},
        {"Do", "operation=Delete", "delete {operation.key}, shard version {epoch}"},
        {"Do", "", "cas {operation.key}, shard version {epoch}"},
        {"Done", "result.outcome=found", "value {result.value}", Voice::Consent},
        {"Done", "result.outcome=done", "done", Voice::Consent},
        {"Done", "result.outcome=notFound", "not found"},
        {"Done", "", "not changed"},
        {"Result", "outcome=found", "value {value}", Voice::Consent},
        {"Gather", "to=none", "row {from}"},
        {"Gather", "to", "scan, {from} to {to}"},
        {"Gather", "", "scan"},
        {"Gathered", "!covered", "", Voice::Refusal},
        {"Gathered", "cells", "{cells.size} found: {cells}", Voice::Consent},
        {"Gathered", "", "nothing here"},
        {"Moved", "", "", Voice::Refusal},
        {"Migrate", "", "move shard {shard} to {to}"},
        {"Copy", "last", "take over: shard {shard}"},
        {"Copy", "!attempt", "probe"},
        {"Copy", "", "copy {cells}"},
        {"Copied", "!attempt", "probe received"},
        {"Copied", "", "next chunk"},
        {"Adopted", "", "shard {shard} has a new owner", Voice::Consent},
        {"Handed", "", "handed over: shard {shard}", Voice::Consent},
        {"Release", "", "release: shard {shard}"},
        {"Released", "", "released", Voice::Consent},
        {"Grant", "", "take over: shard {shard}"},
        {"SplitShard", "", "split shard {shard}"},
        {"MergeShards", "", "merge {left} and {right}"},
        {"Reshaped", "!done", "", Voice::Refusal},
        {"Reshaped", "at", "split at {at}", Voice::Consent},
        {"Reshaped", "", "merged", Voice::Consent},
        {"Report", "", "load report", Voice::Routine},
        {"Heard", "parameters.lease", "lease renewed", Voice::Routine},
        {"Heard", "", "ack", Voice::Routine},
        {"Scan", "from and to", "scan {from} to {to}"},
        {"Scan", "columns", "scan, columns {columns}"},
        {"Scan", "", "scan"},
        {"Project", "columns.size=1", "row {row}: {columns}"},
        {"Project", "columns", "row {row}: {columns.size} columns"},
        {"Project", "", "row {row}"},
        {"Add", "", "add {node}"},
        {"Drain", "", "drain {node}"},
        {"Lose", "", "{node} is lost"},
        {"Move", "", "move shard {shard} to {to}"},
        {"Split", "", "split shard {shard}"},
        {"Merge", "", "merge shard {shard}"},
        {"Rebalance", "", "rebalance"},
        {"Found", "cells", "{cells.size} found: {cells}", Voice::Consent},
        {"Found", "", "nothing here"},
        {"Planned", "!moves", "accepted", Voice::Consent},
        {"Planned", "moves=1", "1 move planned", Voice::Consent},
        {"Planned", "", "{moves} moves planned", Voice::Consent},
    };
}

} // namespace lightcone::protocols::partitioning
