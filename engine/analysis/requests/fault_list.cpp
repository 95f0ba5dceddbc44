#include "engine/analysis/requests/fault_list.h"

#include <algorithm>

namespace lightcone::analysis::requests {

using faults::actions::Fault;
using faults::actions::FaultOccurrence;

FaultList::FaultList(std::vector<Fault> all)
    : m_faults(std::move(all))
{
    std::ranges::stable_sort(m_faults, {}, &Fault::id);
    for (std::size_t fault = 0; fault < m_faults.size(); ++fault) {
        const auto& occurrences = m_faults[fault].occurrences;
        for (std::size_t i = 0; i < occurrences.size(); ++i) {
            const Index index{fault, i};
            // An event that starts a fault maps to that fault, even if it is also a joined act of
            // another fault.
            m_byAct.insert_or_assign(occurrences[i].start, index);
            for (const auto act : occurrences[i].joinedActs) {
                m_byAct.emplace(act, index);
            }
            if (occurrences[i].repair) {
                m_byRepair.emplace(occurrences[i].repair, index);
            }
        }
    }
}

const Fault* FaultList::find(EventId id) const
{
    const auto found = m_byAct.find(id);
    return found != m_byAct.end() ? &m_faults[found->second.fault] : nullptr;
}

const FaultOccurrence* FaultList::findOccurrence(EventId id) const
{
    const auto found = m_byAct.find(id);
    return found != m_byAct.end()
        ? &m_faults[found->second.fault].occurrences[found->second.occurrence]
        : nullptr;
}

std::vector<const FaultOccurrence*> FaultList::endedBy(EventId id) const
{
    std::vector<const FaultOccurrence*> ended;
    for (auto [each, end] = m_byRepair.equal_range(id); each != end; ++each) {
        ended.push_back(&m_faults[each->second.fault].occurrences[each->second.occurrence]);
    }
    std::ranges::sort(ended, {}, &FaultOccurrence::start);
    return ended;
}

std::vector<const FaultOccurrence*> FaultList::activeAt(EventId id) const
{
    std::vector<const FaultOccurrence*> active;
    for (const auto& fault : m_faults) {
        for (const auto& each : fault.occurrences) {
            if (each.start <= id && (!each.to || each.repair > id)) {
                active.push_back(&each);
            }
        }
    }
    std::ranges::sort(active, {}, &FaultOccurrence::start);
    return active;
}

} // namespace lightcone::analysis::requests
