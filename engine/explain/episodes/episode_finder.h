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

/// Finds the episodes of a growing trace, reading each event once. The result does not depend on
/// how the events are divided among calls of grow(). Use the finder on one thread; the trace may
/// grow on another.
class EpisodeFinder
{
public:
    /// Without a state source, the finder misses the episodes that need states, such as a lagging
    /// node.
    EpisodeFinder(trace::TracePtr, std::shared_ptr<const trace::StateSource>);
    EpisodeFinder(EpisodeFinder&&) noexcept;
    EpisodeFinder& operator=(EpisodeFinder&&) noexcept;
    ~EpisodeFinder();

    /// Replaces the state source. Needed for a source whose states cover only the events up to its
    /// latest view.
    void setStates(std::shared_ptr<const trace::StateSource>);
    [[nodiscard]] const trace::StateSource* states() const; ///< may be nullptr

    /// Keeps the episodes that `earlier` found before this trace begins. Call this when a live run
    /// drops old events and continues in a new trace. The inherited episodes have negative times.
    /// Does nothing unless both traces record their time of day.
    void inheritEpisodes(const EpisodeFinder& earlier);

    /// Reads the events up to `last`. A caller that must stay responsive limits the number of new
    /// events in each call.
    void grow(EventId last);
    [[nodiscard]] EventId size() const;

    /// Returns the analysis of the events read so far.
    [[nodiscard]] const analysis::requests::RequestAnalysis& requestAnalysis() const;

    /// Returns the episodes as of `now`, which may be later than the latest event.
    [[nodiscard]] EpisodeLog episodeLog(Instant now) const;

    /// Like EpisodeLog::decisions, for a part of the run. A long run can have more steps than the
    /// episode log lists.
    [[nodiscard]] DecisiveSteps decisiveStepsBetween(Instant from, Instant to) const;

    /// Returns nullptr if no request matches the selector.
    [[nodiscard]] std::shared_ptr<const RequestExplanation> explainRequest(const RequestSelector&,
                                                                           Instant now) const;

private:
    class Trackers;
    std::unique_ptr<Trackers> m_trackers;
};

EpisodeLog episodeLogOf(const trace::TracePtr&, std::shared_ptr<const trace::StateSource>,
                        EventId last, Instant now);

} // namespace lightcone::explain::episodes
