#pragma once

#include "views/panels/strip/fault_strip.h"
#include "views/panels/timeline/canvas.h"
#include "views/window/stage/stage.h"

namespace lightcone::window {

/// Hosts the fault strip in the bar. It also lets the user edit faults by dragging along
/// the overview's lanes, and shows each preview in the overview.
class FaultStripPane final : public QWidget
{
    Q_OBJECT

public:
    FaultStripPane(const common::theme::Theme& theme, common::run::RunView& run, Stage& stage,
                   panels::timeline::Canvas& canvas);

    [[nodiscard]] panels::strip::FaultEditor& editor() const { return m_strip->editor(); }

    /// Adds the commands for the fault or the lane at this point of the timeline.
    void addLaneCommands(QMenu&, QPointF at);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    /// What a drag from a point of the overview would edit.
    struct DragTarget
    {
        QPointF position{};
        render::StripBar bar{}; ///< without a fault: a new fault of the bar's node
        panels::strip::DragHandle grip = panels::strip::DragHandle::Whole;
        bool isLastEdited = false;
    };

    void readLanes();
    [[nodiscard]] NodeId nearestLane(double y, double reach) const;
    [[nodiscard]] const render::StripBar* barAt(QPointF) const;
    [[nodiscard]] NodeId laneAt(QPointF, double reach) const;
    [[nodiscard]] std::optional<DragTarget> targetAt(QPointF) const;
    [[nodiscard]] DragTarget targetInOldRun(QPointF, NodeId) const;
    void drag(const DragTarget&, const QMouseEvent&);

    common::run::RunView& m_run;
    panels::timeline::Canvas& m_canvas;
    panels::strip::FaultStrip* m_strip;
    std::vector<std::pair<NodeId, double>> m_lanes; ///< each lane's centre; kept during a preview
    std::optional<DragTarget> m_pressed;
    bool m_isDragging = false;
};

} // namespace lightcone::window
