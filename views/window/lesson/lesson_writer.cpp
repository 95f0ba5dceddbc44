#include "views/window/lesson/lesson_writer.h"

#include "engine/core/output_file.h"
#include "engine/session/runner/recording.h"
#include "views/theme/text.h"
#include "views/window/dialogs/page.h"

#include <QApplication>
#include <QDesktopServices>
#include <QDialog>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QTextCursor>
#include <QUrl>

#include <utility>

namespace lightcone::window {
namespace {

constexpr int untilWritten = 200; ///< milliseconds

constexpr const char* lessonTemplate = R"(# My lesson
# What does it ask? And what is the answer?
# learned: One sentence that people can say afterwards.
# try: Crash the leader.
cluster raft nodes=3 seed=1

say "Three servers wait. One of them will soon ask for votes."
until count(role == leader) == 1
ask "Who leads after a crash?" choices "Nobody" | "One of the others" answer "One of the others"
at +20ms crash leader
until count(role == leader and up) == 1 within 2s
say "Another server leads now."
restart (not up)
load loop=open rate=20/s
run 1s
say "The old leader is back, and clients are served."
)";

} // namespace

LessonWriter::LessonWriter(const WindowContext& shared, Actions& actions, FileCommands& files,
                           Notice& notice, lessons::Player& player, QWidget& window)
    : QObject(&window)
    , m_shared(shared)
    , m_files(files)
    , m_notice(notice)
    , m_player(player)
    , m_window(window)
{
    actions.begin(tr("Help"));
    actions.add("manual", tr("How to &write a lesson"), {}, [this] {
        showManual(m_shared.services.manual, QStringLiteral("reference/scenarios.md"), m_window);
    });
    actions.add("newLesson", tr("New &lesson…"), {}, [this] { askNew(); });
    m_soon.setSingleShot(true);
    m_soon.setInterval(untilWritten);
    connect(&m_soon, &QTimer::timeout, this, &LessonWriter::read);
    connect(&m_watcher, &QFileSystemWatcher::fileChanged, &m_soon, qOverload<>(&QTimer::start));
    // Many editors replace the file, which ends the watch of the old one.
    connect(&m_watcher, &QFileSystemWatcher::directoryChanged, this, [this] {
        if (!m_watcher.files().contains(m_path) && QFileInfo::exists(m_path)) {
            m_watcher.addPath(m_path);
            m_soon.start();
        }
    });
    connect(&files, &FileCommands::pathChanged, this, [this](const QString& path) {
        const bool isLesson = path.endsWith(QStringLiteral(".scenario")) && m_player.hasTexts()
            && m_shared.run.can().grow && m_shared.run.can().repeat
            && !m_shared.run.snapshot().opensAt;
        watch(isLesson || path == m_path ? path : QString());
    });
}

/// An empty path ends the watch.
void LessonWriter::watch(const QString& path)
{
    if (std::exchange(m_path, path) == path) {
        return;
    }
    m_soon.stop();
    if (const auto old = m_watcher.files() + m_watcher.directories(); !old.isEmpty()) {
        m_watcher.removePaths(old);
    }
    if (!path.isEmpty()) {
        m_watcher.addPaths({path, QFileInfo(path).absolutePath()});
        const auto text = session::scenarioTextOf(path.toStdString());
        m_text = text ? *text : std::string();
    }
}

void LessonWriter::askNew()
{
    QFileDialog dialog(&m_window, tr("New lesson"), QDir::homePath(), tr("Scenarios (*.scenario)"));
    dialog.setAcceptMode(QFileDialog::AcceptSave);
    dialog.setOption(QFileDialog::DontConfirmOverwrite); // a file that exists is kept
    dialog.setDefaultSuffix(QStringLiteral("scenario"));
    dialog.selectFile(QStringLiteral("my_lesson.scenario"));
    if (dialog.exec() != QDialog::Accepted || !follow(dialog.selectedFiles().value(0))) {
        return;
    }
    if (!QDesktopServices::openUrl(QUrl::fromLocalFile(m_path))) {
        m_notice.tell(tr("Open %1 in a text editor. The window follows it.").arg(m_path));
    }
}

bool LessonWriter::follow(const QString& path)
{
    if (!QFileInfo::exists(path)) {
        if (const auto written = writeFile(path.toStdString(), lessonTemplate); !written) {
            m_notice.warn(QString::fromStdString(written.error().text()));
            return false;
        }
    }
    watch(path);
    m_text.clear();
    read();
    return true;
}

/// Runs the file if it has changed, up to the step that was shown. An error leaves the last run
/// that worked.
void LessonWriter::read()
{
    if (m_files.isOpening() || QApplication::activeModalWidget() != nullptr) {
        m_soon.start();
        return;
    }
    const auto text = session::scenarioTextOf(m_path.toStdString());
    // The window itself may have saved its session there.
    if (!text || std::exchange(m_text, *text) == *text || m_files.sessionFile().path == m_path) {
        return;
    }
    const auto plan = session::planOf(m_path.toStdString());
    if (!plan) {
        m_notice.warn(q(plan.error().text()));
        return;
    }
    m_notice.hide();
    const auto step = m_files.path() == m_path ? m_player.bookmark() : course::Bookmark{};
    const auto before = m_shared.run.trace();
    m_files.open(m_path);
    if (m_shared.run.trace() != before && m_player.isTelling()) {
        m_player.skipTo(step);
    }
}

} // namespace lightcone::window
