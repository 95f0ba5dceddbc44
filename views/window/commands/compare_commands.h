#pragma once

#include "engine/core/error.h"
#include "engine/session/runner/recording.h"
#include "views/window/commands/actions.h"
#include "views/window/commands/file_commands.h"
#include "views/window/compare/compare_choice.h"
#include "views/window/window_context.h"

#include <QObject>
#include <QWidget>

namespace lightcone::window {

class CompareWindow;

/// The command that compares the open run with another one.
class CompareCommands final : public QObject
{
    Q_OBJECT

public:
    CompareCommands(const WindowContext& shared, Actions& actions, const FileCommands& files,
                    QWidget& window);

    /// Opens a comparison in its own window. Returns nullptr if there is none: the user cancelled,
    /// or a run failed.
    CompareWindow* compareWith(const CompareChoice::Choice& choice);

    /// Compares the open lesson with a run of it that has one of its known mistakes. Shows where
    /// the runs diverge.
    CompareWindow* breakIt(const QString& mistake);

    /// Compares the open lesson on a real system with the same story in the simulator.
    CompareWindow* compareWithTwin();

    /// The mistakes that the open lesson knows.
    [[nodiscard]] const QStringList& mistakes() const { return m_mistakes; }

    void refresh();

private:
    void askCompare();
    void askMistake();
    void findMistakes(const QString& path);
    [[nodiscard]] Result<session::Recording> frozen(const session::Branch& branch) const;

    WindowContext m_shared;
    Actions& m_actions;
    const FileCommands& m_files;
    QWidget& m_window;
    QStringList m_mistakes;
};

} // namespace lightcone::window
