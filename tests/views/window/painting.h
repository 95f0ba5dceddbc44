#pragma once

#include "tests/support/waiting.h"
#include "views/common/run/run_view.h"
#include "views/window/desktop_app.h"
#include "views/window/stage/stage.h"

#include <QAction>
#include <QApplication>
#include <QMetaMethod>
#include <QPointer>
#include <QScopedValueRollback>
#include <QTest>

#include <gtest/gtest.h>

#include <functional>
#include <utility>

namespace lightcone::window {

/// Paints all windows immediately, including the panels up to PanelId::InFlight that are closed or
/// behind a tab.
inline void paintEverything()
{
    for (auto* window : QApplication::topLevelWidgets()) {
        if (!window->isVisible()) {
            continue;
        }
        (void)window->grab();
        if (const auto* stage = window->findChild<Stage*>()) {
            for (int id = 0; id <= static_cast<int>(PanelId::InFlight); ++id) {
                auto* content = stage->panel(static_cast<PanelId>(id)).content;
                if (content != nullptr && content->visibleRegion().isEmpty()) {
                    (void)content->grab();
                }
            }
        }
    }
}

/// Calls a function between any two receivers of each signal of the run and its cursor. Qt may
/// paint at those points, as QProgressBar::setValue() does. The constructor recreates the window,
/// because the views must connect after this object.
class BetweenNotifications
{
public:
    BetweenNotifications(DesktopApp& desktop, std::function<void()> call)
        : m_call(std::move(call))
    {
        QObject::connect(&m_gap, &QAction::triggered, &m_gap, [this] {
            if (!m_busy) {
                const QScopedValueRollback busy(m_busy, true);
                m_call();
            }
        });
        follow(desktop.runView());
        follow(desktop.runView().cursor());
        const QPointer old = &desktop.window();
        emit old->languageChosen(QStringLiteral("en"));
        EXPECT_TRUE(QTest::qWaitFor([&] { return old.isNull(); }, test::longestWait.count()));
    }

    /// Returns the number of points at which the function is called, over all signals.
    [[nodiscard]] int gaps() const { return m_gaps; }

private:
    template <class Sender>
    void follow(Sender& sender)
    {
        const auto addGap = [this, &sender](const QMetaMethod& signal) {
            if (m_connects || signal.enclosingMetaObject() != &Sender::staticMetaObject
                || signal == QMetaMethod::fromSignal(&Sender::receiverAdded)) {
                return;
            }
            const QScopedValueRollback connects(m_connects, true);
            const auto& action = QAction::staticMetaObject;
            QObject::connect(&sender, signal, &m_gap,
                             action.method(action.indexOfSlot("trigger()")));
            ++m_gaps;
        };
        QObject::connect(&sender, &Sender::receiverAdded, &m_gap, addGap);
        const auto& type = Sender::staticMetaObject;
        for (int i = type.methodOffset(); i < type.methodCount(); ++i) {
            addGap(type.method(i)); // before the first receiver
        }
    }

    std::function<void()> m_call;
    QAction m_gap;
    int m_gaps = 0;
    bool m_busy = false;
    bool m_connects = false;
};

/// Sends one mouse event of a drag with the left button. Like a real event, it propagates to the
/// parents.
inline void sendMouse(QWidget& target, QEvent::Type type, QPoint at)
{
    QMouseEvent event(type, at, target.mapToGlobal(at),
                      type == QEvent::MouseMove ? Qt::NoButton : Qt::LeftButton,
                      type == QEvent::MouseButtonRelease ? Qt::NoButton : Qt::LeftButton, {});
    QApplication::sendEvent(&target, &event);
}

} // namespace lightcone::window
