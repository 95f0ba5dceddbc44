#include "engine/trace/coverage.h"

#include "engine/trace/late_record.h"
#include "engine/trace/origins.h"
#include "engine/trace/silence.h"

#include <algorithm>

namespace lightcone::trace {

bool isRemovalReason(std::string_view why)
{
    return why.contains(removalReasonPrefix);
}

bool isRemoval(const RunInfo& about, const Event& event)
{
    return event.kind == Kind::Note && event.node && !event.cause
        && !capabilitiesOf(about).seesStart && textOf(event) == removalNote;
}

bool isRemoved(const Trace& trace, NodeId node, EventId now)
{
    const auto& lanes = trace.lanes();
    for (auto count = capabilitiesOf(trace.about()).seesStart ? 0 : lanes.firstIndexAfter(now);
         count > 0; --count) {
        if (const auto& change = lanes[count - 1]; change.node == node && change.event) {
            return isRemoval(trace.about(), trace[change.event]);
        }
    }
    return false;
}

StepCoverage::StepCoverage(const RunInfo& about)
    : m_about(&about)
    , m_seesStart(capabilitiesOf(about).seesStart)
    , m_isOfRealNodes(about.origin == realNodesOrigin)
{
}

void StepCoverage::observe(EventId id, const Event& event)
{
    if (m_seesStart && !m_missesSteps && event.kind != Kind::Gap) {
        return;
    }
    // A killed process may not have reported its last steps.
    const bool isKill = m_isOfRealNodes && event.kind == Kind::Crash
        && event.detail != static_cast<std::uint8_t>(CrashReason::Stopped);
    if (update(event)) {
        m_missesSteps = std::ranges::any_of(m_members, [](const auto& each) {
            return each.second.isInGap || (each.second.isSilent && !each.second.isDown);
        });
    }
    if (m_missesSteps || isKill) {
        m_lastIncomplete = id;
    }
}

bool StepCoverage::update(const Event& event)
{
    if (event.kind == Kind::Gap || (!m_seesStart && isOfUnrecordedNode(event))) {
        m_members[event.node].isInGap = true;
    } else if (event.kind == Kind::Crash || isRemoval(*m_about, event)) {
        m_members[event.node] = {.isDown = true};
    } else if (const auto contact = contactOf(*m_about, event)) {
        m_members[event.node].isSilent =
            contact == ContactState::Closed || contact == ContactState::Silent;
    } else if (const auto known = isStep(event) ? m_members.find(event.node) : m_members.end();
               known != m_members.end()) {
        known->second.isInGap = known->second.isDown = false;
    } else {
        return false;
    }
    return true;
}

} // namespace lightcone::trace
