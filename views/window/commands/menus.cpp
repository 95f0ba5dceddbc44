#include "engine/find/module.h"
#include "views/run/wording.h"
#include "views/theme/text.h"
#include "views/window/dialogs/page.h"
#include "views/window/main_window.h"

#include <QActionGroup>
#include <QApplication>
#include <QMenuBar>

namespace lightcone::window {

using picture::Ink;
using run::Wording;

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
                  [&transport] { transport.setPace(Transport::paceCount - 1); });
    auto* byHand = m_actions.add("byHand", tr("By &hand: pick the next event"),
                                 {Qt::CTRL | Qt::Key_H}, [this] {
                                     const bool on = m_actions["byHand"]->isChecked();
                                     m_shared.transport.setByHand(on);
                                     if (on) {
                                         m_flightsDock->show();
                                         m_flightsDock->raise();
                                     }
                                 });
    byHand->setCheckable(true);
    m_actions.add("until", tr("Run &until…"), {Qt::Key_F6}, [this] { askUntil(); });
    m_actions.add("runFor", tr("Run &for a time…"), {Qt::SHIFT | Qt::Key_F6},
                  [this] { askRunFor(); });
    m_actions.add("find", tr("Find a run &where…"), {Qt::CTRL | Qt::Key_F6}, [this] { askFind(); });
    m_actions.add("shrink", tr("Shrink this failing run"), {}, [this] { shrinkRun(); });
    m_actions.need(find::Module::name, {"find", "shrink"});
    m_actions.add("request", tr("Write a re&quest"), {Qt::CTRL | Qt::Key_L},
                  [this] { m_tools->focusRequest(); });
    m_actions.add("send", tr("Send the request"), {Qt::CTRL | Qt::Key_Return},
                  [this] { m_tools->sendRequest(); });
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
    m_actions.add("goTo", tr("&Go to event…"), {Qt::CTRL | Qt::Key_G}, [this] { askGoTo(); });
    m_actions.add("nextOfNode", tr("Next event of the selected node"), {Qt::CTRL | Qt::Key_Right},
                  [&transport] { transport.nextOfNode(); });
    m_actions.add("previousOfNode", tr("Previous event of the selected node"),
                  {Qt::CTRL | Qt::Key_Left}, [&transport] { transport.previousOfNode(); });
    auto* cone = m_actions.add("cone", tr("Causal c&one"), {Qt::CTRL | Qt::Key_J},
                               [this] { m_shared.cursor.setCone(m_actions["cone"]->isChecked()); });
    cone->setCheckable(true);
    m_actions.add("operations", tr("The clients' operations"), {Qt::CTRL | Qt::SHIFT | Qt::Key_O},
                  [this] { showOperations(); });
    m_actions.add("filter", tr("&Filter the events"), {QKeySequence::Find}, [this] {
        m_eventsDock->show();
        m_eventsDock->raise();
        m_events->focusFilter();
    });
}

void MainWindow::addViewActions()
{
    m_actions.begin(tr("View"));
    m_actions.add("palette", tr("Do anything…"), {Qt::CTRL | Qt::Key_K}, [this] { showPalette(); });
    m_actions.add("library", tr("Search the li&brary"), {Qt::CTRL | Qt::SHIFT | Qt::Key_F}, [this] {
        if (m_libraryDock->isHidden()) {
            m_libraryDock->show();
            resizeDocks({m_libraryDock}, {std::clamp(width() * 17 / 100, 220, 340)},
                        Qt::Horizontal);
        }
        m_libraryDock->raise();
        m_library->focusSearch();
    });
    m_actions.add("charts", tr("The run in &charts"), {Qt::CTRL | Qt::SHIFT | Qt::Key_G}, [this] {
        m_chartsDock->show();
        m_chartsDock->raise();
        m_charts->setFocus();
    });
    m_actions.add("resetLayout", tr("&Reset the layout"), {}, [this] {
        m_shared.settings.forgetLayout();
        resetLayout();
    });
    m_actions.add("present", tr("&Present"), {Qt::Key_F11}, [this] { present(!m_presents); })
        ->setCheckable(true);
    auto* full = m_actions.add("fullScreen", tr("Full &screen"), {Qt::SHIFT | Qt::Key_F11},
                               [this] { setWindowState(windowState() ^ Qt::WindowFullScreen); });
    full->setCheckable(true);
    auto* reduced = m_actions.add("reducedMotion", tr("Reduced &motion"), {}, [this] {
        const bool on = m_actions["reducedMotion"]->isChecked();
        m_shared.theme.setReducedMotion(on);
        m_shared.settings.setReducedMotion(on);
    });
    reduced->setCheckable(true);
    reduced->setChecked(m_shared.theme.reducedMotion());
    const auto look = [this](const QString& id, const QString& text, theme::Mode mode) {
        auto* action = m_actions.add(id, text, {}, [this, mode] {
            m_shared.theme.setMode(mode);
            m_shared.settings.setMode(mode);
        });
        action->setCheckable(true);
        action->setChecked(m_shared.theme.mode() == mode);
        return action;
    };
    auto* looks = new QActionGroup(this);
    looks->addAction(look("lookSystem", tr("Theme: as the system"), theme::Mode::System));
    looks->addAction(look("lookDark", tr("Theme: dark"), theme::Mode::Dark));
    looks->addAction(look("lookLight", tr("Theme: light"), theme::Mode::Light));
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
    new LessonWriter(m_shared, m_actions, *m_files, *m_notice, *this);
    m_actions.begin(tr("Help"));
    m_actions.add("contents", tr("&Manual"), {}, [this] {
        showManual(m_shared.services.manual, QStringLiteral("start.md"), *this);
    });
    m_actions.add("keys", tr("&Keyboard"), {QKeySequence::HelpContents}, [this] { showKeys(); });
    m_actions.add("questions", tr("The &query language"), {Qt::SHIFT | Qt::Key_F1},
                  [this] { showQuestions(); });
    m_actions.add("about", tr("&About Lightcone"), {}, [this] { showAbout(); });
}

QMenu* MainWindow::addMenu(const QString& title, const QStringList& ids)
{
    auto* menu = menuBar()->addMenu(title);
    for (const auto& id : ids) {
        if (id.isEmpty()) {
            menu->addSeparator();
        } else {
            menu->addAction(m_actions[id]);
        }
    }
    return menu;
}

void MainWindow::buildMenus()
{
    auto* file = addMenu(tr("&File"),
                         {"startPage", "newRun", "ownNodes", "", "open", "openLogs", "openFolder"});
    m_recent = file->addMenu(tr("Open &recent"));
    for (const auto* id : {"recover", "connect", "startCluster", "health", "flightRecorder"}) {
        file->addAction(m_actions[QString::fromLatin1(id)]);
    }
    connect(m_recent, &QMenu::aboutToShow, this, [this] { m_files->fillRecent(*m_recent); });
    for (const auto* id : {"reload", "mapping", "chooseRun", "", "saveScenario", "saveScenarioAs",
                           "saveRun", "export", "copyText", "pasteText", "", "quit"}) {
        if (*id == '\0') {
            file->addSeparator();
        } else {
            file->addAction(m_actions[QString::fromLatin1(id)]);
        }
    }
    addMenu(tr("&Run"), {"play",    "step",   "stepBack",     "toStart",     "toEnd",  "lesson",
                         "",        "faster", "slower",       "fastest",     "byHand", "",
                         "until",   "runFor", "find",         "shrink",      "follow", "",
                         "request", "send",   "startTraffic", "stopTraffic", "judge"});
    auto* faults = addMenu(
        tr("F&aults"),
        {"crash", "pauseNode", "isolate", "", "partition", "slowLink", "rules", "heal", ""});
    auto* ofNode = faults->addMenu(tr("Crash a &node"));
    connect(ofNode, &QMenu::aboutToShow, this,
            [this, ofNode] { m_faults->fillNodes(*ofNode, QStringLiteral("crash")); });
    for (const auto* id : {"clock", "diskSlow", "diskFull", "diskOk"}) {
        faults->addAction(m_actions[QString::fromLatin1(id)]);
    }
    faults->addSeparator();
    for (const auto* id : {"line", "undo", "redo"}) {
        faults->addAction(m_actions[QString::fromLatin1(id)]);
    }
    auto* timeline =
        addMenu(tr("&Timeline"), {"fork", "continueAsSimulation", "compare", "breakIt"});
    m_branches = timeline->addMenu(tr("&Branches"));
    connect(m_branches, &QMenu::aboutToShow, this, &MainWindow::fillBranches);
    for (const auto* id : {"renameBranch", "removeBranch", "goTo", "nextOfNode", "previousOfNode",
                           "cone", "filter", "operations"}) {
        timeline->addAction(m_actions[QString::fromLatin1(id)]);
    }
    timeline->addSeparator();
    timeline->addActions({m_actions["zoomToFit"], m_actions["stepsAxis"]});
    timeline->addActions({m_actions["hideTypes"], m_actions["foldNodes"], m_actions["foldQuiet"],
                          m_actions["showAll"]});
    timeline->addSeparator();
    timeline->addActions({m_actions["note"], m_actions["arrow"]});
    auto* view = addMenu(tr("&View"), {"palette", "library", "charts", ""});
    for (auto* dock : m_docks) {
        view->addAction(dock->toggleViewAction());
    }
    view->addAction(m_actions["resetLayout"]);
    view->addSeparator();
    auto* theme = view->addMenu(tr("&Theme"));
    for (const auto* id : {"lookSystem", "lookDark", "lookLight"}) {
        theme->addAction(m_actions[QString::fromLatin1(id)]);
    }
    auto* language = view->addMenu(tr("&Language"));
    language->addAction(m_actions["english"]);
    language->addAction(m_actions["chinese"]);
    view->addAction(m_actions["reducedMotion"]);
    view->addAction(m_actions["fullScreen"]);
    view->addAction(m_actions["present"]);
    addMenu(tr("&Help"),
            {"contents", "keys", "questions", "", "firstNode", "manual", "newLesson", "", "about"});

    auto* anything = new QToolButton(this);
    anything->setText(
        tr("%1 Do anything…")
            .arg(QKeySequence(Qt::CTRL | Qt::Key_K).toString(QKeySequence::NativeText)));
    anything->setProperty("quiet", true);
    anything->setProperty("corner", true);
    connect(anything, &QToolButton::clicked, this, &MainWindow::showPalette);
    menuBar()->setCornerWidget(anything, Qt::TopRightCorner);
}

void MainWindow::fillBranches()
{
    m_branches->clear();
    if (!m_shared.run.isOpen()) {
        return;
    }
    const auto& snapshot = m_shared.run.snapshot();
    for (const auto& branch : snapshot.branches) {
        auto* action = m_branches->addAction(
            tr("%1, %2 events").arg(plainEntry(q(branch.name)), Wording::count(branch.events)),
            this, [this, id = branch.id] {
                m_shared.run.session().switchTo(id);
                m_shared.run.soon();
            });
        action->setCheckable(true);
        action->setChecked(branch.id == snapshot.current);
    }
}

} // namespace lightcone::window
