#pragma once

#include "engine/core/error.h"

#include <QSizeF>
#include <QString>

#include <functional>
#include <vector>

class QPainter;

namespace lightcone::common::theme {

/// Paints a picture in its own coordinates.
using Paint = std::function<void(QPainter&)>;

/// Writes a picture as SVG, PNG (at double size) or PDF, depending on the file's extension. The
/// error lists the extensions or says why the file cannot be written.
Result<void> writePicture(const QString& path, QSizeF size, const Paint& paint);

/// Writes a PDF with a page of that size for each picture.
Result<void> writePdf(const QString& path, QSizeF size, const std::vector<Paint>& pages);

/// "svg", "png", "pdf".
bool isPictureEnding(const QString& ending);

} // namespace lightcone::common::theme
