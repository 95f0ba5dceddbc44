#pragma once

#include "engine/faults/actions/menus.h"
#include "engine/render/topology/topology.h"
#include "views/common/run/run_view.h"
#include "views/common/run/trace_scoped.h"
#include "views/common/theme/cursor.h"
#include "views/common/theme/painter.h"
#include "views/common/theme/theme.h"
#include "views/panels/topology/cluster_toolbar.h"

#include <QImage>
#include <QTimer>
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

    /// Returns the picture for an export: with labels, and without the space of the toolbar.
    [[nodiscard]] render::Drawing figure() const;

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

    /// Shows the toolbar, and buttons on nodes that are down, whenever the run accepts faults.
    void enableToolbar();
    [[nodiscard]] ClusterToolbar& toolbar() const { return *m_toolbar; }
    /// Puts a widget at the right end of the toolbar, and takes ownership.
    void addToToolbar(QWidget* widget);

    /// The nodes' share of the width beside the board, which the user changes by dragging the
    /// divider. Zero selects the default.
    [[nodiscard]] double nodesShare() const { return m_nodesShare; }
    void setNodesShare(double share);

    /// Sets the speed at which the run plays: 1 for real time, and 0 while it is paused. Near real
    /// time, the links show their traffic instead of single messages.
    void setSpeed(double factor);

    /// While a lesson's texts are read, messages have labels, also without a lesson's staging.
    void setNarrated(bool isNarrated);

    /// Shows or hides the legend, which explains all symbols.
    void showLegend(bool shown);
    [[nodiscard]] bool isLegendShown() const;

    /// These functions create the context menus, which the caller owns.
    QMenu* nodeMenu(NodeId node);
    /// The toolbar's menu has the selected node's actions, and the commands for the picture.
    QMenu* selectionMenu();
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
    enum class DragMode { None, OnCard, Card, OnBackground, Line, Picture, Divider };

    /// The picture, and all that it refers to.
    struct ShownPicture
    {
        session::StatePtr state{};
        session::StatePtr drawnState{}; ///< `state` with the messages as they are drawn
        trace::TracePtr run{};
        trace::TracePtr trace{}; ///< differs from `run` in a preview
        std::shared_ptr<render::TopologyPicture> picture{}; ///< nullptr while no nodes are shown
    };

    void refresh();
    void hideNodes();
    /// Whether the shown picture serves these options, apart from their instant.
    [[nodiscard]] bool isPictureCurrent(const render::TopologyOptions& requested) const;
    void showPicture(const render::TopologyOptions& requested);
    void rebuildPicture(const render::TopologyOptions& requested);
    void drawForegroundAt(Instant now);
    [[nodiscard]] bool showsTraffic() const { return m_speed >= 0.5; }
    void announceSelection();
    void applyTheme();
    [[nodiscard]] VisibleParts shownParts() const;
    [[nodiscard]] bool offersFaults() const;
    void makeToolbar();
    [[nodiscard]] bool showsToolbar() const;
    [[nodiscard]] FaultTool tool() const { return m_toolbar->tool(); }
    [[nodiscard]] QString toolHint() const;
    void applyTool(const render::HitTarget& subject, QPointF at);
    void handleClick(QPoint globalPosition);
    void hover(const render::HitTarget& subject);
    [[nodiscard]] std::optional<std::size_t> choiceOf(const render::HitTarget& subject) const;
    [[nodiscard]] std::vector<NodeId> startableNodes(const trace::ClusterState& state) const;
    [[nodiscard]] std::string startLineOf(const trace::NodeState& node) const;
    [[nodiscard]] bool isOnDivider(QPointF at) const;
    /// Executes the line, or else shows at that point why it is refused, and returns false.
    bool actOrExplain(const std::string& line, QPointF at);
    void act(const std::string& line);
    void zoomAround(QPointF at, double by);
    [[nodiscard]] QPointF unzoomedPoint(QPointF seen) const;
    void toggleLink(NodeId from, NodeId to, bool oneWay);
    void partitionAlong(QPointF from, QPointF to);
    void addMenuActions(QMenu& menu, faults::actions::MenuSection group,
                        const faults::actions::MenuTarget& target);
    void addMenuActions(QMenu& menu, const QString& text, const std::string& line);
    void addPictureCommands(QMenu& menu);
    QMenu* regionMenu(const trace::Region& region, QWidget* parent);
    void openRegionMenu(const render::HitTarget& region, QPoint at);
    [[nodiscard]] QString regionTooltip(const trace::Region& region) const;
    void openMenu(QMenu* menu, QPoint at);
    [[nodiscard]] std::string name(NodeId node) const;
    [[nodiscard]] QString shownName(NodeId node) const;
    [[nodiscard]] bool isCut(NodeId from, NodeId to) const;
    [[nodiscard]] render::HitTarget subjectAt(QPointF at) const;
    [[nodiscard]] render::TopologyOptions options() const;
    void addInteractionTo(render::TopologyOptions& options) const;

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
    bool m_isNarrated = false;
    double m_speed = 0;
    render::Zoom m_zoom;
    render::Rect m_area; ///< the area of the nodes; the board has the rest
    BoardView* m_board;
    Legend* m_legend;
    ClusterToolbar* m_toolbar = nullptr;
    bool m_hasToolbar = false;
    NodeId m_firstEnd{}; ///< the node that was clicked first with the tool Cut
    common::run::TraceScoped<ShownPicture> m_shown{m_run};
    render::Drawing m_foreground;
    Instant m_drawnAt{}; ///< the instant of m_foreground
    QTimer m_halfFrame;
    QImage m_image; ///< the picture's background
    render::Drawing m_inImage;
    bool m_isImageStale = true;
    render::TopologyOptions m_shownOptions;
    NodeId m_announced{};
    common::run::TraceScoped<render::HitTarget> m_hovered{m_run};
    DragMode m_drag = DragMode::None;
    NodeId m_dragged{};
    QPointF m_pressed;
    common::run::TraceScoped<render::HitTarget> m_pressedSubject{m_run};
    bool m_pressedElement = false; ///< true if the last press hit an element, or used a tool
    QPointF m_grip; ///< from the card's centre to where the drag began
    QPointF m_lineEnd;
    Qt::KeyboardModifiers m_modifiers;
};

} // namespace lightcone::panels::topology
