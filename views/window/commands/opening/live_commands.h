#pragma once

#include "engine/real/cluster/module.h"
#include "views/dialogs/connect/start_cluster_dialog.h"
#include "views/window/commands/action_registry.h"
#include "views/window/commands/opening/file_commands.h"
#include "views/window/window_context.h"

#include <QObject>
#include <QWidget>

namespace lightcone::window {

/// The commands that connect to real nodes, start them on this machine, and continue their run as a
/// simulation.
class LiveCommands final : public QObject
{
    Q_OBJECT

public:
    LiveCommands(const WindowContext& shared, ActionRegistry& actions, FileCommands& files,
                 QWidget& window);

    void refresh();

    /// Offers to open the recording of a window that crashed, once.
    void offerInterruptedRecording();

signals:
    void connected(const QString& title);
    void statusReported(const QString& message);
    void warningReported(const QString& message);

private:
    void askConnect();
    void openCluster(const QString& file);
    void connectTo(real::cluster::ConnectPlan plan, const QString& title);
    bool watchSystem(real::systems::WatchPlan plan, const QString& title);
    [[nodiscard]] bool askPassphrase(const std::string& key, std::string& passphrase);
    void showHealth(const real::cluster::ConnectPlan& plan, const QString& notice);
    void askStartCluster();
    void showRecorder();
    void startCluster(const dialogs::connect::StartPlan& plan);
    void startSystem(const real::systems::SystemPlan& plan);
    void startSystemAgain();
    void continueAsSimulation();

    WindowContext m_shared;
    ActionRegistry& m_actions;
    FileCommands& m_files;
    QWidget& m_window;
};

} // namespace lightcone::window
