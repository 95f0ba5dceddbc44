#include "engine/real/programs/challenges/challenges.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::real::programs {

namespace {

/// The arguments of a challenge's Maelstrom command. The defaults are Maelstrom's.
struct ChallengeCommand
{
    const char* workload = nullptr;
    int nodes = 1;
    int seconds = 20;
    int rate = 0; ///< 0 if the command has no rate
    int latency = 0; ///< in milliseconds
    int clients = 1; ///< per node
    const char* model = nullptr;
    bool available = false;
    bool partitions = false;
};

Challenge challengeOf(const char* id, const char* title, const char* text,
                      const ChallengeCommand& command,
                      const std::vector<ChallengeTarget>& targets = {})
{
    Challenge made{
        id, title, text, {{"firstNode", "n0"}, {"timeout", "5s"}, {"asMaelstrom", "true"}}, {}, {}};
    const auto give = [&](const char* flag, const char* key, const std::string& value,
                          const char* unit = "") {
        made.flags += fmt::format("{}{} {}", made.flags.empty() ? "" : " ", flag, value);
        made.settings.push_back({key, value + unit});
    };
    give("-w", "workload", command.workload);
    give("--node-count", "nodes", std::to_string(command.nodes));
    if (command.clients > 1) {
        give("--concurrency", "concurrency", std::to_string(command.clients) + "n");
    }
    give("--time-limit", "time", std::to_string(command.seconds), "s");
    if (command.rate > 0) {
        give("--rate", "rate", std::to_string(command.rate));
    } else {
        made.settings.push_back({"rate", "5"});
    }
    if (command.latency > 0) {
        give("--latency", "latency", std::to_string(command.latency), "ms");
    }
    if (command.model != nullptr) {
        give("--consistency-models", "consistencyModels", command.model);
    }
    made.targets.push_back({ChallengeTarget::Kind::Rules, 0, storedChecksTarget});
    if (command.available) {
        give("--availability", "availability", "total");
        made.targets.push_back({ChallengeTarget::Kind::Availability, 0, "answer every request"});
    }
    if (command.partitions) {
        give("--nemesis", "nemesis", "partition");
    }
    made.targets.insert(made.targets.end(), targets.begin(), targets.end());
    return made;
}

ChallengeTarget ownCopyTarget()
{
    return {ChallengeTarget::Kind::OwnCopy, 0, "read its own copy"};
}

std::vector<ChallengeTarget> broadcastTargets(std::int64_t messages, std::int64_t median,
                                              std::int64_t maximum)
{
    using Of = ChallengeTarget::Kind;
    return {{Of::Messages, messages, fmt::format("under {} messages per operation", messages)},
            {Of::MedianLatency, median, fmt::format("median latency under {} ms", median)},
            {Of::LongestLatency, maximum, fmt::format("longest latency under {} ms", maximum)},
            ownCopyTarget()};
}

/// Returns all challenges. Recordings identify a target by its index, so add new targets last.
std::vector<Challenge> allChallenges()
{
    using Of = ChallengeTarget::Kind;
    const ChallengeTarget commits{Of::Commits, 0, "list what was committed"};
    const ChallengeTarget sharedLogs{Of::Replication, 0, "replicate messages"};
    const std::vector<ChallengeTarget> store{{Of::Steps, 0, "answer each step"},
                                             {Of::WrittenValues, 0, "invent no value"},
                                             {Of::OwnWrites, 0, "read its own writes"},
                                             {Of::Storage, 0, "keep writes"}};
    auto sharedStore = store;
    sharedStore.push_back({Of::Replication, 0, "replicate writes"});
    const ChallengeCommand wide{"broadcast", 25, 20, 100, 100};
    const ChallengeCommand twoLogs{"kafka", 2, 20, 1000, 0, 2};
    return {
        challengeOf("1", "Echo", "Respond to each request with its own content.", {"echo", 1, 10}),
        challengeOf("2", "Unique ids",
                    "Never generate an id twice, even during a network partition.",
                    {"unique-ids", 3, 30, 1000, 0, 1, nullptr, true, true}),
        challengeOf("3a", "Single-node broadcast",
                    "Store every value, and return all values on a read.",
                    {"broadcast", 1, 20, 10}),
        challengeOf("3b", "Multi-node broadcast", "Pass each value on until every node has it.",
                    {"broadcast", 5, 20, 10}, {ownCopyTarget()}),
        challengeOf("3c", "Fault-tolerant broadcast",
                    "Deliver each value to every node despite temporary partitions.",
                    {"broadcast", 5, 20, 10, 0, 1, nullptr, false, true}, {ownCopyTarget()}),
        challengeOf("3d", "Low-latency broadcast",
                    "Reach 25 nodes over slow links quickly, without flooding them.", wide,
                    broadcastTargets(30, 400, 600)),
        challengeOf("3e", "Low-traffic broadcast",
                    "Reach the same 25 nodes with fewer messages; you may take longer.", wide,
                    broadcastTargets(20, 1000, 2000)),
        challengeOf("4", "Grow-only counter",
                    "Count increments on three nodes, using a store whose reads may be stale.",
                    {"g-counter", 3, 20, 100, 0, 1, nullptr, false, true}),
        challengeOf("5a", "Single-node log",
                    "Give each message an offset, and serve them in order.",
                    {"kafka", 1, 20, 1000, 0, 2}, {commits}),
        challengeOf("5b", "Multi-node log",
                    "Let both nodes append to the same logs without losing or skipping a message.",
                    twoLogs, {commits, sharedLogs}),
        challengeOf("5c", "Efficient log", "Replicate the logs with as few messages as you can.",
                    twoLogs,
                    {{Of::Messages, 0, "few messages per operation"}, commits, sharedLogs}),
        challengeOf("6a", "Single-node transactions", "Run lists of reads and writes on one node.",
                    {"txn-rw-register", 1, 20, 1000, 0, 2, "read-uncommitted", true}, store),
        challengeOf("6b", "Read uncommitted",
                    "Replicate writes between two always-available nodes, with no dirty writes.",
                    {"txn-rw-register", 2, 20, 1000, 0, 2, "read-uncommitted", true, true},
                    sharedStore),
        challengeOf("6c", "Read committed",
                    "Also never expose a write of an uncommitted or aborted transaction.",
                    {"txn-rw-register", 2, 20, 1000, 0, 2, "read-committed", true, true},
                    sharedStore),
    };
}

} // namespace

std::span<const Challenge> challenges()
{
    static const auto all = allChallenges();
    return all;
}

Result<const Challenge*> findChallenge(std::string_view id)
{
    std::string names;
    for (const auto& each : challenges()) {
        if (each.id == id) {
            return &each;
        }
        names += (names.empty() ? "" : ", ") + each.id;
    }
    return fail(fmt::format("expected a challenge ({}), found '{}'", names, id));
}

} // namespace lightcone::real::programs
