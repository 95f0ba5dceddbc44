#pragma once

#include "views/common/run/of_trace.h"
#include "views/common/run/selection.h"
#include "views/common/theme/painter.h"
#include "views/panels/strip/fault_editor.h"

#include <QWidget>

namespace lightcone::strip {

/// The faults and answers of the whole run. A drag selects a range, or edits a fault.
class FaultStrip final : public QWidget
{
    Q_OBJECT

public:
    using Picture = std::shared_ptr<const picture::RunStrip>;

    FaultStrip(const theme::Theme& theme, run::RunView& run, QWidget* parent);

    [[nodiscard]] FaultEditor& editor() const { return *m_editor; }

    /// Of the trace that is shown; nullptr until another thread has laid it out.
    [[nodiscard]] const Picture& runStrip() const { return m_shown->strip; }
    /// With the selection, the cursor and the edit.
    [[nodiscard]] picture::Drawing drawing() const;
    /// What stands beside the edited bar.
    [[nodiscard]] QString editLabel() const;
    [[nodiscard]] bool settled() const { return !m_input.trace || m_received == m_serial; }

    /// Lets a bar be dropped on a node elsewhere. The function takes a global position.
    void setNodeFinder(std::function<NodeId(QPointF)> finder) { m_nodeAt = std::move(finder); }

    /// Underlines in the ruler the part of the run that the timeline shows.
    void markViewed(std::optional<run::TimeRange>);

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
    /// What a picture depends on.
    struct Input
    {
        trace::TracePtr trace{};
        EventId last{};
        Instant now{};
        std::shared_ptr<const episodes::Story> story{};
        DraftResultPtr preview{};
        picture::Scale scale{};
        friend bool operator==(const Input&, const Input&) = default;
    };
    struct Order
    {
        Input input{};
        picture::Words words{};
        std::uint64_t serial = 0;
    };
    struct Press
    {
        QPointF position{};
        Instant at{};
        std::optional<picture::ActBar> bar{};
        bool isDrag = false;
    };
    struct Shown
    {
        Picture strip{};
        Picture preview{};
        std::string previewLabel{}; ///< of the edited fault
        EventId focused{}; ///< the act of the bar that keys edit
        std::optional<Press> press{};
    };

    void refresh();
    bool work(const Order&);
    void receive(const Order&, const Picture& strip, const Picture& preview);
    void drawBars(picture::Drawing&) const;
    void drawEdit(picture::Drawing&) const;
    void drawEditLabel(picture::Drawing&, const picture::Rect& bar) const;
    [[nodiscard]] picture::Rect editedRect() const;

    // fault_strip_input.cpp
    [[nodiscard]] const picture::ActBar* barAt(QPointF) const;
    [[nodiscard]] const picture::ActBar* focusedBar() const;
    [[nodiscard]] picture::Subject subjectAt(QPointF) const;
    [[nodiscard]] QString tipAt(QPointF) const;
    void click(const Press&);
    void goTo(Instant);
    void dragBar(const Press&, const QMouseEvent&);
    bool handleKey(const QKeyEvent&);
    bool editFocused();
    void moveByKey(int direction, Qt::KeyboardModifiers);
    void focusNextBar(int direction);
    void giveToNextNode(int direction);
    void addByKey(acts::Verb);

    const theme::Theme& m_theme;
    run::RunView& m_run;
    FaultEditor* m_editor;
    std::function<NodeId(QPointF)> m_nodeAt;
    theme::Painter m_painter;
    const theme::FontMeasure m_measure;
    run::OfTrace<Shown> m_shown{m_run};
    picture::Drawing m_painted; ///< stays until the picture of another trace is ready
    picture::TimeSpans m_oldHarm; ///< before the edit
    std::optional<run::TimeRange> m_viewed;
    Input m_input;
    std::uint64_t m_serial = 0;
    std::uint64_t m_received = 0;
    std::optional<picture::RunStripIndex> m_index; ///< for the worker's thread
    run::Worker<Order> m_worker; ///< last, because its thread uses the members above
};

} // namespace lightcone::strip
