#include "views/window/commands/opening/live_commands.h"

#include "engine/modules/modules.h"
#include "engine/trace/capabilities.h"
#include "views/common/run/error_text.h"
#include "views/common/run/system_formatter.h"
#include "views/common/theme/text.h"
#include "views/dialogs/connect/connect_dialog.h"
#include "views/dialogs/connect/health_dialog.h"
#include "views/dialogs/connect/recorder_dialog.h"
#include "views/dialogs/connect/start_cluster_dialog.h"
#include "views/dialogs/general/progress_task.h"
#include "views/window/live_run_monitor.h"

#include <QCoreApplication>
#include <QInputDialog>
#include <QMessageBox>
#include <QPointer>
#include <QStandardPaths>

namespace lightcone::window {

LiveCommands::LiveCommands(const WindowContext& shared, ActionRegistry& actions,
                           FileCommands& files, QWidget& window)
    : QObject(&window)
    , m_shared(shared)
    , m_actions(actions)
    , m_files(files)
    , m_window(window)
{
    actions.beginGroup(tr("File"));
    actions.add("connect", tr("&Connect to nodes…"), {Qt::CTRL | Qt::SHIFT | Qt::Key_N},
                [this] { askConnect(); });
    actions.add("startCluster", tr("Start a real cluster &here…"),
                {Qt::CTRL | Qt::SHIFT | Qt::Key_R}, [this] { askStartCluster(); });
    actions.add("health", tr("Cluster health…"), {Qt::CTRL | Qt::SHIFT | Qt::Key_Y},
                [this] { showHealth(*m_shared.settings.lastCluster, {}); });
    actions.add("flightRecorder", tr("Flight recorder…"), {}, [this] { showRecorder(); });
    actions.requireModule(real::cluster::Module::name, {"connect", "startCluster"});
    connect(actions["reload"], &QAction::triggered, this, &LiveCommands::startSystemAgain);
    connect(&files, &FileCommands::clusterRequested, this, &LiveCommands::openCluster);
    actions.beginGroup(tr("Timeline"));
    actions.add("continueAsSimulation", tr("Continue as &simulation"),
                {Qt::CTRL | Qt::SHIFT | Qt::Key_M}, [this] { continueAsSimulation(); });
    auto* watch = new LiveRunMonitor(shared.run, shared.cursor, this);
    connect(watch, &LiveRunMonitor::statusReported, this, &LiveCommands::statusReported);
    connect(watch, &LiveRunMonitor::warningReported, this, &LiveCommands::warningReported);
}

void LiveCommands::refresh()
{
    const auto& run = m_shared.run;
    m_actions["health"]->setEnabled(m_shared.settings.lastCluster.has_value());
    m_actions["continueAsSimulation"]->setEnabled(run.showsRealNodes() && run.abilities().simulate
                                                  && run.eventCount() > 0);
}

void LiveCommands::askConnect()
{
    auto* dialog = new dialogs::connect::ConnectDialog(m_shared.theme,
                                                       m_shared.settings.connection(), &m_window);
    connect(dialog, &dialogs::connect::ConnectDialog::connectRequested, this,
            [this, dialog](const real::cluster::ConnectPlan& plan) {
                m_shared.settings.setConnection(dialog->connectionSettings());
                connectTo(plan, plan.cluster.empty() ? q(plan.addresses.front()) : q(plan.cluster));
            });
    connect(dialog, &dialogs::connect::ConnectDialog::watchRequested, this,
            [this, dialog](const real::systems::WatchPlan& plan) {
                const auto remembered = dialog->connectionSettings();
                m_shared.settings.setConnection(remembered);
                const auto& addresses = remembered.watches.at(remembered.system).addresses;
                // Keep the form open after a failure, because the password is not stored anywhere
                // else.
                if (const QPointer form = dialog;
                    watchSystem(plan, addresses.section(u',', 0, 0)) && form) {
                    form->accept();
                }
            });
    dialog->show();
}

void LiveCommands::openCluster(const QString& file)
{
    const auto module = modules::load<real::cluster::Module>();
    auto plan = module ? (*module)->readConnectPlan(file.toStdString()) : module.error();
    if (!plan) {
        QMessageBox box(QMessageBox::Warning, tr("Cannot connect to %1").arg(file), {},
                        QMessageBox::Ok, &m_window);
        box.setTextFormat(Qt::PlainText);
        box.setText(common::run::errorText(plan.error()));
        box.exec();
        return;
    }
    plan->fromOldest = m_shared.settings.connection().fromOldest;
    m_files.addRecent(file);
    connectTo(*plan, q(plan->cluster.empty() ? plan->addresses.front() : plan->cluster));
}

bool LiveCommands::watchSystem(real::systems::WatchPlan plan, const QString& title)
{
    plan.watch.folder = m_shared.services.recorderFolder.toStdString();
    const auto open = [&plan](const Progress& progress) {
        return modules::loaded<real::systems::Module>().watchSystem(plan, progress);
    };
    const auto problem = tr("Cannot connect to %1").arg(title);
    const auto explain = [&](const Error& error) {
        auto reasons = q(error.text()).split(QStringLiteral("; "));
        for (auto& each : reasons) {
            each = common::run::errorMessage(fail(each.toStdString()), plan.system);
        }
        QMessageBox box(QMessageBox::Warning, problem, {}, QMessageBox::Ok, &m_window);
        box.setTextFormat(Qt::PlainText);
        box.setText(reasons.join(u'\n'));
        box.exec();
        return true;
    };
    if (!askPassphrase(plan.key, plan.passphrase)
        || !m_files.replaceRun({{}, tr("Connecting to %1…").arg(title), problem, open, explain})) {
        return false;
    }
    emit connected(title);
    return true;
}

void LiveCommands::connectTo(real::cluster::ConnectPlan plan, const QString& title)
{
    plan.software = "lightcone " + m_shared.services.version.toStdString();
    plan.watch.folder = m_shared.services.recorderFolder.toStdString();
    if (!askPassphrase(plan.key, plan.passphrase)) {
        return;
    }
    const auto remember = [this, &plan] {
        m_shared.settings.lastCluster = plan;
        // Do not keep the supervisor, because the node processes must end with the run.
        m_shared.settings.lastCluster->supervisor = nullptr;
        refresh();
    };
    const auto offerHealth = [&](const Error& error) {
        if (error.code != Error::Code::IncompatibleBuild) {
            return false;
        }
        remember();
        showHealth(plan,
                   tr("These nodes run another version of the protocol, so this window cannot "
                      "show their steps. You can see their status and send requests."));
        return true;
    };
    const auto connectNow = [this, &plan](const Progress& progress) {
        return m_shared.services.connect(plan, progress);
    };
    if (m_files.replaceRun({{},
                            tr("Connecting to %1…").arg(title),
                            tr("Cannot connect to %1").arg(title),
                            connectNow,
                            offerHealth})) {
        remember();
        emit connected(title);
    }
}

/// Asks until the passphrase opens the key. Returns false if the user cancels.
bool LiveCommands::askPassphrase(const std::string& key, std::string& passphrase)
{
    auto question = tr("The key %1 is encrypted. Enter its passphrase:").arg(q(key));
    bool accepted = true;
    while (accepted
           && modules::loaded<real::cluster::Module>().needsPassphrase(
               {.key = key, .passphrase = passphrase})) {
        passphrase = QInputDialog::getText(&m_window, tr("Passphrase"), question,
                                           QLineEdit::Password, {}, &accepted)
                         .toStdString();
        question = tr("Wrong passphrase. Try again:");
    }
    return accepted;
}

void LiveCommands::showHealth(const real::cluster::ConnectPlan& plan, const QString& notice)
{
    (new dialogs::connect::HealthDialog(m_shared.theme, plan, notice, &m_window))->show();
}

void LiveCommands::showRecorder()
{
    auto* dialog = new dialogs::connect::RecorderDialog(
        m_shared.run, m_shared.services.recorderFolder.toStdString(), &m_window);
    connect(dialog, &dialogs::connect::RecorderDialog::openRequested, &m_files, &FileCommands::open,
            Qt::QueuedConnection);
    dialog->show();
}

void LiveCommands::offerInterruptedRecording()
{
    using session::FlightRecordingFile;
    const auto entries =
        session::listFlightRecordings(m_shared.services.recorderFolder.toStdString());
    const auto entry = std::ranges::find(entries, FlightRecordingFile::Kind::Interrupted,
                                         &FlightRecordingFile::kind);
    if (entry == entries.end()) {
        return;
    }
    QMessageBox box(
        QMessageBox::Question, tr("Flight recorder"),
        tr("Lightcone quit unexpectedly at %1 while monitoring %2. Open the recorded trace?")
            .arg(dialogs::connect::writtenAt(*entry), q(entry->cluster)),
        QMessageBox::Yes | QMessageBox::No, &m_window);
    box.setTextFormat(Qt::PlainText);
    box.setInformativeText(tr("You can also open the trace later under File ▸ Flight recorder."));
    box.setDefaultButton(QMessageBox::Yes);
    const bool requested = box.exec() == QMessageBox::Yes;
    session::acknowledgeInterrupted(*entry);
    if (requested) {
        m_files.open(q(entry->path.string()));
    }
}

void LiveCommands::askStartCluster()
{
    const auto module = modules::load<real::systems::Module>();
    auto* dialog = new dialogs::connect::StartClusterDialog(
        m_shared.theme, m_shared.services.clusterProtocols, m_shared.settings.cluster(), &m_window,
        module ? (*module)->supportedSystems() : std::vector<real::systems::SupportedSystem>());
    connect(dialog, &dialogs::connect::StartClusterDialog::systemRequested, this,
            [this](const real::systems::SystemPlan& plan, const QString& line) {
                m_shared.settings.setCluster({.system = line});
                startSystem(plan);
            });
    connect(dialog, &dialogs::connect::StartClusterDialog::clusterRequested, this,
            &LiveCommands::startCluster);
    dialog->show();
}

void LiveCommands::startSystem(const real::systems::SystemPlan& plan)
{
    const auto title = q(plan.title);
    const auto open = [&plan](const Progress&) {
        return modules::loaded<real::systems::Module>().startSystem(plan);
    };
    if (m_files.replaceRun({{}, tr("Starting %1…").arg(title), tr("The run cannot start"), open})) {
        m_shared.settings.lastSystem = plan;
        emit connected(title);
    }
}

/// Restarts the last real system. Does nothing for a run from a file. Such a run is reopened
/// instead, which asks for consent again.
void LiveCommands::startSystemAgain()
{
    const auto& trace = m_shared.run.trace();
    const auto last = m_shared.settings.lastSystem;
    if (last && trace && trace::capabilitiesOf(trace->about()).proxiesLinks
        && m_files.path().isEmpty()) {
        startSystem(*last);
    }
}

void LiveCommands::startCluster(const dialogs::connect::StartPlan& plan)
{
    const auto name = QStringLiteral("lightcone-node");
    auto program = QStandardPaths::findExecutable(name, {QCoreApplication::applicationDirPath()});
    program = program.isEmpty() ? QStandardPaths::findExecutable(name) : program;
    const auto title = tr("Start a real cluster here");
    if (program.isEmpty()) {
        QMessageBox::warning(&m_window, title,
                             tr("lightcone-node was not found next to this program or in PATH. If "
                                "installer/run is still building, try again soon."));
        return;
    }
    m_shared.settings.setCluster(plan);
    const auto onEnded = [self = QPointer(this)](const std::string& node, bool killed,
                                                 const std::string& why) {
        QMetaObject::invokeMethod(qApp, [=] {
            const auto reason = killed ? tr("the process was killed")
                : why.empty()          ? tr("no error message")
                                       : common::run::errorMessage(fail(why));
            if (self) {
                emit self->warningReported(tr("%1 exited: %2").arg(q(node), reason));
            }
        });
    };
    Result<real::cluster::ConnectPlan> started(fail("not started"));
    dialogs::general::ProgressTask work(&m_window,
                                        tr("Generating certificates and configuration files…"));
    work.run([&](const Progress&) {
        started = modules::loaded<real::cluster::Module>().startLocalCluster(
            {program.toStdString(), plan.directory.toStdString(), plan.protocol.toStdString(),
             plan.nodes, onEnded});
    });
    if (!started) {
        QMessageBox::warning(&m_window, title, common::run::errorText(started.error()));
        return;
    }
    const auto cluster = q(started->cluster);
    connectTo(std::move(*started), cluster);
}

void LiveCommands::continueAsSimulation()
{
    const auto at = m_shared.cursor.event();
    m_shared.cursor.setFollowsEnd(true);
    m_shared.run.session().fork(at, tr("what if from event %1").arg(at.value).toStdString());
    m_shared.run.pollSoon();
}

} // namespace lightcone::window
