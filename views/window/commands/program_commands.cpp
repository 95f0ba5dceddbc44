#include "views/window/commands/program_commands.h"

#include "engine/modules/modules.h"
#include "views/window/dialogs/page.h"
#include "views/window/dialogs/program_dialogs.h"

#include <chrono>
#include <utility>

namespace lightcone::window {

ProgramCommands::ProgramCommands(const WindowContext& shared, Actions& actions, FileCommands& files,
                                 Notice& notice, QWidget& window)
    : QObject(&window)
    , m_shared(shared)
    , m_actions(actions)
    , m_files(files)
    , m_notice(notice)
    , m_window(window)
{
    actions.begin(tr("File"));
    actions.add("ownNodes", tr("Run &my own nodes…"), {Qt::CTRL | Qt::SHIFT | Qt::Key_P},
                [this] { ask(); });
    actions.need(hosting::Module::name, {"ownNodes"});
    actions.add("firstNode", tr("Your &first node"), {}, [this] { showFirstNode(); });
    actions.begin(tr("Run"));
    actions.add("judge", tr("Heal and &judge now"), {Qt::CTRL | Qt::SHIFT | Qt::Key_J}, [this] {
        m_shared.transport.toEnd();
        m_shared.run.act("stop");
        m_shared.transport.play();
    });
    connect(actions["reload"], &QAction::triggered, this, &ProgramCommands::startAgain);
    connect(&shared.run, &run::RunView::changed, this, &ProgramCommands::refresh);
    connect(&shared.run, &run::RunView::opened, this, [this] {
        if (showsPrograms()) {
            m_over = false;
            m_notice.hide();
            m_shared.cursor.show({}, Instant(std::chrono::seconds(3)));
            m_shared.transport.play();
        }
    });
    refresh();
}

bool ProgramCommands::showsPrograms() const
{
    return m_shared.run.can().judgeAtEnd;
}

void ProgramCommands::refresh()
{
    const bool over = m_shared.run.snapshot().finished;
    m_actions["judge"]->setEnabled(showsPrograms() && !over);
    if (!std::exchange(m_over, over) && over && showsPrograms()) {
        emit judged();
    }
}

void ProgramCommands::ask()
{
    auto* dialog =
        new ProgramDialog(m_shared.settings.program(), m_shared.services.samples, &m_window);
    connect(dialog, &ProgramDialog::helpWanted, this, &ProgramCommands::showFirstNode);
    connect(dialog, &QDialog::finished, this, [this, dialog](int result) {
        const auto& plan = dialog->plan();
        if (result == QDialog::Accepted && plan && start(*plan)) {
            m_shared.settings.setProgram(dialog->line());
        }
        dialog->deleteLater();
    });
    dialog->show();
}

/// A run from a file is opened again instead, which asks again.
void ProgramCommands::startAgain()
{
    if (const auto plan = m_shared.settings.lastPrograms;
        plan && showsPrograms() && m_files.path().isEmpty()) {
        start(*plan);
    }
}

bool ProgramCommands::start(const session::ProgramPlan& plan)
{
    const auto open = [plan](const Progress&) {
        return modules::loaded<hosting::Module>().startPrograms(plan);
    };
    if (!m_files.replaceRun({{}, tr("Starting the run…"), tr("The run cannot start"), open})) {
        return false;
    }
    m_shared.settings.lastPrograms = plan;
    emit m_files.opened();
    return true;
}

void ProgramCommands::showFirstNode()
{
    showManual(m_shared.services.manual, QStringLiteral("guides/first-node.md"), m_window);
}

} // namespace lightcone::window
