#include "views/window/stage/filter_bar.h"

#include "views/common/run/error_text.h"
#include "views/common/run/event_formatter.h"
#include "views/common/run/queries/example_queries.h"
#include "views/common/run/queries/query_completer.h"
#include "views/common/run/queries/search_query.h"
#include "views/common/theme/text.h"
#include "views/pages/lesson/style_property.h"

#include <QBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QToolButton>

#include <algorithm>

namespace lightcone::window {

using common::theme::Space;

FilterBar::FilterBar(const common::theme::Theme& theme, common::run::RunView& run, QWidget* parent)
    : QWidget(parent)
    , m_run(run)
    , m_button(new QToolButton(this))
    , m_field(new QLineEdit(this))
    , m_count(new QLabel(this))
    , m_cone(new QToolButton(this))
{
    m_button->setObjectName(QStringLiteral("openFilter"));
    m_button->setText(tr("Find…"));
    m_button->setProperty("quiet", true);
    m_field->setAccessibleName(tr("Find words or a query"));
    m_field->setPlaceholderText(tr("Words or a query"));
    m_field->setFont(theme.font(render::Typeface::Data, common::theme::FontSize::small));
    m_field->setClearButtonEnabled(true);
    m_field->installEventFilter(this);
    new common::run::QueryCompleter(*m_field, run, analysis::query::Scope::Events);
    m_count->setObjectName(QStringLiteral("matchCount"));
    m_count->setProperty("kind", "small");
    m_count->setFixedWidth(76);
    m_cone->setObjectName(QStringLiteral("cone"));
    m_cone->setText(tr("Causal cone"));
    m_cone->setToolTip(tr("Highlights the causes and consequences of the selected event (C)"));
    m_cone->setCheckable(true);

    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(Space::small);
    row->addStretch();
    row->addWidget(m_cone);
    row->addWidget(m_field, 1);
    row->addWidget(m_count);
    row->addWidget(m_button);
    setFixedSize(340, 26);

    connect(m_button, &QToolButton::clicked, this, &FilterBar::focusField);
    connect(m_field, &QLineEdit::textChanged, this, [this](const QString& text) {
        showError({});
        // Clearing the field removes the filter at once; a new filter waits for the Return key.
        if (text.isEmpty()) {
            applyQuery();
        }
    });
    connect(m_cone, &QToolButton::clicked, &run.cursor(), &common::theme::Cursor::setShowsCone);
    connect(&m_search, &panels::events::EventSearch::progressed, this, &FilterBar::fetchMatches);
    connectToRun();
    resetForRun();
}

void FilterBar::connectToRun()
{
    using common::run::RunView;
    connect(&m_run.cursor(), &common::theme::Cursor::changed, this, [this] {
        showParts();
        showCount();
    });
    connect(&m_run, &RunView::opened, this, &FilterBar::resetForRun);
    connect(&m_run, &RunView::stagingChanged, this, &FilterBar::showParts);
    connect(&m_run, &RunView::branchChanged, this, &FilterBar::restartSearch);
    connect(&m_run, &RunView::eventsAppended, this,
            [this](quint64, quint64 to) { m_search.setEventCount(to); });
}

void FilterBar::setOpen(bool open)
{
    m_isOpen = open;
    showParts();
}

void FilterBar::showParts()
{
    m_field->setVisible(m_isOpen);
    m_count->setVisible(m_isOpen);
    m_button->setVisible(!m_isOpen && !m_run.staging());
    m_cone->setChecked(m_run.cursor().showsCone());
    m_cone->setVisible(m_run.cursor().showsCone());
}

/// Removes the filter, because its words and names mean something else in another run.
void FilterBar::resetForRun()
{
    const auto examples = m_run.trace() ? common::run::ExampleQueries(m_run.trace()->about())
                                        : common::run::ExampleQueries();
    m_field->setToolTip(
        plainTooltip(tr("Type words that the timeline shows, or a query such as %1. "
                        "Enter goes to the next match, and Shift+Enter back.")
                         .arg(examples.event)));
    setQuery({});
    setOpen(false);
}

void FilterBar::setQuery(const QString& query)
{
    setOpen(m_isOpen || !query.isEmpty());
    m_field->setText(query);
    applyQuery();
}

void FilterBar::focusField()
{
    setOpen(true);
    m_field->setFocus(Qt::ShortcutFocusReason);
    m_field->selectAll();
}

void FilterBar::dismiss()
{
    const bool focused = isAncestorOf(window()->focusWidget());
    setQuery({});
    m_run.cursor().setShowsCone(false);
    setOpen(false);
    if (focused) {
        emit dismissed();
    }
}

bool FilterBar::applyQuery()
{
    const auto text = m_field->text().trimmed();
    if (!text.isEmpty() && m_run.trace()) {
        if (const auto parsed = common::run::searchQueryOf(m_field->text(), m_run); !parsed) {
            const auto column = std::max<std::size_t>(parsed.error().column, 1);
            m_field->setCursorPosition(static_cast<int>(column) - 1);
            showError(tr("Query, column %1: %2")
                          .arg(column)
                          .arg(common::run::errorMessage(parsed.error())));
            return false;
        }
    }
    showError({});
    if (std::exchange(m_query, text) != text) {
        restartSearch();
        emit queryChanged(text);
    }
    return true;
}

void FilterBar::restartSearch()
{
    m_search.stop();
    m_matches.clear();
    m_searchedCount = 0;
    m_wanted.reset();
    if (!m_query.isEmpty() && m_run.trace()) {
        if (const auto query = common::run::searchQueryOf(m_query, m_run)) {
            m_search.start(*query, m_run.trace(), m_run.eventCount());
        }
    }
    showCount();
}

void FilterBar::fetchMatches()
{
    m_searchedCount = m_search.takeMatches(m_matches);
    goToMatch();
    showCount();
}

/// Makes the wanted move as soon as the search has come far enough. The search wraps around.
void FilterBar::goToMatch()
{
    if (!m_wanted) {
        return;
    }
    const auto cursor = m_run.cursor().event().value;
    const bool isComplete = m_searchedCount >= m_search.targetCount();
    const auto later = std::ranges::upper_bound(m_matches, cursor);
    const auto notEarlier = std::ranges::lower_bound(m_matches, cursor);
    std::uint64_t match = 0;
    if (m_wanted == Direction::Next && later != m_matches.end()) {
        match = *later;
    } else if (m_wanted == Direction::Previous && m_searchedCount >= cursor
               && notEarlier != m_matches.begin()) {
        match = *std::prev(notEarlier);
    } else if (m_wanted == Direction::Next && cursor >= m_search.targetCount()
               && !m_matches.empty()) {
        match = m_matches.front(); // Nothing follows the end, so the rest need not be searched.
    } else if (!isComplete) {
        return;
    } else if (!m_matches.empty()) {
        match = m_wanted == Direction::Next ? m_matches.front() : m_matches.back();
    }
    m_wanted.reset();
    if (m_run.hasEvent(EventId(match))) {
        emit matchChosen(EventId(match));
    }
}

void FilterBar::showCount()
{
    const auto count = common::run::EventFormatter::countText(m_matches.size());
    const auto at = std::ranges::equal_range(m_matches, m_run.cursor().event().value);
    QString text;
    if (!at.empty()) {
        const auto place = static_cast<std::uint64_t>(at.end() - m_matches.begin());
        text = tr("%1 of %2").arg(common::run::EventFormatter::countText(place), count);
    } else if (!m_matches.empty()) {
        text = tr("%1 found").arg(count);
    } else if (m_search.isRunning() && (m_searchedCount > 0 || m_run.eventCount() == 0)) {
        text = m_searchedCount < m_search.targetCount() && m_wanted ? QString() : tr("No match");
    }
    m_count->setText(m_count->fontMetrics().horizontalAdvance(text) <= m_count->width() ? text
                                                                                        : count);
}

void FilterBar::showError(const QString& sentence)
{
    pages::lesson::setStyleProperty(*m_field, "wrong", !sentence.isEmpty());
    m_field->setAccessibleDescription(sentence);
    delete m_error;
    if (sentence.isEmpty()) {
        return;
    }
    m_error = new QLabel(sentence, window());
    m_error->setObjectName(QStringLiteral("findError"));
    m_error->setProperty("kind", "bad");
    m_error->setTextFormat(Qt::PlainText);
    m_error->setWordWrap(true);
    m_error->setMargin(Space::small);
    m_error->ensurePolished();
    m_error->resize(width(), m_error->heightForWidth(width()));
    m_error->move(mapTo(window(), QPoint(0, height() + Space::tight)));
    m_error->show();
}

bool FilterBar::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() != QEvent::KeyPress && event->type() != QEvent::ShortcutOverride) {
        return QWidget::eventFilter(watched, event);
    }
    const auto* key = static_cast<QKeyEvent*>(event);
    const bool enters = key->key() == Qt::Key_Return || key->key() == Qt::Key_Enter;
    if (event->type() == QEvent::ShortcutOverride && (enters || key->key() == Qt::Key_Escape)) {
        event->accept(); // Enter also takes a choice, and Esc also leaves a presentation.
        return true;
    }
    if (enters && applyQuery() && !m_query.isEmpty()) {
        m_wanted =
            key->modifiers().testFlag(Qt::ShiftModifier) ? Direction::Previous : Direction::Next;
        goToMatch();
    }
    return enters;
}

void FilterBar::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape) {
        dismiss();
    } else {
        QWidget::keyPressEvent(event);
    }
}

void FilterBar::hideEvent(QHideEvent* /*event*/)
{
    delete m_error;
}

} // namespace lightcone::window
