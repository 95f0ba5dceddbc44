#pragma once

#include "engine/faults/actions/fault.h"

#include <map>
#include <memory>
#include <span>
#include <vector>

namespace lightcone::analysis::requests {

/// The faults of a trace, as far as they are known at one event. See RequestModel::faults().
class FaultList
{
public:
    FaultList() = default;
    explicit FaultList(std::vector<faults::actions::Fault>);

    /// Returns the faults in the order of their first events.
    [[nodiscard]] std::span<const faults::actions::Fault> all() const { return m_faults; }

    /// Returns the fault of an occurrence's start or joined act, or nullptr if there is none.
    [[nodiscard]] const faults::actions::Fault* find(EventId) const;

    /// Returns the occurrence with this start or joined act, or nullptr if there is none.
    [[nodiscard]] const faults::actions::FaultOccurrence* findOccurrence(EventId) const;

    /// Returns the occurrences that this event has ended.
    [[nodiscard]] std::vector<const faults::actions::FaultOccurrence*> endedBy(EventId) const;

    /// Returns the occurrences that have begun and not ended, right after the event.
    [[nodiscard]] std::vector<const faults::actions::FaultOccurrence*> activeAt(EventId) const;

private:
    struct Index
    {
        std::size_t fault = 0;
        std::size_t occurrence = 0;
    };

    std::vector<faults::actions::Fault> m_faults;
    std::map<EventId, Index> m_byAct;
    std::multimap<EventId, Index> m_byRepair;
};

/// A list, with the prefixes of the trace for which it is valid.
struct FaultSnapshot
{
    std::shared_ptr<const FaultList> list{};
    std::size_t revision = 0; ///< the number of events in the prefix that have changed a fault
    /// The prefix ends in (after, until]. Time matters because a fault stops counting as a
    /// repetition once it has lasted longer than its predecessors.
    Instant after = Instant::min();
    Instant until = Instant::max();
};

} // namespace lightcone::analysis::requests
