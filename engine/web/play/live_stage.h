#pragma once

#include "engine/render/algorithm/algorithm_view.h"
#include "engine/render/timeline/timeline_index.h"
#include "engine/render/topology/split.h"
#include "engine/scenario/parser/stage_director.h"
#include "engine/web/play/page_session.h"
#include "engine/web/scenes/scene.h"

#include <array>
#include <deque>

namespace lightcone::web {

/// The pictures of a playable page, at the session's cursor. All points are pixels of the stage.
class LiveStage
{
public:
    enum class Picture : std::uint8_t { Nodes, Board, Timeline, Gauges };

    /// What the reader has chosen.
    struct ViewOptions
    {
        double width = 0;
        double height = 0;
        bool showsEverything = false; ///< true to ignore the lesson's stage lines
        std::optional<Picture> tab{}; ///< on a small stage; nullopt: as many pictures as fit
        std::size_t board = 0;
        NodeId selected{};
        std::optional<std::array<render::Point, 2>> drag{};
    };

    explicit LiveStage(const PageTranslations& translations)
        : m_translations(translations)
    {
    }

    /// Returns a JSON array with the pictures that have changed. While the run moves, only the
    /// nodes are drawn in every frame, unless `isUrgent`.
    std::string draw(const PageSession&, const ViewOptions&, Duration passed, bool isUrgent);
    /// Returns true if a later draw() would differ even if the session does not change.
    [[nodiscard]] bool isAnimating() const;

    // The results of the last draw():
    [[nodiscard]] const render::Vocabulary& vocabulary() const { return m_vocabulary; }
    [[nodiscard]] bool hasStageLines() const { return m_director && !m_director->empty(); }
    /// Returns the pictures among which the reader can choose on a small stage.
    [[nodiscard]] const std::vector<Picture>& tabs() const { return m_tabs; }
    [[nodiscard]] render::HitTarget subjectAt(render::Point) const;
    /// Handles a tap on the Algorithm board. Returns the step to which the tap leads, if any.
    EventId tapRule(render::Point);
    [[nodiscard]] std::optional<render::Rect> cardOf(NodeId) const;
    /// Returns the members on each side of a line, or nullopt unless the line passes between two
    /// members.
    [[nodiscard]] std::optional<render::PartitionSides> splitAlong(render::Point from,
                                                                   render::Point to) const;

private:
    struct PictureState
    {
        render::Rect rect{}; ///< before scaling; empty if the picture is not shown
        render::Drawing drawing{};
        EventId event{};
        Instant now{};
        bool ages = true; ///< true if the picture changes with time, not only with the event
        Duration age{}; ///< wall-clock time since the picture was drawn
        bool isStale = false; ///< true if its drawing or description was postponed
        std::string json{};
    };

    bool syncWithSession(const PageSession&, const ViewOptions&);
    std::array<render::Rect, 4> layOutPictures(const trace::RunInfo&, const ViewOptions&);
    [[nodiscard]] SceneState sceneStateOf(const PageSession&, const ViewOptions&, Duration passed);
    void redraw(Picture, const Scene&, const ViewOptions&, bool glides);
    [[nodiscard]] render::Drawing painted(Picture, const ViewOptions&) const;
    [[nodiscard]] render::Point toPicturePoint(Picture, render::Point) const;
    PictureState& pictureState(Picture which)
    {
        return m_pictures.at(static_cast<std::size_t>(which));
    }
    [[nodiscard]] const PictureState& pictureState(Picture which) const
    {
        return m_pictures.at(static_cast<std::size_t>(which));
    }

    const PageTranslations& m_translations;
    trace::TracePtr m_trace;
    std::optional<render::TimelineIndex> m_index;
    std::optional<scenario::parser::StageDirector> m_director;
    render::Vocabulary m_vocabulary;
    std::array<PictureState, 4> m_pictures;
    std::vector<Picture> m_tabs;

    render::AlgorithmViewState m_algorithm;
    double m_scale = 1;
    render::TopologyLayout m_cards;
    std::optional<render::Drawing> m_boardBefore; ///< the previous board, during the animation
    Duration m_glided{};
    Duration m_wall{};
    std::deque<std::pair<Duration, Instant>> m_recent; ///< the run's time at recent frames
};

} // namespace lightcone::web
