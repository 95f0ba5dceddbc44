#pragma once

#include "engine/explain/episodes/episode_finder.h"
#include "engine/session/session.h"

#include <optional>

namespace lightcone::explain::episodes {

/// Follows the story of a session's current branch. When a live run drops its old events, their
/// episodes stay. Use it on one thread, which need not be the session's.
class EpisodeLogReader
{
public:
    /// Reads some more events, up to those that the branch has published. Returns whether it has
    /// read them all.
    bool read(const session::Branch&);

    /// Of the events that were read. Call read() first.
    [[nodiscard]] EpisodeLog episodeLog() const { return m_current->finder.episodeLog(m_now); }
    [[nodiscard]] auto explainRequest(const RequestSelector& pick) const
    {
        return m_current->finder.explainRequest(pick, m_now);
    }
    [[nodiscard]] const EpisodeFinder& finder() const { return m_current->finder; }

private:
    struct BranchFinder
    {
        session::BranchId branch;
        trace::TracePtr trace;
        EpisodeFinder finder;
        bool isLive = false;
    };

    void switchToBranch(const session::Branch&);

    std::optional<BranchFinder> m_current;
    std::optional<BranchFinder> m_live; ///< waits while a simulation that continues it is current
    Instant m_now{};
};

} // namespace lightcone::explain::episodes
