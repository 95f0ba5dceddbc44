#include "views/window/parts/focus_scroller.h"

#include <QCoreApplication>
#include <QFocusEvent>
#include <QScrollArea>

namespace lightcone::window {

FocusScroller::FocusScroller(QObject* parent)
    : QObject(parent)
{
    QCoreApplication::instance()->installEventFilter(this);
}

bool FocusScroller::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() != QEvent::FocusIn || !watched->isWidgetType()) {
        return false;
    }
    const auto reason = static_cast<QFocusEvent*>(event)->reason();
    if (reason != Qt::TabFocusReason && reason != Qt::BacktabFocusReason) {
        return false;
    }
    auto* focused = static_cast<QWidget*>(watched);
    for (auto* above = focused->parentWidget(); above != nullptr; above = above->parentWidget()) {
        if (auto* area = qobject_cast<QScrollArea*>(above);
            area != nullptr && area->widget() != nullptr) {
            area->ensureWidgetVisible(focused);
        }
    }
    return false;
}

} // namespace lightcone::window
