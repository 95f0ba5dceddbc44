#pragma once

#include "engine/core/error.h"
#include "engine/session/replay/run_prefix.h"
#include "views/pages/compare/compare_dialog.h"
#include "views/window/commands/action_registry.h"
#include "views/window/commands/opening/file_commands.h"
#include "views/window/window_context.h"

#include <QObject>
#include <QWidget>

#include <array>
#include <functional>

namespace lightcone::pages::compare {
class ComparePage;
} // namespace lightcone::pages::compare

namespace lightcone::pages::compare {
struct ComparedRuns;
} // namespace lightcone::pages::compare

namespace lightcone::window {

/// The commands that compare the open run with another run. Each returns the page that it has
/// opened, or nullptr if the user cancelled or a run failed.
class CompareCommands final : public QObject
{
    Q_OBJECT

public:
    CompareCommands(const WindowContext& shared, ActionRegistry& actions, const FileCommands& files,
                    QWidget& window);

    pages::compare::ComparePage*
    compareWith(const pages::compare::CompareDialog::CompareTarget& choice);

    /// Compares the current branch with a simulation that omits this Act event.
    pages::compare::ComparePage* compareWithoutAct(EventId act);

    /// Returns why compareWithoutAct() is not possible, in one sentence, or an empty string if it
    /// is possible. Cheap to call.
    [[nodiscard]] QString whyNoWhatIf(EventId act) const;

    /// Compares the open lesson with the same lesson run with an injected bug. Shows where the runs
    /// diverge.
    pages::compare::ComparePage* compareWithBug(const QString& mistake);

    /// Like compareWithBug(), for a bug that violates this rule, in a lesson that demonstrates the
    /// bug. Without such a lesson, the open run is repeated with the bug.
    pages::compare::ComparePage* compareWithRuleBug(const node::RuleCard& rule);

    /// Compares the open lesson on a real system with its simulated version.
    pages::compare::ComparePage* compareWithTwin();

    /// Opens the comparison of a replaced window again.
    void reopen(const pages::compare::ComparedRuns& old);

    /// The injected bugs that the open lesson demonstrates.
    [[nodiscard]] const QStringList& injectedBugs() const { return m_injectedBugs; }

    void refresh();

signals:
    /// The window should show this page, until it is destroyed.
    void comparisonOpened(QWidget* page);

private:
    /// Produces both runs. Called on another thread.
    using RunMaker = std::function<Result<std::array<session::RunPrefix, 2>>(const Progress&)>;

    void askCompare();
    /// Asks the user to choose one of the bugs. Returns an empty string if the user cancels.
    QString chooseInjectedBug(const QStringList& mistakes);
    pages::compare::ComparePage* showInjectedBug(const QString& mistake, const QString& title,
                                                 const RunMaker& make);
    void findInjectedBugs(const QString& path);
    [[nodiscard]] RunMaker
    runsFor(const pages::compare::CompareDialog::CompareTarget& choice) const;
    bool compare(const QString& doing, const RunMaker& make, pages::compare::ComparedRuns& into);
    pages::compare::ComparePage* open(pages::compare::ComparedRuns compared);

    WindowContext m_shared;
    ActionRegistry& m_actions;
    const FileCommands& m_files;
    QWidget& m_window;
    QStringList m_injectedBugs;
};

} // namespace lightcone::window
