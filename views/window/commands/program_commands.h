#pragma once

#include "engine/hosting/module.h"
#include "views/window/commands/actions.h"
#include "views/window/commands/file_commands.h"
#include "views/window/parts/stage.h"
#include "views/window/window_context.h"

#include <QObject>

namespace lightcone::window {

/// The commands for a person's own programs as nodes.
class ProgramCommands final : public QObject
{
    Q_OBJECT

public:
    ProgramCommands(const WindowContext& shared, Actions& actions, FileCommands& files,
                    Notice& notice, QWidget& window);

signals:
    /// The open run has got its verdict.
    void judged();

private:
    void ask();
    void startAgain();
    bool start(const session::ProgramPlan& plan);
    void showFirstNode();
    void refresh();
    [[nodiscard]] bool showsPrograms() const;

    WindowContext m_shared;
    Actions& m_actions;
    FileCommands& m_files;
    Notice& m_notice;
    QWidget& m_window;
    bool m_over = true; ///< at the last refresh
};

} // namespace lightcone::window
