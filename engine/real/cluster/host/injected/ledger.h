#pragma once

#include "engine/faults/network/network.h"
#include "engine/node/protocol.h"
#include "engine/real/cluster/host/status.h"
#include "engine/real/cluster/wire/fault.h"

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::real::cluster {

/// Tracks the injected faults that are still active on one node, and how to end each. A fault
/// outlives the connection of the operator who injected it, so the node must be able to report the
/// fault to the next operator.
class FaultLedger
{
public:
    explicit FaultLedger(NodeId self)
        : m_self(self)
    {
    }

    /// Records a fault that the node has applied. The network argument is the state after the
    /// fault. `reported.ending` is not filled in yet.
    void recordFault(const Fault&, FaultInForce reported, const faults::network::Network&,
                     const node::Setup&);

    /// Returns the fault that undoes the active fault with this scenario line. Returns nullopt if
    /// there is no such fault, or if it is a message rule.
    [[nodiscard]] std::optional<Fault> undoFaultFor(const std::string& line) const;

    /// Returns the Heal faults, each with its scenario line, that heal exactly the links which the
    /// fault with this line still cuts on this node.
    [[nodiscard]] std::vector<std::pair<faults::network::Heal, std::string>>
    healsOf(const std::string& line, const node::Setup&) const;

    void addTo(NodeStatus&, const faults::network::Network&, const node::Setup&) const;

private:
    /// One setting that a fault changes, such as the latency of a link. A fault stays active until
    /// later faults have overwritten all of its settings.
    struct Setting
    {
        enum class Kind : std::uint8_t { Pause, Skew, Drift, Disk, Cut, Latency, Loss };
        Kind kind = Kind::Pause;
        NodeId from{}; ///< unset for a setting of the node itself or of the whole network
        NodeId to{};
        friend bool operator==(const Setting&, const Setting&) = default;
    };

    struct ActiveFault
    {
        FaultInForce reported;
        Fault end{};
        std::vector<Setting> settings{};
    };
    struct FaultRecorder;

    NodeId m_self;
    std::vector<ActiveFault> m_activeFaults;
};

} // namespace lightcone::real::cluster
