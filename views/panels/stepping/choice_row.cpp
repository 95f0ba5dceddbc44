#include "views/panels/stepping/choice_row.h"

#include "engine/render/drawing/fitting.h"
#include "views/common/theme/text.h"

#include <QHBoxLayout>
#include <QMouseEvent>
#include <QPainter>
#include <QToolButton>

#include <utility>

namespace lightcone::panels::stepping {

using common::theme::FontSize;
using common::theme::Space;
using render::ColorRole;
using render::Typeface;

namespace {

constexpr int chipPadding = Space::tight + 2;

} // namespace

ChoiceRow::ChoiceRow(const common::theme::Theme& theme, std::size_t index,
                     session::ChoiceEntry entry, Style style, QWidget* parent)
    : QFrame(parent)
    , m_theme(theme)
    , m_index(index)
    , m_entry(std::move(entry))
    , m_style(style)
{
    const auto remark = m_entry.remark.empty() ? "" : " · " + m_entry.remark;
    setAccessibleName(
        q(m_entry.label + (m_entry.route.empty() ? "" : ", ") + m_entry.route + remark));
    setCursor(Qt::PointingHandCursor);
    setMouseTracking(true);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
}

int ChoiceRow::textIndent()
{
    return Space::small + Space::wide + 2;
}

void ChoiceRow::setState(bool isSelected, bool violates)
{
    if (m_isSelected != isSelected || m_violates != violates) {
        m_isSelected = isSelected;
        m_violates = violates;
        setAccessibleDescription(violates ? tr("This step would violate an invariant") : QString());
        update();
    }
}

void ChoiceRow::setButtons(const std::vector<QToolButton*>& buttons)
{
    m_buttons = new QWidget(this);
    m_buttons->hide();
    auto* row = new QHBoxLayout(m_buttons);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(2);
    for (auto* button : buttons) {
        button->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Ignored);
        row->addWidget(button);
    }
    placeButtons();
}

void ChoiceRow::showButtons(bool shown)
{
    if (m_buttons != nullptr && m_buttons->isHidden() == shown) {
        m_buttons->setVisible(shown);
        update();
    }
}

void ChoiceRow::placeButtons()
{
    if (m_buttons != nullptr) {
        const int needed = m_buttons->sizeHint().width();
        m_buttons->setGeometry(width() - needed - 2, 0, needed, height());
    }
}

QFont ChoiceRow::fontOf(Typeface face) const
{
    return m_theme.font(face, m_style.isPresented && !isChip() ? FontSize::large : FontSize::body);
}

int ChoiceRow::textRight() const
{
    return (m_buttons != nullptr && !m_buttons->isHidden() ? m_buttons->x() : width())
        - Space::tight;
}

int ChoiceRow::widthOfSentence(const common::theme::Theme& theme, const session::ChoiceEntry& entry)
{
    constexpr int buttons = 92; // Drop and •••
    const QFontMetrics metrics(theme.font(Typeface::UiBold, FontSize::large));
    return textIndent() + metrics.horizontalAdvance(q(entry.sentence))
        + (entry.choice.message ? buttons : Space::tight);
}

std::vector<ChoiceRow::TextPart> ChoiceRow::textParts() const
{
    const auto plain = fontOf(Typeface::Ui);
    const bool isSentence = m_style.isSentence && !isChip();
    std::vector<TextPart> parts;
    if (m_entry.number > 0 && isChip()) {
        parts.push_back({QString::number(m_entry.number), plain, ColorRole::Faint});
    }
    parts.push_back({q(isSentence ? m_entry.sentence : m_entry.head),
                     m_isSelected && !isChip() ? fontOf(Typeface::UiBold) : plain,
                     m_violates                   ? ColorRole::Bad
                         : m_entry.remark.empty() ? ColorRole::Text
                                                  : ColorRole::Muted});
    if (m_violates && !isChip()) {
        parts.push_back({tr("violation"), plain, ColorRole::Bad});
    }
    if (!isSentence && !m_entry.detail.empty()) {
        parts.push_back({q(m_entry.detail), plain, m_entry.color, m_entry.isSingleMessage()});
    }
    return parts;
}

QSize ChoiceRow::sizeHint() const
{
    int width = chipPadding + 2;
    for (const auto& part : textParts()) {
        width += QFontMetrics(part.font).horizontalAdvance(part.text) + chipPadding;
    }
    const int padding = m_style.isPresented ? Space::tight + 1 : Space::small + 1;
    return {width, QFontMetrics(fontOf(Typeface::Ui)).height() + padding};
}

void ChoiceRow::paintEvent(QPaintEvent* /*event*/)
{
    constexpr double radius = 6;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    if (isChip()) {
        painter.setPen(m_theme.colorOf(m_isSelected ? ColorRole::Calm : ColorRole::Line));
        painter.setBrush(m_isSelected ? QBrush(m_theme.colorOf(ColorRole::Calm, 0.12)) : QBrush());
        painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), radius, radius);
    } else if (m_entry.number > 0) {
        painter.setFont(fontOf(Typeface::Ui));
        painter.setPen(m_theme.colorOf(ColorRole::Muted));
        painter.drawText(rect().adjusted(Space::small, 0, 0, 0), Qt::AlignVCenter,
                         QString::number(m_entry.number));
    }
    auto room = rect().adjusted(isChip() ? chipPadding + 1 : textIndent(), 0, 0, 0);
    room.setRight(textRight());
    for (const auto& part : textParts()) {
        const QFontMetrics metrics(part.font);
        const auto text = metrics.horizontalAdvance(part.text) <= room.width() || !part.isLabel
            ? part.text
            : q(std::string(render::shortForm(part.text.toStdString())));
        painter.setFont(part.font);
        painter.setPen(m_theme.colorOf(part.color));
        painter.drawText(room, Qt::AlignVCenter | Qt::TextSingleLine,
                         metrics.elidedText(text, Qt::ElideRight, room.width()));
        room.setLeft(room.left() + metrics.horizontalAdvance(text)
                     + (isChip() ? chipPadding : Space::small + 2));
    }
}

void ChoiceRow::resizeEvent(QResizeEvent* /*event*/)
{
    placeButtons();
}

void ChoiceRow::mouseMoveEvent(QMouseEvent* /*event*/)
{
    emit hovered();
}

/// Also receives the second press of a double click.
void ChoiceRow::mousePressEvent(QMouseEvent* event)
{
    m_press = event->button() == Qt::LeftButton
        ? std::optional(common::run::ManualStepper::clickOf(*event))
        : std::nullopt;
}

void ChoiceRow::mouseReleaseEvent(QMouseEvent* event)
{
    if (const auto press = std::exchange(m_press, {});
        press && rect().contains(event->position().toPoint())) {
        emit clicked(*press);
    }
}

} // namespace lightcone::panels::stepping
