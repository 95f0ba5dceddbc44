#include "views/window/lesson/lesson_authoring.h"

#include "engine/core/output_file.h"
#include "engine/session/runner/recording.h"
#include "views/common/run/error_text.h"
#include "views/common/theme/text.h"
#include "views/dialogs/general/manual_viewer.h"

#include <QDesktopServices>
#include <QDialog>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QTextCursor>
#include <QUrl>

namespace lightcone::window {
namespace {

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

LessonAuthoring::LessonAuthoring(const WindowContext& shared, ActionRegistry& actions,
                                 FileCommands& files, NoticeBar& notice,
                                 pages::lesson::LessonPlayer& player, QWidget& window)
    : QObject(&window)
    , m_shared(shared)
    , m_files(files)
    , m_notice(notice)
    , m_player(player)
    , m_window(window)
{
    actions.beginGroup(tr("Help"));
    actions.add("manual", tr("How to &write a lesson"), {}, [this] {
        dialogs::general::showManual(m_shared.services.manual,
                                     QStringLiteral("reference/scenarios.md"), m_window);
    });
    actions.add("newLesson", tr("New &lesson…"), {}, [this] { askNew(); });
    connect(&m_file, &common::run::FileWatch::fileChanged, this, &LessonAuthoring::reloadFile);
    connect(&files, &FileCommands::pathChanged, this, [this](const QString& path) {
        const bool isLesson = path.endsWith(QStringLiteral(".scenario")) && m_player.hasTexts()
            && m_shared.run.abilities().grow && m_shared.run.abilities().repeat
            && !m_shared.run.snapshot().opensAt;
        if (path != m_file.path()) {
            m_file.watch(isLesson ? path : QString());
        }
    });
}

void LessonAuthoring::askNew()
{
    QFileDialog dialog(&m_window, tr("New lesson"), QDir::homePath(), tr("Scenarios (*.scenario)"));
    dialog.setAcceptMode(QFileDialog::AcceptSave);
    // No confirmation is needed, because an existing file is not overwritten.
    dialog.setOption(QFileDialog::DontConfirmOverwrite);
    dialog.setDefaultSuffix(QStringLiteral("scenario"));
    dialog.selectFile(QStringLiteral("my_lesson.scenario"));
    if (dialog.exec() != QDialog::Accepted || !watchFile(dialog.selectedFiles().value(0))) {
        return;
    }
    if (!QDesktopServices::openUrl(QUrl::fromLocalFile(path()))) {
        m_notice.showInfo(
            tr("Open %1 in a text editor. Lightcone reloads the file when you save it.")
                .arg(path()));
    }
}

bool LessonAuthoring::watchFile(const QString& path)
{
    if (!QFileInfo::exists(path)) {
        if (const auto written = writeFile(path.toStdString(), lessonTemplate); !written) {
            m_notice.showWarning(common::run::errorText(written.error()));
            return false;
        }
    }
    m_file.watch(path);
    reloadFile();
    return true;
}

/// Reruns the file up to the step that was shown. After an error, the last working run stays open.
void LessonAuthoring::reloadFile()
{
    if (m_files.isOpening()) {
        m_file.retry();
        return;
    }
    // Ignore the change if the window itself has saved its session to this file.
    if (m_files.sessionFile().path == path()) {
        return;
    }
    const auto plan = session::loadPlan(path().toStdString());
    if (!plan) {
        m_notice.showWarning(common::run::errorText(plan.error()));
        return;
    }
    m_notice.hide();
    const auto step = m_files.path() == path() ? m_player.bookmark() : lessons::Bookmark{};
    const auto before = m_shared.run.trace();
    m_files.open(path());
    if (m_shared.run.trace() != before && m_player.isOnLessonPath()) {
        m_player.skipTo(step);
    }
}

} // namespace lightcone::window
