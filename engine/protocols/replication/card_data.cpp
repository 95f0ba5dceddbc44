#include "engine/protocols/replication/pictures.h"

#include <utility>

namespace lightcone::protocols::replication {

namespace {

using node::Voice;

node::BoardCard shippingBoard(std::string when, std::string flow)
{
    return {"replicas",
            std::move(when),
            {{"rows", "member!=monitor"},
             {"store", "store"},
             {"flow", std::move(flow)},
             {"lagTime", "lagTime"},
             {"lost", "watch.lostEntries"},
             {"write", "Append"},
             {"writeIndex", "first"},
             {"writeEntries", "entries"}}};
}

node::BoardCard quorumBoard(std::string when, std::vector<node::FieldCard> fields)
{
    fields.insert(fields.end(),
                  {{"store", "versions"},
                   {"hints", "hints"},
                   {"hintKey", "key"},
                   {"hintOwner", "owner"},
                   {"readQuorum", "parameters.r"},
                   {"writeQuorum", "parameters.w"},
                   {"operations", "operations"},
                   {"open", "!answered"},
                   {"reading", "phase=reading"},
                   {"readAnswers", "found.size"},
                   {"writeAnswers", "acks.size"}});
    return {"replicas", std::move(when), std::move(fields)};
}

std::vector<node::WordsCard> shippingLabels()
{
    return {
        {"Alive", "", "alive", Voice::Routine},
        {"Lease", "at", "lease", Voice::Routine},
        {"Lease", "", "view {view.epoch}: {view.members}"},
        {"Admit", "", "admit {node}"},
        {"Seal", "", "seal your log, for view {epoch}"},
        {"Sealed", "", "sealed, log ends at {last.index}", Voice::Consent},
        {"Ship", "entries and view.epoch=1", "copy {entries}"},
        {"Ship", "entries", "copy {entries}, in view {view.epoch}"},
        {"Ship", "", "heartbeat", Voice::Routine},
        {"Ack", "", "ok, up to {match}", Voice::Consent},
        {"Missing", "snapshot", "next chunk"},
        {"Missing", "from", "send from {from}"},
        {"Missing", "", "send a snapshot"},
        {"Piece", "done", "snapshot, last chunk"},
        {"Piece", "", "snapshot, up to {last}"},
        {"Outdated", "", "view {epoch} has begun", Voice::Refusal},
        {"AskTail", "", "committed?"},
        {"TailSays", "", "committed: {commit}", Voice::Consent},
        {"Result", "outcome=found", "value {value}", Voice::Consent},
        {"GetAfter", "", "get {key}, in session"},
        {"Sight", "outcome=found", "value {value}", Voice::Consent},
        {"Sight", "outcome=done", "done", Voice::Consent},
        {"Sight", "", "{outcome}"},
    };
}

std::vector<node::WordsCard> quorumLabels()
{
    return {
        {"StoreVersions", "owner", "hint {key}={versions} for {owner}"},
        {"StoreVersions", "!operation", "repair {key}={versions}"},
        {"StoreVersions", "parameters.versions=lastWriterWins",
         "store {key}={versions} at {versions.0.at}"},
        {"StoreVersions", "",
         "store {key}={versions}, version {versions.0.dot.node} #{versions.0.dot.number}"},
        {"Stored", "", "stored", Voice::Consent},
        {"Fetch", "key", "fetch {key}"},
        {"Fetch", "", "probe"},
        {"Fetched", "versions and parameters.versions=lastWriterWins",
         "has {versions} at {versions.0.at}", Voice::Consent},
        {"Fetched", "versions.size=1",
         "has {versions}, version {versions.0.dot.node} #{versions.0.dot.number}", Voice::Consent},
        {"Fetched", "versions", "has {versions}", Voice::Consent},
        {"Fetched", "", "has nothing"},
        {"HandOff", "", "hand off {key}={versions}"},
        {"HandedOff", "", "stored", Voice::Consent},
        {"Compare", "", "compare", Voice::Routine},
        {"Exchange", "", "versions that differ"},
        {"PutOver", "", "put {key}={value}, with context"},
        {"DeleteOver", "", "delete {key}, with context"},
        {"Found", "values.1", "siblings: {values}", Voice::Consent},
        {"Found", "value", "value {value}", Voice::Consent},
        {"Found", "outcome=done", "done", Voice::Consent},
        {"Found", "", "{outcome}"},
    };
}

} // namespace

void describeData(node::Pictures& pictures)
{
    pictures.boards = {
        shippingBoard("strategy=primaryBackup", "star"),
        shippingBoard("strategy=chain", "chain"),
        quorumBoard("versions=lastWriterWins", {{"version", "at {at}"}, {"time", "at"}}),
        quorumBoard("versions=vectorClock",
                    {{"version", "{dot.node} #{dot.number}"},
                     {"dot", "dot"},
                     {"seenUpTo", "context.upTo"},
                     {"seenBeyond", "context.beyond"}}),
        {"logs",
         "strategy!=quorum",
         {{"rows", "member!=monitor"},
          {"write", "Append"},
          {"writeIndex", "first"},
          {"writeEntries", "entries"}}},
    };
    pictures.messages = shippingLabels();
    for (auto& words : quorumLabels()) {
        pictures.messages.push_back(std::move(words));
    }
}

} // namespace lightcone::protocols::replication
