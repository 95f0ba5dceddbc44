#include "views/window/lesson/lesson_window.h"

#include "views/theme/text.h"
#include "views/window/parts/build_failure.h"
#include "views/window/parts/first_size.h"
#include "views/window/parts/space_key.h"

#include <QFileInfo>
#include <QHBoxLayout>
#include <QShortcut>
#include <QStackedWidget>

#include <utility>

namespace lightcone::window {

LessonWindow::LessonWindow(const WindowContext& shared, QString fullProgram)
    : m_shared(shared)
    , m_fullProgram(std::move(fullProgram))
    , m_pages(new QStackedWidget(this))
    , m_start(new start::StartPage(shared.theme, {}, m_pages))
    , m_stage(new Stage(shared.theme, m_pages))
    , m_topology(new topology::Topology(shared.theme, shared.cursor, shared.run, this))
    , m_timeline(new timeline::Timeline(shared.theme, shared.cursor, shared.run, this))
    , m_notice(new Notice(shared.theme, this))
    , m_lesson(new LessonStage(shared, *m_topology, *m_notice, *m_stage))
{
    setWindowTitle(QStringLiteral("Lightcone"));
    setWindowIcon(QIcon(QStringLiteral(":/icons/lightcone.svg")));
    buildStage();
    buildBar();
    connectLesson();
    connect(m_start, &start::StartPage::fileWanted, this, &LessonWindow::open,
            Qt::QueuedConnection);
    connect(m_start, &start::StartPage::leaveWanted, this, &LessonWindow::leaveStartPage);
    connect(&m_watch, &QTimer::timeout, this, &LessonWindow::refresh);
    m_watch.start(500);
    takeFirstSize(*this, shared.settings.geometry());
    showStartPage();
}

void LessonWindow::buildStage()
{
    m_timeline->hideFilter();
    m_stage->add(PanelId::Cluster, tr("Topology"), m_lesson);
    m_stage->add(PanelId::Timeline, tr("Timeline"), m_timeline, m_timeline->head());
    m_stage->setNarrated(true);
    m_pages->addWidget(m_start);
    m_pages->addWidget(m_stage);
    setCentralWidget(m_pages);
    new SpaceKey(this);
    auto* space = new QShortcut(Qt::Key_Space, m_stage);
    space->setAutoRepeat(false);
    connect(space, &QShortcut::activated, m_lesson, &LessonStage::space);
    connect(new QShortcut(QKeySequence::Quit, this), &QShortcut::activated, this, &QWidget::close);
}

void LessonWindow::buildBar()
{
    using theme::Space;
    auto* bar = new QWidget(this);
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(Space::medium, Space::tight, Space::medium, Space::tight);
    const auto addButton = [&](const QString& text, const std::function<void()>& action) {
        auto* button = new QPushButton(text, bar);
        button->setFocusPolicy(Qt::TabFocus);
        connect(button, &QPushButton::clicked, this, action);
        row->addWidget(button);
        return button;
    };
    m_home = addButton(tr("Start page"), [this] { showStartPage(); });
    m_home->setShortcut(Qt::ALT | Qt::Key_Home);
    m_play = addButton({}, [this] { m_shared.transport.playPause(); });
    m_progress = new QLabel(bar);
    m_progress->setObjectName(QStringLiteral("buildProgress"));
    m_progress->setProperty("kind", "muted");
    m_progress->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    row->addWidget(m_progress, 1);
    m_full = addButton(tr("Restart this lesson there"), [this] { handOver(m_path); });
    m_full->setObjectName(QStringLiteral("fullWindow"));
    setMenuWidget(bar);
}

void LessonWindow::connectLesson()
{
    using topology::Topology;
    connect(&m_shared.run, &run::RunView::opened, m_stage, &Stage::startOver);
    connect(&m_shared.run, &run::RunView::failed, m_notice, &Notice::warn);
    connect(&m_shared.transport, &Transport::changed, this, &LessonWindow::refresh);
    connect(m_stage, &Stage::backWanted, this, [this] { m_shared.run.selection().clear(); });
    connect(m_lesson, &LessonStage::narratingChanged, this, [this](bool telling) {
        m_timeline->setLesson(telling);
        m_stage->setLesson(telling);
        refresh();
    });
    connect(m_lesson, &LessonStage::litChanged, m_timeline, &timeline::Timeline::setLit);
    connect(m_lesson, &LessonStage::lessonWanted, this, &LessonWindow::open, Qt::QueuedConnection);
    connect(m_lesson, &LessonStage::eventWanted, this, [this](EventId event) {
        m_shared.transport.goTo(event);
        m_timeline->canvas().centreOn(m_shared.cursor.instant());
    });
    connect(m_lesson, &LessonStage::twinWanted, this, &LessonWindow::needFullWindow);
    connect(m_topology, &Topology::linkWanted, this, &LessonWindow::needFullWindow);
    for (const auto signal :
         {&Topology::clockWanted, &Topology::diskWanted, &Topology::requestWanted}) {
        connect(m_topology, signal, this, &LessonWindow::needFullWindow);
    }
}

void LessonWindow::open(const QString& lesson)
{
    if (isBuilt()) {
        handOver(lesson);
        return;
    }
    auto session = m_shared.services.open(lesson.toStdString(), {});
    if (!session) {
        showStartPage();
        m_start->setMissing(q(session.error().text()));
        return;
    }
    m_path = lesson;
    m_pages->setCurrentWidget(m_stage);
    m_shared.run.open(std::move(*session));
    m_lesson->setPath(m_path);
    m_lesson->begin();
    refresh();
}

void LessonWindow::showStartPage()
{
    m_shared.transport.pause();
    m_start->setPaths(m_paths.read(m_shared));
    m_start->setMissing({});
    m_pages->setCurrentWidget(m_start);
    m_start->takeFocus();
    refresh();
}

void LessonWindow::leaveStartPage()
{
    if (m_shared.run.isOpen()) {
        m_pages->setCurrentWidget(m_stage);
        refresh();
    } else if (const auto* next = m_start->next()) {
        open(next->file);
    }
}

void LessonWindow::refresh()
{
    const bool built = isBuilt();
    const bool inLesson = m_pages->currentWidget() == m_stage;
    m_home->setVisible(inLesson);
    m_play->setVisible(inLesson && !lesson().isNarrating());
    m_play->setText(m_shared.transport.isPlaying() ? tr("Pause") : tr("Play"));
    m_full->setVisible(inLesson && built);
    if (built) {
        m_progress->setText(tr("The full window is ready. The next lesson opens there."));
    } else if (const auto failure = buildFailure(); !failure.isEmpty()) {
        m_progress->setText(failure);
    } else {
        m_progress->setText(tr("The full window and the other protocols are being built."));
    }
    if (built && !inLesson) {
        handOver({});
    }
}

void LessonWindow::needFullWindow()
{
    m_notice->tell(tr("This needs the full window."));
}

void LessonWindow::handOver(const QString& lesson)
{
    m_shared.settings.setLayout(saveGeometry(), m_shared.settings.layout());
    emit fullWindowWanted(lesson);
}

/// Linkers make a program executable under its name only when it is complete.
bool LessonWindow::isBuilt() const
{
    return QFileInfo(m_fullProgram).isExecutable();
}

void LessonWindow::resizeEvent(QResizeEvent* event)
{
    QMainWindow::resizeEvent(event);
    m_lesson->sizeColumn();
}

} // namespace lightcone::window
