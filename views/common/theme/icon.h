#pragma once

#include <QColor>
#include <QIcon>
#include <QString>

namespace lightcone::common::theme {

/// Returns an icon that renders an SVG file at any size and scale, with `colour` as its
/// `currentColor`. The icon is empty if the file cannot be read.
QIcon tintedIcon(const QString& path, const QColor& colour, const QColor& disabled);

} // namespace lightcone::common::theme
