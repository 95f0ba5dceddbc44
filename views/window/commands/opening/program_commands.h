#pragma once

#include "engine/real/programs/module.h"
#include "views/window/commands/action_registry.h"
#include "views/window/commands/opening/file_commands.h"
#include "views/window/parts/notice_bar.h"
#include "views/window/window_context.h"

#include <QObject>

namespace lightcone::window {

/// Returns the challenge with this id, or nullptr if there is none or the module is not available
/// yet.
const real::programs::Challenge* challengeNamed(const QString& id);

/// The commands that run the user's own programs as nodes.
class ProgramCommands final : public QObject
{
    Q_OBJECT

public:
    ProgramCommands(const WindowContext& shared, ActionRegistry& actions, FileCommands& files,
                    NoticeBar& notice, QWidget& window);

    /// Asks for the program of a challenge, and starts it.
    void askChallenge(const QString& id);

    /// Starts the shrunk version of a failed run of the user's programs.
    bool startShrunk(const real::programs::ShrinkResult& shrunk);

    void startAgain();

    /// Whether the open run was started from the dialog, and not from a file.
    [[nodiscard]] bool wasStartedFromDialog() const;

    /// Whether the run can restart without losing any of the user's work.
    [[nodiscard]] bool canRestartSilently() const;

signals:
    void started();

    /// The verdict of the open run is available.
    void verdictReady();

private:
    void askProgram(const real::programs::Challenge* challenge);
    bool start(const real::programs::ProgramPlan& plan, bool watches,
               std::optional<real::programs::ShrinkResult> shrunk = {}, bool repeats = false);
    void showFirstNode();
    void refresh();
    [[nodiscard]] bool showsPrograms() const;

    WindowContext m_shared;
    ActionRegistry& m_actions;
    FileCommands& m_files;
    NoticeBar& m_notice;
    QWidget& m_window;
    bool m_over = true; ///< true if the run had ended at the last refresh
};

} // namespace lightcone::window
