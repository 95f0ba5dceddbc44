#pragma once

#include "tests/views/window/real_window.h"
#include "views/common/run/stepping/manual_stepper.h"
#include "views/common/theme/text.h"
#include "views/panels/stepping/choice_row.h"
#include "views/panels/stepping/stepping_view.h"
#include "views/panels/timeline/timeline.h"
#include "views/panels/topology/topology.h"

#include <QLabel>
#include <QMenu>
#include <QMouseEvent>
#include <QRegularExpression>
#include <QTest>
#include <QToolButton>

namespace lightcone::window {

/// The whole window in manual stepping. All helpers use only the mouse and keys.
class SteppingWindow : public RealWindow
{
protected:
    using RealWindow::RealWindow;

    /// Opens a scenario that has only a cluster line, and clicks *Manual stepping*.
    void beginStepping(const std::string& cluster)
    {
        window().setWindowState(Qt::WindowNoState);
        window().resize(1280, 800);
        files().open(write(QStringLiteral("run.scenario"), "cluster " + cluster + "\n"));
        ASSERT_TRUE(testing_support::waitUntil([this] { return run().trace() != nullptr; }));
        clickButton(window(), QStringLiteral("Manual stepping"));
        ASSERT_TRUE(stepper().isActive());
    }

    [[nodiscard]] common::run::ManualStepper& stepper() const { return run().stepper(); }

    template <class Widget>
    [[nodiscard]] Widget& child() const
    {
        return *window().findChild<Widget*>();
    }

    void settle() const
    {
        const auto& canvas = child<panels::timeline::Canvas>();
        ASSERT_TRUE(testing_support::waitUntil([&] {
            return run().snapshot().commands >= run().session().commandsQueued()
                && stepper().isUpToDate() && run().state()
                && run().state()->event == run().cursor().event()
                && (!canvas.isVisible() || canvas.isUpToDate());
        }));
        QCoreApplication::processEvents();
    }

    void clickButton(QWidget& parent, const QString& text)
    {
        for (auto* button : parent.findChildren<QAbstractButton*>()) {
            if (button->isVisible() && button->isEnabled() && button->text().remove(u'&') == text) {
                QTest::mouseClick(button, Qt::LeftButton, {}, {8, button->height() / 2});
                return settle();
            }
        }
        FAIL() << "no button " << text.toStdString();
    }

    /// Activates the link with this text in a visible label.
    void followLink(const QString& text)
    {
        const QRegularExpression link(QStringLiteral("href=\"([^\"]*)\"[^>]*>") + text);
        for (auto* label : window().findChildren<QLabel*>()) {
            if (const auto found = link.match(label->text());
                label->isVisible() && found.hasMatch()) {
                emit label->linkActivated(found.captured(1));
                return settle();
            }
        }
        FAIL() << text.toStdString() << " is no link in\n" << visibleText();
    }

    /// Returns the last row whose label and route match the pattern, which is the newest message.
    [[nodiscard]] panels::stepping::ChoiceRow* rowMatching(const QString& pattern) const
    {
        panels::stepping::ChoiceRow* found = nullptr;
        for (auto* row : window().findChildren<panels::stepping::ChoiceRow*>()) {
            if (row->isVisible() && row->accessibleName().contains(QRegularExpression(pattern))
                && (found == nullptr || messageOf(*row) > messageOf(*found))) {
                found = row;
            }
        }
        return found;
    }

    void hoverOver(QWidget& widget, QPointF at)
    {
        QMouseEvent move(QEvent::MouseMove, at, widget.mapToGlobal(at), Qt::NoButton, {}, {});
        QCoreApplication::sendEvent(&widget, &move);
        settle();
    }

    /// Moves the mouse onto a row, and returns the row. Returns nullptr after a failure.
    panels::stepping::ChoiceRow* hoverRow(const QString& pattern)
    {
        auto* row = rowMatching(pattern);
        if (row == nullptr) {
            [&] { FAIL() << pattern.toStdString() << " is not among\n" << listedChoices(); }();
        } else {
            hoverOver(*row, {20, 10});
        }
        return row;
    }

    /// Clicks a row, or the row's button with that text.
    void take(panels::stepping::ChoiceRow& row, const QString& button = {})
    {
        hoverOver(row, {20, 10});
        if (button.isEmpty()) {
            QTest::mouseClick(&row, Qt::LeftButton, {}, {20, 10});
            settle();
        } else {
            clickButton(row, button);
        }
    }

    void take(const QString& pattern, const QString& button = {})
    {
        if (auto* row = hoverRow(pattern)) {
            take(*row, button);
        }
    }

    /// Delivers the newest message from one node to another.
    void deliver(const char* from, const char* to)
    {
        take(QStringLiteral(", %1 → %2$").arg(QString::fromLatin1(from), QString::fromLatin1(to)));
    }

    void exchange(const char* one, const char* other)
    {
        deliver(one, other);
        deliver(other, one);
    }

    /// Presses a key where the focus is, so that shortcuts apply.
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {})
    {
        if (!window().isActiveWindow()) {
            window().activateWindow();
            ASSERT_TRUE(QTest::qWaitForWindowActive(&window()));
        }
        QTest::keyClick(window().windowHandle(), key, modifiers);
        settle();
    }

    [[nodiscard]] bool hasDeliverableMessage() const
    {
        return !stepper().state().list().deliverLines.empty();
    }

    /// Returns the texts of all visible labels.
    [[nodiscard]] std::string visibleText() const
    {
        QString text;
        for (const auto* label : window().findChildren<QLabel*>()) {
            text += label->isVisible() ? label->text() + u'\n' : QString();
        }
        return text.toStdString();
    }

    [[nodiscard]] NodeId idOf(const char* name) const
    {
        return run().trace()->about().names().find(name).value_or(NodeId());
    }

    [[nodiscard]] QPoint cardOf(const char* name) const
    {
        const auto centre = child<panels::topology::Topology>().layout().find(idOf(name))->centre();
        return QPointF(centre.x, centre.y).toPoint();
    }

    /// Takes the choice that crashes or restarts a node.
    void actOnNode(const char* name, const QString& verb)
    {
        take(QStringLiteral("^%1 %2,").arg(verb, QString::fromLatin1(name)));
    }

    /// Moves the mouse along the entry, and clicks. Qt 6.8 closes a menu at a click, without
    /// triggering the entry, unless the mouse has moved since the menu opened.
    void clickInMenu(QMenu& menu, const QString& text)
    {
        for (auto* action : menu.actions()) {
            if (action->text() == text && action->isEnabled()) {
                const auto entry = menu.actionGeometry(action);
                for (QPoint at(entry.left(), entry.center().y()); at != entry.center(); ++at.rx()) {
                    QMouseEvent move(QEvent::MouseMove, at, menu.mapToGlobal(at), Qt::NoButton, {},
                                     {});
                    QCoreApplication::sendEvent(&menu, &move);
                }
                QTest::mouseClick(&menu, Qt::LeftButton, {}, entry.center());
                return settle();
            }
        }
        menu.close();
        FAIL() << "no entry " << text.toStdString();
    }

    [[nodiscard]] std::string field(const char* node, const char* path) const
    {
        const auto* value = run().state()->node(idOf(node))->state.findPath(path);
        return value != nullptr ? describe::toText(*value, run().trace()->about().names()) : "";
    }

    [[nodiscard]] std::string listedChoices() const
    {
        std::string text;
        for (const auto& entry : stepper().entries()) {
            text += entry.label + ", " + entry.route + " " + entry.remark + "\n";
        }
        return text;
    }

private:
    [[nodiscard]] EventId messageOf(const panels::stepping::ChoiceRow& row) const
    {
        return stepper().entries().at(row.index()).choice.message;
    }
};

} // namespace lightcone::window
