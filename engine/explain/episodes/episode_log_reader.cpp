#include "engine/explain/episodes/episode_log_reader.h"

#include "engine/trace/capabilities.h"

#include <algorithm>
#include <utility>

namespace lightcone::explain::episodes {

void EpisodeLogReader::switchToBranch(const session::Branch& branch)
{
    if (m_current && m_current->isLive) {
        m_live = std::move(m_current);
    }
    const bool goesOn = m_live && m_live->branch == branch.id
        && m_live->trace->about().origin == branch.trace->about().origin;
    if (goesOn && m_live->trace == branch.trace && m_live->finder.size().value <= branch.events) {
        m_current = std::exchange(m_live, std::nullopt);
        return;
    }
    m_current = {branch.id, branch.trace, EpisodeFinder(branch.trace, branch.states),
                 !branch.abilities.fork};
    if (goesOn && m_live->trace != branch.trace) {
        // A followed log inherits no episodes. The new import still has the lines of the old
        // episodes, and may correct any of them.
        if (!trace::capabilitiesOf(branch.trace->about()).readsLines) {
            m_live->finder.grow(EventId(m_live->trace->size()));
            m_current->finder.inheritEpisodes(m_live->finder);
        }
        m_live.reset();
    }
}

bool EpisodeLogReader::read(const session::Branch& branch)
{
    if (!m_current || m_current->trace != branch.trace
        || m_current->finder.size().value > branch.events) {
        switchToBranch(branch);
    }
    constexpr std::uint64_t slice = 50'000;
    auto& finder = m_current->finder;
    const EventId last(std::min(finder.size().value + slice, branch.events));
    finder.setStates(branch.states);
    finder.grow(last);
    const bool isDone = last.value == branch.events;
    m_now = isDone ? branch.now : (*branch.trace)[last].at;
    return isDone;
}

} // namespace lightcone::explain::episodes
