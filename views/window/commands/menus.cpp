#include "engine/search/find/module.h"
#include "views/common/run/wording.h"
#include "views/common/theme/text.h"
#include "views/dialogs/general/page.h"
#include "views/window/commands/scenario_commands.h"
#include "views/window/main_window.h"
#include "views/window/stage/controls.h"
#include "views/window/stage/filter_bar.h"

#include <QActionGroup>
#include <QApplication>
#include <QMenuBar>

namespace lightcone::window {

using render::Ink;

void MainWindow::addRunActions()
{
    auto& transport = m_shared.transport;
    m_actions.begin(tr("Run"));
    auto* play = m_actions.add(
        "play", tr("Play"), {Qt::Key_Space, Qt::Key_F5}, [this] { m_lesson->space(); },
        QStringLiteral("play"), Ink::Cursor);
    play->setAutoRepeat(false);
    m_actions.add(
        "step", tr("Step"), {Qt::Key_F8, Qt::CTRL | Qt::Key_Period},
        [&transport] { transport.stepForward(); }, QStringLiteral("step"));
    m_actions.add(
        "stepBack", tr("Step back"), {Qt::SHIFT | Qt::Key_F8, Qt::CTRL | Qt::Key_Comma},
        [&transport] { transport.stepBack(); }, QStringLiteral("step-back"));
    m_actions.add(
        "toStart", tr("To the start"), {Qt::CTRL | Qt::Key_Home},
        [&transport] { transport.toStart(); }, QStringLiteral("to-start"));
    m_actions.add(
        "toEnd", tr("To the end"), {Qt::CTRL | Qt::Key_End}, [&transport] { transport.toEnd(); },
        QStringLiteral("to-end"));
    m_actions
        .add("lesson", tr("Tell the &lesson"), {Qt::Key_F7},
             [this] { m_lesson->tell(m_actions["lesson"]->isChecked()); })
        ->setCheckable(true);
    m_actions.add("faster", tr("Faster"), {Qt::CTRL | Qt::Key_BracketRight},
                  [&transport] { transport.setPace(transport.pace() + 1); });
    m_actions.add("slower", tr("Slower"), {Qt::CTRL | Qt::Key_BracketLeft},
                  [&transport] { transport.setPace(transport.pace() - 1); });
    m_actions.add("fastest", tr("As fast as possible"), {Qt::CTRL | Qt::Key_Backslash},
                  [&transport] { transport.setPace(common::run::Transport::paceCount - 1); });
    auto* byHand = m_actions.add("byHand", tr("By &hand: pick the next event"),
                                 {Qt::CTRL | Qt::Key_H}, [this] {
                                     const bool on = m_actions["byHand"]->isChecked();
                                     m_shared.transport.setByHand(on);
                                     if (on) {
                                         m_stage->revealBeside(PanelId::Flights);
                                     }
                                 });
    byHand->setCheckable(true);
    m_actions.add("until", tr("Run &until…"), {Qt::Key_F6}, [this] { askUntil(); });
    m_actions.add("runFor", tr("Run &for a time…"), {Qt::SHIFT | Qt::Key_F6},
                  [this] { askRunFor(); });
    m_actions.add("find", tr("Find a run &where…"), {Qt::CTRL | Qt::Key_F6}, [this] { askFind(); });
    m_actions.add("shrink", tr("Shrink this failing run"), {}, [this] { shrinkRun(); });
    m_actions.need(search::find::Module::name, {"find", "shrink"});
    m_actions.add("request", tr("Write a re&quest"), {Qt::CTRL | Qt::Key_L}, [this] {
        if (!m_controls->isVisible()) {
            reveal(PanelId::Happened);
        }
        m_controls->focusRequest();
    });
    m_actions.add("send", tr("Send the request"), {Qt::CTRL | Qt::Key_Return},
                  [this] { m_controls->sendRequest(); });
}

void MainWindow::addTimelineActions()
{
    auto& transport = m_shared.transport;
    m_actions.begin(tr("Timeline"));
    m_actions.add(
        "fork", tr("Fork here"), {Qt::CTRL | Qt::Key_B}, [this] { fork(); },
        QStringLiteral("fork"));
    m_actions.add("renameBranch", tr("Re&name the branch…"), {Qt::Key_F2},
                  [this] { renameBranch(); });
    m_actions.add("removeBranch", tr("Remove the branch"), {}, [this] { removeBranch(); });
    m_actions.add("back", tr("Leave the selection"), {Qt::ALT | Qt::Key_Left, Qt::Key_Back},
                  [this] { leaveSelection(); });
    m_actions.add("goTo", tr("&Go to event…"), {Qt::CTRL | Qt::Key_G}, [this] { askGoTo(); });
    m_actions.add("nextOfNode", tr("Next event of the selected node"), {Qt::CTRL | Qt::Key_Right},
                  [&transport] { transport.nextOfNode(); });
    m_actions.add("previousOfNode", tr("Previous event of the selected node"),
                  {Qt::CTRL | Qt::Key_Left}, [&transport] { transport.previousOfNode(); });
    auto* cone = m_actions.add("cone", tr("Causal c&one"), {Qt::CTRL | Qt::Key_J},
                               [this] { m_shared.cursor.setCone(m_actions["cone"]->isChecked()); });
    cone->setCheckable(true);
    m_actions.add("algorithm", tr("The algorithm"), {Qt::CTRL | Qt::SHIFT | Qt::Key_A},
                  [this] { showAlgorithm({}); });
    m_actions.add("operations", tr("The clients' operations"), {Qt::CTRL | Qt::SHIFT | Qt::Key_O},
                  [this] { showOperations(); });
    m_actions.add("filter", tr("&Filter the events"), {QKeySequence::Find}, [this] {
        if (!m_filter->button().isVisible()) {
            reveal(PanelId::Timeline);
        }
        m_filter->focusField();
    });
}

void MainWindow::addViewActions()
{
    m_actions.begin(tr("View"));
    m_actions.add("palette", tr("Do anything…"), {Qt::CTRL | Qt::Key_K}, [this] { showPalette(); });
    m_actions.add("library", tr("Search the li&brary"), {Qt::CTRL | Qt::SHIFT | Qt::Key_F}, [this] {
        reveal(PanelId::Library);
        m_library->focusSearch();
    });
    m_actions.add("charts", tr("The run in &charts"), {Qt::CTRL | Qt::SHIFT | Qt::Key_G}, [this] {
        reveal(PanelId::Charts);
        m_charts->setFocus();
    });
    m_actions
        .add("beside", tr("Lists beside the t&imeline"), {Qt::SHIFT | Qt::Key_F9},
             [this] { m_stage->setSplit(!m_stage->isSplit()); })
        ->setCheckable(true);
    m_actions
        .add("flights", tr("In flight"), {},
             [this] {
                 m_actions["flights"]->isChecked() ? reveal(PanelId::Flights)
                                                   : m_stage->setOffered(PanelId::Flights, false);
             })
        ->setCheckable(true);
    m_actions.add("fill", tr("&Fill the window with this picture"), {Qt::Key_F9},
                  [this] { m_stage->toggleFill(); });
    m_actions.add("resetLayout", tr("&Reset the layout"), {}, [this] {
        m_shared.settings.forgetLayout();
        resetLayout();
    });
    m_actions.add("present", tr("&Present"), {Qt::Key_F11}, [this] { present(!m_presents); })
        ->setCheckable(true);
    auto* full = m_actions.add("fullScreen", tr("Full &screen"), {Qt::SHIFT | Qt::Key_F11},
                               [this] { setWindowState(windowState() ^ Qt::WindowFullScreen); });
    full->setCheckable(true);
    addLookActions();
}

void MainWindow::addLookActions()
{
    auto* reduced = m_actions.add("reducedMotion", tr("Reduced &motion"), {}, [this] {
        const bool on = m_actions["reducedMotion"]->isChecked();
        m_shared.theme.setReducedMotion(on);
        m_shared.settings.setReducedMotion(on);
    });
    reduced->setCheckable(true);
    reduced->setChecked(m_shared.theme.reducedMotion());
    m_actions.add("largerText", tr("Larger text"),
                  {Qt::CTRL | Qt::Key_Plus, Qt::CTRL | Qt::Key_Equal},
                  [this] { emit textSizeChosen(1); });
    m_actions.add("smallerText", tr("Smaller text"), {Qt::CTRL | Qt::Key_Minus},
                  [this] { emit textSizeChosen(-1); });
    m_actions.add("systemText", tr("Text size: as the system"), {Qt::CTRL | Qt::Key_0},
                  [this] { emit textSizeChosen(0); });
    const auto look = [this](const QString& id, const QString& text, common::theme::Mode mode) {
        auto* action = m_actions.add(id, text, {}, [this, mode] {
            m_shared.theme.setMode(mode);
            m_shared.settings.setMode(mode);
        });
        action->setCheckable(true);
        action->setChecked(m_shared.theme.mode() == mode);
        return action;
    };
    auto* looks = new QActionGroup(this);
    looks->addAction(look("lookSystem", tr("Theme: as the system"), common::theme::Mode::System));
    looks->addAction(look("lookDark", tr("Theme: dark"), common::theme::Mode::Dark));
    looks->addAction(look("lookLight", tr("Theme: light"), common::theme::Mode::Light));
    const auto speak = [this](const QString& id, const QString& text, const QString& code) {
        auto* action = m_actions.add(id, text, {}, [this, code] { emit languageChosen(code); });
        action->setCheckable(true);
        action->setChecked(QLocale().name() == QLocale(code).name());
        return action;
    };
    auto* languages = new QActionGroup(this);
    languages->addAction(speak("english", QStringLiteral("English"), QStringLiteral("en")));
    languages->addAction(speak("chinese", QStringLiteral("简体中文"), QStringLiteral("zh_CN")));
}

void MainWindow::addHelpActions()
{
    const auto* writer =
        new LessonWriter(m_shared, m_actions, *m_files, *m_notice, m_lesson->player(), *this);
    new ScenarioCommands(m_shared, m_actions, *m_files, *m_stage, *writer);
    m_actions.begin(tr("Help"));
    m_actions.add("contents", tr("&Manual"), {}, [this] {
        dialogs::general::showManual(m_shared.services.manual, QStringLiteral("start.md"), *this);
    });
    m_actions.add("keys", tr("&Keyboard"), {QKeySequence::HelpContents}, [this] { showKeys(); });
    m_actions.add("questions", tr("The &query language"), {Qt::SHIFT | Qt::Key_F1},
                  [this] { showQuestions(); });
    m_actions.add("about", tr("&About Lightcone"), {}, [this] { showAbout(); });
}

/// An entry is an action's id, the name of a submenu, or empty for a separator. An action with a
/// "?" is for few runs, and is listed only while it is possible.
void MainWindow::fillMenu(QMenu& menu, const QStringList& entries)
{
    menu.clear();
    for (const auto& entry : entries) {
        if (entry.isEmpty()) {
            menu.addSeparator();
        } else if (m_submenus.contains(entry)) {
            menu.addMenu(m_submenus[entry]);
        } else if (!entry.endsWith(u'?')) {
            menu.addAction(m_actions[entry]);
        } else if (const auto id = entry.chopped(1);
                   m_actions.has(id) && m_actions[id]->isEnabled()) {
            menu.addAction(m_actions[id]);
        }
    }
}

void MainWindow::addMenu(const QString& title, const QStringList& entries)
{
    auto* menu = menuBar()->addMenu(title);
    const auto fill = [this, menu, entries] { fillMenu(*menu, entries); };
    connect(menu, &QMenu::aboutToShow, this, fill);
    fill();
}

void MainWindow::buildMenus()
{
    auto* recent = m_submenus["recent"] = new QMenu(tr("Open &recent"), this);
    connect(recent, &QMenu::aboutToShow, this, [this, recent] { m_files->fillRecent(*recent); });
    fillMenu(*(m_submenus["themes"] = new QMenu(tr("&Theme"), this)),
             {"lookSystem", "lookDark", "lookLight", "", "reducedMotion"});
    fillMenu(*(m_submenus["languages"] = new QMenu(tr("&Language"), this)), {"english", "chinese"});

    // The menus have what most people need. The palette has every command.
    addMenu(tr("&File"),
            {"startPage", "newRun", "ownNodes", "startCluster", "connect", "health?", "", "open",
             "recent", "mapping?", "chooseRun?", "recover", "flightRecorder", "", "saveScenario",
             "saveScenarioAs", "export", "", "quit"});
    addMenu(
        tr("&Edit"),
        {"undo", "redo", "", "copyFigure?", "copyMermaid?", "copyText", "pasteText", "", "note"});
    addMenu(tr("&Run"), {"play",    "step",    "stepBack",    "toStart",  "toEnd",
                         "lesson?", "",        "byHand",      "until",    "find",
                         "shrink?", "follow?", "judge?",      "",         "fork",
                         "compare", "whatIf",  "experiment?", "breakIt?", "continueAsSimulation?"});
    addMenu(tr("F&aults"),
            {"crash", "pauseNode", "", "partition", "slowLink", "rules", "heal", "repair", "",
             "traffic?", "request", "line"});
    addMenu(tr("&View"),
            {"library", "scenarioText", "", "flights", "lamportClocks", "vectorClocks", "",
             "beside", "present", "resetLayout", "", "themes", "languages"});
    addMenu(tr("&Help"), {"contents", "keys", "", "firstNode", "newLesson", "", "about"});

    auto* anything = new QToolButton(this);
    anything->setText(
        tr("%1 Do anything…")
            .arg(QKeySequence(Qt::CTRL | Qt::Key_K).toString(QKeySequence::NativeText)));
    anything->setProperty("quiet", true);
    anything->setProperty("corner", true);
    connect(anything, &QToolButton::clicked, this, &MainWindow::showPalette);
    menuBar()->setCornerWidget(anything, Qt::TopRightCorner);
}

} // namespace lightcone::window
