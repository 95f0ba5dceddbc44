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
    const auto known = std::ranges::find_if(m_cache, [&](const CacheEntry& each) {
        return each.trace == view.trace && each.event == event;
    });
    if (known != m_cache.end()) {
        m_cache.splice(m_cache.begin(), m_cache, known);
        return m_cache.front().state;
    }
    auto from = m_runTrace == view.trace ? std::move(m_run) : nullptr;
    m_run = view.replayTo(view.replayTargetOf(event), std::move(from), stale);
    m_runTrace = view.trace;
    if (!m_run) {
        return nullptr;
    }
    m_cache.push_front({view.trace, event, view.stateAt(event, *m_run)});
    if (m_cache.size() > maxCachedStates) {
        m_cache.pop_back();
    }
    return m_cache.front().state;
}

} // namespace lightcone::session
