#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/faults/network/faults.h"

#include <boost/describe.hpp>

#include <optional>
#include <variant>

namespace lightcone::real::cluster {

/// Removes the added latency and packet loss of a link. Without `from` and `to`, the fault applies
/// to all links.
struct ResetLinks
{
    NodeId from{};
    NodeId to{};
    bool oneWay = false;
};

/// Adds latency and packet loss to a link, on top of the real network's. Each message is delayed by
/// `latency` plus up to `jitter`, and messages keep their order. Without `from` and `to`, the fault
/// applies to the whole network. The fault changes only the settings that are present, and a link's
/// own settings override those of the network.
struct AdjustLink
{
    NodeId from{};
    NodeId to{};
    bool oneWay = false;
    std::optional<Duration> latency{};
    Duration jitter{}; ///< applies only together with `latency`
    std::optional<double> loss{};
};
BOOST_DESCRIBE_STRUCT(AdjustLink, (), (from, to, oneWay, latency, jitter, loss))

/// The faults that can be injected into real nodes. The explorer sends a fault to every node that
/// it affects, and each node applies its own part. Messages are dropped, held and duplicated at
/// their sender.
using Fault = std::variant<faults::network::Crash, faults::network::Pause, faults::network::Resume,
                           faults::network::Cut, faults::network::Heal, faults::network::Partition,
                           faults::network::Isolate, faults::network::Rejoin,
                           faults::network::HealAll, ResetLinks, faults::network::AddRule,
                           faults::network::RemoveRule, faults::network::ClearRules,
                           faults::network::SetClock, faults::network::SetDisk, AdjustLink>;

} // namespace lightcone::real::cluster
