#pragma once

#include "tests/views/window/real_window.h"
#include "views/panels/strip/fault_strip.h"
#include "views/panels/timeline/canvas.h"

#include <QMenu>
#include <QTest>

#include <fmt/format.h>

namespace lightcone::window {

/// A window with a run of four seconds, and the mouse and keys of its strip.
class Strip : public RealWindow
{
protected:
    void open(const std::string& faults = "at 500ms crash n1 for 1s\nat 1s pause n2 for 1s\n",
              const std::string& protocol = "raft nodes=3")
    {
        using namespace std::chrono_literals;
        window().open(write("run.scenario",
                            "cluster " + protocol + " clients=8\nload loop=open rate=20/s\n"
                                + faults + "at 4s stop\n"));
        window().revealPanel(PanelId::Episodes); // leaves a lesson
        runFor(4s);
        window().setWindowState(Qt::WindowNoState);
        window().resize(1280, 800);
        canvas().showOverview();
        settle();
        ASSERT_GT(view().runStrip()->scale.width, 700);
    }

    [[nodiscard]] panels::strip::FaultStrip& view() const
    {
        return *window().findChild<panels::strip::FaultStrip*>();
    }
    [[nodiscard]] panels::timeline::Canvas& canvas() const
    {
        return *window().findChild<panels::timeline::Canvas*>();
    }

    /// Until all is drawn of the run, or of the draft while it is edited.
    void settle() const
    {
        const auto& editor = view().editor();
        QCoreApplication::processEvents();
        ASSERT_TRUE(testing_support::waitUntil([&] {
            return run().isFullyChecked() && view().isUpToDate()
                && (editor.isEditing() ? editor.result() && editor.result()->draft == editor.draft()
                                       : !editor.isActive() && canvas().isUpToDate());
        }));
    }

    /// With their times in milliseconds.
    [[nodiscard]] std::vector<std::string> bars() const
    {
        using namespace std::chrono_literals;
        std::vector<std::string> all;
        for (const auto& bar : view().runStrip()->bars) {
            all.push_back(
                fmt::format("{} {}-{}", bar.label, bar.from.time_since_epoch() / 1ms,
                            bar.to ? std::to_string(bar.to->time_since_epoch() / 1ms) : ""));
        }
        return all;
    }

    [[nodiscard]] QPointF onBar(std::size_t index, Duration at) const
    {
        return {view().runStrip()->scale.x(Instant(at)),
                view().runStrip()->bars.at(index).rect.centre().y};
    }
    [[nodiscard]] QPointF onAnswers(Duration at) const
    {
        return {view().runStrip()->scale.x(Instant(at)), view().height() - 10.0};
    }
    [[nodiscard]] QPointF onLane(std::size_t index, Duration at) const
    {
        const auto node = view().runStrip()->members.at(index);
        for (const auto& item : canvas().renderedTimeline()->drawing.items) {
            if (item.hitTarget.kind == render::HitTarget::Kind::Lane
                && item.hitTarget.node == node) {
                return {canvas().scale().x(Instant(at)),
                        std::get<render::RectItem>(item.shape).rect.centre().y};
            }
        }
        throw std::runtime_error("the node has no lane");
    }

    void mouse(QWidget& target, QEvent::Type type, QPointF at) const
    {
        QMouseEvent event(type, at, target.mapToGlobal(at),
                          type == QEvent::MouseMove ? Qt::NoButton : Qt::LeftButton,
                          type == QEvent::MouseButtonRelease ? Qt::NoButton : Qt::LeftButton, held);
        QApplication::sendEvent(&target, &event);
    }
    void hold(QWidget& target, QPointF from, QPointF to) const
    {
        mouse(target, QEvent::MouseButtonPress, from);
        mouse(target, QEvent::MouseMove, (from + to) / 2);
        mouse(target, QEvent::MouseMove, to);
        settle();
    }
    void release(QWidget& target) const
    {
        mouse(target, QEvent::MouseButtonRelease, {});
        settle();
    }
    void drag(QWidget& target, QPointF from, QPointF to) const
    {
        hold(target, from, to);
        release(target);
    }
    void press(std::initializer_list<QKeyCombination> keys) const
    {
        for (const auto key : keys) {
            QTest::keyClick(&view(), key.key(), key.keyboardModifiers());
        }
        settle();
    }

    [[nodiscard]] std::ptrdiff_t outlinesAt(QPointF at) const
    {
        return std::ranges::count_if(view().drawing().items, [&](const render::DrawingItem& item) {
            const auto* box = std::get_if<render::RectItem>(&item.shape);
            return box != nullptr && box->stroke.dash == render::Dash::Dashed
                && box->rect.contains({at.x(), at.y()});
        });
    }
    [[nodiscard]] bool showsHarmAt(Duration time) const
    {
        const auto at = onAnswers(time);
        return view().drawing().hitTest({at.x(), at.y()}).kind
            == render::HitTarget::Kind::Operation;
    }

    static std::vector<std::string> entriesOf(const QMenu& menu)
    {
        std::vector<std::string> entries;
        for (const auto* action : menu.actions()) {
            if (!action->isSeparator()) {
                entries.push_back(action->text().toStdString());
            }
        }
        return entries;
    }

    Qt::KeyboardModifiers held;
};

} // namespace lightcone::window
