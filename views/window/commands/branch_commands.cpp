#include "views/window/commands/branch_commands.h"

#include "views/common/run/event_formatter.h"
#include "views/common/theme/text.h"
#include "views/window/commands/fault_commands.h"
#include "views/window/commands/opening/file_commands.h"

#include <QInputDialog>
#include <QMessageBox>

namespace lightcone::window {

BranchCommands::BranchCommands(const WindowContext& shared, ActionRegistry& actions,
                               FileCommands& files, const FaultCommands& faults, QWidget& window)
    : QObject(&window)
    , m_shared(shared)
    , m_actions(actions)
    , m_files(files)
    , m_faults(faults)
    , m_window(window)
{
    m_actions.beginGroup(tr("Timeline"));
    m_actions.add(
        "fork", tr("Fork here"), {Qt::CTRL | Qt::Key_B}, [this] { fork(); },
        QStringLiteral("fork"));
    m_actions.add("renameBranch", tr("Re&name branch…"), {Qt::Key_F2}, [this] { renameBranch(); });
    m_actions.add("removeBranch", tr("Remove branch"), {}, [this] { removeBranch(); });
}

void BranchCommands::refresh()
{
    const auto& run = m_shared.run;
    const bool open = run.isOpen() && run.trace();
    m_actions["renameBranch"]->setEnabled(open);
    // A recording that cannot continue cannot be forked.
    m_actions.setEnabled(QStringLiteral("fork"), open && !run.showsRealNodes(),
                         run.acceptsActs() ? QString() : m_faults.whyCannotInject());
    m_actions["removeBranch"]->setEnabled(open && run.snapshot().branches.size() > 1);
}

void BranchCommands::fork()
{
    const auto at = m_shared.cursor.event();
    bool accepted = false;
    const auto suggested = tr("what if %1").arg(m_shared.run.snapshot().branches.size());
    const auto name =
        QInputDialog::getText(&m_window, tr("Fork here"),
                              tr("Name of the new branch after event %1:")
                                  .arg(common::run::EventFormatter::countText(at.value)),
                              QLineEdit::Normal, suggested, &accepted);
    if (accepted) {
        if (name != suggested) {
            m_files.markWorthKeeping();
        }
        m_shared.cursor.setFollowsEnd(true);
        m_shared.run.session().fork(at, name.trimmed().toStdString());
        m_shared.run.pollSoon();
    }
}

void BranchCommands::renameBranch()
{
    // Copy the branch, because the run continues while the dialog is open.
    const auto branch = m_shared.run.snapshot().branch();
    bool accepted = false;
    const auto name = QInputDialog::getText(&m_window, tr("Rename branch"), tr("New name:"),
                                            QLineEdit::Normal, q(branch.name), &accepted);
    if (accepted && !name.trimmed().isEmpty()) {
        m_files.markWorthKeeping();
        m_shared.run.session().rename(branch.id, name.trimmed().toStdString());
        m_shared.run.pollSoon();
    }
}

void BranchCommands::removeBranch()
{
    const auto branch = m_shared.run.snapshot().branch();
    const auto answer = QMessageBox::question(
        &m_window, tr("Remove branch"),
        tr("Remove the branch %1 and all events that are not shared with another branch?")
            .arg(q(branch.name)));
    if (answer == QMessageBox::Yes) {
        m_shared.run.session().remove(branch.id);
        m_shared.run.pollSoon();
    }
}

} // namespace lightcone::window
