#include "engine/analysis/checkers/raft/judge.h"
#include "engine/real/systems/etcd/parts.h"

#include <chrono>

namespace lightcone::real::systems::etcd {
namespace {

std::vector<node::ParameterCard> etcdParameters()
{
    using namespace std::chrono_literals;
    return {
        {.name = "nodes", .text = "The number of members.", .range = {1, 9}},
        {.name = "preVote",
         .text = "Whether a member asks if it could win before it begins an election. etcd 3.4 "
                 "does not by default, and later versions do."},
        {.name = "heartbeat",
         .text = "The time between two heartbeats of a leader.",
         .range = {1ms, 10s}},
        {.name = "electionTimeout",
         .text = "A follower that hears nothing for this time, or up to twice as long, begins an "
                 "election.",
         .range = {5ms, 50s}},
        {.name = "snapshotThreshold",
         .text = "The number of entries between two snapshots. A member gets one only if it is "
                 "more than 5,000 entries behind.",
         .range = {1, 10'000'000}},
    };
}

std::vector<node::WordsCard> etcdMessageWords()
{
    using node::Voice;
    return {
        {"RequestPreVote", "", "could I win?"},
        {"PreVote", "granted", "you could", Voice::Consent},
        {"PreVote", "", "", Voice::Refusal},
        {"RequestVote", "", "asks for votes, term {term}"},
        {"Vote", "granted", "yes", Voice::Consent},
        {"Vote", "", "", Voice::Refusal},
        {"AppendEntries", "entries", "append {entries}"},
        {"AppendEntries", "", "committed up to {leaderCommit}", Voice::Routine},
        {"Appended", "success and !index", "it is term {term}", Voice::Refusal},
        {"Appended", "success", "ok, up to {index}", Voice::Consent},
        {"Appended", "", "", Voice::Refusal},
        {"Heartbeat", "confirmsRead", "do I still lead?"},
        {"Heartbeat", "", "heartbeat", Voice::Routine},
        {"HeartbeatReply", "confirmsRead", "yes", Voice::Consent},
        {"HeartbeatReply", "", "heard", Voice::Routine},
        {"InstallSnapshot", "", "snapshot, up to {lastIndex}"},
        {"TimeoutNow", "", "take over"},
        {"Propose", "", "propose {commands}"},
        {"ReadIndex", "", "what is committed?"},
        {"ReadIndexReply", "", "committed up to {index}", Voice::Consent},
        {"GetSerializable", "", "get {key}, serializable"},
        {"Result", "outcome=found", "value {value}", Voice::Consent},
        {"Chore", "", "{what}"},
    };
}

} // namespace

node::Card makeCard()
{
    node::Card card;
    card.id = "etcd";
    card.title = "etcd";
    card.family = "Real systems";
    card.summary = "A key-value store whose members keep one log with Raft.";
    card.sources = {"https://etcd.io"};
    card.roles = {
        {"follower", "Answers leaders and candidates, and waits for an election timeout."},
        {"preCandidate", "Asks whether it would win before it disturbs anybody."},
        {"candidate", "Asks for votes in a new term."},
        {"leader", "Takes requests, replicates the log and decides what is committed."},
        {"learner", "Receives the log without a vote."},
    };
    card.parameters = etcdParameters();
    for (std::size_t i = 0; i < analysis::checkers::raft::ruleCount; ++i) {
        const auto& rule =
            analysis::checkers::raft::cardOf(static_cast<analysis::checkers::raft::Rule>(i));
        card.invariants.push_back(
            {std::string(rule.name), std::string(rule.sentence), std::string(rule.section)});
    }
    auto& pictures = card.pictures;
    pictures.boards = {{"logs", "", {{"next", "nextIndex"}, {"match", "matchIndex"}}},
                       {"replicas", "", {{"store", "store"}}}};
    pictures.messages = etcdMessageWords();
    pictures.facts = {
        {"", "alarms", "{alarms}", node::Voice::Refusal},
        {"", "withheld", "unknown: {withheld}"},
        {"", "role=candidate and votes.size=1", "votes for itself"},
        {"", "role=candidate and votes", "{votes.size} of {quorum} votes"},
        {"", "role=preCandidate and votes.size=1", "asks the others"},
        {"", "role=preCandidate and votes", "{votes.size} of {quorum} would vote"},
        {"", "role=follower and votedFor and !leader", "voted for {votedFor}"},
    };
    pictures.lines = {{"role=leader", "role!=leader"}};
    return card;
}

} // namespace lightcone::real::systems::etcd
