#pragma once

#include "engine/core/error.h"
#include "engine/faults/network/network.h"
#include "engine/real/cluster/wire/fault.h"

#include <cstdint>
#include <string_view>
#include <vector>

namespace lightcone::real::cluster {

/// Checks the faults on links that come over the wire, and applies them to a node's own copy of the
/// network. That network adds its latency to the real one.
class LinkFaults
{
public:
    LinkFaults(NodeId self, const std::vector<NodeId>& members, std::uint64_t seed);

    // These return the ids of removed rules, so that their held messages can be released. On an
    // error (an unknown node, a number out of range) nothing has changed.
    Result<std::vector<std::uint32_t>> apply(faults::network::NetworkFault);
    Result<std::vector<std::uint32_t>> apply(const ChangeLink&);
    Result<std::vector<std::uint32_t>> apply(const AdjustLink&);

    /// What happens to a message of that type. `due` counts from the moment of sending.
    faults::network::DeliveryOutcome deliveryOutcomeOf(NodeId to, std::string_view type);

    /// Whether messages from this node are discarded on arrival.
    [[nodiscard]] bool dropsMessagesFrom(NodeId from) const
    {
        return m_network.isCut(from, m_self);
    }

    /// The mean latency that the links to that node and back add.
    [[nodiscard]] Duration addedRoundTrip(NodeId peer) const;

    /// Whether no fault is active.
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
