#include "views/panels/timeline/timeline.h"

#include "engine/explain/episodes/figure/figure.h"
#include "engine/render/drawing/staging.h"
#include "engine/render/timeline/guesses.h"
#include "engine/trace/logged.h"
#include "views/common/run/error_text.h"
#include "views/common/run/event_formatter.h"
#include "views/common/run/queries/search_query.h"
#include "views/common/run/selection.h"
#include "views/common/theme/text.h"
#include "views/panels/timeline/sequence_diagram_view.h"
#include "views/panels/timeline/view_menu.h"
#include "views/panels/timeline/watch_row.h"

#include <QActionGroup>
#include <QHBoxLayout>
#include <QMenu>
#include <QScrollBar>
#include <QStyle>
#include <QVBoxLayout>

#include <utility>

namespace lightcone::panels::timeline {

Timeline::Timeline(const common::theme::Theme& theme, common::theme::Cursor& cursor,
                   common::run::RunView& run, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_cursor(cursor)
    , m_run(run)
    , m_canvas(new Canvas(theme, cursor, run, this))
    , m_head(new QWidget(this))
    , m_counts(new QLabel(m_head))
    , m_openMenu(new QToolButton(m_head))
    , m_title(new QLabel(m_head))
    , m_strips(new QWidget(this))
{
    m_openMenu->setObjectName("timelineView");
    m_openMenu->setText(tr("View ▾"));
    m_openMenu->setToolTip(tr("Zoom and axis. The mouse wheel zooms too."));
    m_openMenu->setProperty("quiet", true);
    m_openMenu->setPopupMode(QToolButton::InstantPopup);
    m_openMenu->setMenu(new ViewMenu(*m_canvas, m_run, m_openMenu));
    auto* tools = makeTools();
    auto* column = new QVBoxLayout(this);
    column->setSpacing(0);
    column->addWidget(m_head);
    auto* whole = new QWidget(this);
    auto* lanes = new QHBoxLayout(whole);
    lanes->setContentsMargins(0, 0, 0, 0);
    lanes->setSpacing(0);
    lanes->addWidget(m_canvas, 1);
    lanes->addWidget(makeScrollBar());
    column->addWidget(whole, 1);
    m_watches->setContentsMargins(0, 0, 0, 0);
    m_watches->setSpacing(0);
    m_strips->setLayout(m_watches);
    column->addWidget(m_strips);
    setAutoFillBackground(true);
    const auto dress = [this, &theme] {
        auto colours = palette();
        colours.setColor(QPalette::Window, theme.colorOf(render::ColorRole::Background));
        setPalette(colours);
    };
    dress();
    connect(&theme, &common::theme::Theme::changed, this, dress);
    connect(m_canvas, &Canvas::viewChanged, this, &Timeline::showCounts);
    connect(&run, &common::run::RunView::opened, this, &Timeline::recreateWatches);
    connect(&run, &common::run::RunView::opened, this, &Timeline::applyFilter);
    connect(&run, &common::run::RunView::branchChanged, this, &Timeline::applyFilter);
    connect(&run, &common::run::RunView::stagingChanged, this, &Timeline::updateVisibleParts);
    addRequestView(*whole, *tools);
    followSelectedRange();
}

/// Makes the canvas show the selected range. The canvas returns to that range when the user
/// deselects a request or an episode within it.
void Timeline::followSelectedRange()
{
    connect(&m_run, &common::run::RunView::selectionChanged, this,
            [this, shown = std::optional<common::run::TimeRange>(), hadFigure = false]() mutable {
                const auto& selection = m_run.selection();
                const auto before = std::exchange(shown, selection.range());
                const bool hasFigure = selection.request() || selection.episode();
                const bool returns = std::exchange(hadFigure, hasFigure);
                if (shown && !hasFigure && (returns || shown != before)) {
                    m_canvas->showRange(shown->from, shown->to);
                } else if (before && !shown && m_run.trace() && m_canvas->showsOverview()) {
                    m_canvas->fit();
                }
            });
}

/// Adds the sequence diagram of the selection. While the selection is isolated, this diagram
/// replaces the whole run's diagram and its tools.
void Timeline::addRequestView(QWidget& whole, QWidget& tools)
{
    auto* diagram = new SequenceDiagramView(m_theme, m_run, this);
    static_cast<QBoxLayout*>(layout())->addWidget(diagram, 1);
    auto* only = new QToolButton(m_head);
    only->setObjectName("onlyThisRequest");
    only->setCheckable(true);
    auto* row = new QHBoxLayout(m_head);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(m_title);
    row->addWidget(m_openMenu);
    row->addWidget(&tools, 1);
    auto* key = new QLabel(m_head);
    key->setProperty("kind", "muted");
    key->setTextFormat(Qt::PlainText);
    key->setMinimumWidth(1);
    row->addWidget(key, 1, Qt::AlignRight);
    row->addWidget(only, 0, Qt::AlignRight);
    const auto refresh = [this, &whole, &tools, diagram, only, key] {
        const auto& selection = m_run.selection();
        const auto* figure = selection.figure();
        const bool alone = selection.isIsolated();
        const bool hadFocus = focusProxy() != nullptr && window()->focusWidget() == focusProxy();
        only->setText(selection.episode() ? tr("Only this episode") : tr("Only this request"));
        only->setToolTip(
            selection.episode()
                ? tr("Limits the timeline and stepping to the selected episode")
                : tr("Limits the timeline, the board and stepping to the selected request"));
        only->setVisible(selection.request() || (figure != nullptr && figure->hasMessages()));
        key->setText(alone && figure != nullptr ? q(figure->legend) : QString());
        key->setVisible(alone);
        only->setChecked(alone);
        whole.setVisible(!alone);
        tools.setVisible(!alone);
        diagram->setVisible(alone);
        setFocusProxy(alone ? static_cast<QWidget*>(diagram) : m_canvas);
        if (hadFocus) {
            setFocus();
        }
        updateVisibleParts();
    };
    refresh();
    connect(&m_run, &common::run::RunView::selectionChanged, this, refresh);
    connect(&m_cursor, &common::theme::Cursor::rangeRequested, this,
            [this] { m_run.selection().setIsolated(false); });
    connect(only, &QToolButton::clicked, this,
            [this](bool alone) { m_run.selection().setIsolated(alone); });
}

void Timeline::showOverview()
{
    m_run.selection().setIsolated(false);
    m_canvas->showOverview();
}

void Timeline::showMessages(Instant from, Instant to)
{
    m_run.selection().setIsolated(false);
    m_canvas->showMessages(from, to);
}

void Timeline::setLesson(bool lesson)
{
    if (std::exchange(m_lesson, lesson) == lesson) {
        return;
    }
    if (lesson) {
        m_run.selection().clear();
        filterBy({});
    }
    m_canvas->setLesson(lesson);
    updateVisibleParts();
}

void Timeline::setPresented(bool presented)
{
    if (std::exchange(m_isPresented, presented) != presented) {
        m_canvas->setPresented(presented);
        updateVisibleParts();
    }
}

/// Returns true if the timeline is the only picture of a lesson. It then has neither a title nor
/// a menu.
bool Timeline::isOnlyPictureOfLesson() const
{
    const auto& staging = m_run.staging();
    return staging && staging->timelinePicture && staging->hasSinglePicture();
}

void Timeline::updateVisibleParts()
{
    // Outside of a lesson, the surrounding panel shows the title.
    m_title->setVisible(m_lesson && !isOnlyPictureOfLesson());
    m_openMenu->setVisible(!isOnlyPictureOfLesson());
    m_strips->setVisible(!m_lesson && !m_isPresented && !m_run.selection().isIsolated());
    const int side = m_lesson || m_isPresented ? 4 : common::theme::Space::medium;
    layout()->setContentsMargins(side, 0, side, 0);
    showCounts();
}

QWidget* Timeline::makeClocksButton()
{
    using render::ClockKind;
    auto* button = new QToolButton(m_head);
    button->setObjectName("clocks");
    button->setText(tr("Clocks"));
    button->setToolTip(tr("Shows logical clocks on send and receive events"));
    button->setPopupMode(QToolButton::InstantPopup);
    auto* menu = new QMenu(button);
    auto* choices = new QActionGroup(menu);
    for (const auto& [kind, text] : {std::pair(ClockKind::None, tr("No clocks")),
                                     std::pair(ClockKind::Lamport, tr("Lamport clocks")),
                                     std::pair(ClockKind::Vector, tr("Vector clocks"))}) {
        auto* action = choices->addAction(menu->addAction(text));
        action->setCheckable(true);
        connect(action, &QAction::triggered, this,
                [this, clocks = kind] { m_canvas->chooseClocks(clocks); });
        connect(menu, &QMenu::aboutToShow, action, [this, action, clocks = kind] {
            action->setChecked(m_canvas->clocks() == clocks);
        });
    }
    button->setMenu(menu);
    const auto refresh = [this, button] {
        const auto& shown = m_canvas->renderedTimeline();
        // A lesson offers this button once it has introduced Lamport or vector clocks.
        const auto& staging = m_run.staging();
        button->setVisible(shown && !shown->types.empty() && !m_canvas->showsOverview()
                           && ((staging && (staging->shows("lamport") || staging->shows("vectors")))
                               || m_canvas->clocks() != ClockKind::None));
    };
    refresh();
    connect(m_canvas, &Canvas::viewChanged, button, refresh);
    connect(&m_run, &common::run::RunView::stagingChanged, button, refresh);
    return button;
}

/// Creates the scroll bar for the lanes, which is visible only while some lanes do not fit.
QWidget* Timeline::makeScrollBar()
{
    auto* bar = new QScrollBar(Qt::Vertical, this);
    bar->hide();
    bar->setSingleStep(common::theme::Space::section);
    connect(bar, &QScrollBar::valueChanged, m_canvas, &Canvas::scrollLanes);
    connect(m_canvas, &Canvas::viewChanged, bar, [this, bar] {
        const QSignalBlocker quiet(bar);
        const auto& shown = m_canvas->renderedTimeline();
        bar->setRange(0, shown ? static_cast<int>(shown->maxScroll) : 0);
        bar->setPageStep(m_canvas->height());
        bar->setValue(m_canvas->laneScroll());
        bar->setVisible(bar->maximum() > 0 && !m_lesson);
    });
    return bar;
}

QWidget* Timeline::makeTools()
{
    auto* tools = new QWidget(m_head);
    auto* row = new QHBoxLayout(tools);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(common::theme::Space::small);
    m_title->setProperty("kind", "title");
    m_title->setText(tr("Messages"));
    m_title->setIndent(common::theme::Space::medium);
    m_counts->setProperty("kind", "muted");
    m_counts->setTextFormat(Qt::PlainText);
    m_counts->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_counts->setTextInteractionFlags(Qt::TextSelectableByMouse);
    row->addWidget(m_counts, 1);
    auto* everything = new QToolButton(m_head);
    everything->setText(tr("Show all"));
    everything->setToolTip(tr("Some messages, nodes or intervals are hidden or collapsed"));
    everything->hide();
    connect(everything, &QToolButton::clicked, m_canvas, &Canvas::showEverything);
    connect(m_canvas, &Canvas::viewChanged, everything,
            [this, everything] { everything->setVisible(m_canvas->hasHiddenParts()); });
    row->addWidget(everything);
    // Reserve the height of a button, so that nothing moves when a button appears.
    m_head->setMinimumHeight(everything->sizeHint().height());
    row->addWidget(makeClocksButton());
    return tools;
}

void Timeline::filterBy(const QString& question)
{
    if (!question.isEmpty()) {
        m_run.selection().setIsolated(false);
    }
    m_query = question.trimmed();
    applyFilter();
}

Result<void> Timeline::addWatch(const std::string& condition)
{
    constexpr qsizetype maximum = 8;
    auto query =
        analysis::query::Query::parse(condition,
                                      analysis::query::QueryContext::forRun(
                                          m_run.trace()->about(), analysis::query::Scope::Both));
    if (!query) {
        return query.error();
    }
    const auto rows = findChildren<WatchRow*>();
    if (!std::ranges::contains(rows, query->text(), &WatchRow::text)) {
        if (rows.size() == maximum) {
            delete rows.front();
        }
        m_watches->addWidget(new WatchRow(m_theme, m_cursor, m_run, *m_canvas, std::move(*query)));
    }
    return {};
}

/// Recreates the watches for a newly opened run. Conditions that are invalid in that run are
/// dropped.
void Timeline::recreateWatches()
{
    for (const auto* row : findChildren<WatchRow*>()) {
        const auto condition = row->text();
        delete row;
        if (m_run.trace()) {
            (void)addWatch(condition);
        }
    }
}

void Timeline::applyFilter()
{
    const auto text = m_query;
    m_filterError.clear();
    if (text.isEmpty() || !m_run.isOpen() || !m_run.trace()) {
        m_canvas->setFilter({});
    } else {
        auto question = common::run::searchQueryOf(text, m_run);
        if (question) {
            m_canvas->setFilter(std::move(*question));
        } else {
            m_filterError = common::run::errorText(question.error());
        }
    }
    if (m_filterError.isEmpty() && m_applied != text) {
        m_applied = text;
        emit filterChanged(text);
    }
    showCounts();
}

/// Returns how many events match the filter. If that is shortened, the label's tooltip has it all.
QString Timeline::matchesText(const RenderedTimeline& shown)
{
    const auto matches = common::run::EventFormatter::countText(shown.matches);
    auto text = tr("%1 of %Ln events", nullptr, static_cast<int>(shown.events)).arg(matches);
    if (m_counts->isVisible() && fontMetrics().horizontalAdvance(text) > m_counts->width()) {
        m_counts->setToolTip(plainTooltip(text)); // A clipped total would be a wrong number.
        text = matches;
    }
    if (shown.checked < shown.events) {
        text += QStringLiteral(" · ")
            + tr("searching, %1 %")
                  .arg(shown.checked * 100 / std::max<std::uint64_t>(1, shown.events));
    }
    if (!shown.queryError.empty()) {
        text += QStringLiteral(" · ") + common::run::errorMessage(fail(shown.queryError));
        m_counts->setToolTip(plainTooltip(text));
    }
    return text;
}

void Timeline::showCounts()
{
    if (const QString kind(m_filterError.isEmpty() ? "muted" : "bad");
        m_counts->property("kind") != kind) {
        m_counts->setProperty("kind", kind);
        m_counts->style()->unpolish(m_counts);
        m_counts->style()->polish(m_counts);
    }
    if (!m_filterError.isEmpty()) {
        m_counts->setText(m_filterError);
        m_counts->setToolTip(plainTooltip(m_filterError));
        return;
    }
    m_counts->setToolTip({});
    const auto& shown = m_canvas->renderedTimeline();
    if (!shown || !m_run.isOpen() || (m_lesson && !shown->found)) {
        m_counts->clear();
        return;
    }
    auto text = shown->found ? matchesText(*shown)
        : shown->isOverview  ? tr("Scroll to zoom in on the messages")
                             : QString();
    if (!shown->found && fontMetrics().horizontalAdvance(text) > m_counts->width()) {
        text.clear(); // show nothing rather than a truncated word
    }
    render::Vocabulary vocabulary;
    common::run::EventFormatter::translateVocabulary(vocabulary);
    if (const auto key =
            render::legendOfGuesses(shown->drawing, m_run.trace()->about(), vocabulary);
        !key.empty() && (shown->found || !shown->isOverview)) {
        text = shown->found ? text + QStringLiteral(" · ") + q(key) : q(key);
        m_counts->setToolTip(plainTooltip(text));
        if (!shown->found && m_counts->isVisible()
            && fontMetrics().horizontalAdvance(text) > m_counts->width()) {
            text = QStringLiteral("◇ ?"); // the tooltip explains it
        }
    }
    m_counts->setText(text);
}

} // namespace lightcone::panels::timeline
