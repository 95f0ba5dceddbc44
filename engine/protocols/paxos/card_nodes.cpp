#include "engine/protocols/paxos/pictures.h"

namespace lightcone::protocols::paxos {
namespace {

std::vector<node::WordsCard> milestoneCards()
{
    using node::Voice;
    return {
        {"proposesFound", "", "adopts {write.entries}"},
        {"proposesFound", "", "adopts a value"},
        {"proposesOwn", "", "{?after.votes}proposes and accepts {write.entries}"},
        {"proposesOwn", "", "proposes {write.entries}"},
        {"proposesOwn", "", "proposes its value"},
        {"ignoresPromises", "", "proposes {write.entries}"},
        {"promisesUnsaved", "", "promises {message.ballot}"},
        {"acceptsUnsynced", "", "accepts {message.ballot}: {message.entries}"},
        {"prepares", "", "prepares {1}"},
        {"leads", "", "leader, ballot {1}"},
        {"finishesSlot", "", "adopts {after.log[1]}"},
        {"finishesSlot", "", "adopts a value"},
        {"skipsSlot", "", "skips slot {1}", Voice::Refusal},
        {"stepsDown", "", "steps down"},
        {"isDeposed", "", "steps down"},
        {"promises", "", "promises {message.ballot}"},
        {"accepts", "mode=single", "accepts {message.ballot}: {message.entries}"},
        {"accepts", "", "accepts {message.entries}"},
        {"replacesValue", "",
         "{?after.role!=proposing|leader}discards {before.log[1]}, stores {after.log[1]}",
         Voice::Refusal},
        {"replacesValue", "", "discards {before.log[1]}", Voice::Refusal},
        {"replacesValue", "", "discards a value", Voice::Refusal},
        {"seesChosen", "", "learns {entry}", Voice::Consent},
        {"seesChosen", "", "learns {after.log[1]}", Voice::Consent},
        {"seesChosen", "", "learns the value", Voice::Consent},
        {"learnsChosen", "", "{?2}accepts {message.entries}"},
        {"learnsChosen", "", "learns {committed}", Voice::Consent},
        {"learnsChosen", "", "learns {message.entries}", Voice::Consent},
        {"answersNothing", "", "nothing chosen"},
        {"yields", "", "abandons {1}", Voice::Refusal},
    };
}

std::vector<node::RoundCard> roundCards()
{
    return {
        {.name = "preVotes",
         .request = "Prepare",
         .number = "ballot",
         .title = "Pre-vote",
         .tally = "{1} of {2} pre-votes",
         .needs = "{node} has {1} of the {2} pre-votes it needs",
         .won = "{node} gets {1} of {3} pre-votes"},
        {.name = "promises",
         .request = "Prepare",
         .number = "ballot",
         .title = "Prepare {1}",
         .tally = "{1} of {2} promise",
         .isCumulative = true,
         .endsWithRole = true,
         .needs = "{node} has {1} of the {2} promises it needs",
         .won = "{peers} promise"},
        {.name = "acceptances",
         .request = "Accept",
         .number = "first",
         .title = "Accept {message.ballot}: {entry}",
         .tally = "{1} of {2} accept",
         .entries = "entries",
         .endsWithRole = true,
         .needs = "{node} has {1} of the {2} acceptances it needs",
         .won = "{peers} accept"},
    };
}

} // namespace

void describeNodes(node::Pictures& pictures)
{
    using node::Voice;
    // A node with all roles is shown as a proposer only while it has something to propose.
    pictures.roles = {
        {"preparing", "", "proposer"},
        {"proposing", "", "proposer"},
        {"proposer", "member!=proposer and !wants", "acceptor"},
        {"follower", "member=proposer", "proposer"},
        {"follower", "", "acceptor"},
    };
    pictures.fields.insert(pictures.fields.end(),
                           {{"ballot", "!ballot", ""},
                            {"ballot", "member=learner", ""},
                            {"timer.election", "role=follower", "election"},
                            {"timer.backOff", "", "backOff"},
                            {"timer.heartbeat", "", "", Voice::Routine},
                            {"timer.catchUp", "", "", Voice::Routine}});
    pictures.facts = {
        {"", "role=preparing and votes.size=0|1", "seeks promises"},
        {"", "role=preparing", "{votes.size} of {quorum} promises"},
        {"", "role=proposing and votes.size=0|1", "asks to accept"},
        {"", "role=proposing", "{votes.size} of {quorum} accepted"},
        {"", "parameters.mode=single and chosenIndex and log", "learned {log.last}",
         Voice::Consent},
        {"", "role=proposer and wants", "backs off"},
        {"", "receiving", "gets a snapshot"},
    };
    pictures.lines = {
        {"role=preparing|proposing|leader", "member!=proposer|learner"},
        {"member=acceptor and log", "member=learner", "learning=everyone"},
        {"role=proposing|leader", "member=learner", "learning=distinguished"},
    };
    pictures.offers = {
        {"Campaign", "role=follower and member!=acceptor|learner", "campaign"},
    };
    pictures.fields.insert(pictures.fields.end(),
                           {{"newRun.far.electionTimeoutLow", "", "400ms"},
                            {"newRun.far.electionTimeoutHigh", "", "1200ms"},
                            {"newRun.far.heartbeat", "", "100ms"},
                            {"newRun.far.retry", "", "400ms"}});
    pictures.milestones = milestoneCards();
    pictures.rounds = roundCards();
    pictures.examples = {
        {"propose", "mode=single", "propose blue"}, {"propose", "mode=single", "propose green"},
        {"inquire", "mode=single", "inquire"},      {"put", "mode=multi", "put x 1"},
        {"put", "mode=multi", "put x 2"},           {"get", "mode=multi", "get x"},
        {"delete", "mode=multi", "delete x"},       {"cas", "mode=multi", "cas x 1 2"},
        {"campaign", "mode=multi", "campaign"},
    };
    pictures.traffic = {{"mode=single", "Clients propose values, and ask which one was chosen.",
                         R"(mix="propose:1 inquire:1")", 5},
                        {"", "Clients write 8 keys, and read them half as often.",
                         R"(arrivals=even keys=8 mix="put:2 get:1")", 30,
                         "clientTimeout=300ms clientPatience=2s"}};
    pictures.evidence = {
        {"validity", "", {"Accept", "put", "delete", "cas", "propose"}},
        {"values follow promises", "", {"Accept", "put", "delete", "cas", "propose"}},
        {"learned means chosen", "", {"Accepted", "Chosen", "put", "delete", "cas", "propose"}},
        {"a chosen value stays chosen",
         "",
         {"Accepted", "Chosen", "put", "delete", "cas", "propose"}},
        {"agreement", "", {"Accepted", "Chosen", "put", "delete", "cas", "propose"}},
        {"state machine safety", "", {"Accepted", "Chosen", "put", "delete", "cas", "propose"}},
        {"fresh reads", "mode=single", {"inquire"}},
        {"fresh reads", "reads=lease", {"get"}},
    };
}

} // namespace lightcone::protocols::paxos
