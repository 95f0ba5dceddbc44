#pragma once

#include "engine/render/boards/board.h"
#include "engine/render/drawing/svg.h"
#include "engine/render/timeline/overview.h"
#include "engine/session/runner/recording.h"
#include "tests/support/layout_defects.h"

namespace lightcone::render {

/// A scenario's run, and its drawings at the end, at their size in a window of 1280×800.
struct FreeRun
{
    explicit FreeRun(const std::string& text)
        : recording(session::recordScenario(
                        scenario::parser::preparePlan(scenario::parser::parseScenario(text).value())
                            .value())
                        .value())
        , trace(recording.trace)
        , state(recording.states->at(EventId(trace->size())))
    {
        options.width = 455;
        options.height = 320;
        options.scale = 0;
        options.now = state.now;
    }

    [[nodiscard]] Drawing nodes() const
    {
        return drawTopology(trace->about(), state, trace.get(), options, SvgMeasure());
    }

    [[nodiscard]] Drawing board(std::size_t which = 0) const
    {
        return render::drawBoard(trace->about(), state, trace.get(), options, SvgMeasure(), which)
            .drawing;
    }

    [[nodiscard]] OverviewViewport room() const { return {{}, state.now, 900, 290}; }

    [[nodiscard]] Drawing whole(const OverviewOptions& expected = {}) const
    {
        return drawOverview(trace, room(), expected, SvgMeasure());
    }

    /// The running node with a strong role and the highest epoch.
    [[nodiscard]] NodeId leader() const
    {
        std::map<NodeId, trace::LaneChange> newest;
        for (std::uint64_t i = 0; i < trace->lanes().firstIndexAfter(state.event); ++i) {
            newest[trace->lanes()[i].node] = trace->lanes()[i];
        }
        trace::LaneChange best;
        for (const auto& [node, lane] : newest) {
            if (lane.life == trace::Life::Up && lane.tone == describe::Tone::Strong
                && lane.epoch >= best.epoch) {
                best = lane;
            }
        }
        return best.node;
    }

    session::Recording recording;
    trace::TracePtr trace;
    trace::ClusterState state;
    TopologyOptions options{};
};

} // namespace lightcone::render
