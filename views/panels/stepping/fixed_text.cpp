#include "views/panels/stepping/fixed_text.h"

#include <QTextDocument>
#include <QTextLayout>

#include <algorithm>
#include <utility>

namespace lightcone::panels::stepping {

std::pair<QString, double> fitIntoOneLine(const common::theme::Theme& theme, const QString& text,
                                          int width)
{
    using common::theme::FontSize;
    for (auto end = text.size(); end > 0;
         end = std::max(text.lastIndexOf(u", ", end - 1), text.lastIndexOf(u'，', end - 1))) {
        const auto part = end == text.size() ? text : text.left(end) + QStringLiteral(" …");
        for (const double size : {FontSize::body, FontSize::small, FontSize::tiny}) {
            const QFontMetrics metrics(theme.font(render::Typeface::Ui, size));
            if (metrics.horizontalAdvance(part) <= width) {
                return {part, size};
            }
        }
    }
    return {text, FontSize::tiny};
}

FixedText::FixedText(const common::theme::Theme& theme, QWidget* parent)
    : QLabel(parent)
    , m_theme(theme)
{
    setTextFormat(Qt::RichText);
    setAlignment(Qt::AlignTop);
    setIndent(0);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
}

void FixedText::setParagraphs(std::vector<Paragraph> paragraphs)
{
    m_paragraphs = std::move(paragraphs);
    refresh();
}

int FixedText::lineHeight(double size) const
{
    return QFontMetrics(m_theme.font(render::Typeface::Ui, size)).height() + 1;
}

int FixedText::lineCountOf(const Paragraph& paragraph) const
{
    return static_cast<int>(linesOf(paragraph, paragraph.maxLines).size());
}

QStringList FixedText::linesOf(const Paragraph& paragraph, int maxLines) const
{
    constexpr qsizetype maxLength = 600; // more than any label shows of a user's long value
    const auto text = paragraph.text.left(maxLength).simplified();
    const auto font = m_theme.font(paragraph.face, paragraph.size);
    const int room = std::max(contentsRect().width() - 2, 1);
    QTextLayout layout(text, font);
    QTextOption option;
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    layout.setTextOption(option);
    layout.beginLayout();
    QStringList lines;
    while (lines.size() < maxLines && !text.isEmpty()) {
        auto line = layout.createLine();
        if (!line.isValid()) {
            break;
        }
        line.setLineWidth(room);
        const auto rest = text.mid(line.textStart());
        lines << (lines.size() + 1 == maxLines
                      ? QFontMetrics(font).elidedText(rest, Qt::ElideRight, room)
                      : rest.left(line.textLength()).trimmed());
    }
    layout.endLayout();
    return lines;
}

void FixedText::refresh()
{
    QString html;
    QStringList whole;
    int room = contentsRect().height();
    for (const auto& paragraph : m_paragraphs) {
        whole << paragraph.text;
        const auto font = m_theme.font(paragraph.face, paragraph.size);
        const int height = lineHeight(paragraph.size);
        for (const auto& line : linesOf(paragraph, std::min(paragraph.maxLines, room / height))) {
            const auto color = m_theme.colorOf(paragraph.color).name();
            const auto content = paragraph.isLink
                ? QStringLiteral("<a href=\"link\" style=\"text-decoration:none;color:%1\">%2</a>")
                      .arg(color, line.toHtmlEscaped())
                : line.toHtmlEscaped();
            html += QStringLiteral("<div style=\"white-space:pre;line-height:%1px;"
                                   "-qt-line-height-type:fixed;color:%2;font-size:%3pt;"
                                   "font-weight:%4\">%5</div>")
                        .arg(QString::number(height), color, QString::number(font.pointSizeF()),
                             QString::number(font.weight()), content);
            room -= height;
        }
    }
    setText(html);
    const auto plain = whole.join(u'\n').trimmed();
    setAccessibleName(plain);
    setToolTip(plain.isEmpty() ? plain : Qt::convertFromPlainText(plain, Qt::WhiteSpaceNormal));
}

void FixedText::resizeEvent(QResizeEvent* /*event*/)
{
    refresh();
}

} // namespace lightcone::panels::stepping
