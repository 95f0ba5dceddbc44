#include "views/window/file_commands.h"

#include "engine/core/output_file.h"
#include "engine/session/saved_marks.h"
#include "views/theme/text.h"
#include "views/window/program_dialogs.h"
#include "views/window/progress_task.h"

#include <QApplication>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QMessageBox>

#include <algorithm>

namespace lightcone::window {
namespace {

/// Asks for a file name; empty if the user cancels. Adds a missing extension before asking whether
/// to overwrite.
QString askWhere(QWidget* parent, const QString& title, const QString& path, const QString& ending,
                 const QString& filter)
{
    QFileDialog dialog(parent, title, QDir::homePath(), filter);
    dialog.setAcceptMode(QFileDialog::AcceptSave);
    dialog.setDefaultSuffix(ending);
    dialog.selectFile(suggestedFile(path) + QLatin1Char('.') + ending);
    return dialog.exec() == QDialog::Accepted ? dialog.selectedFiles().value(0) : QString();
}

/// A scenario without its last line, which only says how far the run has come.
QString linesOf(const std::string& scenario)
{
    const auto text = q(session::withMarks(scenario, {}));
    return text.endsWith(QStringLiteral(" stop\n"))
        ? text.left(text.lastIndexOf(QStringLiteral("at #")))
        : text;
}

} // namespace

QString suggestedFile(const QString& path)
{
    const auto name = path.isEmpty() ? QStringLiteral("run") : QFileInfo(path).completeBaseName();
    return QDir::homePath() + QLatin1Char('/') + name;
}

FileCommands::FileCommands(const WindowContext& shared, Actions& actions, QWidget& window)
    : QObject(&window)
    , m_shared(shared)
    , m_actions(actions)
    , m_window(window)
{
    actions.begin(tr("File"));
    actions.add("open", tr("&Open…"), {QKeySequence::Open}, [this] { askOpen(); });
    actions.add("reload", tr("Run it from the star&t again"), {Qt::CTRL | Qt::Key_R},
                [this] { open(m_path); });
    actions.add("saveScenario", tr("&Save as scenario…"), {QKeySequence::Save},
                [this] { saveScenario(); });
    actions.add("saveRun", tr("Save the recor&ded run…"), {Qt::CTRL | Qt::SHIFT | Qt::Key_S},
                [this] { saveRun(); });
}

void FileCommands::askOpen()
{
    const auto path = QFileDialog::getOpenFileName(
        &m_window, tr("Open"), m_path.isEmpty() ? QDir::homePath() : QFileInfo(m_path).path(),
        tr("Runs (*.scenario *.lightcone);;Scenarios (*.scenario);;Recorded runs (*.lightcone);;"
           "All files (*)"));
    if (!path.isEmpty()) {
        open(path);
    }
}

void FileCommands::open(const QString& wanted)
{
    if (wanted.isEmpty()) {
        return;
    }
    const QString path = wanted; // the caller's text can change while the run is replaced
    const auto name = QFileInfo(path).fileName();
    // What starts is the plan that was shown: the file is not read again.
    const auto scenario = session::programScenarioIn(path.toStdString());
    const auto plan = scenario ? std::optional(session::planPrograms(*scenario)) : std::nullopt;
    if (plan && *plan && ConsentDialog(name, **plan, &m_window).exec() != QDialog::Accepted) {
        return;
    }
    const auto read = [&](const Progress& progress) {
        using Opened = Result<std::unique_ptr<session::Session>>;
        if (plan) {
            return *plan ? Opened(session::startPrograms(**plan)) : Opened(plan->error());
        }
        return m_shared.services.open(path.toStdString(), progress);
    };
    if (replaceRun({path, tr("Opening %1…").arg(name), tr("Cannot open %1").arg(name), read})) {
        m_shared.settings.opened(path);
        emit recentChanged();
        emit opened();
    }
}

bool FileCommands::replaceRun(const Source& source)
{
    if (m_opening || !mayLeave()) {
        return false;
    }
    setOpening(true);
    Result<std::unique_ptr<session::Session>> result(fail("not opened"));
    ProgressTask work(&m_window, source.progress);
    work.run([&](const Progress& progress) { result = source.open(progress); });
    setOpening(false);
    if (work.cancelled()) {
        return false;
    }
    if (!result) {
        if (!source.recover || !source.recover(result.error())) {
            QMessageBox box(QMessageBox::Warning, source.problem, {}, QMessageBox::Ok, &m_window);
            box.setTextFormat(Qt::PlainText);
            box.setText(q(result.error().text()));
            box.exec();
        }
        return false;
    }
    emit replacing();
    m_shared.run.open(std::move(*result));
    m_savedLines = currentLines();
    m_savedAnnotations = annotations();
    m_keeps = false;
    m_savedEvents = 0;
    setPath(source.path);
    return true;
}

void FileCommands::setOpening(bool opening)
{
    m_opening = opening;
    emit openingChanged();
}

void FileCommands::setPath(const QString& path)
{
    m_path = path;
    emit pathChanged(path);
}

QString FileCommands::titleOf(const QString& path) const
{
    for (const auto& shelf : m_shared.services.shelves(QLocale().name())) {
        for (const auto& item : shelf.items) {
            if (item.path == path) {
                return item.title;
            }
        }
    }
    return QFileInfo(path).completeBaseName();
}

bool FileCommands::isLesson(const QString& path) const
{
    const QFileInfo file(path);
    const auto shelves = m_shared.services.shelves(QLocale().name());
    return std::ranges::any_of(shelves, [&](const auto& shelf) {
        return std::ranges::any_of(shelf.items,
                                   [&](const auto& item) { return QFileInfo(item.path) == file; });
    });
}

void FileCommands::fillRecent(QMenu& menu)
{
    menu.clear();
    const auto recent = m_shared.settings.recent();
    for (const auto& path : recent) {
        auto* action =
            menu.addAction(QFileInfo(path).fileName(), this, [this, path] { open(path); });
        action->setToolTip(path);
    }
    if (recent.isEmpty()) {
        menu.addAction(tr("None yet"))->setEnabled(false);
        return;
    }
    menu.addSeparator();
    menu.addAction(tr("Forget them"), this, [this] {
        m_shared.settings.forgetRecent();
        emit recentChanged();
    });
}

void FileCommands::refresh()
{
    const auto& run = m_shared.run;
    const bool open = run.isOpen() && run.trace();
    const bool live = isLive();
    m_actions["reload"]->setEnabled(open && !live);
    m_actions["saveScenario"]->setEnabled(run.takesActs() && !live);
    m_actions["saveRun"]->setEnabled(open);
}

bool FileCommands::saveScenario()
{
    const auto text = m_shared.run.session().asScenario();
    if (!text) {
        QMessageBox::warning(&m_window, tr("Save as scenario"), q(text.error().text()));
        return false;
    }
    const auto path = askWhere(&m_window, tr("Save as scenario"), m_path,
                               QStringLiteral("scenario"), tr("Scenarios (*.scenario)"));
    if (path.isEmpty()) {
        return false;
    }
    if (const auto written = writeFile(path.toStdString(), *text); !written) {
        QMessageBox::warning(&m_window, tr("Save as scenario"), q(written.error().text()));
        return false;
    }
    m_savedLines = linesOf(*text);
    m_savedAnnotations = annotations();
    keep();
    m_shared.settings.opened(path);
    emit recentChanged();
    emit told(runsPrograms()
                  ? tr("Saved as %1. It causes the same faults at the same times.").arg(path)
                  : tr("Saved as %1. It replays exactly this run.").arg(path));
    return true;
}

bool FileCommands::saveRun()
{
    const auto path = askWhere(&m_window, tr("Save the recorded run"), m_path,
                               QStringLiteral("lightcone"), tr("Recorded runs (*.lightcone)"));
    if (path.isEmpty()) {
        return false;
    }
    const auto events = m_shared.run.events();
    Result<void> done;
    ProgressTask work(&m_window, tr("Saving %1…").arg(QFileInfo(path).fileName()));
    work.run([&](const Progress& progress) {
        done = m_shared.run.session().save(path.toStdString(), progress);
    });
    if (work.cancelled()) {
        return false;
    }
    if (!done) {
        QMessageBox::warning(&m_window, tr("Save the recorded run"), q(done.error().text()));
        return false;
    }
    m_savedLines = currentLines();
    m_savedAnnotations = annotations();
    m_savedEvents = events;
    keep();
    m_shared.settings.opened(path);
    emit recentChanged();
    emit told(tr("Saved as %1.").arg(path));
    return true;
}

bool FileCommands::isLive() const
{
    return m_shared.run.isOpen() && m_shared.run.snapshot().source == session::Source::Live;
}

std::vector<trace::Annotation> FileCommands::annotations() const
{
    const auto& trace = m_shared.run.trace();
    return trace ? trace->annotations().upTo(EventId(trace::Trace::mostEvents))
                 : std::vector<trace::Annotation>();
}

bool FileCommands::runsPrograms() const
{
    return m_shared.run.snapshot().source == session::Source::Programs;
}

bool FileCommands::hasUnsavedWork() const
{
    if (const auto notes = annotations(); !notes.empty() && notes != m_savedAnnotations) {
        return true;
    }
    if (isLive()) {
        return m_shared.run.events() != m_savedEvents;
    }
    if (!m_shared.run.isOpen() || !m_shared.run.session().canUndo()) {
        return false;
    }
    return currentLines() != m_savedLines && (m_keeps || !isLesson(m_path));
}

/// Empty if no scenario can repeat the run.
QString FileCommands::currentLines() const
{
    const auto text = m_shared.run.session().asScenario();
    return text ? linesOf(*text) : QString();
}

bool FileCommands::mayLeave()
{
    if (!hasUnsavedWork()) {
        return true;
    }
    const bool real = isLive() || runsPrograms();
    const bool records = real || m_shared.run.isRecorded();
    QMessageBox box(QMessageBox::Question, tr("Unsaved changes"),
                    real ? tr("A run of real nodes cannot be repeated. Save its recording?")
                        : records
                        ? tr("Your changes to this recording are not saved. Save it?")
                        : tr("Your actions in this run are not saved. Save them as a scenario?"),
                    QMessageBox::Save | QMessageBox::Discard | QMessageBox::Cancel, &m_window);
    box.button(QMessageBox::Save)
        ->setText(records ? tr("Save the recording…") : tr("Save as scenario…"));
    box.button(QMessageBox::Discard)->setText(tr("Discard"));
    box.button(QMessageBox::Cancel)->setText(tr("Cancel"));
    switch (box.exec()) {
    case QMessageBox::Save:
        return records ? saveRun() : saveScenario();
    case QMessageBox::Discard:
        return true;
    default:
        return false;
    }
}

} // namespace lightcone::window
