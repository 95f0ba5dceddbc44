#pragma once

#include "engine/describe/described.h"
#include "engine/node/rescue.h"

#include <memory>
#include <optional>

/// Rejoining for protocols in which no member has all the data. A member that is restored from an
/// older copy cannot recover what it has lost. But its peers remember what the member did after the
/// copy was taken, so the member must reconcile its data with theirs before it boots.
namespace lightcone::node {

/// Decodes a peer's Position::detail. Returns nullopt if the peer has not reported a valid detail.
template <class Detail>
std::optional<Detail> detailOf(const Positions& peers, NodeId peer)
{
    const auto* position = peers.of(peer);
    if (position == nullptr || position->detail.empty()) {
        return std::nullopt;
    }
    ByteReader reader(position->detail);
    auto detail = describe::decode<Detail>(reader);
    return reader.ok() ? std::optional(std::move(detail)) : std::nullopt;
}

/// A Rejoin that only reconciles the disk before the boot. The node participates as soon as it has
/// booted.
class Reconciling final : public Rejoin
{
public:
    using Reconcile = Opening (*)(const Node& stored, const Positions& peers);

    /// Implements Rescue::rejoin(). Returns nullptr for a node that started with an empty disk,
    /// because that node has nothing to reconcile.
    static std::unique_ptr<Rejoin> ifRestored(const Arrival& arrival, Reconcile reconcile)
    {
        return arrival.restored ? std::make_unique<Reconciling>(*arrival.peers, reconcile)
                                : nullptr;
    }

    Reconciling(const Positions& peers, Reconcile reconcile)
        : m_peers(&peers)
        , m_reconcile(reconcile)
    {
    }

    [[nodiscard]] Opening open(const Node& stored) override
    {
        return m_reconcile(stored, *m_peers);
    }

private:
    const Positions* m_peers;
    Reconcile m_reconcile;
};

} // namespace lightcone::node
