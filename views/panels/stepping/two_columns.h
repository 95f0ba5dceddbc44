#pragma once

#include <vector>

class QWidget;

namespace lightcone::panels::stepping {

/// Moves the headings and rows of a list into two columns of a new widget, and returns the widget.
/// The second column begins with a heading, unless that would make the first or second column
/// longer by more than one line.
QWidget* arrangeInTwoColumns(const std::vector<QWidget*>& lines, QWidget* parent);

} // namespace lightcone::panels::stepping
