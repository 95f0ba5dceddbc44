#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/faults/network/faults.h"
#include "engine/real/cluster/wire/fault.h"

#include <boost/describe.hpp>

#include <cstdint>
#include <string>
#include <variant>

/// The encoding of faults on the control port. The order of these types and of their fields is part
/// of the wire format.
namespace lightcone::real::cluster::wire {

/// Encodes ResetLinks. The members after `oneWay` are ignored.
struct ResetLinks
{
    NodeId from{};
    NodeId to{};
    bool oneWay = false;
    Duration latency{};
    Duration jitter{};
    double loss = 0;
    bool reset = true;
};
BOOST_DESCRIBE_STRUCT(ResetLinks, (), (from, to, oneWay, latency, jitter, loss, reset))

struct AddRule
{
    std::string name{};
    faults::network::RuleAction action = faults::network::RuleAction::Hold;
    std::string message{};
    NodeId from{}; ///< unset for any sender
    NodeId to{}; ///< unset for any receiver
    double chance = 1;
    Duration delay{};
    std::uint32_t limit = 0;
};
BOOST_DESCRIBE_STRUCT(AddRule, (), (name, action, message, from, to, chance, delay, limit))

struct RemoveRule
{
    std::string rule{}; ///< empty to remove all rules
};
BOOST_DESCRIBE_STRUCT(RemoveRule, (), (rule))

struct SetDisk
{
    NodeId node{};
    double factor = 1; ///< a sync takes this many times as long
    Duration latency{}; ///< added to each sync
    bool full = false;
};
BOOST_DESCRIBE_STRUCT(SetDisk, (), (node, factor, latency, full))

/// A fault as it is encoded. A Rejoin without a node heals all links.
using Fault = std::variant<faults::network::Crash, faults::network::Pause, faults::network::Resume,
                           faults::network::Cut, faults::network::Heal, faults::network::Partition,
                           faults::network::Isolate, faults::network::Rejoin, ResetLinks, AddRule,
                           RemoveRule, faults::network::SetClock, SetDisk, AdjustLink>;

Fault toWire(const cluster::Fault&);

cluster::Fault fromWire(const Fault&);

} // namespace lightcone::real::cluster::wire
