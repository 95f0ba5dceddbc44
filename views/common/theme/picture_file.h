#pragma once

#include "engine/core/output_file.h"

#include <QSizeF>
#include <QString>

#include <functional>
#include <vector>

class QImage;
class QPainter;

namespace lightcone::common::theme {

/// Paints a picture in its own coordinates.
using PaintFunction = std::function<void(QPainter&)>;

/// Writes a picture as SVG, PNG (at double size) or PDF, depending on the file's extension. The
/// error lists the extensions or says why the file cannot be written.
Result<void> writePicture(const QString& path, QSizeF size, const PaintFunction& paint,
                          FileAccess = FileAccess::Ordinary);

/// Writes a PDF with one page of the given size for each picture.
Result<void> writePdf(const QString& path, QSizeF size, const std::vector<PaintFunction>& pages,
                      FileAccess = FileAccess::Ordinary);

/// Records in the image how large it is on paper: `width` pixels at 96 pixels per inch, as in an
/// SVG and a PDF. Call this after painting, because the resolution also scales fonts.
void setPhysicalWidth(QImage& image, double width);

/// Writes an image as PNG.
Result<void> writePng(const QString& path, const QImage& image, FileAccess);

/// Returns true for "svg", "png" and "pdf".
bool isPictureExtension(const QString& ending);

} // namespace lightcone::common::theme
