#pragma once

#include <QString>

class QToolButton;
class QWidget;

namespace lightcone::panels::stepping {

/// Creates a button of the list of choices. The button ignores the second click of a double click,
/// because the first click may have put another choice under the mouse.
QToolButton* makeChoiceButton(const QString& text, const QString& hint, QWidget* parent);

/// Like makeChoiceButton(), but the button looks like a link.
QToolButton* makeChoiceLink(const QString& text, const QString& hint, QWidget* parent);

} // namespace lightcone::panels::stepping
