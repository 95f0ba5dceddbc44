#pragma once

#include "engine/core/error.h"
#include "engine/real/cluster/module.h"
#include "engine/session/session.h"
#include "views/dialogs/connect/start_cluster_dialog.h"
#include "views/pages/start/new_run_dialog.h"
#include "views/panels/library/library_view.h"

#include <QString>

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace lightcone::window {

/// What the program provides to the window, which itself knows no protocol and cannot create runs.
struct Services
{
    /// Opens a scenario or a recording. Called on another thread.
    std::function<Result<std::unique_ptr<session::Session>>(const std::string& path,
                                                            const Progress&)>
        open;

    /// The library's scenarios, with texts in that language ("en", "zh_CN").
    std::function<std::vector<panels::library::LessonGroup>(const QString& language)> lessonGroups;

    /// The file that is opened for a screenshot if no file was given; may be empty.
    QString defaultFile;

    QString version;

    /// The folder of the manual.
    QString manual{};

    /// Opens a scenario that stops after its last line, or a recording.
    std::function<Result<std::unique_ptr<session::Session>>(const std::string& path)> openToEnd{};

    /// Connects to real nodes. Called on another thread.
    std::function<Result<std::unique_ptr<session::Session>>(const real::cluster::ConnectPlan&,
                                                            const Progress&)>
        connect{};

    /// Opens a scenario from its text. Called on another thread.
    std::function<Result<std::unique_ptr<session::Session>>(const std::string& text)> openText{};

    /// The protocols that can be simulated.
    std::vector<pages::start::ProtocolInfo> protocols{};

    /// The protocols that can run as a real cluster.
    std::vector<dialogs::connect::ClusterProtocol> clusterProtocols{};

    /// Fills `protocols` and `clusterProtocols`. Called again when more protocols have been loaded.
    std::function<void(Services&)> listProtocols{};

    /// The folder with sample nodes.
    QString samples{};

    /// The folder of flight recordings. If it is empty, real nodes are not recorded.
    QString recorderFolder{};

    /// The folder with the parts of web pages. If it is empty, no web pages are exported.
    QString resources{};

    /// The folder for copies of unsaved sessions. If it is empty, no copies are written or offered.
    QString unsavedFolder{};
};

} // namespace lightcone::window
