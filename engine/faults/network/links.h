#pragma once

#include "engine/core/ids.h"
#include "engine/faults/network/faults.h"

#include <span>
#include <vector>

namespace lightcone::faults::network {

/// A link that a fault cuts or heals.
struct LinkCut
{
    NodeId from;
    NodeId to;
    bool cut = true;
    trace::Direction direction = trace::Direction::Both;
};

/// The nodes whose links a fault can change.
struct Endpoints
{
    std::span<const NodeId> members;
    std::span<const NodeId> clients{};
};

// Return the links that a fault cuts or heals, in a fixed order.
std::vector<LinkCut> linksOf(const Cut&, const Endpoints&);
std::vector<LinkCut> linksOf(const Heal&, const Endpoints&);
std::vector<LinkCut> linksOf(const Partition&, const Endpoints&);
std::vector<LinkCut> linksOf(const Isolate&, const Endpoints&);
std::vector<LinkCut> linksOf(const Rejoin&, const Endpoints&);
std::vector<LinkCut> linksOf(const HealAll&, const Endpoints&);

} // namespace lightcone::faults::network
