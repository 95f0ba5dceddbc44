#pragma once

#include "tests/views/window/real_window.h"
#include "views/common/run/stepping/manual_stepper.h"
#include "views/panels/stepping/choice_row.h"
#include "views/panels/stepping/stepping_view.h"
#include "views/panels/timeline/timeline.h"
#include "views/panels/topology/node_action_bar.h"
#include "views/panels/topology/topology.h"

#include <QMenu>
#include <QMouseEvent>
#include <QRegularExpression>
#include <QTest>
#include <QToolButton>

namespace lightcone::window {

/// The whole window in manual stepping. All helpers use only the mouse.
class SteppingWindow : public RealWindow
{
protected:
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
        ASSERT_TRUE(testing_support::waitUntil([this] {
            return run().snapshot().commands >= run().session().commandsQueued()
                && stepper().isUpToDate() && run().state()
                && run().state()->event == run().cursor().event()
                && child<panels::timeline::Canvas>().isUpToDate();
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

    void selectRow(const QString& pattern)
    {
        auto* row = rowMatching(pattern);
        ASSERT_NE(row, nullptr) << pattern.toStdString() << " is not among\n" << listedChoices();
        QTest::mouseClick(row, Qt::LeftButton, {}, {20, 10});
        settle();
    }

    /// Selects a row, and clicks one of its buttons.
    void take(const QString& pattern, const QString& button = QStringLiteral("Deliver"))
    {
        selectRow(pattern);
        if (!HasFatalFailure()) {
            clickButton(*rowMatching(pattern), button);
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

    [[nodiscard]] NodeId idOf(const char* name) const
    {
        return run().trace()->about().names().find(name).value_or(NodeId());
    }

    [[nodiscard]] QPoint cardOf(const char* name) const
    {
        const auto centre = child<panels::topology::Topology>().layout().find(idOf(name))->centre();
        return QPointF(centre.x, centre.y).toPoint();
    }

    /// Clicks a node's card, and a button of its bar.
    void actOnNode(const char* name, const QString& button)
    {
        QTest::mouseClick(&child<panels::topology::Topology>(), Qt::LeftButton, {}, cardOf(name));
        settle();
        clickButton(child<panels::topology::NodeActionBar>(), button);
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
            text += (entry.label + ", " + entry.route + " " + entry.remark).toStdString() + "\n";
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
