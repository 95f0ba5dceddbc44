#pragma once

#include "views/common/run/run_view.h"
#include "views/common/theme/cursor.h"
#include "views/common/theme/theme.h"
#include "views/panels/timeline/canvas.h"
#include "views/panels/timeline/strips.h"

#include <QLabel>
#include <QLineEdit>
#include <QToolButton>
#include <QVBoxLayout>
#include <QWidget>

namespace lightcone::panels::timeline {

/// The timeline with its filter, the switch for the causal cone, the minimap and the branches.
class Timeline final : public QWidget
{
    Q_OBJECT

public:
    Timeline(const common::theme::Theme& theme, common::theme::Cursor& cursor,
             common::run::RunView& run, QWidget* parent = nullptr);

    /// Title, counts, filter and switch in one row. A row of tabs can take it.
    [[nodiscard]] QWidget* headerRow() const { return m_head; }

    [[nodiscard]] Canvas& canvas() { return *m_canvas; }

    /// A lesson shows steps, without narration and minimap. Its filter is behind a button.
    void setLesson(bool lesson);

    /// The whole run without arrows.
    void showOverview();

    /// The messages of that time, or its first ones if they are too many to be read.
    void showMessages(Instant from, Instant to);

    /// What the lesson's text is about.
    void setHighlight(const render::Highlight& highlight) { m_canvas->setHighlight(highlight); }

    /// Highlights the events that match the query; an empty one removes the filter.
    void filterBy(const QString& question);
    void focusFilter();

    /// For a window that has a filter of its own, and a switch for the cone.
    void hideFilter();

    /// Adds a row that shows when the condition holds. Beyond eight rows, the oldest one goes.
    Result<void> addWatch(const std::string& condition);

signals:
    /// The filter has changed; empty: none.
    void filterChanged(const QString& question);

private:
    QWidget* makeScrollBar();
    QWidget* makeTools();
    void followSelectedRange();
    void addRequestView(QWidget& whole, QWidget& tools);
    QLayout* makeAxisButtons();
    QLayout* makeOverviewButtons();
    QLayout* makeClocksButton();
    [[nodiscard]] bool isSelectionIsolated() const;
    [[nodiscard]] bool showsCone() const;
    void updateVisibleParts();
    void applyFilter();
    void showCounts();
    void recreateWatches();

    const common::theme::Theme& m_theme;
    common::theme::Cursor& m_cursor;
    common::run::RunView& m_run;
    Canvas* m_canvas; ///< created first, so that Tab goes from it to the head
    QWidget* m_head;
    QLabel* m_counts;
    QLineEdit* m_filter;
    QToolButton* m_cone;
    QToolButton* m_openFilter;
    QLabel* m_title;
    QWidget* m_strips; ///< watched conditions, minimap and branches
    bool m_lesson = false;
    QVBoxLayout* m_watches = new QVBoxLayout;
    QString m_applied;
    QString m_filterError;
};

} // namespace lightcone::panels::timeline
