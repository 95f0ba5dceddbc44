#pragma once

#include "views/common/run/stepping/manual_stepper.h"
#include "views/panels/timeline/canvas/drag.h"
#include "views/panels/timeline/canvas/event_selector.h"
#include "views/panels/timeline/canvas/folding.h"
#include "views/panels/timeline/canvas/hit_tester.h"
#include "views/panels/timeline/canvas/navigator.h"

#include <QObject>
#include <QPointF>

class QKeyEvent;
class QMouseEvent;
class QNativeGestureEvent;
class QWheelEvent;
class QWidget;

namespace lightcone::panels::timeline {

/// Turns mouse, wheel, key and gesture events into commands, and sets the shape of the pointer. It
/// owns the state of a drag, and of picking an event.
class InputHandler final : public QObject
{
    Q_OBJECT

public:
    InputHandler(QWidget& widget, common::theme::Cursor& cursor, const common::run::RunView& run,
                 Viewport& viewport, const ModeSelector& mode, Folding& folding,
                 const PictureStore& pictures, const HitTester& hitTester, Navigator& navigator,
                 EventSelector& selector);

    void mousePress(const QMouseEvent& event);
    void mouseMove(const QMouseEvent& event);
    void mouseRelease(const QMouseEvent& event);
    void mouseDoubleClick(const QMouseEvent& event);
    void wheel(QWheelEvent& event);
    void leave();

    /// Returns whether the key was handled.
    bool keyPress(const QKeyEvent& event);

    /// Returns whether the gesture was handled.
    bool gesture(const QNativeGestureEvent& event);

    [[nodiscard]] DragMode drag() const { return m_drag; }
    void cancelDrag() { m_drag = DragMode::None; }

    /// The next click on an event emits picked() and selects nothing. Esc cancels.
    void startPicking();
    void cancelPicking() { m_isPicking = false; }

signals:
    void picked(lightcone::EventId event);
    void annotationOpened(lightcone::EventId event, lightcone::EventId to);
    /// The lanes were scrolled or regrouped, so a new picture is needed.
    void pictureNeeded();

private:
    void hover(QPointF at);
    void click(QPointF at);
    bool unfold(const render::HitTarget& target, QPointF at);
    void zoomInOn(const render::HitTarget& target, double x);
    [[nodiscard]] std::optional<std::size_t> choiceOf(const render::HitTarget& target) const;
    void toggleClients();
    bool selectionKey(const QKeyEvent& event);
    bool viewKey(int key);
    bool pickingKey(int key);

    QWidget& m_widget;
    common::theme::Cursor& m_cursor;
    const common::run::RunView& m_run;
    Viewport& m_viewport;
    const ModeSelector& m_mode;
    Folding& m_folding;
    const PictureStore& m_pictures;
    const HitTester& m_hitTester;
    Navigator& m_navigator;
    EventSelector& m_selector;
    DragMode m_drag = DragMode::None;
    QPointF m_pressedAt;
    QPointF m_draggedTo;
    common::run::ManualStepper::Click m_press{};
    bool m_hasClickedChoice = false; ///< true if the latest click was on a choice
    bool m_isPicking = false;
};

} // namespace lightcone::panels::timeline
