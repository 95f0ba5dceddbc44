#include "engine/protocols/paxos/pictures.h"

namespace lightcone::protocols::paxos {

namespace {

node::BoardCard ballotsBoard(bool multi, bool grid)
{
    node::BoardCard board{"ballots",
                          multi ? "mode=multi" : "mode=single",
                          {{"acceptors", "parameters.acceptors"},
                           {"promisesNeeded", "parameters.q1"},
                           {"acceptancesNeeded", "parameters.q2"},
                           {"asks", "Prepare|Accept"},
                           {"promises", "Pledge|Promise"},
                           {"accepts", "Vote"},
                           {"refuses", "Nack"},
                           {"writeIndex", "first"},
                           {"writeEntries", "entries"},
                           {"committedAhead", "chosenAhead"}}};
    if (multi) {
        board.fields.push_back({"slots", "independent"});
    }
    if (grid) {
        board.when += " and quorums=grid";
        board.fields.push_back({"gridColumns", "parameters.columns"});
    }
    return board;
}

} // namespace

void describeData(node::Pictures& pictures)
{
    using node::Voice;
    pictures.boards = {{"logs",
                        "mode=multi",
                        {{"slots", "independent"},
                         {"committedAhead", "chosenAhead"},
                         {"write", "Vote"},
                         {"writeIndex", "first"},
                         {"writeEntries", "entries"}}},
                       ballotsBoard(true, true),
                       ballotsBoard(true, false),
                       ballotsBoard(false, true),
                       ballotsBoard(false, false)};
    pictures.messages = {
        {"Prepare", "!ballot", "is there a leader?"},
        {"Prepare", "", "Prepare {ballot}"},
        {"Promise", "entries and parameters.mode=single",
         "Promise {ballot} reports {entries.0.ballot}: {entries}", Voice::Consent},
        {"Promise", "entries", "Promise {ballot} reports {entries}", Voice::Consent},
        {"Promise", "", "Promise {ballot}", Voice::Consent},
        {"Accept", "", "Accept {entries}, ballot {ballot}"},
        {"Accepted", "entries", "Accepted {entries}, ballot {ballot}", Voice::Consent},
        {"Accepted", "", "Accepted, ballot {ballot}", Voice::Consent},
        {"Nack", "!ballot", "has no leader", Voice::Consent},
        {"Nack", "", "it has promised ballot {promised}", Voice::Refusal},
        {"Heartbeat", "", "heartbeat", Voice::Routine},
        {"Alive", "", "still here", Voice::Routine},
        {"Learn", "snapshot", "next chunk"},
        {"Learn", "", "what is chosen?"},
        {"Chosen", "", "{entries} is chosen", Voice::Consent},
        {"SnapshotPiece", "done", "snapshot, last chunk"},
        {"SnapshotPiece", "", "snapshot, up to {last}"},
        {"Propose", "", "propose {value}"},
        {"Inquire", "", "what is chosen?"},
        {"Result", "outcome=found", "value {value}", Voice::Consent},
        {"Campaign", "", "campaign"},
        {"Decision", "value", "{value} is chosen", Voice::Consent},
        {"Decision", "", "nothing is chosen"},
        {"CampaignBegun", "", "campaigning"},
    };
}

} // namespace lightcone::protocols::paxos
