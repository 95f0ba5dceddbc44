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
    bool up = false; ///< started and not crashed; true for a paused node
    const Node* node =
        nullptr; ///< its state; for a crashed node the last one; nullptr if it never started
    const Disk* disk = nullptr; ///< the durable content
};

/// The last step: which node made it, its event and its effects.
struct Observation
{
    EventId event; ///< the step's event
    Instant at{};
    NodeId node{}; ///< who made the step
    bool restarted = false; ///< the step was a start, after which the state may have returned to
                            ///< the durable content
    const Effects* effects = nullptr; ///< the step's effects
    std::span<const Sight> nodes{}; ///< all members in the plan's order

    /// The members that have lost their disk and had not caught up at their last step. They may
    /// have confirmed more than they have now.
    std::span<const NodeId> replaced{};

    std::optional<TimerId> timer{}; ///< the timer that ran out, if that began the step
};

/// A condition that must always hold. It sees every step in order and may remember earlier ones, so
/// it can judge transitions as well as states. Copies continue independently.
class Invariant
{
public:
    Invariant() = default;
    virtual ~Invariant() = default;
    [[nodiscard]] virtual const InvariantCard& card() const = 0;
    [[nodiscard]] virtual std::unique_ptr<Invariant> clone() const = 0;

    /// How the step broke the invariant, in one sentence with nodes and values; nothing if it
    /// holds.
    [[nodiscard]] virtual std::optional<std::string> observe(const Observation&) = 0;

    /// A hash of all that it remembers; nothing if its memory cannot be compared.
    [[nodiscard]] virtual std::optional<std::uint64_t> fingerprint() const { return std::nullopt; }

    Invariant& operator=(const Invariant&) = delete;
    Invariant& operator=(Invariant&&) = delete;

protected:
    Invariant(const Invariant&) = default;
    Invariant(Invariant&&) = default;
};

} // namespace lightcone::node
