#pragma once

#include "views/common/run/run_view.h"
#include "views/common/theme/cursor.h"
#include "views/common/theme/theme.h"
#include "views/panels/timeline/canvas.h"

#include <QLabel>
#include <QToolButton>
#include <QVBoxLayout>
#include <QWidget>

namespace lightcone::panels::timeline {

/// The timeline with its menu and the watched conditions.
class Timeline final : public QWidget
{
    Q_OBJECT

public:
    Timeline(const common::theme::Theme& theme, common::theme::Cursor& cursor,
             common::run::RunView& run, QWidget* parent = nullptr);

    /// Returns the row with the menu and the count of matches. A tab row may take over the widget.
    [[nodiscard]] QWidget* headerRow() const { return m_head; }

    [[nodiscard]] Canvas& canvas() { return *m_canvas; }

    /// Sets the lesson mode, which shows steps without narration.
    void setLesson(bool lesson);
    /// A presentation gives all the height to the lanes, and little width to the pending choices.
    void setPresented(bool presented);

    /// Shows the whole run without arrows.
    void showOverview();

    /// Shows the messages of the interval, or only the first ones if there are too many to read.
    void showMessages(Instant from, Instant to);

    /// Highlights the elements that the lesson's text mentions.
    void setHighlight(const render::Highlight& highlight) { m_canvas->setHighlight(highlight); }

    /// Highlights the events that match the query; an empty one removes the filter.
    void filterBy(const QString& question);

    /// Adds a row that shows when the condition holds. Beyond eight rows, the oldest row is
    /// removed.
    Result<void> addWatch(const std::string& condition);

signals:
    /// The filter has changed. An empty query means no filter.
    void filterChanged(const QString& question);

private:
    QWidget* makeScrollBar();
    QWidget* makeTools();
    void followSelectedRange();
    void addRequestView(QWidget& whole, QWidget& tools);
    QWidget* makeClocksButton();
    [[nodiscard]] bool isOnlyPictureOfLesson() const;
    void updateVisibleParts();
    void applyFilter();
    void showCounts();
    [[nodiscard]] QString matchesText(const RenderedTimeline& shown);
    void recreateWatches();

    const common::theme::Theme& m_theme;
    common::theme::Cursor& m_cursor;
    common::run::RunView& m_run;
    Canvas* m_canvas; ///< created first, so that Tab moves from the canvas to m_head
    QWidget* m_head;
    QLabel* m_counts;
    QToolButton* m_openMenu;
    QLabel* m_title;
    QWidget* m_strips; ///< the watched conditions
    bool m_isPresented = false;
    bool m_lesson = false;
    QVBoxLayout* m_watches = new QVBoxLayout;
    QString m_query;
    QString m_applied; ///< the last valid query
    QString m_filterError;
};

} // namespace lightcone::panels::timeline
