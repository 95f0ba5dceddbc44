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

/// The injected faults that still act on one node, and what ends each. They outlive the connection
/// of their operator, so the node has to tell the next one.
class FaultLedger
{
public:
    explicit FaultLedger(NodeId self)
        : m_self(self)
    {
    }

    /// The node has applied this fault, and its network is now as given. `told` has no ending yet.
    void recordFault(const Fault&, FaultInForce reported, const faults::network::Network&,
                     const node::Setup&);

    /// What ends the fault that has this line, unless it is a message rule.
    [[nodiscard]] std::optional<Fault> undoFaultFor(const std::string& line) const;

    /// What heals only the links that this fault still cuts here, each with its line.
    [[nodiscard]] std::vector<std::pair<faults::network::Heal, std::string>>
    healsOf(const std::string& line, const node::Setup&) const;

    void addTo(NodeStatus&, const faults::network::Network&, const node::Setup&) const;

private:
    /// One thing that a fault sets. A fault lasts until later ones have set all of its things.
    struct Setting
    {
        enum class Kind : std::uint8_t { Pause, Skew, Drift, Disk, Cut, Latency, Loss };
        Kind kind = Kind::Pause;
        NodeId from{}; ///< none for the node itself, and for the whole network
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
