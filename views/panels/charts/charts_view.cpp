#include "views/panels/charts/charts_view.h"

#include "engine/core/output_file.h"
#include "engine/trace/capabilities.h"
#include "views/common/run/event_formatter.h"
#include "views/common/run/files/file_access.h"
#include "views/common/run/selection.h"
#include "views/common/theme/keys.h"
#include "views/common/theme/picture_file.h"
#include "views/common/theme/text.h"

#include <QFileInfo>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QVBoxLayout>

#include <algorithm>

namespace lightcone::panels::charts {

using common::theme::Space;
using render::ColorRole;

namespace {

// Ten updates per second are enough for reading numbers.
constexpr int interval = 100;
constexpr int panelWidth = 330;
constexpr int panelHeight = 188;

} // namespace

ChartsView::ChartsView(const common::theme::Theme& theme, common::theme::Cursor& cursor,
                       common::run::RunView& run, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_cursor(cursor)
    , m_run(run)
    , m_choice(new QToolButton(this))
    , m_window(new QAction(tr("Timeline's range"), this))
    , m_logScale(new QAction(tr("Log scale"), this))
    , m_save(new QAction(tr("Export…"), this))
    , m_more(new QToolButton(this))
    , m_progress(new QLabel(this))
    , m_menu(new QMenu(this))
    , m_scroll(new QScrollArea(this))
    , m_canvas(new QWidget)
    , m_grid(new QGridLayout(m_canvas))
{
    makeHeader();

    m_throttleTimer.setSingleShot(true);
    m_throttleTimer.setInterval(interval);
    connect(&m_throttleTimer, &QTimer::timeout, this, [this] {
        // Qt reports a fully covered widget as visible. Skip the measurement in that case, because
        // a run of real nodes would keep it going for hours.
        if (m_run.showsRealNodes() && isVisible() && visibleRegion().isEmpty()) {
            m_throttleTimer.start(std::chrono::seconds(1));
        } else {
            m_throttleTimer.setInterval(interval);
            requestMeasurements();
        }
    });

    connect(&run, &common::run::RunView::opened, this, &ChartsView::restart);
    connect(&run, &common::run::RunView::branchChanged, this, &ChartsView::restart);
    const auto soon = [this] {
        if (!m_throttleTimer.isActive()) {
            m_throttleTimer.start();
        }
    };
    connect(&run, &common::run::RunView::eventsAppended, this, soon);
    connect(&run, &common::run::RunView::selectionChanged, this, soon);
    connect(&cursor, &common::theme::Cursor::changed, this, &ChartsView::refreshCursor);
    connect(&m_measurer, &Measurer::measurementsReady, this, &ChartsView::receiveMeasurements);
    restart();
}

void ChartsView::makeHeader()
{
    m_choice->setText(tr("Choose"));
    m_choice->setToolTip(tr("Chooses which charts are shown"));
    m_choice->setAccessibleName(m_choice->toolTip());
    m_choice->setPopupMode(QToolButton::InstantPopup);
    m_choice->setMenu(m_menu);
    m_menu->setObjectName(QStringLiteral("choice"));
    m_menu->installEventFilter(this);
    connect(m_menu, &QMenu::aboutToShow, this, &ChartsView::fillMenu);
    m_window->setToolTip(tr("Shows the timeline's range instead of the whole run (T)"));
    m_window->setCheckable(true);
    m_logScale->setToolTip(tr("Uses a logarithmic scale (L)"));
    m_logScale->setCheckable(true);
    m_save->setToolTip(tr("Saves all charts as a picture, or their data as a table"));
    connect(m_window, &QAction::toggled, this, [this] {
        refreshCursor();
        requestMeasurements();
    });
    connect(m_logScale, &QAction::toggled, this, &ChartsView::setLogScale);
    connect(m_save, &QAction::triggered, this, [this] { emit exportRequested(nullptr); });
    m_more->setObjectName(QStringLiteral("more"));
    m_more->setText(QStringLiteral("⋯"));
    m_more->setToolTip(tr("More chart options"));
    m_more->setAccessibleName(m_more->toolTip());
    m_more->setPopupMode(QToolButton::InstantPopup);
    m_more->setMenu(new QMenu(m_more));
    m_progress->setProperty("kind", "muted");
    // The buttons can move to a menu, so they do not limit the panel's width.
    auto* bar = new QWidget(this);
    bar->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    auto* head = new QHBoxLayout(bar);
    head->setContentsMargins(Space::small, 0, Space::small, 0);
    head->setSpacing(Space::tight);
    head->addWidget(m_choice);
    for (auto* action : {m_window, m_logScale, m_save}) {
        auto* button = new QToolButton(this);
        button->setDefaultAction(action);
        button->setAccessibleName(action->toolTip());
        head->addWidget(button);
        m_buttons.push_back(button);
        m_more->menu()->addAction(action);
    }
    head->addWidget(m_more);
    head->addWidget(m_progress, 1);
    m_grid->setContentsMargins(Space::small, 0, Space::small, Space::small);
    m_grid->setSpacing(Space::small);
    m_scroll->setWidget(m_canvas);
    m_scroll->setWidgetResizable(true);
    m_scroll->setFrameShape(QFrame::NoFrame);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, Space::small, 0, 0);
    column->setSpacing(Space::small);
    column->addWidget(bar);
    column->addWidget(m_scroll, 1);
}

/// Moves the header's buttons into a menu if they do not fit.
void ChartsView::collapseHeader()
{
    int requested = m_choice->sizeHint().width() + 2 * Space::small;
    for (const auto* button : m_buttons) {
        requested += button->sizeHint().width() + Space::tight;
    }
    const bool room = requested <= width();
    for (auto* button : m_buttons) {
        button->setVisible(room);
    }
    m_more->setVisible(!room);
}

/// The menu of charts stays open after a click, because users select several.
bool ChartsView::eventFilter(QObject* watched, QEvent* event)
{
    const bool released = event->type() == QEvent::MouseButtonRelease;
    const bool pressed =
        event->type() == QEvent::KeyPress && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Space;
    if (watched == m_menu && (released || pressed)) {
        auto* action = released ? m_menu->actionAt(static_cast<QMouseEvent*>(event)->pos())
                                : m_menu->activeAction();
        if (action != nullptr && action->isCheckable()) {
            action->trigger();
            return true;
        }
    }
    return QWidget::eventFilter(watched, event);
}

describe::ShapePtr ChartsView::stateShape() const
{
    return m_run.trace() ? m_run.trace()->about().card.state : nullptr;
}

std::string ChartsView::protocol() const
{
    return m_run.trace() ? m_run.trace()->about().card.id : std::string();
}

/// Discards the measurements and measures again, after the run or the branch has changed.
void ChartsView::restart()
{
    ++m_version;
    m_measurements.reset();
    selectCharts(m_selectedKeys);
    requestMeasurements();
}

void ChartsView::selectCharts(const QStringList& keys)
{
    m_selectedKeys = keys;
    std::vector<ChartTopic> topics;
    const auto known = topicsOf(stateShape(), protocol());
    const bool polled =
        m_run.trace() && !trace::capabilitiesOf(m_run.trace()->about()).seesRequests;
    for (const auto& key : keys) {
        const auto found = std::ranges::find_if(
            known, [&](const ChartTopic& topic) { return topic.key() == key; });
        if (found != known.end() && (!polled || found->kind == ChartTopic::Kind::Gauge)) {
            topics.push_back(*found);
        }
    }
    if (topics.empty()) {
        topics = (polled ? polledTopics : defaultTopics)(stateShape(), protocol());
    }
    showTopics(topics);
}

QStringList ChartsView::selectedCharts() const
{
    QStringList keys;
    for (const auto* panel : m_panels) {
        keys << panel->topic().key();
    }
    return keys;
}

void ChartsView::showTopics(const std::vector<ChartTopic>& topics)
{
    std::vector<ChartFrame*> kept;
    for (const auto& topic : topics) {
        const auto found = std::ranges::find_if(
            m_panels, [&](ChartFrame* panel) { return panel->topic() == topic; });
        if (found != m_panels.end()) {
            kept.push_back(*found);
            continue;
        }
        auto* panel = new ChartFrame(m_theme, topic, m_canvas);
        panel->setMinimumHeight(panelHeight);
        panel->setLogScale(m_log);
        connect(panel, &ChartFrame::percentileChosen, this, &ChartsView::percentileChosen);
        connect(panel, &ChartFrame::rangeSelected, this,
                [this](Instant from, Instant to) { m_run.selection().selectRange(from, to); });
        connect(panel, &ChartFrame::momentPicked, this, [this, panel](Instant moment) {
            if (const auto pick = panel->plot()->requestAt(moment)) {
                m_run.selection().selectRequest(*pick);
            }
            if (m_run.trace()) {
                const auto event =
                    std::min(trace::eventAt(*m_run.trace(), moment), EventId(m_run.eventCount()));
                if (event) {
                    m_cursor.setEvent(event, (*m_run.trace())[event].at);
                }
            }
        });
        connect(panel, &ChartFrame::closed, this, [this, panel] { toggleChart(panel->topic()); });
        connect(panel, &ChartFrame::statusReported, this, &ChartsView::statusReported);
        connect(panel, &ChartFrame::exportRequested, this,
                [this, panel] { emit exportRequested(panel); });
        kept.push_back(panel);
    }
    for (auto* panel : m_panels) {
        if (std::ranges::find(kept, panel) == kept.end()) {
            panel->deleteLater();
        }
    }
    m_panels = std::move(kept);
    layOutPanels();
    refreshCursor();
}

void ChartsView::toggleChart(const ChartTopic& topic)
{
    auto keys = selectedCharts();
    if (keys.contains(topic.key())) {
        keys.removeAll(topic.key());
    } else {
        keys << topic.key();
    }
    selectCharts(keys);
    requestMeasurements();
    emit selectedChartsChanged();
}

void ChartsView::fillMenu()
{
    m_menu->clear();
    const auto open = selectedCharts();
    bool gauges = false;
    for (const auto& topic : topicsOf(stateShape(), protocol())) {
        if (topic.kind == ChartTopic::Kind::Gauge && !gauges) {
            m_menu->addSection(tr("Node state"));
            gauges = true;
        }
        auto* action = m_menu->addAction(ChartFormatter::title(topic), this,
                                         [this, topic] { toggleChart(topic); });
        action->setCheckable(true);
        action->setChecked(open.contains(topic.key()));
        action->setToolTip(plainTooltip(ChartFormatter::hint(topic)));
    }
    m_menu->addSeparator();
    m_menu->addAction(tr("Default charts for this protocol"), this, [this] {
        selectCharts({});
        requestMeasurements();
        emit selectedChartsChanged();
    });
}

void ChartsView::layOutPanels()
{
    const auto columns = std::max(1, (width() - 2 * Space::small) / panelWidth);
    while (m_grid->count() > 0) {
        delete m_grid->takeAt(0);
    }
    for (int i = 0; i < m_grid->columnCount(); ++i) {
        m_grid->setColumnStretch(i, i < columns ? 1 : 0);
    }
    for (std::size_t i = 0; i < m_panels.size(); ++i) {
        const auto place = static_cast<int>(i);
        m_grid->addWidget(m_panels[i], place / columns, place % columns);
        m_grid->setColumnStretch(place % columns, 1);
        m_panels[i]->QWidget::show();
    }
}

void ChartsView::requestMeasurements()
{
    if (!isVisible() || !m_run.isOpen() || !m_run.trace()) {
        return;
    }
    MeasureRequest order;
    order.trace = m_run.trace();
    order.version = m_version;
    order.events = m_run.eventCount();
    order.serial = ++m_serial;
    for (const auto* panel : m_panels) {
        order.topics.push_back(panel->topic());
    }
    if (std::ranges::any_of(order.topics, [](const ChartTopic& topic) {
            return topic.kind == ChartTopic::Kind::Gauge;
        })) {
        order.states = m_run.states();
    }
    if (m_window->isChecked()) {
        order.window = m_timeline;
    } else if (const auto range = m_run.selection().range(); range && range->from < range->to) {
        order.window = analysis::metrics::TimeWindow{range->from, range->to};
    }
    m_measurer.submit(std::move(order));
}

void ChartsView::receiveMeasurements(const MeasurementsPtr& survey)
{
    if (survey->version != m_version) {
        return; // from a previous run
    }
    m_measurements = survey;
    for (auto* panel : m_panels) {
        panel->setMeasurements(survey);
    }
    // The measurement always lags slightly behind a running run, so progress from 95 % is not
    // shown.
    const auto all = m_run.eventCount();
    const auto percent = all > 0 ? 100 * survey->events / all : 100;
    m_progress->setText(percent < 95 ? tr("measuring, %1 %").arg(percent) : QString());
    refreshCursor();
}

void ChartsView::refreshCursor()
{
    const auto& selection = m_run.selection();
    auto band = m_window->isChecked() || selection.range() ? std::nullopt : m_timeline;
    if (selection.request() || selection.episode()) {
        band =
            analysis::metrics::TimeWindow{selection.innerRange()->from, selection.innerRange()->to};
    }
    for (auto* panel : m_panels) {
        panel->setMoment(m_cursor.instant());
        panel->setHighlightedRange(band);
    }
}

void ChartsView::setTimelineRange(Instant first, Instant last)
{
    const analysis::metrics::TimeWindow window{first, last};
    if (m_timeline == window) {
        return;
    }
    m_timeline = window;
    refreshCursor();
    if (m_window->isChecked() && !m_throttleTimer.isActive()) {
        m_throttleTimer.start();
    }
}

void ChartsView::setLogScale(bool log)
{
    m_log = log;
    m_logScale->setChecked(log);
    for (auto* panel : m_panels) {
        panel->setLogScale(log);
    }
}

void ChartsView::followTimeline(bool follow)
{
    m_window->setChecked(follow);
}

bool ChartsView::isUpToDate() const
{
    return !isVisible() || !m_run.isOpen()
        || (m_measurements && m_measurements->complete && m_measurements->serial == m_serial
            && !m_throttleTimer.isActive());
}

void ChartsView::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    collapseHeader();
    requestMeasurements();
}

void ChartsView::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    collapseHeader();
    layOutPanels();
}

void ChartsView::keyPressEvent(QKeyEvent* event)
{
    switch (common::theme::commandKeyOf(*event)) {
    case Qt::Key_L:
        setLogScale(!m_log);
        break;
    case Qt::Key_T:
        m_window->toggle();
        break;
    default:
        QWidget::keyPressEvent(event);
    }
}

Result<void> ChartsView::write(const QString& path)
{
    if (!m_measurements || !isVisible()) {
        return fail(
            tr("The charts have not been computed yet. Show them, and try again.").toStdString());
    }
    const auto access = common::run::fileAccessOf(m_run);
    if (QFileInfo(path).suffix().toLower() != QStringLiteral("csv")) {
        const auto showMenus = [this](bool shown) {
            std::ranges::for_each(m_panels,
                                  [shown](ChartFrame* panel) { panel->setMenuShown(shown); });
        };
        showMenus(false);
        auto done = common::theme::writePicture(
            path, m_canvas->size(),
            [this](QPainter& painter) {
                painter.fillRect(m_canvas->rect(), m_theme.colorOf(ColorRole::Panel));
                m_canvas->render(&painter, QPoint(), QRegion(),
                                 DrawWindowBackground | DrawChildren);
            },
            access);
        showMenus(true);
        return done;
    }
    QString text;
    for (const auto* panel : m_panels) {
        PlotModel model;
        model.setMeasurements(panel->topic(), m_measurements, {});
        text += (text.isEmpty() ? QString() : QStringLiteral("\r\n"))
            + ChartFormatter::title(panel->topic()) + QStringLiteral("\r\n") + model.csv();
    }
    return writeFile(path.toStdString(), text.toStdString(), access);
}

} // namespace lightcone::panels::charts
