#pragma once

#include "engine/describe/text.h"
#include "engine/faults/actions/act.h"
#include "engine/trace/trace.h"

#include <compare>
#include <memory>
#include <optional>
#include <vector>

namespace lightcone::faults::actions {

/// The nodes that faults can hit.
struct ClusterLayout
{
    std::vector<NodeId> members{};
    std::vector<NodeId> clients{}; ///< the clients whose links `link n1 …` changes
    std::vector<trace::Region> regions{};
    describe::NodeNames names{};
};

/// The result does not refer to the RunInfo.
ClusterLayout clusterLayoutOf(const trace::RunInfo&);

/// A part of a cluster that a fault can hold, such as a node's disk or one direction of a link.
struct FaultResource
{
    Verb repair = Verb::Other; ///< the verb that frees the resource
    NodeId node{}; ///< unset for the network's settings and for a rule
    NodeId peer{}; ///< for a link: the receiver
    std::uint64_t part = 0; ///< `skew` or `drift` of a clock; for a rule, its Act event

    static constexpr std::uint64_t skew = 1;
    static constexpr std::uint64_t drift = 2;
    friend auto operator<=>(const FaultResource&, const FaultResource&) = default;
};

/// The active faults of a run, as a value that follows the run's actions. A fault holds resources,
/// and is active until actions have repaired all of them. Several faults can hold one resource.
/// Actions must name nodes or regions; a role or a query hits nothing.
class FaultLedger
{
public:
    struct Entry
    {
        EventId start{}; ///< the Act event
        Act act{};
        network::LinkChange change{}; ///< what a link or network line sets
        std::vector<FaultResource> hit{}; ///< sorted
        std::vector<FaultResource> held{}; ///< the part of `hit` that is not repaired yet

        [[nodiscard]] bool holds(const FaultResource&) const;

        /// Returns true if both lines have the same kind, targets and strength.
        [[nodiscard]] bool isSameFaultAs(const Entry&) const;
    };
    using Entries = std::vector<std::shared_ptr<const Entry>>;

    explicit FaultLedger(ClusterLayout);
    explicit FaultLedger(const trace::RunInfo& about)
        : FaultLedger(clusterLayoutOf(about))
    {
    }

    /// Records an action, and returns the starts of the faults that it ends. `event` must be later
    /// than the events of all earlier actions.
    std::vector<EventId> apply(const Act&, EventId event);

    void clear() { m_active.clear(); }

    /// Returns the active faults, oldest first.
    [[nodiscard]] const Entries& active() const { return m_active; }
    [[nodiscard]] const ClusterLayout& layout() const { return *m_layout; }

    /// Return an active fault, or nullptr. Lines match by their meaning, so `end cut n2 n1` finds
    /// `cut n1 n2`.
    [[nodiscard]] const Entry* find(EventId start) const;
    [[nodiscard]] const Entry* find(const EndFault&) const;

    /// Returns the entry that a fault would get. Its `hit` lists the links that a cut cuts.
    [[nodiscard]] Entry entryOf(const Act& fault, EventId start = {}) const;

    /// Returns the starts of the faults that a repair would end, completely or in part.
    [[nodiscard]] std::vector<EventId> affectedBy(const Act& repair) const;

    /// Returns the action that ends only the fault that began at `start`. This is repairOf(fault)
    /// if that affects no other fault, and otherwise an EndFault. Returns nullopt if the fault is
    /// already over and its inverse would affect another fault, or if there is no inverse.
    [[nodiscard]] std::optional<Act> endingOf(const Act& fault, EventId start) const;

private:
    [[nodiscard]] std::vector<FaultResource> scopeOf(const Act& repair) const;

    std::shared_ptr<const ClusterLayout> m_layout;
    Entries m_active;
};

} // namespace lightcone::faults::actions
