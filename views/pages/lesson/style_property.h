#pragma once

#include <QVariant>
#include <QWidget>

namespace lightcone::pages::lesson {

/// Sets a property that the style sheet reads, for a widget and everything in it.
void setStyleProperty(QWidget& widget, const char* property, const QVariant& value);

} // namespace lightcone::pages::lesson
