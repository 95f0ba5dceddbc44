#include "engine/session/sources/simulated/state_finder.h"

#include <algorithm>
#include <utility>

namespace lightcone::session {
namespace {

constexpr std::size_t maxCachedStates = 64;

} // namespace

StatePtr StateFinder::find(const SimulationView& view, EventId event, const IsStale& stale)
{
    if (event.value > view.events) {
        return nullptr;
    }
    const auto known = std::ranges::find_if(m_known, [&](const Known& each) {
        return each.trace == view.trace && each.event == event;
    });
    if (known != m_known.end()) {
        m_known.splice(m_known.begin(), m_known, known);
        return m_known.front().state;
    }
    auto from = m_runTrace == view.trace ? std::move(m_run) : nullptr;
    m_run = view.runAt(view.momentOf(event), std::move(from), stale);
    m_runTrace = view.trace;
    if (!m_run) {
        return nullptr;
    }
    m_known.push_front({view.trace, event, view.stateAt(event, *m_run)});
    if (m_known.size() > maxCachedStates) {
        m_known.pop_back();
    }
    return m_known.front().state;
}

} // namespace lightcone::session
