#pragma once

#include "engine/trace/symptom.h"

#include <boost/describe.hpp>
#include <boost/json/value.hpp>

#include <cstdint>
#include <string>
#include <vector>

namespace lightcone::real::cluster {

/// The health reports a member that is behind and commits nothing for this long.
constexpr std::int64_t stallSeconds = 5;

constexpr const char* pausedCondition = "paused";

/// The values of NodeStatus::comparison. It is empty for releases up to 0.3.
constexpr const char* comparesByHash = "hash";
constexpr const char* cannotCompare = "impossible";
constexpr const char* nothingToCompare = "noReplica";

/// An injected fault that still acts on a node.
struct FaultInForce
{
    std::string line{}; ///< as a scenario writes it
    std::string ending{}; ///< the line that ends it
    std::string by{}; ///< the name on the operator's certificate, or "token"
    std::string rule{}; ///< of a message rule: its name on the wire
    std::int64_t entry = -1; ///< of the input log
    friend bool operator==(const FaultInForce&, const FaultInForce&) = default;
};
BOOST_DESCRIBE_STRUCT(FaultInForce, (), (line, ending, by, rule, entry))

/// The status that a node reports on its control port and in its metrics. Numbers are -1 where they
/// do not apply or are not known.
struct NodeStatus
{
    std::string role{};
    bool leads = false;
    std::int64_t roleSeconds = -1; ///< how long it has had that role
    std::string term{}; ///< or ballot, or epoch
    std::int64_t termNumber = -1;
    std::int64_t committed = -1; ///< an index of the replicated log
    std::int64_t committedBefore = -1; ///< that index `stallSeconds` ago
    std::int64_t applied = -1;
    std::vector<std::string> voters{}; ///< empty if the protocol has fixed members
    std::vector<std::string> removed{};
    std::vector<std::string> unreached{}; ///< the peers that it has no connection to
    std::int64_t dataBytes = -1;
    std::int64_t freeBytes = -1;
    bool diskFull = false;
    std::int64_t certificateExpires = -1; ///< seconds since the Unix epoch
    std::vector<std::string> alarms{}; ///< one sentence each
    std::vector<trace::Symptom> conditions{}; ///< those with their names, and warnings
    bool hasConditions = true; ///< whether its release reports them; not in JSON
    std::int64_t upSeconds = -1;
    // Since the node's start:
    std::int64_t leaderChanges = -1;
    std::int64_t requests = -1;
    std::int64_t refused = -1; ///< because of a full disk, or their size
    std::int64_t messages = -1;
    std::int64_t commits = -1;

    std::int64_t roundTripMicroseconds = -1; ///< to the farthest peer, with injected latency
    std::string roundTripWarning{}; ///< one sentence, if the time-outs are too short for that

    std::string comparison{}; ///< how it compares its data with that of its peers
    std::vector<std::string> equalTo{}; ///< the peers with the same data, since they last connected
    std::int64_t equalAt = -1; ///< the newest index at which one of them had the same data

    std::int64_t stateBytes = -1; ///< an estimate of the data that the protocol holds
    std::vector<FaultInForce> faults{}; ///< the oldest first
    std::vector<std::string> cutFrom{}; ///< the peers to or from which those cut its link
    std::vector<std::string> cutTo{}; ///< those of them to which it sends nothing
    std::int64_t inputs = -1; ///< the newest entry of its input log
    std::int64_t copiedBytes = -1; ///< what its thread would have to copy for an observer
};
BOOST_DESCRIBE_STRUCT(NodeStatus, (),
                      (role, leads, roleSeconds, term, termNumber, committed, committedBefore,
                       applied, voters, removed, unreached, dataBytes, freeBytes, diskFull,
                       certificateExpires, alarms, conditions, upSeconds, leaderChanges, requests,
                       refused, messages, commits, roundTripMicroseconds, roundTripWarning,
                       comparison, equalTo, equalAt, stateBytes, faults, cutFrom, cutTo, inputs,
                       copiedBytes))

/// Adds a condition, and an alarm's sentence also where earlier releases look for it.
void addCondition(NodeStatus&, trace::Symptom);

boost::json::object statusJson(const NodeStatus&);
boost::json::array conditionsJson(const std::vector<trace::Symptom>&);

/// Accepts any input, so that builds can differ. Unknown keys and wrong types are ignored.
NodeStatus statusFrom(const boost::json::object&);

/// The status in Prometheus' text format, version 0.0.4.
std::string metricsText(const NodeStatus&, const std::string& software);

/// "n1", "n1 and n2", "n1, n2 and n3".
std::string namesText(const std::vector<std::string>&);

/// Replaces control characters, so that a text from another machine is safe on a terminal.
std::string printable(std::string text);

} // namespace lightcone::real::cluster
