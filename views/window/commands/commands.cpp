#include "engine/modules/modules.h"
#include "engine/search/find/module.h"
#include "views/common/run/evidence.h"
#include "views/common/run/lesson_search.h"
#include "views/common/run/wording.h"
#include "views/common/theme/text.h"
#include "views/dialogs/general/find_dialog.h"
#include "views/dialogs/general/until_dialog.h"
#include "views/window/commands/experiment_commands.h"
#include "views/window/commands/log_commands.h"
#include "views/window/main_window.h"
#include "views/window/parts/help.h"
#include "views/window/parts/program_panels.h"

#include <QInputDialog>
#include <QMenuBar>
#include <QMessageBox>

namespace lightcone::window {

using common::run::Wording;

void MainWindow::refreshActions()
{
    if (m_comparison) {
        return;
    }
    const auto& run = m_shared.run;
    const bool open = run.isOpen() && run.trace();
    const bool acts = run.takesActs();
    const bool real = run.showsRealNodes();
    const auto whyFixed = common::run::Evidence::whyFixed(run.trace());
    if (std::exchange(m_fixed, !whyFixed.isEmpty()) && !m_fixed) {
        explainFixedRun({});
    }
    for (const auto* id : {"export", "toStart", "toEnd", "step", "stepBack", "goTo", "filter",
                           "renameBranch", "cone"}) {
        m_actions[QString::fromLatin1(id)]->setEnabled(open);
    }
    for (const auto* id : {"nextOfNode", "previousOfNode"}) {
        m_actions[QString::fromLatin1(id)]->setEnabled(open && m_shared.cursor.node());
    }
    m_actions["until"]->setEnabled(open);
    m_actions["runFor"]->setEnabled(acts);
    m_actions["find"]->setEnabled((acts && run.can().repeat) || (open && run.can().judgeAtEnd));
    m_actions["shrink"]->setEnabled(open && (run.can().simulate || m_programs->hasFailed()));
    for (const auto* id : {"request", "send"}) {
        m_actions.allow(QString::fromLatin1(id), true, m_shared.transport.whyNotRequest());
    }
    m_actions["lesson"]->setEnabled(open && m_lesson->player().hasTexts());
    m_actions["lesson"]->setChecked(m_lesson->player().isNarrating());
    m_files->refresh();
    m_live->refresh();
    m_compare->refresh();
    m_experiments->refresh();
    m_faults->refresh();
    // A recording that cannot continue cannot be forked.
    m_actions.allow(QStringLiteral("fork"), open && !real, acts ? QString() : m_faults->whyNot());
    m_actions["removeBranch"]->setEnabled(open && run.snapshot().branches.size() > 1);
    m_actions["byHand"]->setEnabled(acts && !real);
    m_actions["byHand"]->setChecked(m_shared.transport.isByHand());
    m_actions["cone"]->setChecked(m_shared.cursor.cone());
    m_logs->refresh();
    if (m_fixed) {
        explainFixedRun(whyFixed);
    }
}

/// Disables the commands that need nodes which run, with the reason. An empty one takes that back.
void MainWindow::explainFixedRun(const QString& why)
{
    for (const auto* id : {"saveScenario", "saveScenarioAs", "copyText",
                           "lesson",       "byHand",         "runFor",
                           "find",         "shrink",         "request",
                           "send",         "judge",          "crash",
                           "pauseNode",    "isolate",        "partition",
                           "slowLink",     "rules",          "heal",
                           "clock",        "diskSlow",       "diskFull",
                           "diskOk",       "line",           "undo",
                           "redo",         "fork",           "continueAsSimulation",
                           "breakIt",      "traffic",        "repair"}) {
        if (m_actions.has(id)) {
            m_actions.allow(id, m_actions[id]->isEnabled(), why);
        }
    }
    for (auto* menu : menuBar()->findChildren<QMenu*>()) {
        menu->setToolTipsVisible(!why.isEmpty());
    }
}

void MainWindow::connectTopology()
{
    using panels::topology::Topology;
    connect(m_topology, &Topology::clockWanted, this, [this](NodeId node) {
        m_shared.cursor.setNode(node);
        m_faults->askClock();
    });
    connect(m_topology, &Topology::diskWanted, this, [this](NodeId node) {
        m_shared.cursor.setNode(node);
        m_faults->askDisk();
    });
    connect(m_topology, &Topology::requestWanted, m_faults, &FaultCommands::askRequestOf);
    connect(m_topology, &Topology::linkWanted, m_faults, &FaultCommands::askLinkBetween);
    const auto protocol = [this] { return q(m_shared.run.trace()->about().card.id); };
    connect(m_topology, &Topology::placementChanged, this, [this, protocol] {
        if (m_shared.run.isOpen()) {
            m_shared.settings.setPlacement(protocol(), m_topology->placement());
        }
    });
    connect(&m_shared.run, &common::run::RunView::opened, this, [this, protocol] {
        if (m_shared.run.isOpen()) {
            m_topology->setPlacement(m_shared.settings.placement(protocol()));
        }
    });
}

void MainWindow::askUntil(const QString& question)
{
    auto* dialog = new dialogs::general::UntilDialog(m_shared.theme, m_shared.cursor, m_shared.run,
                                                     m_shared.settings.questions(), question, this);
    connect(dialog, &dialogs::general::UntilDialog::reached, this,
            [this](const QString& asked, EventId event) {
                m_shared.settings.asked(asked);
                m_shared.transport.goTo(event);
            });
    connect(dialog, &dialogs::general::UntilDialog::watched, this, [this](const QString& asked) {
        m_shared.settings.asked(asked);
        (void)m_timeline->watch(asked.toStdString());
        reveal(PanelId::Timeline);
    });
    connect(dialog, &dialogs::general::UntilDialog::started, this, [this](const QString& asked) {
        m_shared.settings.asked(asked);
        m_shared.transport.toEnd();
    });
    dialog->show();
}

void MainWindow::askFind()
{
    if (m_shared.run.can().judgeAtEnd) {
        m_programs->findSeeds();
        return;
    }
    m_shared.transport.pause();
    auto* dialog = new dialogs::general::FindDialog(m_shared.theme, m_shared.run,
                                                    m_shared.cursor.instant(), this);
    connect(dialog, &dialogs::general::FindDialog::wanted, this,
            [this, dialog](const QString& scenario) {
                const auto open = [&](const Progress&) {
                    return m_shared.services.openText(scenario.toStdString());
                };
                dialog->hide();
                if (m_shared.run.addBranch(scenario.toStdString(), tr("found run"))
                    || m_files->replaceRun(
                        {{}, tr("Starting the run…"), tr("The run cannot start"), open})) {
                    dialog->deleteLater();
                    emit m_files->opened();
                } else {
                    dialog->show();
                }
            });
    dialog->show();
}

void MainWindow::shrinkRun()
{
    if (m_shared.run.can().judgeAtEnd) {
        m_programs->shrink();
        return;
    }
    m_shared.transport.pause();
    const auto text = m_shared.run.session().asScenario();
    const auto trace = m_shared.run.trace();
    const EventId last(m_shared.run.events());
    const auto open = [&](const Progress& progress) {
        auto parsed = text ? scenario::parser::parseScenario(*text) : text.error();
        const auto plan = parsed ? prepare(std::move(*parsed)) : parsed.error();
        const auto lesson = plan
            ? modules::loaded<search::find::Module>().shrink(*plan, progress)
            : modules::loaded<search::find::Module>().reenact(trace, last, progress);
        return lesson ? m_shared.services.openText(lesson->scenario) : lesson.error();
    };
    if (m_files->replaceRun({{}, tr("Shrinking the run…"), tr("The run cannot be shrunk"), open})) {
        emit m_files->opened();
    }
}

void MainWindow::askRunFor()
{
    bool accepted = false;
    const auto text =
        QInputDialog::getText(this, tr("Run for a time"), tr("Virtual time, such as 200ms or 5s:"),
                              QLineEdit::Normal, QStringLiteral("1s"), &accepted);
    if (!accepted) {
        return;
    }
    const auto time = parseDuration(text.toStdString());
    if (!time) {
        QMessageBox::warning(this, tr("Run for a time"), q(time.error().message));
        return;
    }
    m_shared.transport.toEnd();
    m_shared.run.session().runFor(*time);
    m_shared.run.soon();
}

void MainWindow::askGoTo()
{
    const auto most = static_cast<int>(
        std::min<std::uint64_t>(m_shared.run.events(), std::numeric_limits<int>::max()));
    bool accepted = false;
    const auto now = static_cast<int>(m_shared.cursor.event().value);
    const int event = QInputDialog::getInt(
        this, tr("Go to event"),
        tr("Its number, from 1 to %1:").arg(Wording::count(static_cast<std::uint64_t>(most))),
        std::max(now, 1), 1, std::max(most, 1), 1, &accepted);
    if (accepted) {
        m_shared.transport.goTo(EventId(static_cast<std::uint64_t>(event)));
    }
}

void MainWindow::fork()
{
    const auto at = m_shared.cursor.event();
    bool accepted = false;
    const auto suggested = tr("what if %1").arg(m_shared.run.snapshot().branches.size());
    const auto name = QInputDialog::getText(
        this, tr("Fork here"),
        tr("Name of the new branch after event %1:").arg(Wording::count(at.value)),
        QLineEdit::Normal, suggested, &accepted);
    if (accepted) {
        if (name != suggested) {
            m_files->keep();
        }
        m_shared.cursor.setFollowsEnd(true);
        m_shared.run.session().fork(at, name.trimmed().toStdString());
        m_shared.run.soon();
    }
}

void MainWindow::renameBranch()
{
    const auto branch = m_shared.run.snapshot().branch(); // a copy: the run goes on meanwhile
    bool accepted = false;
    const auto name = QInputDialog::getText(this, tr("Rename the branch"), tr("Its new name:"),
                                            QLineEdit::Normal, q(branch.name), &accepted);
    if (accepted && !name.trimmed().isEmpty()) {
        m_files->keep();
        m_shared.run.session().rename(branch.id, name.trimmed().toStdString());
        m_shared.run.soon();
    }
}

void MainWindow::removeBranch()
{
    const auto branch = m_shared.run.snapshot().branch();
    const auto answer = QMessageBox::question(
        this, tr("Remove the branch"),
        tr("Remove the branch %1 and all events that only it has?").arg(q(branch.name)));
    if (answer == QMessageBox::Yes) {
        m_shared.run.session().remove(branch.id);
        m_shared.run.soon();
    }
}

std::vector<Command> MainWindow::commands()
{
    std::vector<Command> commands;
    for (const auto& group : m_actions.groups()) {
        for (auto* action : group.actions) {
            if (action->isEnabled() && action->objectName() != QStringLiteral("palette")) {
                const auto text = Actions::plainText(*action);
                commands.push_back({text, group.title,
                                    action->shortcut().toString(QKeySequence::NativeText),
                                    [action, text] {
                                        // The run may have gone on: "Pause" must not play.
                                        if (Actions::plainText(*action) == text) {
                                            action->trigger();
                                        }
                                    }});
            }
        }
    }
    if (!m_comparison) {
        addRunCommands(commands);
    }
    for (const auto& shelf : m_shared.services.shelves(QLocale().name())) {
        for (const auto& item : shelf.items) {
            if (item.borrowed) {
                continue;
            }
            commands.push_back(
                {item.title,
                 shelf.title,
                 {},
                 [this, path = item.path] { open(path); },
                 [item = common::run::Findable::of(item, item.path), path = shelf.title](
                     const QString& typed) { return common::run::rankOf(typed, item, path); }});
        }
    }
    return commands;
}

/// The faults, requests, branches and panels of the open run.
void MainWindow::addRunCommands(std::vector<Command>& commands)
{
    const auto& run = m_shared.run;
    if (run.takesActs()) {
        const auto& about = run.trace()->about();
        for (const auto& member : about.members) {
            for (const auto& line : m_faults->linesFor(member.id)) {
                commands.push_back({line, tr("Faults"), {}, [this, line] { m_faults->act(line); }});
            }
        }
        for (const auto& request : about.card.requests) {
            const auto line = "request " + request.sample;
            commands.push_back(
                {q(line), tr("Requests"), {}, [this, line] { m_faults->act(q(line)); }});
        }
    }
    for (const auto& branch : run.snapshot().branches) {
        if (branch.id != run.snapshot().current) {
            commands.push_back({q(branch.name), tr("Branches"), {}, [this, id = branch.id] {
                                    m_shared.run.session().switchTo(id);
                                    m_shared.run.soon();
                                }});
        }
    }
    for (const auto id : m_stage->offered()) {
        commands.push_back(
            {m_stage->panel(id).title, tr("Panels"), {}, [this, id] { reveal(id); }});
    }
}

void MainWindow::showPalette()
{
    new CommandPalette(m_shared.theme, commands(), this);
}

void MainWindow::showKeys()
{
    auto* sheet = new KeySheet(m_shared.theme, m_actions, this);
    sheet->show();
}

void MainWindow::showQuestions()
{
    auto* sheet = new QuestionSheet(m_shared.theme, m_shared.run, this);
    sheet->show();
}

void MainWindow::showAbout()
{
    QMessageBox box(QMessageBox::NoIcon, tr("About Lightcone"), {}, QMessageBox::Ok, this);
    box.setIconPixmap(windowIcon().pixmap(64, 64));
    box.setTextFormat(Qt::RichText);
    box.setText(
        tr("<b>Lightcone %1</b><p>An explorer for distributed protocols: click through a run, "
           "crash nodes, cut links, step back, branch, compare.</p>"
           "<p>GPL-3.0-or-later</p>")
            .arg(m_shared.services.version.toHtmlEscaped()));
    box.exec();
}

} // namespace lightcone::window
