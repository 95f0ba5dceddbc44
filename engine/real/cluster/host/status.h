#pragma once

#include "engine/trace/symptom.h"

#include <boost/describe.hpp>
#include <boost/json/value.hpp>

#include <cstdint>
#include <string>
#include <vector>

namespace lightcone::real::cluster {

/// The health check reports a member that lags behind and has committed nothing for this many
/// seconds.
constexpr std::int64_t stallSeconds = 5;

constexpr const char* pausedCondition = "paused";

/// The values of NodeStatus::comparison.
constexpr const char* comparesByHash = "hash";
constexpr const char* cannotCompare = "impossible";
constexpr const char* nothingToCompare = "noReplica";

/// An injected fault that is still active on a node.
struct FaultInForce
{
    std::string line{}; ///< the fault as a scenario line
    std::string ending{}; ///< the scenario line that ends the fault
    std::string by{}; ///< the name on the operator's certificate, or "token"
    std::string rule{}; ///< for a message rule, the rule's name on the wire
    std::int64_t entry = -1; ///< the number of the fault's input log entry
    friend bool operator==(const FaultInForce&, const FaultInForce&) = default;
};
BOOST_DESCRIBE_STRUCT(FaultInForce, (), (line, ending, by, rule, entry))

/// The status that a node reports on its control port and in its metrics. Numbers are -1 where they
/// do not apply or are not known.
struct NodeStatus
{
    std::string role{};
    bool leads = false;
    std::int64_t roleSeconds = -1; ///< how long the node has had `role`
    std::string term{}; ///< or ballot, or epoch
    std::int64_t termNumber = -1;
    std::int64_t committed = -1; ///< the commit index of the replicated log
    std::int64_t committedBefore = -1; ///< the commit index `stallSeconds` ago
    std::int64_t applied = -1;
    std::vector<std::string> voters{}; ///< empty if the protocol has fixed members
    std::vector<std::string> removed{};
    std::vector<std::string> unreached{}; ///< the peers to which the node has no connection
    std::int64_t dataBytes = -1;
    std::int64_t freeBytes = -1;
    bool diskFull = false;
    std::int64_t certificateExpires = -1; ///< seconds since the Unix epoch
    std::vector<std::string> alarms{}; ///< one sentence each
    std::vector<trace::Symptom> conditions{}; ///< the alarms with their names, and the warnings
    std::int64_t upSeconds = -1;
    // Counted since the node started:
    std::int64_t leaderChanges = -1;
    std::int64_t requests = -1;
    /// Requests that the host refused, e.g. for a full disk or their size.
    std::int64_t refused = -1;
    std::int64_t messages = -1;
    std::int64_t commits = -1;

    std::int64_t roundTripMicroseconds = -1; ///< to the farthest peer, including injected latency
    /// One sentence if the timeouts are too short for that round trip.
    std::string roundTripWarning{};

    std::string comparison{}; ///< how the node compares its data with its peers' data
    /// The peers that were found to have the same data since they last connected.
    std::vector<std::string> equalTo{};
    std::int64_t equalAt = -1; ///< the newest index at which a peer in `equalTo` had the same data

    std::int64_t stateBytes = -1; ///< the estimated size of the data that the protocol holds
    std::vector<FaultInForce> faults{}; ///< oldest first
    std::vector<std::string> cutFrom{}; ///< the peers whose link `faults` cut in either direction
    std::vector<std::string> cutTo{}; ///< the peers in `cutFrom` to which the node cannot send
    std::int64_t inputs = -1; ///< the number of the newest entry in the node's input log
    std::int64_t copiedBytes = -1; ///< the bytes that the node's thread would copy for an observer

    std::int64_t shed = -1; ///< requests dropped since the start, under overload or as expired
    std::int64_t pendingRequests = -1; ///< requests with a deadline that await a reply
};
BOOST_DESCRIBE_STRUCT(NodeStatus, (),
                      (role, leads, roleSeconds, term, termNumber, committed, committedBefore,
                       applied, voters, removed, unreached, dataBytes, freeBytes, diskFull,
                       certificateExpires, alarms, conditions, upSeconds, leaderChanges, requests,
                       refused, messages, commits, roundTripMicroseconds, roundTripWarning,
                       comparison, equalTo, equalAt, stateBytes, faults, cutFrom, cutTo, inputs,
                       copiedBytes, shed, pendingRequests))

/// Adds a condition to the status. An alarm's text is also added to NodeStatus::alarms.
void addCondition(NodeStatus&, trace::Symptom);

boost::json::object statusJson(const NodeStatus&);
boost::json::array conditionsJson(const std::vector<trace::Symptom>&);

/// Parses a status. Unknown keys and values of the wrong type are ignored, so that different builds
/// work together.
NodeStatus statusFrom(const boost::json::object&);

/// Formats the status in Prometheus' text format, version 0.0.4.
std::string metricsText(const NodeStatus&, const std::string& software);

/// Joins names as "n1", "n1 and n2" or "n1, n2 and n3".
std::string namesText(const std::vector<std::string>&);

/// Replaces control characters, so that text from another machine is safe to print on a terminal.
std::string printable(std::string text);

} // namespace lightcone::real::cluster
