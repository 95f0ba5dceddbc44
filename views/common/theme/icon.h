#pragma once

#include <QColor>
#include <QIcon>
#include <QString>

namespace lightcone::common::theme {

/// An SVG that uses `currentColor`, rendered in the given colour at any size and scale. Empty if
/// the file cannot be read.
QIcon tintedIcon(const QString& path, const QColor& colour, const QColor& disabled);

} // namespace lightcone::common::theme
