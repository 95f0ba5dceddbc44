#pragma once

#include "engine/render/boards/board.h"
#include "engine/render/timeline/recent.h"
#include "engine/web/storyboard.h"

#include <functional>
#include <span>

namespace lightcone::web {

/// A moment of a storyboard, and what its pictures highlight or hide.
struct SceneState
{
    EventId event{};
    Instant now{};
    Duration lostMessageDuration{}; ///< how long a lost message remains visible
    render::Highlight highlight{};
    std::vector<std::string> covered{};
    bool isClosing = false; ///< true once the lesson's last text has been read
    NodeId selected{};
    std::optional<render::ReplayMoment> replay{};
    EventId selectedMessage{};
    std::vector<render::ChoiceMark> choices{};
    bool labelsMessages = true; ///< false in a free run, in which a legend names them

    static SceneState at(const Storyboard&, const Step&);
};

/// The pictures of one moment, in any size.
class Scene
{
public:
    Scene(trace::TracePtr, const SceneState&, const trace::ClusterState&,
          const render::TimelineIndex&, const render::TextMeasure&, const render::Vocabulary&,
          std::vector<render::Gauge>, std::shared_ptr<const trace::StateSource>);

    /// Returns what the lesson shows at this moment; nullptr if it shows everything.
    [[nodiscard]] const render::Staging* staging() const { return m_vocabulary.staging.get(); }

    /// The next five functions need a recording with states.
    [[nodiscard]] render::Drawing nodes(const render::Rect& place) const;
    [[nodiscard]] render::TopologyLayout cards(const render::Rect& place) const;
    [[nodiscard]] render::Board board(const render::Rect& place, std::size_t which,
                                      render::AlgorithmViewState* = nullptr) const;
    [[nodiscard]] render::Drawing gauges(const render::Rect& place) const;
    [[nodiscard]] render::Drawing stage(const render::Rect& place) const;

    [[nodiscard]] render::Drawing timeline(const render::Rect& place) const;
    [[nodiscard]] render::StepAxisPicture timeline(const render::Rect& place,
                                                   const render::StepAxisView&) const;
    /// Returns the diagram of all steps so far; nullopt if the run is too long for one figure.
    [[nodiscard]] std::optional<render::Drawing> wholeTimeline() const;

private:
    [[nodiscard]] render::TopologyOptions optionsFor(const render::Rect& place) const;
    [[nodiscard]] render::RecentStepsOptions stepOptionsFor(const render::Rect& place) const;

    trace::TracePtr m_trace;
    const SceneState& m_moment;
    const trace::ClusterState& m_state;
    const render::TimelineIndex& m_index;
    const render::TextMeasure& m_measure;
    const render::Vocabulary& m_vocabulary;
    std::vector<render::Gauge> m_gauges;
    std::shared_ptr<const trace::StateSource> m_states; ///< may be nullptr
};

/// Calls see() with the index and the scene of each moment. The moments must be in order. Fails
/// only if the work is cancelled.
Result<void> forEachScene(const Storyboard&, std::span<const SceneState>,
                          const render::TextMeasure&, const Progress&,
                          const std::function<void(std::size_t, const Scene&)>& see);

} // namespace lightcone::web
