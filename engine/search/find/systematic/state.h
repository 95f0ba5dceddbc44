#pragma once

#include "engine/search/find/budget.h"
#include "engine/sim/detached_node.h"

#include <memory>
#include <vector>

namespace lightcone::search::find {

/// An immutable part of a SearchState, shared by many states. Parts with the same hash are
/// interchangeable.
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
    mutable bool used = false; ///< see SearchState::markUsed()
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

struct InFlightMessage
{
    const MessagePart* message = nullptr;
    Instant deadline{}; ///< the message counts as late after this time
    std::uint8_t to = 0;
    std::uint8_t from = 0;
    bool loose = false; ///< true if the message is no longer bound to its link's order
};

/// A bit set of members and clients.
using SlotMask = std::uint32_t;
constexpr std::size_t maxSlots = 32;

/// Returns true if no mask has a bit set.
bool isBlank(const std::vector<SlotMask>&);

/// A cluster at one moment, with the memory of its invariants and the remaining fault budget.
struct SearchState
{
    Instant now{};
    FaultBudget remainingBudget{};
    std::uint32_t ownActs = 0; ///< the number of the scenario's acts that were executed
    std::uint32_t deviations = 0;
    SlotMask waiting = 0; ///< the sites that take no step until they receive another message
    std::vector<const SitePart*> sites{};
    std::vector<const InvariantPart*> memories{};
    std::vector<InFlightMessage> flights{}; ///< sorted by receiver and sender. A link's ordered
                                            ///< messages come before its loose messages
    /// For each sender, the receivers that are cut off; empty if no link is cut.
    std::vector<SlotMask> cuts{};
    /// The links that the search has cut, and for each site the kinds of faults that the search has
    /// added. Empty if there are none, or if the scenario has no further repair.
    std::vector<SlotMask> addedCuts{};
    std::vector<SlotMask> addedAtSites{};

    void add(const InFlightMessage&);
    [[nodiscard]] bool isCut(const InFlightMessage& flight) const
    {
        return !cuts.empty() && (cuts[flight.from] >> flight.to & 1) != 0;
    }
    [[nodiscard]] std::uint64_t fingerprint() const;

    /// Protects the state's parts from the next PartStore::sweep().
    void markUsed() const;
};

} // namespace lightcone::search::find
