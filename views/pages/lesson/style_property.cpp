#include "views/pages/lesson/style_property.h"

#include <QCoreApplication>
#include <QEvent>
#include <QStyle>

namespace lightcone::pages::lesson {
namespace {

void restyle(QWidget& widget)
{
    widget.style()->unpolish(&widget);
    widget.style()->polish(&widget);
    QEvent changed(QEvent::StyleChange); // makes frames recompute their padding
    QCoreApplication::sendEvent(&widget, &changed);
    widget.updateGeometry();
}

} // namespace

void setStyleProperty(QWidget& widget, const char* property, const QVariant& value)
{
    if (widget.property(property) == value) {
        return;
    }
    widget.setProperty(property, value);
    restyle(widget);
    for (auto* child : widget.findChildren<QWidget*>()) {
        restyle(*child);
    }
}

} // namespace lightcone::pages::lesson
