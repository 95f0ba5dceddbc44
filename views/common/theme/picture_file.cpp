#include "views/common/theme/picture_file.h"

#include "engine/render/drawing/svg.h"

#include <QBuffer>
#include <QFileInfo>
#include <QImage>
#include <QPageSize>
#include <QPainter>
#include <QPdfWriter>
#include <QSvgGenerator>

namespace lightcone::common::theme {
namespace {

constexpr double sharpness = 2;
constexpr double dotsPerInch = 96;
constexpr double pointsPerInch = 72;

Error cannotDraw(const QString& path)
{
    return Error{"the picture cannot be drawn at this size", path.toStdString()};
}

Result<void> write(const QString& path, const QByteArray& bytes, FileAccess access)
{
    return writeFile(path.toStdString(), {bytes.data(), static_cast<std::size_t>(bytes.size())},
                     access);
}

QImage imageOf(QSizeF size, const PaintFunction& paint)
{
    QImage image((size * sharpness).toSize(), QImage::Format_ARGB32_Premultiplied);
    image.setDevicePixelRatio(sharpness);
    image.fill(Qt::transparent);
    QPainter painter(&image);
    paint(painter);
    painter.end();
    setPhysicalWidth(image, size.width());
    return image;
}

Result<void> writeSvg(const QString& path, QSizeF size, const PaintFunction& paint,
                      FileAccess access)
{
    QBuffer picture;
    QSvgGenerator generator;
    generator.setOutputDevice(&picture);
    generator.setSize(size.toSize());
    generator.setViewBox(QRectF(QPointF(), size));
    generator.setResolution(static_cast<int>(dotsPerInch));
    generator.setTitle(QStringLiteral("Lightcone"));
    QPainter painter(&generator);
    paint(painter);
    if (!painter.end()) {
        return cannotDraw(path);
    }
    // Disable ligatures. SVG viewers choose the glyphs themselves, and would merge "==" into one.
    auto text = picture.data();
    text.replace(text.indexOf("<svg "), 5, "<svg style=\"font-variant-ligatures:none\" ");
    // Qt names only the font that it has used, which a reader may not have.
    for (const auto& [name, face] : {std::pair("Inter", render::Typeface::Ui),
                                     std::pair("JetBrains Mono", render::Typeface::Data)}) {
        const auto attribute = [](QByteArrayView value) -> QByteArray {
            return "font-family=\"" + value.toByteArray() + '"';
        };
        text.replace(attribute(name), attribute(render::svgFontFamiliesOf(face)));
    }
    return write(path, text, access);
}

} // namespace

Result<void> writePdf(const QString& path, QSizeF size, const std::vector<PaintFunction>& pages,
                      FileAccess access)
{
    QBuffer picture;
    picture.open(QIODevice::WriteOnly);
    QPdfWriter writer(&picture);
    writer.setPageSize(
        QPageSize(size * pointsPerInch / dotsPerInch, QPageSize::Point, {}, QPageSize::ExactMatch));
    writer.setPageMargins({});
    writer.setResolution(static_cast<int>(dotsPerInch));
    QPainter painter(&writer);
    for (const auto& paint : pages) {
        if (&paint != &pages.front() && !writer.newPage()) {
            return cannotDraw(path);
        }
        paint(painter);
    }
    return painter.end() ? write(path, picture.data(), access) : cannotDraw(path);
}

void setPhysicalWidth(QImage& image, double width)
{
    constexpr double metresPerInch = 0.0254;
    const int dotsPerMetre =
        qRound(image.width() / std::max(width, 1.0) * dotsPerInch / metresPerInch);
    image.setDotsPerMeterX(dotsPerMetre);
    image.setDotsPerMeterY(dotsPerMetre);
}

Result<void> writePng(const QString& path, const QImage& image, FileAccess access)
{
    QBuffer picture;
    return image.save(&picture, "PNG") ? write(path, picture.data(), access) : cannotDraw(path);
}

bool isPictureExtension(const QString& ending)
{
    return ending == QStringLiteral("svg") || ending == QStringLiteral("png")
        || ending == QStringLiteral("pdf");
}

Result<void> writePicture(const QString& path, QSizeF size, const PaintFunction& paint,
                          FileAccess access)
{
    const auto ending = QFileInfo(path).suffix().toLower();
    if (ending == QStringLiteral("png")) {
        return writePng(path, imageOf(size, paint), access);
    }
    if (ending == QStringLiteral("pdf")) {
        return writePdf(path, size, {paint}, access);
    }
    if (ending == QStringLiteral("svg")) {
        return writeSvg(path, size, paint, access);
    }
    return fail(path.toStdString()
                + " cannot be written as a picture: its name must end in .png, .pdf or .svg.");
}

} // namespace lightcone::common::theme
