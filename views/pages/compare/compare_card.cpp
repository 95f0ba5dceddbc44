#include "views/pages/compare/compare_card.h"

#include <QLabel>
#include <QPainter>
#include <QVBoxLayout>

namespace lightcone::pages::compare {

using common::theme::Space;
using render::ColorRole;

CompareCard::CompareCard(const common::theme::Theme& theme, const QString& title,
                         const QString& subtitle, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_head(new QHBoxLayout)
    , m_body(new QHBoxLayout)
{
    // The height is the same with and without buttons, so that the two cards line up.
    constexpr int headHeight = 36;
    auto* name = new QLabel(title, this);
    name->setProperty("kind", "title");
    name->setMinimumSize(1, headHeight);
    auto* more = new QLabel(subtitle, this);
    more->setProperty("kind", "muted");
    more->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    for (auto* label : {name, more}) {
        label->setTextFormat(Qt::PlainText);
        m_head->addWidget(label, label == more ? 1 : 0);
    }
    m_head->setContentsMargins(Space::medium, 0, 0, 0);
    m_head->setSpacing(Space::medium);
    m_body->setSpacing(Space::small);
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(Space::small, Space::small, Space::small, Space::small);
    rows->setSpacing(Space::tight);
    rows->addLayout(m_head);
    rows->addLayout(m_body, 1);
    connect(&theme, &common::theme::Theme::changed, this, qOverload<>(&QWidget::update));
}

void CompareCard::paintEvent(QPaintEvent* /*event*/)
{
    constexpr double radius = 10;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(m_theme.colorOf(ColorRole::Line));
    painter.setBrush(m_theme.colorOf(ColorRole::Panel));
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), radius, radius);
}

} // namespace lightcone::pages::compare
