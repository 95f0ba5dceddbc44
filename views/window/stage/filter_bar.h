#pragma once

#include "views/common/run/run_view.h"
#include "views/common/theme/theme.h"
#include "views/panels/events/event_search.h"

#include <QPointer>
#include <QWidget>

#include <optional>
#include <vector>

class QLabel;
class QLineEdit;
class QToolButton;

namespace lightcone::window {

/// *Find*: the words or the query by which the timeline, the events and the requests are filtered.
/// Enter goes from match to match. The bar has the same size whether it is open or closed, so that
/// opening it moves nothing. It also shows that the causal cone is on, so that nothing is dimmed
/// without a visible reason.
class FilterBar final : public QWidget
{
    Q_OBJECT

public:
    FilterBar(const common::theme::Theme& theme, common::run::RunView& run, QWidget* parent);

    /// Returns the button that stands for the closed bar.
    [[nodiscard]] QToolButton& button() const { return *m_button; }

    /// Returns the last valid text, or an empty string if there is no filter. See
    /// common::run::searchQueryOf().
    [[nodiscard]] const QString& query() const { return m_query; }
    void setQuery(const QString& query);
    void focusField();
    /// Closes the bar, and removes the filter and the cone.
    void dismiss();

signals:
    void queryChanged(const QString& query);
    /// The user wants to see this match.
    void matchChosen(lightcone::EventId event);
    /// The user has closed the bar.
    void dismissed();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    enum class Direction : std::uint8_t { Next, Previous };

    void connectToRun();
    void setOpen(bool open);
    void showParts();
    /// Returns false if the field has an invalid query.
    bool applyQuery();
    void resetForRun();
    void restartSearch();
    void fetchMatches();
    void goToMatch();
    void showCount();
    void showError(const QString& sentence);

    common::run::RunView& m_run;
    QToolButton* m_button;
    QLineEdit* m_field;
    QLabel* m_count;
    QToolButton* m_cone;
    QPointer<QLabel> m_error; ///< lies over the window, below the field
    bool m_isOpen = false;
    QString m_query;
    panels::events::EventSearch m_search;
    std::vector<std::uint64_t> m_matches; ///< the event numbers found so far, in order
    std::uint64_t m_searchedCount = 0;
    std::optional<Direction> m_wanted; ///< the move that waits for the search
};

} // namespace lightcone::window
