#pragma once

#include "engine/explain/episodes/episode.h"
#include "engine/trace/state_source.h"
#include "engine/trace/trace.h"

#include <memory>

namespace lightcone::analysis::requests {
class RequestAnalysis;
}

namespace lightcone::explain::episodes {

struct RequestSelector;
struct RequestExplanation;

/// Reads a trace while it grows, each event once. The story does not depend on the portions in
/// which it was read. Use it on one thread; the trace may grow on another.
class EpisodeFinder
{
public:
    /// Without states, it finds no episodes that need them, such as a node that lags.
    EpisodeFinder(trace::TracePtr, std::shared_ptr<const trace::StateSource>);
    EpisodeFinder(EpisodeFinder&&) noexcept;
    EpisodeFinder& operator=(EpisodeFinder&&) noexcept;
    ~EpisodeFinder();

    /// Replaces the states, for a source whose states cover only the events up to a view.
    void setStates(std::shared_ptr<const trace::StateSource>);

    /// Keeps what `earlier` has found before this trace begins. Call it when a live run drops old
    /// events and goes on in a new trace. The times of these episodes are negative. Nothing is kept
    /// unless both traces tell their time of day.
    void inheritEpisodes(const EpisodeFinder& earlier);

    /// Callers pass a bounded number of new events if they must stay responsive.
    void grow(EventId last);
    [[nodiscard]] EventId size() const;

    /// Of the events that were read.
    [[nodiscard]] const analysis::requests::RequestAnalysis& requestAnalysis() const;

    /// `now` may be later than the newest event.
    [[nodiscard]] EpisodeLog episodeLog(Instant now) const;

    /// nullptr if no request fits.
    [[nodiscard]] std::shared_ptr<const RequestExplanation> explainRequest(const RequestSelector&,
                                                                           Instant now) const;

private:
    class Trackers;
    std::unique_ptr<Trackers> m_trackers;
};

EpisodeLog episodeLogOf(const trace::TracePtr&, std::shared_ptr<const trace::StateSource>,
                        EventId last, Instant now);

} // namespace lightcone::explain::episodes
