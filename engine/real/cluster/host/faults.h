#pragma once

#include "engine/core/error.h"
#include "engine/faults/network/network.h"
#include "engine/real/cluster/wire/fault.h"

#include <cstdint>
#include <string_view>
#include <vector>

namespace lightcone::real::cluster {

/// Validates the link faults that arrive over the wire, and applies them to the node's own model of
/// the network. The model's latency is added to the real latency.
class LinkFaults
{
public:
    LinkFaults(NodeId self, const std::vector<NodeId>& members, std::uint64_t seed);

    // These apply a fault and return the ids of the rules that it removed, so that the messages
    // which those rules hold can be released. On an error (an unknown node, a number out of range),
    // nothing has changed.
    Result<std::vector<std::uint32_t>> apply(faults::network::NetworkFault);
    Result<std::vector<std::uint32_t>> apply(const ResetLinks&);
    Result<std::vector<std::uint32_t>> apply(const AdjustLink&);

    /// Decides what happens to an outgoing message of this type. The result's `due` is relative to
    /// the time of sending.
    faults::network::DeliveryOutcome deliveryOutcomeOf(NodeId to, std::string_view type);

    /// Returns true if messages from `from` are discarded on arrival.
    [[nodiscard]] bool dropsMessagesFrom(NodeId from) const
    {
        return m_network.isCut(from, m_self);
    }

    /// Returns the mean latency that injected faults add to a round trip to the peer.
    [[nodiscard]] Duration addedRoundTrip(NodeId peer) const;

    /// Returns true if no fault is active.
    [[nodiscard]] bool isEmpty() const
    {
        return !m_network.hasCuts() && !m_network.isChanged() && m_network.rules().empty();
    }

    [[nodiscard]] const faults::network::Network& network() const { return m_network; }

    void setMembers(const std::vector<NodeId>&);

private:
    [[nodiscard]] Result<void> checkMembers(const std::vector<NodeId>&, const char* twice) const;
    Result<void> validateRule(faults::network::AddRule&);

    NodeId m_self;
    std::vector<NodeId> m_members;
    faults::network::Network m_network;
    std::uint64_t m_rulesAdded = 0;
};

} // namespace lightcone::real::cluster
