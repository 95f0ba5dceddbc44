#include "views/panels/stepping/list_content.h"

#include "views/panels/stepping/fixed_text.h"

#include <QPainter>

#include <utility>

namespace lightcone::panels::stepping {

using common::theme::Space;

ListContent::ListContent(const common::theme::Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
{
    setMinimumWidth(1);
}

QFont ListContent::previewFont() const
{
    return m_theme.font(render::Typeface::Ui, common::theme::FontSize::body);
}

int ListContent::previewHeight() const
{
    return QFontMetrics(previewFont()).height() + Space::tight;
}

void ListContent::setHighlight(Highlight highlight)
{
    m_highlight = std::move(highlight);
    setAccessibleDescription(m_highlight.preview);
    update();
}

void ListContent::paintEvent(QPaintEvent* /*event*/)
{
    constexpr double radius = 6;
    const auto& [line, gap, indent, preview, color] = m_highlight;
    if (!line) {
        return;
    }
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(m_theme.colorOf(render::ColorRole::Calm, 0.12));
    const QRect place(line->mapTo(this, QPoint()), line->size());
    painter.drawRoundedRect(place.adjusted(0, 0, 0, gap), radius, radius);
    const QRect room(indent, place.bottom(), width() - indent - Space::tight, gap);
    const auto [text, size] = fitIntoOneLine(m_theme, preview, room.width());
    painter.setFont(m_theme.font(render::Typeface::Ui, size));
    painter.setPen(m_theme.colorOf(color));
    painter.drawText(room, Qt::AlignTop | Qt::TextSingleLine,
                     painter.fontMetrics().elidedText(text, Qt::ElideRight, room.width()));
}

} // namespace lightcone::panels::stepping
