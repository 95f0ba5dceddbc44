#pragma once

#include "engine/describe/described.h"
#include "engine/node/rescue.h"

#include <memory>
#include <optional>

/// For protocols in which no member has all data. A member with an older copy cannot get back what
/// it has lost. But its peers remember what it did meanwhile, so it must adapt before it boots.
namespace lightcone::node {

/// The Position::detail of a peer. Nothing if it has told none that is valid.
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

/// The node takes part as soon as it has booted.
class Reconciling final : public Rejoin
{
public:
    using Reconcile = Opening (*)(const Node& stored, const Positions& peers);

    /// For Rescue::rejoin(). A node that began empty has nothing to reconcile.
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
