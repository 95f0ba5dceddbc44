#pragma once

#include "views/common/theme/theme.h"

#include <QString>

/// Pieces of the rich text of this panel. spanOf() escapes plain text; the others take HTML.
namespace lightcone::panels::causes {

inline QString spanOf(const common::theme::Theme& theme, const QString& text,
                      render::ColorRole color, double size = common::theme::FontSize::body,
                      render::Typeface face = render::Typeface::Ui)
{
    const auto font = theme.font(face, size);
    return QStringLiteral("<span style=\"color:%1;font-family:'%2';font-size:%3pt;font-weight:%4\">"
                          "%5</span>")
        .arg(theme.colorOf(color).name(), font.families().first(),
             QString::number(font.pointSizeF()), QString::number(font.weight()),
             text.toHtmlEscaped());
}

inline QString linkOf(const QString& target, const QString& html)
{
    return QStringLiteral("<a href=\"%1\" style=\"text-decoration:none\">%2</a>").arg(target, html);
}

inline QString paragraphOf(const QString& html, int marginTop = 6)
{
    return QStringLiteral("<div style=\"margin-top:%1px\">%2</div>")
        .arg(QString::number(marginTop), html);
}

/// Returns a line with one part at each edge.
inline QString twoEndsOf(const QString& left, const QString& right, int marginTop = 4)
{
    return QStringLiteral("<table width=\"100%\" cellspacing=\"0\" style=\"margin-top:%1px\"><tr>"
                          "<td>%2</td><td width=\"1\" align=\"right\" "
                          "style=\"white-space:pre;padding-left:8px\">%3</td></tr></table>")
        .arg(QString::number(marginTop), left, right);
}

} // namespace lightcone::panels::causes
