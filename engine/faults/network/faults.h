#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/faults/network/conditions.h"
#include "engine/faults/network/link_model.h"
#include "engine/trace/event.h"

#include <boost/describe.hpp>

#include <optional>
#include <string>
#include <vector>

/// The faults that can be injected into a cluster, simulated or real.
namespace lightcone::faults::network {

/// The process ends at once, as if by SIGKILL.
struct Crash
{
    NodeId node;
};
BOOST_DESCRIBE_STRUCT(Crash, (), (node))

/// Pauses the process. Messages, timers and disk completions wait until Resume.
struct Pause
{
    NodeId node;
};
BOOST_DESCRIBE_STRUCT(Pause, (), (node))

struct Resume
{
    NodeId node;
};
BOOST_DESCRIBE_STRUCT(Resume, (), (node))

/// Cuts a link. Messages that would arrive over the cut link are lost, including those already in
/// flight.
struct Cut
{
    NodeId from;
    NodeId to;
    trace::Direction direction = trace::Direction::Both;
};
BOOST_DESCRIBE_STRUCT(Cut, (), (from, to, direction))

struct Heal
{
    NodeId from;
    NodeId to;
    trace::Direction direction = trace::Direction::Both;
};
BOOST_DESCRIBE_STRUCT(Heal, (), (from, to, direction))

/// Only nodes of the same group can reach each other. Members that are not named form one more
/// group; clients that are not named reach all nodes.
struct Partition
{
    std::vector<std::vector<NodeId>> groups{};
};
BOOST_DESCRIBE_STRUCT(Partition, (), (groups))

/// Cuts the node's links to all other members. Clients can still reach the node.
struct Isolate
{
    NodeId node;
};
BOOST_DESCRIBE_STRUCT(Isolate, (), (node))

/// Heals all links of the node.
struct Rejoin
{
    NodeId node;
};
BOOST_DESCRIBE_STRUCT(Rejoin, (), (node))

/// Heals all links.
struct HealAll
{
};

/// Changes all links, except where a link has its own setting.
struct ChangeNetwork
{
    LinkChange change{};
    bool replaces = false; ///< true to discard the network's earlier changes
};

/// Without `to`, changes all links of the node `from`.
struct ChangeLink
{
    NodeId from;
    NodeId to;
    trace::Direction direction = trace::Direction::Both;
    LinkChange change{};
    bool replaces = false; ///< true to discard the link's earlier changes
};

/// Resets the link to the network's settings. Without `to`, resets all links of the node `from`.
struct ResetLink
{
    NodeId from;
    NodeId to;
    trace::Direction direction = trace::Direction::Both;
};

/// Resets the network and all links to the plan.
struct ResetNetwork
{
};

struct AddRule
{
    Rule rule{};
    std::string name{}; ///< for RemoveRule; may be empty
};

/// Removes a rule by its name or its number. Rules are numbered from 1 in the order in which they
/// were added. Messages that the rule held are released.
struct RemoveRule
{
    std::string rule{};
};

/// Removes all rules.
struct ClearRules
{
};

/// Sets the node's clock; omitted values stay unchanged. Timers run on the node's own clock: a new
/// rate affects armed timers, but a new offset does not.
struct SetClock
{
    NodeId node;
    std::optional<Duration> offset{};
    std::optional<double> rate{}; ///< seconds of the node's clock per second
};
BOOST_DESCRIBE_STRUCT(SetClock, (), (node, offset, rate))

struct SetDisk
{
    NodeId node;
    DiskCondition condition{};
};

} // namespace lightcone::faults::network
