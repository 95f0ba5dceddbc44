#include "views/episodes/episode_list.h"

#include "engine/episodes/focus.h"
#include "engine/episodes/sharing.h"
#include "engine/trace/capabilities.h"
#include "views/episodes/added_costs.h"
#include "views/episodes/episode_row.h"
#include "views/run/local_time.h"
#include "views/run/selection.h"
#include "views/run/wording.h"
#include "views/theme/text.h"

#include <QKeyEvent>
#include <QLabel>
#include <QScrollArea>
#include <QScrollBar>
#include <QStyle>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace lightcone::episodes {

using theme::Space;

namespace {

/// A live run has the time of day, which people can look up in their own logs.
QString beginningText(const trace::Trace& trace, const Episode& episode)
{
    const auto local = run::localTime(trace, episode.from);
    return local.isEmpty() ? q(instantText(episode.from, trace.about()))
                           : local.section(u'.', 0, 0);
}

} // namespace

EpisodeList::EpisodeList(const theme::Theme& theme, run::RunView& run,
                         std::function<bool(EventId)> canUndo, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_run(run)
    , m_canUndo(std::move(canUndo))
    , m_added(std::make_unique<AddedCosts>())
    , m_scroll(new QScrollArea(this))
    , m_list(new QVBoxLayout)
    , m_empty(new QLabel(this))
    , m_when(new QLabel(this))
    , m_present(new QLabel(this))
    , m_checks(new QToolButton(this))
{
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("What happened"));
    auto* page = new QWidget;
    page->setLayout(m_list);
    m_list->setContentsMargins(Space::small, Space::tight, Space::small, 0);
    m_list->setSpacing(2);
    m_empty->setProperty("kind", "muted");
    m_empty->setWordWrap(true);
    m_empty->setContentsMargins(Space::small, Space::small, Space::small, 0);
    m_list->addWidget(m_empty);
    m_list->addStretch(1);
    m_scroll->setWidget(page);
    m_scroll->setWidgetResizable(true);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_scroll, 1);
    makePresent(*column);

    auto* bar = m_scroll->verticalScrollBar();
    connect(bar, &QScrollBar::valueChanged, this,
            [this, bar](int value) { m_followsEnd = value == bar->maximum(); });
    connect(bar, &QScrollBar::rangeChanged, this, [this, bar](int, int end) {
        if (m_followsEnd) {
            bar->setValue(end);
        }
    });
    m_rest.setSingleShot(true);
    m_rest.setInterval(200);
    connect(&m_rest, &QTimer::timeout, this, [this] {
        if (m_stale) {
            invalidate();
        }
    });
    connect(&run, &run::RunView::storyChanged, this, &EpisodeList::invalidate);
    connect(&run, &run::RunView::changed, this, &EpisodeList::invalidate);
    connect(&run, &run::RunView::opened, this, [this] {
        m_followsEnd = true;
        refresh();
    });
    connect(&run.cursor(), &theme::Cursor::changed, this, &EpisodeList::invalidate);
    refresh();
}

EpisodeList::~EpisodeList() = default;

void EpisodeList::makePresent(QVBoxLayout& column)
{
    m_when->setProperty("kind", "section");
    m_present->setProperty("kind", "present");
    m_present->setTextFormat(Qt::PlainText);
    m_present->setWordWrap(true);
    m_present->setMinimumWidth(1);
    m_checks->setProperty("link", true);
    m_checks->setProperty("flush", true);
    m_checks->setFocusPolicy(Qt::TabFocus);
    m_checks->setCursor(Qt::PointingHandCursor);
    m_checks->hide();
    connect(m_checks, &QToolButton::clicked, this, &EpisodeList::checksWanted);
    auto* block = new QVBoxLayout;
    block->setContentsMargins(Space::wide, Space::tight, Space::wide, 0);
    block->setSpacing(2);
    block->addWidget(m_when);
    block->addWidget(m_present);
    block->addWidget(m_checks, 0, Qt::AlignLeft);
    column.addLayout(block);
}

void EpisodeList::showChecks(int held, int broken, int suspect)
{
    m_checks->setText(broken > 0        ? tr("✕ Broken checks: %1").arg(broken)
                          : suspect > 0 ? tr("Suspect checks: %1").arg(suspect)
                          : held == 1   ? tr("✓ 1 check holds")
                          : held > 0    ? tr("✓ %1 checks hold").arg(held)
                                        : tr("No check was judged"));
    const auto verdict = QString::fromLatin1(broken > 0                     ? "bad"
                                                 : held > 0 && suspect == 0 ? "good"
                                                                            : "none");
    if (m_checks->property("verdict") != verdict) {
        m_checks->setProperty("verdict", verdict);
        style()->unpolish(m_checks);
        style()->polish(m_checks);
    }
}

QString EpisodeList::present() const
{
    return m_present->text().replace(QChar(QChar::Nbsp), QChar(u' '));
}

void EpisodeList::invalidate()
{
    m_stale = true;
    if (!m_rest.isActive() && isVisible()) {
        refresh();
        m_rest.start();
    }
}

void EpisodeList::showEvent(QShowEvent*)
{
    refresh();
}

void EpisodeList::addRow()
{
    const auto place = m_rows.size();
    auto* row = m_rows.emplace_back(new EpisodeRow(m_theme, m_scroll->widget()));
    m_list->insertWidget(static_cast<int>(place), row);
    // A new widget would get the focus last in the whole window.
    QWidget* before = this;
    for (auto* link : row->findChildren<QToolButton*>()) {
        setTabOrder(std::exchange(before, link), link);
    }
    connect(row, &EpisodeRow::chosen, this, [this, place] { choose(place); });
    connect(row, &EpisodeRow::requestWanted, this, [this, place] {
        const auto& all = m_shown->episodes;
        if (const auto pick =
                place < all.size() ? pickOf(all[place], m_run.trace()->about()) : std::nullopt) {
            m_run.selection().pick(*pick);
        }
    });
    connect(row, &EpisodeRow::copyWanted, this, [this, place] {
        if (place < m_shown->episodes.size()) {
            m_run.selection().selectEpisode(m_shown->episodes[place]);
            emit copyWanted();
        }
    });
    connect(row, &EpisodeRow::whatIfWanted, this, [this, place] {
        if (place < m_shown->episodes.size()) {
            emit whatIfWanted(m_shown->episodes[place].act);
        }
    });
}

/// The newest first.
std::vector<EventId> EpisodeList::actsWithJointCosts(const Story& story) const
{
    const auto& all = story.episodes;
    std::vector<EventId> acts;
    for (auto each = all.rbegin(); each != all.rend() && acts.size() < AddedCosts::mostFaults;
         ++each) {
        const auto sharesMeanwhile = [&](const Episode& other) {
            return other.kind == Kind::Fault && other.from <= each->to && other.to >= each->from
                && (!other.sharedWith.empty() || hasJointCosts(other));
        };
        if (each->kind == Kind::Fault && each->count == 1 && each->act
            && std::ranges::any_of(all, sharesMeanwhile) && m_canUndo(each->act)) {
            acts.push_back(each->act);
        }
    }
    return acts;
}

/// Only while the run stands still: the figures of a playing run would always be out of date.
std::map<EventId, std::string> EpisodeList::findDifferences(const Story* story,
                                                            const picture::Words& words)
{
    const auto& snapshot = m_run.snapshot();
    const bool stands = story != nullptr && !snapshot.running && !snapshot.question
        && story->last.value == snapshot.branch().events
        && story->last.value <= AddedCosts::mostEvents;
    const auto acts = stands ? actsWithJointCosts(*story) : std::vector<EventId>();
    m_added->ask(acts.empty() ? session::Branch{} : snapshot.branch(), acts);
    std::map<EventId, std::string> differences;
    if (!stands || acts.empty()) {
        return differences;
    }
    if (!m_added->idle()) {
        m_stale = true;
        m_rest.start();
        return differences;
    }
    for (const auto act : acts) {
        if (const auto without = m_added->without(act)) {
            differences[act] =
                differenceText(totalCostOf(*story), *without, m_run.trace()->about(), words);
        }
    }
    return differences;
}

void EpisodeList::refresh()
{
    using LineRole = Account::Line::Role;
    m_stale = false;
    const auto& trace = m_run.trace();
    const auto story = m_run.story();
    picture::Words words;
    run::Wording::translate(words, trace ? trace->about().card.id : std::string());
    const auto before =
        std::exchange(m_shown->episodes, story ? story->episodes : std::vector<Episode>());
    const auto& all = m_shown->episodes;
    const auto differences = findDifferences(story.get(), words);
    const bool haveChanged = std::exchange(m_shown->differences, differences) != differences;
    while (m_rows.size() > all.size()) {
        m_rows.back()->hide();
        m_list->removeWidget(m_rows.back());
        m_rows.back()->deleteLater(); // its own click may have led here
        m_rows.pop_back();
    }
    for (std::size_t i = 0; i < all.size(); ++i) {
        if (i == m_rows.size()) {
            addRow();
        }
        if (i >= before.size() || before[i] != all[i] || haveChanged) {
            auto account = accountOf(all[i], trace->about(), words);
            if (const auto found = differences.find(all[i].act); found != differences.end()) {
                // The joint costs are details now.
                for (auto& line : account.lines) {
                    line.role = line.role == LineRole::Cost ? LineRole::Cause : line.role;
                }
                account.lines.insert(account.lines.begin(), {found->second, LineRole::Cost});
            }
            m_rows[i]->present(account, beginningText(*trace, all[i]));
        }
    }
    m_empty->setText(!trace                    ? tr("Start a new run, or drop a file here.")
                         : m_run.events() == 0 ? tr("Nothing has happened yet.")
                         : story               ? tr("Nothing but routine.")
                                               : tr("Reading the run…"));
    m_empty->setVisible(all.empty());
    markCurrent();
    showPresent(story.get(), words);
}

void EpisodeList::showPresent(const Story* story, const picture::Words& words)
{
    QStringList sentences;
    // The present could reveal the answer to an open question.
    if (story != nullptr && story->last && !m_run.snapshot().question) {
        for (const auto& sentence : presentOf(*story, m_run.trace()->about(), words)) {
            sentences << q(sentence);
        }
    }
    const bool isNow = m_run.can().grow
        && (m_run.cursor().followsEnd() || m_run.cursor().event().value == m_run.events());
    m_when->setText(isNow ? tr("NOW") : tr("AT THE END"));
    m_present->setText(withWholeDurations(sentences.join(u' ')));
    m_when->setVisible(!sentences.isEmpty());
    m_present->setVisible(!sentences.isEmpty());
    // Checks say nothing of health, so none is green below an alarm.
    const bool hasAlarm = story != nullptr
        && std::ranges::count(story->present.symptoms, trace::Symptom::Level::Alarm,
                              &trace::Symptom::level)
            > 0;
    m_checks->setVisible(m_run.events() > 0
                         && !(hasAlarm && m_checks->property("verdict").toString() == u"good"));
}

std::size_t EpisodeList::currentRow() const
{
    const auto& all = m_shown->episodes;
    const auto found = std::ranges::find_if(all, [event = m_shown->chosen](const Episode& each) {
        return !each.dropped && each.event == event;
    });
    return found != all.end() ? static_cast<std::size_t>(found - all.begin()) : all.size() - 1;
}

void EpisodeList::markCurrent()
{
    const auto& all = m_shown->episodes;
    const auto current = currentRow();
    for (std::size_t i = 0; i < std::min(all.size(), m_rows.size()); ++i) {
        const auto& episode = all[i];
        const bool hasEvents = i == current && !episode.dropped;
        m_rows[i]->setCurrent(
            i == current,
            {hasEvents && trace::capabilitiesOf(m_run.trace()->about()).seesRequests,
             hasEvents && episode.kind == Kind::Fault && episode.act && m_canUndo(episode.act),
             pickOf(episode, m_run.trace()->about()).has_value()});
    }
}

void EpisodeList::choose(std::size_t row)
{
    if (row >= m_shown->episodes.size()) {
        return;
    }
    const auto focus = focusOf(m_shown->episodes[row], *m_run.trace());
    if (!m_run.has(focus.event)) {
        return;
    }
    m_shown->chosen = m_shown->episodes[row].event;
    m_run.selection().selectEpisode(m_shown->episodes[row]);
    m_followsEnd = false;
    markCurrent();
    m_scroll->ensureWidgetVisible(m_rows[row], 0, 0);
    m_run.cursor().setEvent(focus.event, m_run.timeOf(focus.event));
    emit messagesWanted(focus.from, focus.to);
}

void EpisodeList::keyPressEvent(QKeyEvent* event)
{
    switch (event->modifiers() == Qt::NoModifier ? event->key() : 0) {
    case Qt::Key_Up:
        return choose(currentRow() - 1);
    case Qt::Key_Down:
        return choose(currentRow() + 1);
    case Qt::Key_Return:
        return choose(currentRow());
    default:
        QWidget::keyPressEvent(event);
    }
}

} // namespace lightcone::episodes
