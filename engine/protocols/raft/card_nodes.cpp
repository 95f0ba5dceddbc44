#include "engine/protocols/raft/pictures.h"

namespace lightcone::protocols::raft {
namespace {

std::vector<node::WordsCard> milestoneCards()
{
    using node::Voice;
    return {
        {"grantsVote", "", "votes {from}"},
        {"grantsUnsavedVote", "", "votes {from}"},
        {"grantsPreVote", "", "would vote"},
        {"leads", "", "leader, term {1}"},
        {"isDeposed", "", "steps down"},
        {"stepsDown", "", "steps down"},
        {"retires", "", "steps down"},
        {"dropsConflict", "", "{?appended.size=1}discards {discarded}, stores {appended}",
         Voice::Refusal},
        {"dropsConflict", "", "discards {discarded}", Voice::Refusal},
        {"dropsConflict", "", "discards from {1}", Voice::Refusal},
        {"stepsBack", "", "back to entry {1}"},
        {"waitsForOwnTerm", "", "old term: waits"},
        {"commits", "", "commits {entry}", Voice::Consent},
        {"commits", "", "commits", Voice::Consent},
        {"commitsOldTerm", "", "commits {entry}", Voice::Consent},
        {"commitsOldTerm", "", "commits", Voice::Consent},
    };
}

std::vector<node::RoundCard> roundCards()
{
    return {
        {.name = "preVotes",
         .request = "RequestPreVote",
         .number = "term",
         .title = "PreVote, term {1}",
         .tally = "{1} of {2} pre-votes",
         .endsWithRole = true,
         .needs = "{node} has {1} of the {2} pre-votes it needs",
         .won = "{node} gets {1} of {3} pre-votes"},
        {.name = "votes",
         .request = "RequestVote",
         .number = "term",
         .title = "RequestVote, term {1}",
         .tally = "{1} of {2} votes",
         .endsWithRole = true,
         .needs = "{node} has {1} of the {2} votes it needs",
         .won = "{node} wins with {1} of {3} votes"},
        {.name = "entry",
         .request = "AppendEntries",
         .number = "prevLogIndex+1",
         .title = "AppendEntries {entry}",
         .tally = "{1} of {2} acknowledge",
         .entries = "entries",
         .isCumulative = true,
         .endsWithRole = true,
         .needs = "{node} has {1} of the {2} acknowledgements it needs",
         .won = "{node} commits with {1} of {3} nodes"},
        {.name = "confirmation",
         .request = "AppendEntries",
         .number = "round",
         .title = "Heartbeat for a read",
         .tally = "{1} of {2} confirm",
         .isCumulative = true,
         .endsWithRole = true,
         .needs = "{node} has {1} of the {2} confirmations it needs",
         .won = "{1} of {3} nodes confirm that {node} leads"},
    };
}

} // namespace

void describeNodes(node::Pictures& pictures)
{
    pictures.fields.insert(pictures.fields.end(),
                           {{"timer.election", "role!=leader|learner", "election"},
                            {"timer.election", "", "", node::Voice::Routine},
                            {"timer.heartbeat", "", "", node::Voice::Routine},
                            {"timer.heldEntries", "", "", node::Voice::Routine}});
    pictures.facts = {
        {"", "role=candidate and votes.size=1", "votes for itself"},
        {"", "role=candidate", "{votes.size} of {quorum} votes"},
        {"", "role=preCandidate and votes.size=1", "runs a pre-vote"},
        {"", "role=preCandidate", "{votes.size} of {quorum} would vote"},
        {"", "role=leader and transfer", "transfers to {transfer.to}"},
        {"", "role=leader and change", "new members"},
        {"", "receiving", "gets a snapshot"},
        {"", "role=follower and votedFor and !leader", "voted for {votedFor}"},
    };
    pictures.lines = {{"role=leader", "role!=leader"}};
    pictures.offers = {
        {"Transfer leadership", "role=leader", "transferLeadership {other}"},
        {"Make leader", "role=follower", "transferLeadership {node}",
         "role=leader and configurations.last.configuration.voters.{node}"},
        {"Join", "role!=leader", "addServer {node}",
         "role=leader and !change and !configurations.last.configuration.voters.{node}"},
        {"Remove", "", "removeServer {node}",
         "role=leader and !change and configurations.last.configuration.voters.{node}"},
    };
    pictures.fields.insert(pictures.fields.end(),
                           {{"newRun.far.electionTimeoutLow", "", "600ms"},
                            {"newRun.far.electionTimeoutHigh", "", "1200ms"},
                            {"newRun.far.heartbeat", "", "100ms"}});
    pictures.milestones = milestoneCards();
    pictures.rounds = roundCards();
    pictures.examples = {{"put", "", "put x 1"}, {"put", "", "put x 2"}, {"get", "", "get x"}};
    pictures.traffic = {{"", "Clients write 8 keys, and read them half as often.",
                         R"(arrivals=even keys=8 mix="put:2 get:1")", 30,
                         "clientTimeout=300ms clientPatience=2s"}};
    pictures.evidence = {
        {"leader completeness", "", {"Appended", "put", "delete", "cas"}},
        {"log matching", "", {"AppendEntries", "Replicate"}},
        {"fresh reads", "readMode=readIndex|lease", {"get"}},
        {"durable acknowledgements", "", {"put", "delete", "cas"}},
        {"once only", "", {"put", "delete", "cas"}},
        {"working leader", "", {"Appended"}},
    };
}

} // namespace lightcone::protocols::raft
