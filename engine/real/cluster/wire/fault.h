#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/faults/network/faults.h"

#include <boost/describe.hpp>

#include <optional>
#include <variant>

namespace lightcone::real::cluster {

/// Added to what the real network does. Each message takes `latency` plus up to `jitter`, and
/// messages keep their order. Without ends it applies to all links. It replaces all earlier
/// settings of these links.
struct ChangeLink
{
    NodeId from{};
    NodeId to{};
    bool oneWay = false;
    Duration latency{};
    Duration jitter{};
    double loss = 0; ///< a probability
    bool reset = false; ///< remove all changes of the link
};
BOOST_DESCRIBE_STRUCT(ChangeLink, (), (from, to, oneWay, latency, jitter, loss, reset))

/// The same, but it changes only the settings that it has, as in a simulation: those of a link win
/// over those of the network. From wire 3 on.
struct AdjustLink
{
    NodeId from{};
    NodeId to{};
    bool oneWay = false;
    std::optional<Duration> latency{};
    Duration jitter{}; ///< belongs to the latency
    std::optional<double> loss{};

    /// The nearest that a node of an earlier wire understands.
    [[nodiscard]] ChangeLink toChangeLink() const
    {
        return {from, to, oneWay, latency.value_or(Duration()), jitter, loss.value_or(0)};
    }
};
BOOST_DESCRIBE_STRUCT(AdjustLink, (), (from, to, oneWay, latency, jitter, loss))

/// The faults that can be injected into real nodes. The explorer sends a fault to every node that
/// it affects, and each node applies its own part. Messages are dropped, held and duplicated at
/// their sender.
using Fault = std::variant<faults::network::Crash, faults::network::Pause, faults::network::Resume,
                           faults::network::Cut, faults::network::Heal, faults::network::Partition,
                           faults::network::Isolate, faults::network::Rejoin,
                           faults::network::HealAll, ChangeLink, faults::network::AddRule,
                           faults::network::RemoveRule, faults::network::ClearRules,
                           faults::network::SetClock, faults::network::SetDisk, AdjustLink>;

} // namespace lightcone::real::cluster
