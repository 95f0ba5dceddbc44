#include "views/window/commands/opening/log_commands.h"

#include "engine/modules/modules.h"
#include "engine/session/sources/recorded/recorded_source.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/formats/blocks.h"
#include "views/common/run/error_text.h"
#include "views/common/run/event_formatter.h"
#include "views/common/run/files/file_set.h"
#include "views/common/theme/text.h"
#include "views/dialogs/general/logs_dialog.h"
#include "views/dialogs/general/mapping_dialog.h"
#include "views/dialogs/general/progress_task.h"
#include "views/panels/logs/log_findings_view.h"
#include "views/window/parts/module_watch.h"

#include <QDialogButtonBox>
#include <QFile>
#include <QFileDialog>
#include <QHeaderView>
#include <QPushButton>
#include <QRegularExpression>
#include <QScopedValueRollback>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace lightcone::window {

using common::run::EventFormatter;

namespace {

const real::logs::Module& importModule()
{
    return modules::loaded<real::logs::Module>();
}

analysis::checkers::VerdictStatus verdictOfRun(const trace::Trace& trace)
{
    return analysis::checkers::worstStatusOf(analysis::checkers::checksOf(trace));
}

/// Shows an error about logs. Returns true if the user wants to edit the log mapping.
bool complainOfLogs(QWidget& window, const QString& title, const QString& sentence,
                    bool isText = false)
{
    QMessageBox box(QMessageBox::Warning, title, {}, QMessageBox::Ok, &window);
    box.setTextFormat(Qt::PlainText);
    box.setText(sentence);
    const auto* mapping =
        isText ? box.addButton(LogCommands::tr("Log mapping…"), QMessageBox::ActionRole) : nullptr;
    box.setDefaultButton(QMessageBox::Ok);
    box.exec();
    return mapping != nullptr && box.clickedButton() == mapping;
}

QString fileSetOfPlan(const real::logs::FollowPlan& plan)
{
    QStringList paths;
    for (const auto& path : plan.paths) {
        paths << q(path);
    }
    return common::run::fileSetOf(plan.mapping.empty() ? paths : paths << q(plan.mapping));
}

bool isListOfLogs(const QString& set)
{
    return common::run::pathsIn(set).size() == 1 && set.endsWith(QStringLiteral(".follow"));
}

} // namespace

LogCommands::LogCommands(const WindowContext& shared, ActionRegistry& actions, FileCommands& files,
                         panels::logs::LogDigester& digester, QWidget& window)
    : QObject(&window)
    , m_shared(shared)
    , m_actions(actions)
    , m_files(files)
    , m_digester(digester)
    , m_window(window)
{
    actions.beginGroup(tr("File"));
    actions.add("openLogs", tr("Open &logs…"), {}, [this] { askLogs(); });
    actions.add("openFolder", tr("Open a folder of logs…"), {}, [this] { askFolder(); });
    actions.add("mapping", tr("Log mapping…"), {}, [this] { changeMapping(); });
    actions.add("chooseRun", tr("Choose another run in this log…"), {}, [this] { changeRun(); });
    actions.requireModule(real::logs::Module::name, {"openLogs", "openFolder"});
    connect(&files, &FileCommands::logsRequested, this, &LogCommands::open);
    connect(&files, &FileCommands::logPasted, this, &LogCommands::openText);
    connect(&shared.run, &common::run::RunView::opened, this, [this] {
        if (m_open && m_open->runs[m_open->shown].trace != m_shared.run.trace()) {
            m_open.reset();
        }
    });
}

bool LogCommands::isScenario(const QString& text)
{
    // A scenario may have comments, a title or a summary before its `cluster` line.
    static const QRegularExpression begins(
        QStringLiteral(R"(\A\x{feff}?(\s*+#.*+\n)*+\s*+(cluster|title|summary)[ \t])"));
    static const QRegularExpression hasCluster(
        QStringLiteral(R"((?m)^[ \t]*cluster \w+( \w+=.*)?\r?$)"));
    const auto head = text.left(1 << 16);
    return head.contains(begins) || head.contains(hasCluster);
}

bool LogCommands::needsImport(const QString& set)
{
    const QFileInfo file(set);
    if (common::run::pathsIn(set).size() > 1 || file.isDir() || isListOfLogs(set)) {
        return true;
    }
    // Inspect only regular files. A pipe can be read only once, and a missing file should get the
    // normal error message.
    QFile content(set);
    if (QStringList{"scenario", "lightcone", "flight"}.contains(file.suffix()) || !file.isFile()
        || !content.open(QIODevice::ReadOnly)) {
        return false;
    }
    const auto head = content.read(1 << 16);
    return !head.toStdString().starts_with(trace::formats::fileMagic)
        && !isScenario(QString::fromUtf8(head));
}

void LogCommands::restoreFrom(const LogCommands& old)
{
    m_open = old.m_open;
    m_list = old.m_list;
    if (m_open) {
        m_digester.setInputs(m_open->runs[m_open->shown].trace, m_open->inputs);
    }
    m_digester.startDigest();
}

void LogCommands::refresh()
{
    const auto& trace = m_shared.run.trace();
    const auto why = m_open ? QString()
        : trace && trace::capabilitiesOf(trace->about()).readsLines
        ? (m_digester.isFollowing()
               ? tr("Not available while following logs. Reopen them without following.")
               : tr("Open the original log, not a trace saved from it."))
        : tr("Open a log first.");
    m_actions.setEnabled("mapping", true, why);
    m_actions.setEnabled("chooseRun", true,
                         runCount() == 1 ? tr("These files contain only one run.") : why);
}

void LogCommands::askLogs()
{
    dialogs::general::LogsDialog dialog(m_open ? QString() : m_list, m_files.folder(), &m_window);
    for (const auto& path :
         m_open && !m_open->set.isEmpty() ? common::run::pathsIn(m_open->set) : QStringList()) {
        dialog.addPaths({QFileInfo(path).absoluteFilePath()});
    }
    const auto choice = dialog.exec();
    if (choice == QDialog::Rejected) {
        return;
    }
    m_list = dialog.sourceList();
    if (const auto set = fileSetOfPlan(dialog.plan());
        choice == dialogs::general::LogsDialog::ReadOnce || isListOfLogs(set)) {
        m_files.open(set);
    } else {
        followLogs(dialog.plan(), {});
    }
}

/// Opens a list of logs to follow. The file is read only once, so that the plan that starts is the
/// plan that the user approved.
void LogCommands::openList(const QString& file)
{
    const auto name = common::run::nameOfFileSet(file);
    const auto module = modules::load<real::logs::Module>();
    const auto plan = module ? (*module)->readFollowPlan(file.toStdString()) : module.error();
    if (!plan) {
        complainOfLogs(m_window, tr("Cannot open %1").arg(name),
                       common::run::errorText(plan.error()));
    } else if (dialogs::general::LogsDialog::confirmCommands(name, *plan, &m_window)) {
        followLogs(*plan, file);
    }
}

void LogCommands::followLogs(const real::logs::FollowPlan& plan, const QString& file)
{
    real::logs::FollowOptions options;
    options.watch.folder = m_shared.services.recorderFolder.toStdString();
    const auto set = fileSetOfPlan(plan);
    if (const auto known = m_shared.settings.mappingOf(set);
        !known.isEmpty() && plan.mapping.empty()) {
        if (auto mapping = importModule().parseMapping(known.toStdString(), {})) {
            options.import.mapping = std::move(*mapping);
        }
    }
    const auto name = !file.isEmpty() ? common::run::nameOfFileSet(file)
        : plan.commands.empty()       ? common::run::nameOfFileSet(QDir::cleanPath(set))
                                      : tr("Logs");
    const auto start = [&](const Progress&) { return importModule().followLogs(plan, options); };
    if (m_files.replaceRun(
            {file, tr("Reading %1…").arg(name), tr("Cannot open %1").arg(name), start})) {
        if (!file.isEmpty()) {
            m_files.addRecent(file);
        }
        emit followingStarted(name);
    }
}

void LogCommands::askFolder()
{
    m_files.open(QFileDialog::getExistingDirectory(&m_window, tr("Open a folder of logs"),
                                                   m_files.folder()));
}

QString LogCommands::nameOf(const LogImport& logs) const
{
    return logs.set.isEmpty() ? tr("the pasted text") : common::run::nameOfFileSet(logs.set);
}

Result<void> LogCommands::readFiles(LogImport& logs, const Progress& progress)
{
    std::vector<std::string> paths;
    for (const auto& path : common::run::pathsIn(logs.set)) {
        if (!path.endsWith(QStringLiteral(".mapping"))) {
            paths.push_back(path.toStdString());
            continue;
        }
        const auto mapping = importModule().readMapping(path.toStdString());
        if (!mapping) {
            return mapping.error();
        }
        logs.mapping = q(importModule().mappingText(*mapping));
    }
    if (paths.empty()) {
        return fail(
            tr("A mapping file describes how to parse logs. Open it together with the log files.")
                .toStdString());
    }
    auto inputs = importModule().readInputs(paths, progress);
    if (!inputs) {
        return inputs.error();
    }
    logs.inputs = std::make_shared<const std::vector<real::logs::InputFile>>(std::move(*inputs));
    return detectFormat(logs);
}

/// Detects the format of the logs. Unreadable input is not reported here, because importRuns()
/// gives the reason later.
Result<void> LogCommands::detectFormat(LogImport& logs)
{
    logs.byMapping = !logs.mapping.isEmpty();
    const auto found =
        logs.byMapping ? real::logs::DetectedFormat{} : importModule().recognise(*logs.inputs);
    logs.unknown = found.status == real::logs::DetectedFormat::Status::Unknown;
    if (logs.unknown || found.format == "text") {
        logs.mapping = q(importModule().mappingText(importModule().proposeMapping(*logs.inputs)));
    }
    return {};
}

Result<void> LogCommands::importRuns(LogImport& logs, const Progress& progress)
{
    real::logs::ImportOptions options;
    if (logs.byMapping) {
        auto mapping = importModule().parseMapping(logs.mapping.toStdString(), {});
        if (!mapping) {
            return mapping.error();
        }
        options.mapping = std::move(*mapping);
    }
    auto runs = importModule().importRuns(*logs.inputs, options, progress);
    if (!runs) {
        return runs.error();
    }
    logs.runs = std::move(*runs);
    logs.shown = 0;
    return {};
}

void LogCommands::open(const QString& set)
{
    if (isListOfLogs(set)) {
        openList(set);
        return;
    }
    beginImport({.set = set, .mapping = m_shared.settings.mappingOf(set)}, readFiles);
}

void LogCommands::openText(const QString& text)
{
    const auto name = tr("pasted text").toStdString();
    beginImport({}, [&](LogImport& logs, const Progress&) -> Result<void> {
        auto input = importModule().makeInput(name, text.toStdString(), real::logs::limits::bytes);
        if (!input) {
            return input.error();
        }
        logs.inputs =
            std::make_shared<const std::vector<real::logs::InputFile>>(1, std::move(*input));
        return detectFormat(logs);
    });
}

Result<void> LogCommands::openWithoutDialogs(const QString& set)
{
    if (const auto why = ModuleWatch::whyUnavailable(real::logs::Module::name); !why.isEmpty()) {
        return fail(why.toStdString());
    }
    LogImport logs{.set = set};
    auto done = readFiles(logs, {});
    done = done ? importRuns(logs, {}) : done;
    if (done) {
        openImportedRun(std::move(logs));
    }
    return done;
}

void LogCommands::beginImport(LogImport logs,
                              const std::function<Result<void>(LogImport&, const Progress&)>& read)
{
    if (m_busy) {
        return;
    }
    const QScopedValueRollback busy(m_busy, true);
    if (const auto why = ModuleWatch::whyUnavailable(real::logs::Module::name); !why.isEmpty()) {
        complainOfLogs(m_window, tr("Cannot open %1").arg(nameOf(logs)), why);
        return;
    }
    // If the same files are imported again, for example after rerunning a test, keep the run that
    // the user chose before.
    const auto requested = m_open && !logs.set.isEmpty() && m_open->set == logs.set
        ? m_open->runs[m_open->shown].report.name
        : std::string();
    if (runTask(logs, [&](const Progress& progress) { return read(logs, progress); })
            == TaskOutcome::Done
        && (!logs.unknown || askMapping(logs))) {
        finishImport(std::move(logs), requested);
    }
}

void LogCommands::finishImport(LogImport logs, const std::string& wantedRun)
{
    const auto read = [&](const Progress& progress) { return importRuns(logs, progress); };
    for (auto outcome = runTask(logs, read); outcome != TaskOutcome::Done;
         outcome = runTask(logs, read)) {
        if (outcome == TaskOutcome::Aborted || !askMapping(logs)) {
            return;
        }
    }
    const auto same = std::ranges::find_if(logs.runs, [&](const real::logs::ImportedRun& each) {
        return !wantedRun.empty() && each.report.name == wantedRun;
    });
    if (same != logs.runs.end()) {
        logs.shown = static_cast<std::size_t>(same - logs.runs.begin());
    }
    if (logs.runs.size() == 1 || same != logs.runs.end() || askRun(logs)) {
        openImportedRun(std::move(logs));
    }
}

LogCommands::TaskOutcome
LogCommands::runTask(const LogImport& logs,
                     const std::function<Result<void>(const Progress&)>& task)
{
    const auto name = nameOf(logs);
    Result<void> done;
    dialogs::general::ProgressTask progress(&m_window, tr("Reading %1…").arg(name));
    progress.run([&](const Progress& each) { done = task(each); });
    if (done || progress.cancelled()) {
        return progress.cancelled() ? TaskOutcome::Aborted : TaskOutcome::Done;
    }
    const bool isText =
        logs.inputs && std::ranges::any_of(*logs.inputs, [](const real::logs::InputFile& each) {
            return !each.binary && !each.text.empty();
        });
    return complainOfLogs(m_window, tr("Cannot open %1").arg(name),
                          common::run::errorText(done.error()), isText)
        ? TaskOutcome::NeedsMapping
        : TaskOutcome::Aborted;
}

bool LogCommands::askMapping(LogImport& logs)
{
    const auto& module = importModule();
    const auto mapping = logs.mapping.isEmpty()
        ? q(module.mappingText(module.proposeMapping(*logs.inputs)))
        : logs.mapping;
    dialogs::general::MappingDialog dialog(m_shared.theme, module, logs.inputs, mapping,
                                           suggestedFile(logs.set) + QStringLiteral(".mapping"),
                                           &m_window);
    if (dialog.exec() != QDialog::Accepted) {
        return false;
    }
    logs.mapping = dialog.text();
    logs.byMapping = true;
    return true;
}

/// Asks which of the imported runs to open. Preselects the first run with the worst verdict.
bool LogCommands::askRun(LogImport& logs)
{
    QDialog dialog(&m_window);
    dialog.setObjectName(QStringLiteral("runs"));
    dialog.setWindowTitle(tr("Choose a run"));
    auto* list = new QTreeWidget(&dialog);
    list->setAccessibleName(dialog.windowTitle());
    list->setRootIsDecorated(false);
    list->setAllColumnsShowFocus(true);
    list->setHeaderLabels({tr("Run"), tr("Lines"), tr("Nodes"), tr("Verdict")});
    list->header()->setStretchLastSection(false);
    list->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    list->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    auto worst = analysis::checkers::VerdictStatus::Holds;
    for (const auto& each : logs.runs) {
        const auto verdict = verdictOfRun(*each.trace);
        const auto number = list->topLevelItemCount() + 1;
        auto* row = new QTreeWidgetItem(
            list,
            {each.report.name.empty() ? tr("Run %1").arg(number) : q(each.report.name),
             EventFormatter::countText(each.report.lines),
             EventFormatter::countText(each.trace->about().members.size()),
             verdict == analysis::checkers::VerdictStatus::Holds
                 ? tr("no findings")
                 : panels::logs::LogFindingsView::nameOf(verdict)});
        if (verdict == analysis::checkers::VerdictStatus::Violated) {
            row->setForeground(3, m_shared.theme.colorOf(render::ColorRole::Bad));
        }
        if (number == 1 || verdict > worst) {
            list->setCurrentItem(row);
        }
        worst = std::max(worst, verdict);
    }
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, &dialog);
    connect(buttons, &QDialogButtonBox::accepted, &dialog, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, &dialog, &QDialog::reject);
    connect(list, &QTreeWidget::itemDoubleClicked, &dialog, &QDialog::accept);
    auto* column = new QVBoxLayout(&dialog);
    column->addWidget(list);
    column->addWidget(buttons);
    dialog.resize(720, 360);
    if (dialog.exec() != QDialog::Accepted) {
        return false;
    }
    logs.shown = static_cast<std::size_t>(std::max(0, list->currentIndex().row()));
    return true;
}

void LogCommands::openImportedRun(LogImport logs)
{
    const auto run = logs.runs[logs.shown];
    const auto name = nameOf(logs);
    m_digester.setInputs(run.trace, logs.inputs);
    const auto open = [&](const Progress&) -> Result<std::unique_ptr<session::Session>> {
        return session::recordedSession({run.trace, run.states});
    };
    if (!m_files.replaceRun(
            {logs.set, tr("Reading %1…").arg(name), tr("Cannot open %1").arg(name), open})) {
        m_digester.setInputs({}, {});
        return;
    }
    if (!logs.set.isEmpty()) {
        m_shared.settings.addRecent(logs.set);
        if (logs.byMapping) {
            m_shared.settings.setMappingOf(logs.set, logs.mapping);
        }
        emit m_files.recentChanged();
    }
    m_open = std::move(logs);
    emit m_files.opened();
}

void LogCommands::changeMapping()
{
    if (!m_open || m_busy) {
        return;
    }
    const QScopedValueRollback busy(m_busy, true);
    auto logs = *m_open;
    const auto requested = logs.runs[logs.shown].report.name;
    if (askMapping(logs)) {
        finishImport(std::move(logs), requested);
    }
}

void LogCommands::changeRun()
{
    if (!m_open || m_busy) {
        return;
    }
    const QScopedValueRollback busy(m_busy, true);
    if (auto logs = *m_open; askRun(logs)) {
        openImportedRun(std::move(logs));
    }
}

} // namespace lightcone::window
