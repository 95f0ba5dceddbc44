#pragma once

#include "engine/lessons/lesson_schedule.h"
#include "engine/render/drawing/svg.h"
#include "engine/render/stage.h"
#include "engine/render/timeline/recent.h"
#include "tests/resources/words.h"
#include "tests/support/layout_defects.h"

#include <gmock/gmock.h>

/// The pictures at the stops of a shipped lesson, as the window lays them out.
namespace lightcone::render {

/// The size that a window gives to a lesson's stage and timeline.
struct Screen
{
    const char* name;
    double width;
    double stage;
    double timeline;
};
constexpr Screen laptop{"1280x800", 940, 340, 330};
constexpr Screen desk{"1920x1080", 1490, 490, 460};

class Stops
{
public:
    explicit Stops(const std::string& lesson, const std::string& mistake = {})
        : m_recording(session::performScenario(lesson, mistake))
        , m_texts(lessons::scheduleOf(m_recording).texts)
    {
        for (const auto& text : m_texts) {
            m_states.push_back(m_recording.states->at(text.at));
        }
    }

    Screen screen = laptop;
    Vocabulary words{};

    [[nodiscard]] std::size_t size() const { return m_texts.size(); }
    [[nodiscard]] const lessons::ScheduledText& text(std::size_t stop) const
    {
        return m_texts.at(stop);
    }
    [[nodiscard]] const trace::ClusterState& state(std::size_t stop) const
    {
        return m_states.at(stop);
    }
    [[nodiscard]] const trace::Trace& trace() const { return *m_recording.trace; }
    [[nodiscard]] const session::Recording& recording() const { return m_recording; }

    /// Returns the first stop whose text contains `part`.
    [[nodiscard]] std::size_t saying(std::string_view part) const
    {
        for (std::size_t stop = 0; stop < size(); ++stop) {
            if (m_texts[stop].text.find(part) != std::string::npos) {
                return stop;
            }
        }
        throw std::invalid_argument("no text of the lesson says " + std::string(part));
    }

    [[nodiscard]] StageLayout places() const
    {
        return layOutStage(trace().about(), screen.width, screen.stage);
    }

    [[nodiscard]] TopologyOptions options(std::size_t stop, const Rect& place) const
    {
        const auto& focus = text(stop).focus;
        TopologyOptions options;
        options.width = place.width;
        options.height = place.height;
        options.now = state(stop).now;
        options.highlight = {focus.nodes, focus.links, focus.messages};
        options.coveredFields = text(stop).coveredFields;
        options.scale = 0;
        options.vocabulary = words;
        return options;
    }

    [[nodiscard]] Drawing nodes(std::size_t stop) const
    {
        return drawTopology(trace().about(), state(stop), &trace(), options(stop, places().nodes),
                            SvgMeasure());
    }

    [[nodiscard]] Board board(std::size_t stop, std::size_t which = 0) const
    {
        return render::drawBoard(trace().about(), state(stop), &trace(),
                                 options(stop, places().board), SvgMeasure(), which);
    }

    [[nodiscard]] Drawing timeline(std::size_t stop) const
    {
        TimelineIndex index(m_recording.trace);
        index.grow(text(stop).at);
        return drawRecentSteps(index,
                               {screen.width, screen.timeline, text(stop).at, state(stop).now,
                                options(stop, {}).highlight, words},
                               SvgMeasure());
    }

private:
    session::Recording m_recording;
    std::vector<lessons::ScheduledText> m_texts;
    std::vector<trace::ClusterState> m_states;
};

} // namespace lightcone::render
