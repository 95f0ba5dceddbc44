#include "tests/views/window/opened.h"
#include "views/window/parts/request_field.h"

#include <QAction>
#include <QApplication>
#include <QKeySequence>
#include <QLineEdit>
#include <QMap>
#include <QMenu>
#include <QMenuBar>
#include <QPushButton>
#include <QTest>

namespace lightcone::window {
namespace {

TEST_F(Opened, ShortcutsAreUnique)
{
    MainWindow window({theme, cursor, run, transport, settings, services});
    QMap<QString, QString> meaning;
    for (const auto& group : window.actions().groups()) {
        for (const auto* action : group.actions) {
            for (const auto& key : action->shortcuts()) {
                const auto text = key.toString();
                EXPECT_FALSE(meaning.contains(text))
                    << text.toStdString() << ": " << meaning.value(text).toStdString() << " and "
                    << action->objectName().toStdString();
                meaning[text] = action->objectName();
            }
        }
    }
    EXPECT_GT(meaning.size(), 20);
}

TEST_F(Opened, EachCommandHasAShortcutThatInputMethodsLeaveFree)
{
    // The default keys of fcitx5 and its Chinese add-ons.
    const QStringList taken{"Ctrl+Space", "Shift+Space",     "Ctrl+Shift+U", "Ctrl+Shift+F",
                            "Ctrl+.",     "Ctrl+;",          "Ctrl+Alt+H",   "Ctrl+Alt+J",
                            "Ctrl+Alt+P", "Ctrl+Alt+Shift+U"};
    MainWindow window({theme, cursor, run, transport, settings, services});
    for (const auto& group : window.actions().groups()) {
        for (const auto* action : group.actions) {
            // Menus show the first shortcut.
            EXPECT_FALSE(taken.contains(action->shortcut().toString()))
                << action->objectName().toStdString();
        }
    }
}

TEST_F(Opened, MnemonicsAreUnique)
{
    const MainWindow window({theme, cursor, run, transport, settings, services});
    const auto letterOf = [](const QAction* action) {
        return QKeySequence::mnemonic(action->text()).toString();
    };
    int letters = 0;
    QList<const QMenu*> menus;
    QMap<QString, QString> bar;
    for (const auto* top : window.menuBar()->actions()) {
        EXPECT_FALSE(bar.contains(letterOf(top))) << top->text().toStdString();
        bar[letterOf(top)] = top->text();
        menus << top->menu();
    }
    for (const auto* menu : menus) {
        QMap<QString, QString> meaning;
        for (const auto* action : menu->actions()) {
            const auto letter = letterOf(action);
            if (letter.isEmpty()) {
                continue;
            }
            EXPECT_FALSE(meaning.contains(letter))
                << meaning.value(letter).toStdString() << " and " << action->text().toStdString();
            meaning[letter] = action->text();
            ++letters;
        }
    }
    EXPECT_GT(letters, 25);
}

TEST_F(Opened, TabVisitsAllVisibleWidgets)
{
    MainWindow window({theme, cursor, run, transport, settings, services});
    window.setWindowState(Qt::WindowNoState);
    window.resize(1400, 900);
    window.show();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&window));
    settle();
    const auto round = [&](Qt::Key key) {
        QList<QWidget*> stops;
        for (int i = 0; i < 100; ++i) {
            QTest::keyClick(QApplication::focusWidget(), key);
            auto* stop = QApplication::focusWidget();
            EXPECT_TRUE(stop->isVisible()) << stop->accessibleName().toStdString();
            if (stops.size() > 1 && stop == stops.front()) {
                break;
            }
            // Tab goes through the nodes of the topology
            if (stops.isEmpty() || stops.back() != stop) {
                stops << stop;
            }
        }
        return stops;
    };
    cursor.setNode(NodeId(2)); // its state stays in the inspector
    settle();
    window.revealPanel(PanelId::Details);
    window.actions()["beside"]->trigger();
    window.actions()["request"]->trigger();
    window.actions()["filter"]->trigger();
    settle();
    const auto* details = window.stage().panel(PanelId::Details).content;
    const auto there = round(Qt::Key_Tab);
    QStringList names;
    for (auto* stop : there) {
        names << stop->accessibleName();
    }
    for (const auto* expected :
         {"Topology", "Timeline", "Find words", "Events", "State of the node", "Client request"}) {
        EXPECT_FALSE(names.filter(QString::fromLatin1(expected)).isEmpty()) << expected;
    }
    EXPECT_FALSE(names.contains(QStringLiteral("Library"))) << "it is closed";
    const auto back = round(Qt::Key_Backtab);
    for (auto* stop : there) { // except panels of the inspector that need a node
        EXPECT_TRUE(back.contains(stop) || details->isAncestorOf(stop))
            << stop->accessibleName().toStdString() << stop->toolTip().toStdString();
    }
}

TEST_F(Opened, SpacePlaysWhereverTheFocusIs)
{
    MainWindow window({theme, cursor, run, transport, settings, services});
    window.show();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&window));
    transport.goToEnd();
    settle();
    const auto plays = [&](QWidget* focus, Qt::FocusReason reason) {
        session->pause();
        settle();
        session->log.clear();
        focus->clearFocus();
        focus->setFocus(reason);
        QTest::keyClick(focus, Qt::Key_Space);
        settle();
        return last() == "play";
    };
    window.actions()["beside"]->trigger();
    window.revealPanel(PanelId::Checks);
    QList<QWidget*> everywhere;
    for (auto* widget : window.findChildren<QWidget*>()) {
        const bool types = qobject_cast<QLineEdit*>(widget) != nullptr;
        if (widget->isVisible() && widget->isEnabled() && !types
            && (widget->focusPolicy() & Qt::ClickFocus) != 0) {
            everywhere << widget;
        }
    }
    ASSERT_GT(everywhere.size(), 5);
    for (auto* widget : everywhere) {
        EXPECT_TRUE(plays(widget, Qt::MouseFocusReason))
            << widget->metaObject()->className() << " " << widget->accessibleName().toStdString();
    }
    window.actions()["request"]->trigger();
    auto* send = window.findChild<QPushButton*>(QStringLiteral("sendRequest"));
    EXPECT_TRUE(plays(send, Qt::MouseFocusReason)) << "the user clicked it and goes on";
    EXPECT_FALSE(plays(send, Qt::TabFocusReason));
    EXPECT_EQ(last(), "act request put x 1 @18");
    auto* request = window.findChild<RequestField*>()->findChild<QLineEdit*>();
    EXPECT_FALSE(plays(request, Qt::MouseFocusReason));
    EXPECT_EQ(request->text(), " ");
}

} // namespace
} // namespace lightcone::window
