#include "views/common/theme/palette.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <cmath>

namespace lightcone::common::theme {
namespace {

using render::ColorRole;

double luminance(const QColor& colour)
{
    const auto linear = [](double part) {
        return part <= 0.04045 ? part / 12.92 : std::pow((part + 0.055) / 1.055, 2.4);
    };
    return 0.2126 * linear(colour.redF()) + 0.7152 * linear(colour.greenF())
        + 0.0722 * linear(colour.blueF());
}

} // namespace

QString Palette::tokenOf(ColorRole color)
{
    static constexpr std::array names{"ground", "panel", "raised",   "line",   "text",
                                      "muted",  "faint", "selected", "cursor", "calm",
                                      "good",   "bad",   "strong",   "busy"};
    const auto index = static_cast<std::size_t>(color);
    return index < names.size() ? QString::fromLatin1(names[index]) : QString();
}

Result<Palette> Palette::read(const QByteArray& json, ColorScheme shade)
{
    QJsonParseError error;
    const auto document = QJsonDocument::fromJson(json, &error);
    if (document.isNull()) {
        return fail("The theme's tokens are not valid JSON: " + error.errorString().toStdString()
                    + ".");
    }
    const QString name =
        shade == ColorScheme::Dark ? QStringLiteral("dark") : QStringLiteral("light");
    const auto colours = document.object().value(name).toObject();
    Palette palette;
    for (std::size_t i = 0; i <= static_cast<std::size_t>(ColorRole::Busy); ++i) {
        const auto token = tokenOf(static_cast<ColorRole>(i));
        const QColor colour(colours.value(token).toString());
        if (!colour.isValid()) {
            return fail("The theme's token " + (name + "." + token).toStdString()
                        + " is not a colour such as \"#5AA9FF\".");
        }
        palette.m_colors[i] = colour;
    }
    const auto owners = colours.value(QStringLiteral("owners")).toArray();
    for (std::size_t i = 0; i < render::ownerColorCount; ++i) {
        const QColor colour(owners.at(static_cast<qsizetype>(i)).toString());
        if (!colour.isValid()) {
            return fail("The theme's token " + name.toStdString() + ".owners[" + std::to_string(i)
                        + "] is not a colour such as \"#5AA9FF\".");
        }
        palette.m_colors[static_cast<std::size_t>(ColorRole::Owner0) + i] = colour;
    }
    return palette;
}

QColor Palette::colorOf(ColorRole color) const
{
    return m_colors[static_cast<std::size_t>(color)];
}

QColor mix(const QColor& under, const QColor& over, double share)
{
    const auto part = [share](double a, double b) { return a + (b - a) * share; };
    return QColor::fromRgbF(static_cast<float>(part(under.redF(), over.redF())),
                            static_cast<float>(part(under.greenF(), over.greenF())),
                            static_cast<float>(part(under.blueF(), over.blueF())));
}

double contrast(const QColor& one, const QColor& other)
{
    const double a = luminance(one);
    const double b = luminance(other);
    return (std::max(a, b) + 0.05) / (std::min(a, b) + 0.05);
}

} // namespace lightcone::common::theme
