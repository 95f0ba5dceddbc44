#pragma once

#include "views/panels/topology/board_view.h"
#include "views/panels/topology/topology.h"
#include "views/window/panels/window_panel.h"

namespace lightcone::window {

class FaultCommands;
class LessonStage;

/// The picture of the nodes and the board, with a lesson's widgets around them.
class ClusterPanel final : public WindowPanel
{
    Q_OBJECT

public:
    ClusterPanel(PanelSet& panels, panels::topology::Topology& topology);

    void connectTo(WindowCommands& commands) override;
    void setPath(const QString& path) override;
    [[nodiscard]] std::vector<dialogs::exports::ExportableView> exportViews() const override;

    /// Shows the algorithm on the board, at this rule unless `rule` is empty.
    void showAlgorithm(const QString& rule);

    [[nodiscard]] panels::topology::Topology& view() const { return m_view; }
    [[nodiscard]] panels::topology::BoardView& board() const;
    [[nodiscard]] LessonStage& lesson() const { return *m_lesson; }

private:
    void connectBoard(WindowCommands& commands);
    void connectFaults(FaultCommands& faults);
    void connectPlacement();
    void showCode(const node::RuleCard& rule);
    void showToolsOfLesson();

    panels::topology::Topology& m_view;
    LessonStage* m_lesson;
};

} // namespace lightcone::window
