#pragma once

#include "engine/explain/episodes/episode_finder.h"
#include "engine/session/session.h"

#include <optional>

namespace lightcone::explain::episodes {

/// Keeps the EpisodeLog of a session's current branch up to date. When a live run drops its old
/// events, their episodes stay. Use the reader on one thread, which need not be the session's.
class EpisodeLogReader
{
public:
    /// Reads another batch of the events that the branch has published. Returns true if no unread
    /// events remain.
    bool read(const session::Branch&);

    /// Returns the episodes of the events read so far. Call read() first.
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
    /// The live run's finder, kept while a simulated fork of that run is the current branch.
    std::optional<BranchFinder> m_live;
    Instant m_now{};
};

} // namespace lightcone::explain::episodes
