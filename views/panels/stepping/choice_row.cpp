#include "views/panels/stepping/choice_row.h"

#include "views/common/theme/text.h"

#include <QMouseEvent>
#include <QPainter>

namespace lightcone::panels::stepping {

using common::theme::FontSize;
using common::theme::Space;
using render::ColorRole;
using render::Typeface;

ChoiceRow::ChoiceRow(const common::theme::Theme& theme, std::size_t index,
                     session::ChoiceEntry entry, bool isChip, QWidget* parent)
    : QFrame(parent)
    , m_theme(theme)
    , m_index(index)
    , m_entry(std::move(entry))
    , m_isChip(isChip)
{
    const auto remark = m_entry.remark.empty() ? "" : " · " + m_entry.remark;
    setAccessibleName(
        q(m_entry.label + (m_entry.route.empty() ? "" : ", ") + m_entry.route + remark));
    setToolTip(plainTooltip(accessibleName()));
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
}

void ChoiceRow::setState(bool isSelected, bool violates)
{
    m_isSelected = isSelected;
    m_violates = violates;
    setAccessibleDescription(violates ? tr("This step would violate an invariant") : QString());
    update();
}

std::vector<ChoiceRow::TextPart> ChoiceRow::textParts() const
{
    const auto plain = m_theme.font(Typeface::Ui, FontSize::body);
    std::vector<TextPart> parts;
    if (m_entry.number > 0 || !m_isChip) {
        parts.push_back({m_entry.number > 0 ? QString::number(m_entry.number) : QStringLiteral("·"),
                         m_theme.font(Typeface::Data, FontSize::small), ColorRole::Faint});
    }
    parts.push_back(
        {q(m_entry.head),
         m_isSelected && !m_isChip ? m_theme.font(Typeface::UiBold, FontSize::body) : plain,
         m_violates                   ? ColorRole::Bad
             : m_entry.remark.empty() ? ColorRole::Text
                                      : ColorRole::Muted});
    if (m_violates && !m_isChip) {
        parts.push_back({tr("violation"), plain, ColorRole::Bad});
    }
    if (!m_entry.detail.empty()) {
        parts.push_back({q(m_entry.detail), plain, m_entry.color});
    }
    return parts;
}

QSize ChoiceRow::sizeHint() const
{
    int width = Space::small + 2;
    for (const auto& part : textParts()) {
        width += QFontMetrics(part.font).horizontalAdvance(part.text) + Space::tight + 2;
    }
    return {width,
            QFontMetrics(m_theme.font(Typeface::Ui, FontSize::body)).height() + Space::small};
}

void ChoiceRow::paintEvent(QPaintEvent* /*event*/)
{
    constexpr double radius = 6;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(m_isChip
                       ? QPen(m_theme.colorOf(m_isSelected ? ColorRole::Calm : ColorRole::Line))
                       : QPen(Qt::NoPen));
    painter.setBrush(m_isSelected ? QBrush(m_theme.colorOf(ColorRole::Calm, 0.12)) : QBrush());
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), radius, radius);

    auto room = rect().adjusted(m_isChip ? Space::tight + 2 : Space::small, 0, -Space::tight, 0);
    for (const auto& part : textParts()) {
        const QFontMetrics metrics(part.font);
        painter.setFont(part.font);
        painter.setPen(m_theme.colorOf(part.color));
        painter.drawText(room, Qt::AlignVCenter | Qt::TextSingleLine,
                         metrics.elidedText(part.text, Qt::ElideRight, room.width()));
        room.setLeft(room.left() + metrics.horizontalAdvance(part.text)
                     + (m_isChip ? Space::tight + 1 : Space::small + 2));
    }
}

void ChoiceRow::mousePressEvent(QMouseEvent* /*event*/)
{
    emit clicked();
}

void ChoiceRow::mouseDoubleClickEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton) {
        emit doubleClicked();
    }
}

} // namespace lightcone::panels::stepping
