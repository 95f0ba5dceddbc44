#pragma once

#include "engine/faults/actions/menus.h"
#include "engine/render/topology/topology.h"
#include "views/common/run/run_view.h"
#include "views/common/run/trace_scoped.h"
#include "views/common/theme/cursor.h"
#include "views/common/theme/painter.h"
#include "views/common/theme/theme.h"

#include <QWidget>

#include <map>
#include <memory>
#include <string>
#include <vector>

class QMenu;
class QToolButton;

namespace lightcone::panels::topology {

class BoardView;
class Legend;
class NodeActionBar;

/// Shows the cluster at the cursor's instant: node cards, links and messages, and the board beside
/// them. The user's actions become scenario lines.
class Topology final : public QWidget
{
    Q_OBJECT

public:
    Topology(const common::theme::Theme& theme, common::theme::Cursor& cursor,
             common::run::RunView& run, QWidget* parent = nullptr);

    [[nodiscard]] const render::Drawing& drawing() const { return *m_drawing; }
    [[nodiscard]] const render::TopologyLayout& layout() const { return *m_layout; }

    [[nodiscard]] const BoardView& board() const { return *m_board; }

    /// Returns the cards' positions as text for the settings. setPlacement() restores them.
    [[nodiscard]] QString placement() const;
    void setPlacement(const QString& text);
    void resetPlacement();

    /// Shows a BoardView::Preview. nullptr ends the preview.
    void showPreview(trace::TracePtr, session::StatePtr);

    /// Highlights the elements that the current text mentions. An empty value removes the
    /// highlight.
    void setHighlight(const render::Highlight& highlight);
    void setReplay(const std::optional<render::ReplayMoment>& replay);
    /// Hides these state fields on the cards while a question is open. An empty list shows all
    /// fields again.
    void setHiddenFields(const std::vector<std::string>& fields);
    /// Sets the scale of the cards and their text, from 0.5 to 4. Zero, the default, makes them as
    /// large as the space allows.
    void setScale(double scale);

    /// The visible part of the picture. The mouse wheel and the pinch gesture also change it.
    [[nodiscard]] const render::Zoom& zoom() const { return m_zoom; }
    void setZoom(const render::Zoom& zoom);

    /// Whether the nodes and the board share the widget, or one of them fills it.
    enum class VisibleParts : std::uint8_t { Both, Nodes, Board };
    void showParts(VisibleParts parts);
    /// A presentation shows either the nodes or the board, with a switch between them, unless a
    /// lesson's stage selects the pictures.
    void setPresented(bool presented);

    /// Puts a widget at the right end of the toolbar, and takes ownership.
    void addToToolbar(QWidget* widget);

    /// The nodes' share of the width beside the board, which the user changes by dragging the
    /// divider. Zero selects the default.
    [[nodiscard]] double nodesShare() const { return m_nodesShare; }
    void setNodesShare(double share);

    /// While messages are not offered, the pointer reaches the link below a message.
    void setOffersMessages(bool offers) { m_offersMessages = offers; }

    /// Shows or hides the legend, which explains all symbols.
    void showLegend(bool shown);
    [[nodiscard]] bool isLegendShown() const;

    /// These functions create the context menus, which the caller owns.
    QMenu* nodeMenu(NodeId node);
    QMenu* linkMenu(NodeId from, NodeId to);
    QMenu* messageMenu(const render::HitTarget& flight);

    /// Returns the tooltip for an element, or for the background.
    [[nodiscard]] QString tooltipOf(const render::HitTarget& target) const;

    /// Returns the text on a node's card, for screen readers.
    [[nodiscard]] QString accessibleText(NodeId node) const;

    [[nodiscard]] QSize sizeHint() const override { return {900, 380}; }
    [[nodiscard]] QSize minimumSizeHint() const override { return {320, 140}; }

signals:
    /// The user wants a dialog with more options than the menu has.
    void clockDialogRequested(lightcone::NodeId node);
    void diskDialogRequested(lightcone::NodeId node);
    void requestDialogRequested(lightcone::NodeId node);
    void linkDialogRequested(lightcone::NodeId from, lightcone::NodeId to);
    /// placement() has changed.
    void placementChanged();
    /// The user has dragged the divider.
    void nodesShareChanged();

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    bool focusNextPrevChild(bool next) override;

private:
    enum class DragMode { None, OnCard, Card, OnBackground, Line, Picture };

    void refresh();
    /// Whether drawing with these options would reproduce the shown picture.
    [[nodiscard]] bool isDrawingCurrent(const render::TopologyOptions& requested) const;
    void showPartitionHint(bool shown);
    void paintPartitionHint(QPainter& painter) const;
    void announceSelection();
    void applyTheme();
    [[nodiscard]] VisibleParts shownParts() const;
    [[nodiscard]] bool offersFaults() const;
    void makeNodeBar();
    void positionNodeBar();
    void positionPartitionButton();
    void act(const std::string& line);
    void zoomAround(QPointF at, double by);
    [[nodiscard]] QPointF unzoomedPoint(QPointF seen) const;
    void toggleLink(NodeId from, NodeId to, bool oneWay);
    void partitionAlong(QPointF from, QPointF to);
    void addMenuActions(QMenu& menu, faults::actions::MenuSection group,
                        const faults::actions::MenuTarget& target);
    void addMenuActions(QMenu& menu, const QString& text, const std::string& line);
    QMenu* regionMenu(const trace::Region& region, QWidget* parent);
    void openRegionMenu(const render::HitTarget& region, QPoint at);
    [[nodiscard]] QString regionTooltip(const trace::Region& region) const;
    void openMenu(QMenu* menu, QPoint at);
    [[nodiscard]] std::string name(NodeId node) const;
    [[nodiscard]] QString shownName(NodeId node) const;
    [[nodiscard]] bool isCut(NodeId from, NodeId to) const;
    [[nodiscard]] render::HitTarget subjectAt(QPointF at) const;
    [[nodiscard]] render::TopologyOptions options() const;

    const common::theme::Theme& m_theme;
    common::theme::Cursor& m_cursor;
    common::run::RunView& m_run;
    std::unique_ptr<common::theme::Painter> m_painter;
    std::unique_ptr<common::theme::FontMeasure> m_measure;
    common::run::TraceScoped<render::Drawing> m_drawing{m_run};
    common::run::TraceScoped<render::TopologyLayout> m_layout{m_run};
    std::map<NodeId, render::Point> m_positions;
    common::run::TraceScoped<render::Highlight> m_highlight{m_run};
    common::run::TraceScoped<std::optional<render::ReplayMoment>> m_replay{m_run};
    std::vector<std::string> m_hiddenFields;
    double m_scale = 0;
    double m_nodesShare = 0;
    VisibleParts m_parts = VisibleParts::Both;
    QToolButton* m_boardSwitch = nullptr;
    bool m_isPresented = false;
    bool m_offersMessages = true;
    render::Zoom m_zoom;
    render::Rect m_area; ///< the area of the nodes; the board has the rest
    BoardView* m_board;
    Legend* m_legend;
    NodeActionBar* m_nodeBar = nullptr;
    QToolButton* m_legendButton;
    QToolButton* m_partitionButton; ///< while checked, the picture shows how to make a partition
    /// The state that m_drawing shows; nullptr if the drawing must be rebuilt.
    common::run::TraceScoped<session::StatePtr> m_shownState{m_run};
    render::TopologyOptions m_shownOptions;
    NodeId m_announced{};
    common::run::TraceScoped<render::HitTarget> m_hovered{m_run};
    DragMode m_drag = DragMode::None;
    NodeId m_dragged{};
    QPointF m_pressed;
    QPointF m_grip; ///< from the card's centre to where the drag began
    QPointF m_lineEnd;
    Qt::KeyboardModifiers m_modifiers;
};

} // namespace lightcone::panels::topology
