#include "engine/analysis/checkers/raft/raft_rule_checker.h"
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
         .text = "Whether a member checks that it could win before it starts an election. Off by "
                 "default in etcd 3.4, on in later versions."},
        {.name = "heartbeat",
         .text = "The interval between a leader's heartbeats.",
         .range = {1ms, 10s}},
        {.name = "electionTimeout",
         .text = "A follower starts an election after one to two times this timeout without a "
                 "message from the leader.",
         .range = {5ms, 50s}},
        {.name = "snapshotThreshold",
         .text = "The number of entries between two snapshots. A member is sent a snapshot only if "
                 "it is more than 5,000 entries behind.",
         .range = {1, 10'000'000}},
    };
}

std::vector<node::WordsCard> etcdMessageLabels()
{
    using node::Voice;
    return {
        {"RequestPreVote", "", "PreVote"},
        {"PreVote", "granted", "you could", Voice::Consent},
        {"PreVote", "", "", Voice::Refusal},
        {"RequestVote", "", "RequestVote, term {term}"},
        {"Vote", "granted", "yes", Voice::Consent},
        {"Vote", "", "", Voice::Refusal},
        {"AppendEntries", "entries", "AppendEntries {entries}"},
        {"AppendEntries", "", "committed up to {leaderCommit}", Voice::Routine},
        {"Appended", "success and !index", "current term {term}", Voice::Refusal},
        {"Appended", "success", "ok, up to {index}", Voice::Consent},
        {"Appended", "", "", Voice::Refusal},
        {"Heartbeat", "confirmsRead", "do I still lead?"},
        {"Heartbeat", "", "heartbeat", Voice::Routine},
        {"HeartbeatReply", "confirmsRead", "yes", Voice::Consent},
        {"HeartbeatReply", "", "ack", Voice::Routine},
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
    card.summary = "A key-value store whose members replicate a log with Raft.";
    card.sources = {"https://etcd.io"};
    card.roles = {
        {"follower", "Responds to leaders and candidates, and waits for an election timeout."},
        {"preCandidate",
         "Checks in a pre-vote whether it could win, before it increments its term."},
        {"candidate", "Requests votes in a new term."},
        {"leader", "Accepts client requests, replicates the log and decides what is committed."},
        {"learner", "Receives the log, but does not vote."},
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
    pictures.messages = etcdMessageLabels();
    pictures.facts = {
        {"", "alarms", "{alarms}", node::Voice::Refusal},
        {"", "withheld", "unknown: {withheld}"},
        {"", "role=candidate and votes.size=1", "votes for itself"},
        {"", "role=candidate and votes", "{votes.size} of {quorum} votes"},
        {"", "role=preCandidate and votes.size=1", "runs a pre-vote"},
        {"", "role=preCandidate and votes", "{votes.size} of {quorum} would vote"},
        {"", "role=follower and votedFor and !leader", "voted for {votedFor}"},
    };
    pictures.lines = {{"role=leader", "role!=leader"}};
    return card;
}

} // namespace lightcone::real::systems::etcd
