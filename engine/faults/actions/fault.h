#pragma once

#include "engine/faults/actions/act.h"

#include <optional>
#include <vector>

namespace lightcone::faults::actions {

/// One interval in which a fault is active.
struct FaultOccurrence
{
    /// The action that describes the fault, with its parameters. Names of nodes replace roles and
    /// queries: `crash leader` becomes `crash n3`. A region keeps its name.
    Act act{};
    std::vector<NodeId> nodes{}; ///< the members that were hit; empty for the whole network

    /// The Act event. For a fault that no action injected, the first event that shows the fault.
    EventId start{};
    /// The Act event that ended the fault, or else the event that shows its end. One action, such
    /// as `heal`, can end several faults. Unset while the fault lasts, and for a momentary fault.
    EventId repair{};
    /// Further Act events that belong only to this occurrence, such as the `close` after a crash.
    std::vector<EventId> joinedActs{};

    Instant from{};
    /// nullopt while the fault lasts. Equal to `from` for a momentary fault.
    std::optional<Instant> to{};

    friend bool operator==(const FaultOccurrence&, const FaultOccurrence&) = default;
};

/// A fault of a run, such as "n2 is isolated for 400 ms, once a second, 12 times".
struct Fault
{
    /// In order of time, and never empty. Only a repeated fault has more than one.
    std::vector<FaultOccurrence> occurrences{};
    Duration period{}; ///< from one start to the next; zero unless the fault repeats
    bool isInjected = true; ///< false if the fault was only observed, such as a crash in a log

    [[nodiscard]] const FaultOccurrence& first() const { return occurrences.front(); }
    [[nodiscard]] EventId id() const { return first().start; }

    /// Returns the verb that starts the fault. A fault that a protocol defines, such as a slow
    /// backend, has Verb::Request.
    [[nodiscard]] Verb kind() const { return verbOf(first().act); }

    [[nodiscard]] Instant from() const { return first().from; }
    [[nodiscard]] std::optional<Instant> to() const { return occurrences.back().to; }

    friend bool operator==(const Fault&, const Fault&) = default;
};

} // namespace lightcone::faults::actions
