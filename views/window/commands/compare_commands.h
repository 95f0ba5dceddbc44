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

/// The commands that compare the open run with another one. Each returns the page that it has
/// opened, or nullptr: the user cancelled, or a run failed.
class CompareCommands final : public QObject
{
    Q_OBJECT

public:
    CompareCommands(const WindowContext& shared, ActionRegistry& actions, const FileCommands& files,
                    QWidget& window);

    pages::compare::ComparePage*
    compareWith(const pages::compare::CompareDialog::CompareTarget& choice);

    /// Compares the current branch with a simulation of it that lacks this Act event.
    pages::compare::ComparePage* compareWithoutAct(EventId act);

    /// Why whatIfNot() is not possible, in one sentence; empty if it is. Cheap.
    [[nodiscard]] QString whyNoWhatIf(EventId act) const;

    /// Compares the open lesson with a run of it that has one of its known mistakes. Shows where
    /// the runs diverge.
    pages::compare::ComparePage* compareWithBug(const QString& mistake);

    /// The same for a mistake that breaks this rule, in a lesson that shows it. Without such a
    /// lesson, the open run is repeated with the mistake.
    pages::compare::ComparePage* compareWithRuleBug(const node::RuleCard& rule);

    /// Compares the open lesson on a real system with the same story in the simulator.
    pages::compare::ComparePage* compareWithTwin();

    /// The mistakes that the open lesson knows.
    [[nodiscard]] const QStringList& injectedBugs() const { return m_injectedBugs; }

    void refresh();

signals:
    /// The window should show this page, until it is destroyed.
    void comparisonOpened(QWidget* page);

private:
    /// Makes both runs, on another thread.
    using RunMaker = std::function<Result<std::array<session::RunPrefix, 2>>(const Progress&)>;

    void askCompare();
    /// Empty if the user chooses none.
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
