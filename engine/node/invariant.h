#pragma once

#include "engine/node/card.h"
#include "engine/node/node.h"

#include <memory>
#include <optional>
#include <span>
#include <string>

namespace lightcone::node {

/// One node as an invariant sees it after a step.
struct Sight
{
    NodeId id;
    bool up = false; ///< true if started and not crashed, even while paused
    const Node* node = nullptr; ///< the state (the last one, if crashed); nullptr if never started
    const Disk* disk = nullptr; ///< the durable content
};

/// What an invariant sees after a step: the node that made the step, the step's event and effects,
/// and all members.
struct Observation
{
    EventId event; ///< the step's event
    Instant at{};
    NodeId node{}; ///< the node that made the step
    /// True if the step was a start, so the state may have reverted to the durable content.
    bool restarted = false;
    const Effects* effects = nullptr; ///< the step's effects
    std::span<const Sight> nodes{}; ///< all members in the plan's order

    /// The members that have lost their disk and had not caught up at their last step. Such a
    /// member may have acknowledged more than it now has.
    std::span<const NodeId> replaced{};

    std::optional<TimerId> timer{}; ///< the expired timer, if one triggered the step
};

/// A condition that must always hold. An invariant observes every step in order and may remember
/// earlier steps, so it can check transitions as well as states. Clones continue independently.
class Invariant
{
public:
    Invariant() = default;
    virtual ~Invariant() = default;
    [[nodiscard]] virtual const InvariantCard& card() const = 0;
    [[nodiscard]] virtual std::unique_ptr<Invariant> clone() const = 0;

    /// Checks one step. Returns a sentence that describes the violation with its nodes and values,
    /// or nullopt if the invariant holds.
    [[nodiscard]] virtual std::optional<std::string> observe(const Observation&) = 0;

    /// Returns a hash of everything the invariant remembers, or nullopt if that state cannot be
    /// compared.
    [[nodiscard]] virtual std::optional<std::uint64_t> fingerprint() const { return std::nullopt; }

    Invariant& operator=(const Invariant&) = delete;
    Invariant& operator=(Invariant&&) = delete;

protected:
    Invariant(const Invariant&) = default;
    Invariant(Invariant&&) = default;
};

} // namespace lightcone::node
