#include "views/pages/start/start_option_button.h"

#include <QPainter>

#include <utility>

namespace lightcone::pages::start {

using common::theme::FontSize;
using common::theme::Space;
using render::ColorRole;
using render::Typeface;

StartOptionButton::StartOptionButton(const common::theme::Theme& theme, StartOption option,
                                     QWidget* parent)
    : QAbstractButton(parent)
    , m_theme(theme)
    , m_option(std::move(option))
{
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::PointingHandCursor);
    setAttribute(Qt::WA_Hover);
    setText(m_option.title);
    setAccessibleDescription(m_option.hint);
    setToolTip(m_option.action->toolTip());
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    connect(this, &QAbstractButton::clicked, m_option.action, &QAction::trigger);
    connect(&theme, &common::theme::Theme::changed, this, qOverload<>(&QWidget::update));
}

void StartOptionButton::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    if (underMouse() || hasFocus()) {
        painter.setPen(hasFocus() ? QPen(m_theme.colorOf(ColorRole::Calm)) : QPen(Qt::NoPen));
        painter.setBrush(m_theme.colorOf(ColorRole::Raised));
        painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -1.5), 6, 6);
    } else {
        painter.fillRect(QRect(0, height() - 1, width(), 1), m_theme.colorOf(ColorRole::Line));
    }
    const auto room = rect().adjusted(Space::tight, Space::tight, -Space::tight, -Space::tight);
    const QRect top(room.left(), room.top(), room.width(), room.height() / 2);
    const QRect below(room.left(), room.center().y() + 1, room.width(), room.height() / 2);
    const auto keys = m_option.action->shortcut().toString(QKeySequence::NativeText);
    painter.setFont(m_theme.font(Typeface::Data, FontSize::tiny));
    painter.setPen(m_theme.colorOf(ColorRole::Muted));
    painter.drawText(top, Qt::AlignRight | Qt::AlignVCenter, keys);
    painter.setFont(m_theme.font(Typeface::UiBold, FontSize::body));
    painter.setPen(m_theme.colorOf(ColorRole::Text));
    painter.drawText(top, Qt::AlignLeft | Qt::AlignVCenter, m_option.title);
    painter.setFont(m_theme.font(Typeface::Ui, FontSize::small));
    painter.setPen(m_theme.colorOf(ColorRole::Muted));
    painter.drawText(
        below, Qt::AlignLeft | Qt::AlignVCenter,
        painter.fontMetrics().elidedText(m_option.hint, Qt::ElideRight, below.width()));
}

} // namespace lightcone::pages::start
