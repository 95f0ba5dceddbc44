#pragma once

#include "engine/search/find/budget.h"
#include "engine/sim/detached_node.h"

#include <memory>
#include <vector>

namespace lightcone::search::find {

/// An immutable part that many states share. Parts with the same hash are interchangeable.
struct StatePart
{
    explicit StatePart(std::uint64_t fingerprint)
        : hash(fingerprint)
    {
    }
    StatePart(const StatePart&) = delete;
    StatePart& operator=(const StatePart&) = delete;
    virtual ~StatePart() = default;

    std::uint64_t hash;
    mutable bool used = false; ///< see State::markUsed()
};

struct SitePart final : StatePart
{
    SitePart(std::uint64_t fingerprint, sim::DetachedNode value)
        : StatePart(fingerprint)
        , sight(value.sight())
        , life(value.life())
        , wakes(value.localEvents())
        , site(std::move(value))
    {
    }

    node::Sight sight;
    trace::Life life;
    std::vector<sim::DetachedNode::LocalEvent> wakes;
    sim::DetachedNode site;
};

struct MessagePart final : StatePart
{
    MessagePart(std::uint64_t fingerprint, sim::Packet value)
        : StatePart(fingerprint)
        , packet(std::move(value))
    {
    }

    sim::Packet packet;
};

struct InvariantPart final : StatePart
{
    InvariantPart(std::uint64_t fingerprint, const node::Invariant& value)
        : StatePart(fingerprint)
        , invariant(value.clone())
    {
    }

    std::unique_ptr<const node::Invariant> invariant;
};

/// A message under way.
struct InFlightMessage
{
    const MessagePart* message = nullptr;
    Instant deadline{}; ///< after it the message counts as late
    std::uint8_t to = 0;
    std::uint8_t from = 0;
    bool loose = false; ///< it has left its link's order
};

/// A set of members and clients.
using SlotMask = std::uint32_t;
constexpr std::size_t maxSlots = 32;

/// A cluster at one moment, with what its invariants remember and what may still happen to it.
struct SearchState
{
    Instant now{};
    FaultBudget remainingBudget{};
    std::uint32_t ownActs = 0; ///< how many of the scenario's acts are done
    std::uint32_t deviations = 0;
    SlotMask waiting = 0; ///< these make no step before they get another message
    std::vector<const SitePart*> sites{};
    std::vector<const InvariantPart*> memories{};
    std::vector<InFlightMessage>
        flights{}; ///< by receiver and sender; a link's queue, then its loose ones
    std::vector<SlotMask> cuts{}; ///< for each sender; empty if no link is cut

    void add(const InFlightMessage&);
    [[nodiscard]] bool isCut(const InFlightMessage& flight) const
    {
        return !cuts.empty() && (cuts[flight.from] >> flight.to & 1) != 0;
    }
    [[nodiscard]] std::uint64_t fingerprint() const;

    /// Protects its parts from the next PartStore::sweep().
    void markUsed() const;
};

} // namespace lightcone::search::find
