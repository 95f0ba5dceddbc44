#include "views/window/parts/space_key_filter.h"

#include <QAbstractButton>
#include <QComboBox>
#include <QCoreApplication>
#include <QKeyEvent>

namespace lightcone::window {

SpaceKeyFilter::SpaceKeyFilter(QObject* parent)
    : QObject(parent)
{
    QCoreApplication::instance()->installEventFilter(this);
}

bool SpaceKeyFilter::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::FocusIn && watched->isWidgetType()) {
        const auto reason = static_cast<QFocusEvent*>(event)->reason();
        if (reason != Qt::ActiveWindowFocusReason && reason != Qt::PopupFocusReason) {
            m_byTab = reason == Qt::TabFocusReason || reason == Qt::BacktabFocusReason;
        }
        return false;
    }
    // Let Space press a button that was focused with Tab. Unlike a text field, a button does not
    // override the window's Space shortcut by itself.
    const bool isButton = qobject_cast<const QAbstractButton*>(watched) != nullptr
        || qobject_cast<const QComboBox*>(watched) != nullptr;
    if (event->type() == QEvent::ShortcutOverride && m_byTab && isButton
        && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Space) {
        event->accept();
        return true;
    }
    return false;
}

} // namespace lightcone::window
