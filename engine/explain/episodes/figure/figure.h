#pragma once

#include "engine/core/progress.h"
#include "engine/explain/episodes/episode_finder.h"
#include "engine/explain/episodes/request/request_explanation.h"

#include <span>

namespace lightcone::explain::episodes {

/// A request or an episode for people who do not have the run. Its texts are translated.
struct Figure
{
    struct Line
    {
        std::string text{};
        std::string time{}; ///< that this part of a request took
        render::ColorRole color = render::ColorRole::Text; ///< of the time, or else of the text
    };

    std::string title{};
    std::vector<Line> lines{};
    render::SequenceDiagram diagram{};
    std::string legend{}; ///< what a reader must know about the strand; may be empty

    [[nodiscard]] bool hasMessages() const;
};

Figure figureOf(const RequestExplanation&, const trace::Trace&, const render::Vocabulary&);

/// The finder has read the trace up to `now`.
Figure figureOf(const Episode&, const EpisodeFinder&, const trace::Trace&, Instant now,
                const render::Vocabulary&);

/// Reads a run once, and makes its figures.
class FigureBuilder
{
public:
    /// If the work is cancelled, it knows only the beginning of the run.
    FigureBuilder(trace::TracePtr, std::shared_ptr<const trace::StateSource>, EventId last,
                  Instant now, render::Vocabulary, const Progress& = {});

    [[nodiscard]] const EpisodeLog& episodeLog() const { return m_episodeLog; }
    [[nodiscard]] const EpisodeFinder& finder() const { return m_finder; }

    /// The episodes that have not ended before that event.
    [[nodiscard]] std::vector<Episode> episodesFrom(EventId first) const;

    [[nodiscard]] Figure figureFor(const Episode&) const;

    /// `request` is "c2#4". If it is empty, `episode` is a place in the list from 1, the time at
    /// which episodes begin, or "all".
    [[nodiscard]] Result<std::vector<Figure>> figuresByName(const std::string& request,
                                                            const std::string& episode) const;

private:
    trace::TracePtr m_trace;
    render::Vocabulary m_vocabulary;
    EpisodeFinder m_finder;
    EpisodeLog m_episodeLog;
};

/// The few events that show an episode: what was done, the messages that led to each result, and
/// those of one request that suffered. `witness` may be nullptr.
render::SequenceEvents sequenceEventsOf(const Episode&, const RequestExplanation* witness,
                                        const trace::Trace&, EventId last);

/// Where figures come from.
struct FigureProvenance
{
    std::string line{}; ///< "Fallen leader · Raft · seed 1 · Lightcone 0.5.0"
    std::string scenario{}; ///< that repeats the run; may be empty
};

/// A strand in that width. One that needs more goes on in further bands, as a text does in lines.
std::vector<render::Drawing> drawWrappedDiagram(const render::SequenceDiagram&, double width,
                                                const render::TextMeasure&);

constexpr double figureWidth = 900; ///< about the column of a page

/// Below each other.
render::Drawing drawFigures(std::span<const Figure>, const FigureProvenance&,
                            const render::TextMeasure&);

/// One sequence diagram. A scenario of a usual length follows in comments.
std::string mermaidOf(std::span<const Figure>, const FigureProvenance&);

} // namespace lightcone::explain::episodes
