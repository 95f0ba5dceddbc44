#include "views/pages/compare/compare_page.h"

#include "views/common/run/playback_controller.h"
#include "views/pages/compare/compare_formatter.h"

#include <QHBoxLayout>
#include <QPainter>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace lightcone::pages::compare {

using common::theme::Space;

ComparePage::ComparePage(const common::theme::Theme& theme, ComparedRuns compared, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_compared(std::make_shared<ComparedRuns>(std::move(compared)))
    , m_column(new CompareColumn(theme, m_compared, this))
    , m_sides{new CompareSide(theme, *m_compared, 0, this),
              new CompareSide(theme, *m_compared, 1, this)}
    , m_charts(new CompareCharts(theme, m_compared, {&m_sides[0]->run(), &m_sides[1]->run()}, this))
    , m_pace(common::run::PlaybackController::defaultPace)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setAccessibleName(m_compared->heading);
    addViewButtons();
    addLeaveButtons();
    addPlaybackControls();
    layOut();
    connectSides();
    setFocusPolicy(Qt::StrongFocus);
    showInitialView();
}

void ComparePage::layOut()
{
    m_momentBar = makeMomentBar();
    auto* stage = new QVBoxLayout;
    stage->setContentsMargins(Space::wide, Space::wide, Space::wide, Space::medium);
    stage->setSpacing(Space::medium);
    for (auto* card : std::initializer_list<QWidget*>{m_sides[0], m_sides[1], m_charts}) {
        card->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
        stage->addWidget(card, 1);
    }
    stage->addWidget(m_momentBar);
    auto* both = new QHBoxLayout(this);
    both->setContentsMargins(0, 0, 0, 0);
    both->setSpacing(0);
    both->addWidget(m_column);
    both->addLayout(stage, 1);
}

void ComparePage::addViewButtons()
{
    m_viewBar = new QWidget(this);
    m_views = new QButtonGroup(this);
    auto* row = new QHBoxLayout(m_viewBar);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(Space::tight);
    for (const auto& text : {tr("Overview"), tr("Nodes, board"), tr("Messages"), tr("Charts")}) {
        auto* button = new QToolButton(m_viewBar);
        button->setText(text);
        button->setProperty("control", true);
        button->setMinimumWidth(button->sizeHint().width() + Space::wide);
        button->setCheckable(true);
        button->setFocusPolicy(Qt::TabFocus);
        m_views->addButton(button, row->count());
        row->addWidget(button);
    }
    connect(m_views, &QButtonGroup::idClicked, this,
            [this](int id) { setView(static_cast<CompareMode>(id)); });
}

void ComparePage::addLeaveButtons()
{
    auto* row = new QHBoxLayout;
    if (m_compared->whatIf) {
        auto* seeds = new QPushButton(tr("Try both with many seeds"), m_column);
        seeds->setObjectName("seeds");
        connect(seeds, &QPushButton::clicked, this, &ComparePage::seedsRequested);
        m_column->footerLayout().addWidget(seeds);
        auto* keep = new QPushButton(tr("Keep the what-if"), m_column);
        keep->setObjectName("keep");
        keep->setToolTip(tr("Saves the what-if as a branch of this run, and switches to it"));
        connect(keep, &QPushButton::clicked, this, &ComparePage::keepBranchRequested);
        row->addWidget(keep);
    }
    auto* back =
        new QPushButton(m_compared->lesson.isEmpty() ? tr("Close") : tr("Go back"), m_column);
    back->setObjectName("back");
    connect(back, &QPushButton::clicked, this, &QWidget::close);
    row->addWidget(back);
    m_column->footerLayout().addLayout(row);
}

void ComparePage::connectSides()
{
    for (std::size_t i = 0; i < 2; ++i) {
        auto* side = m_sides.at(i);
        connect(side, &CompareSide::momentChanged, this,
                [this, i](Instant moment) { followSide(i, moment); });
        connect(&side->overview(), &CompareOverview::momentPicked, this,
                &ComparePage::selectMoment);
        connect(&side->overview(), &CompareOverview::messagesRequested, this,
                [this] { setView(CompareMode::Messages); });
        for (auto* each : m_sides) {
            connect(&side->overview(), &CompareOverview::spanRequested, &each->overview(),
                    &CompareOverview::setSpan);
        }
        connect(&side->timeline(), &panels::timeline::Canvas::viewChanged, this,
                &ComparePage::matchScales);
        connect(&side->run(), &common::run::RunView::linearizabilityChanged, this, [this, i, side] {
            m_column->setLinearizability(i, side->run().linearizability());
        });
    }
    connect(m_column, &CompareColumn::momentChosen, this, &ComparePage::selectMoment);
    connect(m_column, &CompareColumn::divergenceChosen, this, [this](const auto& found) {
        setView(CompareMode::Nodes);
        goTo(found);
    });
    connect(m_charts, &CompareCharts::momentPicked, this, &ComparePage::selectMoment);
    connect(m_charts, &CompareCharts::statusReported, m_status, &QLabel::setText);
    connect(m_charts, &CompareCharts::exportRequested, this, &ComparePage::exportRequested);
    connect(&m_theme, &common::theme::Theme::changed, this, qOverload<>(&QWidget::update));
}

void ComparePage::showInitialView()
{
    const auto& runs = m_compared->runs;
    if (m_compared->lesson.isEmpty() && runs.aligned.areStepped) {
        setView(CompareMode::Messages);
        goTo(end());
        return;
    }
    if (m_compared->lesson.isEmpty()) {
        for (auto* side : m_sides) {
            // Use the time axis, because the step axes of two runs have no common scale.
            side->timeline().chooseSteps(false);
        }
        setView(CompareMode::Overview);
        goTo(runs.aligned.fork || m_compared->whatIf ? runs.aligned.from : end());
        if (!runs.aligned.fork && !m_compared->whatIf && !runs.divergences.empty()) {
            goTo(runs.divergences.front());
        }
        return;
    }
    // Play up to the first violation. If the injected bug violates no invariant, play to the end of
    // the scenario's lines, where the responses are visible. When a real run is compared with its
    // simulated twin, the real run sets the pace.
    const std::size_t paced = runs.aligned.sameProtocol() ? 1 : 0;
    const auto& trace = m_compared->run(paced).recording.trace;
    const auto broken = m_compared->violatedChecks(paced);
    m_lessonPacing.emplace(trace, EventId{},
                           broken.empty() ? trace::eventAt(*trace, runs.aligned.endedAt.at(paced))
                                          : broken.front().recorded);
    setView(CompareMode::Nodes);
    goTo(playbackEnd());
    for (auto* side : m_sides) {
        // Lesson mode shows the recent events and hides future events.
        side->timeline().setLesson(true);
    }
    if (!m_theme.reducedMotion()) {
        play();
    }
}

void ComparePage::setView(CompareMode view)
{
    const bool charts = view == CompareMode::Charts;
    m_views->button(static_cast<int>(view))->setChecked(true);
    for (auto* side : m_sides) {
        side->setView(view);
        side->setVisible(!charts);
    }
    m_charts->setVisible(charts);
    (charts ? m_charts->headerLayout() : m_sides[0]->headerLayout()).addWidget(m_viewBar);
    m_viewBar->show();
    m_momentBar->setVisible(view != CompareMode::Overview);
    if (view != CompareMode::Overview && !m_lessonPacing) {
        // The call is deferred until the timelines have their final size.
        QTimer::singleShot(0, this, &ComparePage::zoomToMessages);
    }
}

/// Zooms both timelines to the widest range around the current time in which single messages are
/// still visible in both runs. Manually stepped runs get the step axis instead.
void ComparePage::zoomToMessages()
{
    if (m_compared->runs.aligned.areStepped) {
        for (auto* side : m_sides) {
            side->timeline().showMessages();
            side->timeline().chooseSteps(true);
        }
        return;
    }
    constexpr std::uint64_t eventsAround = 120;
    auto reach = std::max<Duration>(end() - Instant{}, std::chrono::milliseconds(1));
    for (const auto* side : m_sides) {
        const auto& trace = *side->trace();
        const auto here = trace::eventAt(trace, m_moment).value;
        const EventId last(std::min(trace.size(), std::max(here, eventsAround) + eventsAround));
        if (last.value > 2 * eventsAround - 1) {
            reach = std::min(reach,
                             trace[last].at - trace[EventId(last.value + 1 - 2 * eventsAround)].at);
        }
    }
    const auto first = std::max(Instant{}, std::min(m_moment - reach / 3, end() - reach));
    for (auto* side : m_sides) {
        side->timeline().showInterval(first, first + reach);
    }
}

/// Copies the scale of the timeline that the user is moving to the other timeline.
void ComparePage::matchScales()
{
    auto& second = m_sides[1]->timeline();
    const bool secondLeads =
        second.underMouse() || (second.hasFocus() && !m_sides[0]->timeline().underMouse());
    const auto& leader = m_sides[secondLeads ? 1 : 0]->timeline();
    auto& follower = m_sides[secondLeads ? 0 : 1]->timeline();
    const std::pair requested(leader.scale().first, leader.scale().nanosecondsPerPixel);
    if (leader.showsSteps() || follower.showsSteps()
        || std::exchange(m_sharedScale, requested) == requested) {
        return;
    }
    follower.zoom(follower.scale().gutter, requested.second / follower.scale().nanosecondsPerPixel);
    follower.pan(follower.scale().x(requested.first) - leader.scale().gutter);
}

/// Goes to a divergence. Each run shows its own diverging event, even if the two events happen at
/// different times.
void ComparePage::goTo(const analysis::metrics::Divergence& found)
{
    selectMoment(found.at);
    if (found.events[0] && found.events[1]) {
        m_sides[0]->goTo(found.events[0]);
        m_sides[1]->goTo(found.events[1]);
        m_event = found.events[0];
    }
    QStringList sides;
    for (std::size_t i = 0; i < 2; ++i) {
        sides << tr("%1: %2").arg(m_compared->names.at(i),
                                  CompareFormatter::divergenceText(*m_compared, found, i));
    }
    m_status->setText(sides.join(QLatin1Char('\n')));
}

void ComparePage::paintEvent(QPaintEvent* /*event*/)
{
    QPainter(this).fillRect(rect(), m_theme.colorOf(render::ColorRole::Background));
}

} // namespace lightcone::pages::compare
