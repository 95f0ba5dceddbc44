#pragma once

#include "views/common/run/selection.h"
#include "views/common/run/trace_scoped.h"
#include "views/common/theme/painter.h"
#include "views/panels/strip/fault_editor.h"

#include <QWidget>

namespace lightcone::panels::strip {

/// Shows the faults and responses of the whole run. A drag selects a range, or edits a fault.
class FaultStrip final : public QWidget
{
    Q_OBJECT

public:
    using RunStripPtr = std::shared_ptr<const render::RunStrip>;

    FaultStrip(const common::theme::Theme& theme, common::run::RunView& run, QWidget* parent);

    [[nodiscard]] FaultEditor& editor() const { return *m_editor; }

    /// Returns the layout for the shown trace, or nullptr until another thread has computed it.
    [[nodiscard]] const RunStripPtr& runStrip() const { return m_shown->strip; }
    /// Returns the strip's drawing, including the selection, the cursor and the edit in progress.
    [[nodiscard]] render::Drawing drawing() const;
    /// Returns the label beside the edited bar.
    [[nodiscard]] QString editLabel() const;
    [[nodiscard]] bool isUpToDate() const { return !m_input.trace || m_received == m_serial; }

    /// Lets the user drop a bar on a node in another widget. `finder` returns the node at a global
    /// position.
    void setNodeFinder(std::function<NodeId(QPointF)> finder) { m_nodeAt = std::move(finder); }

    /// Underlines in the ruler the part of the run that the timeline shows.
    void setViewedRange(std::optional<common::run::TimeRange>);

signals:
    void rangeSelected();

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    /// The data that the layout depends on.
    struct LayoutInput
    {
        trace::TracePtr trace{};
        EventId last{};
        Instant now{};
        std::shared_ptr<const explain::episodes::EpisodeLog> episodeLog{};
        DraftResultPtr preview{};
        render::TimeScale scale{};
        friend bool operator==(const LayoutInput&, const LayoutInput&) = default;
    };
    struct LayoutJob
    {
        LayoutInput input{};
        render::Vocabulary vocabulary{};
        std::uint64_t serial = 0;
    };
    struct MousePress
    {
        QPointF position{};
        Instant at{};
        std::optional<render::FaultActBar> bar{};
        bool isDrag = false;
    };
    struct StripState
    {
        RunStripPtr strip{};
        RunStripPtr preview{};
        std::string previewLabel{}; ///< the label of the edited fault
        EventId focused{}; ///< the Act event of the bar with the keyboard focus
        std::optional<MousePress> press{};
    };

    void refresh();
    bool runJob(const LayoutJob&);
    void receiveLayout(const LayoutJob&, const RunStripPtr& strip, const RunStripPtr& preview);
    void drawBars(render::Drawing&) const;
    void drawEdit(render::Drawing&) const;
    void drawEditLabel(render::Drawing&, const render::Rect& bar) const;
    [[nodiscard]] render::Rect editedRect() const;

    // fault_strip_input.cpp
    [[nodiscard]] const render::FaultActBar* barAt(QPointF) const;
    [[nodiscard]] const render::FaultActBar* focusedBar() const;
    [[nodiscard]] render::HitTarget subjectAt(QPointF) const;
    [[nodiscard]] QString tooltipAt(QPointF) const;
    void click(const MousePress&);
    void goTo(Instant);
    void dragBar(const MousePress&, const QMouseEvent&);
    bool handleKey(const QKeyEvent&);
    bool editFocused();
    void moveByKey(int direction, Qt::KeyboardModifiers);
    void focusNextBar(int direction);
    void assignToNextNode(int direction);
    void addByKey(faults::actions::Verb);

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    FaultEditor* m_editor;
    std::function<NodeId(QPointF)> m_nodeAt;
    common::theme::Painter m_painter;
    const common::theme::FontMeasure m_measure;
    common::run::TraceScoped<StripState> m_shown{m_run};
    render::Drawing m_painted; ///< stays until the new trace's drawing is ready
    render::TimeSpans m_oldImpact; ///< the impact before the edit
    std::optional<common::run::TimeRange> m_viewed;
    LayoutInput m_input;
    std::uint64_t m_serial = 0;
    std::uint64_t m_received = 0;
    std::optional<render::RunStripIndex> m_index; ///< used only by the worker's thread
    common::run::Worker<LayoutJob> m_worker; ///< last, because its thread uses the members above
};

} // namespace lightcone::panels::strip
