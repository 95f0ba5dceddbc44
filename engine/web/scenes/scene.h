#pragma once

#include "engine/render/boards/board.h"
#include "engine/render/timeline/timeline_index.h"
#include "engine/web/story.h"

#include <functional>
#include <span>

namespace lightcone::web {

/// A moment of a story, and what its pictures point at or hide.
struct Moment
{
    EventId event{};
    Instant now{};
    Duration falling{}; ///< how long a lost message remains visible
    picture::Lit lit{};
    std::vector<std::string> covered{};
    bool isClosing = false; ///< the lesson's last text has been read
    NodeId selected{};
    std::optional<picture::Replay> replay{};

    static Moment at(const Story&, const Step&);
};

/// The pictures of one moment, in any size.
class Scene
{
public:
    Scene(trace::TracePtr, const Moment&, const trace::ClusterState&, const picture::TimelineIndex&,
          const picture::TextMeasure&, const picture::Words&, std::vector<picture::Gauge>);

    /// What the lesson shows at this moment; nullptr: everything.
    [[nodiscard]] const picture::Staging* staging() const { return m_words.staging.get(); }

    /// These five need a recording with states.
    [[nodiscard]] picture::Drawing nodes(const picture::Rect& place) const;
    [[nodiscard]] picture::TopologyLayout cards(const picture::Rect& place) const;
    [[nodiscard]] picture::Board board(const picture::Rect& place, std::size_t which,
                                       picture::AlgorithmView* = nullptr) const;
    [[nodiscard]] picture::Drawing gauges(const picture::Rect& place) const;
    [[nodiscard]] picture::Drawing stage(const picture::Rect& place) const;

    [[nodiscard]] picture::Drawing timeline(const picture::Rect& place) const;

private:
    [[nodiscard]] picture::TopologyOptions optionsFor(const picture::Rect& place) const;

    trace::TracePtr m_trace;
    const Moment& m_moment;
    const trace::ClusterState& m_state;
    const picture::TimelineIndex& m_index;
    const picture::TextMeasure& m_measure;
    const picture::Words& m_words;
    std::vector<picture::Gauge> m_gauges;
};

/// Passes the scene of each moment, with its index, to see(). The moments must be in order. The
/// error says that the work was cancelled.
Result<void> forEachScene(const Story&, std::span<const Moment>, const picture::TextMeasure&,
                          const Progress&,
                          const std::function<void(std::size_t, const Scene&)>& see);

} // namespace lightcone::web
