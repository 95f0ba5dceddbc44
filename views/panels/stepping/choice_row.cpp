#include "views/panels/stepping/choice_row.h"

#include "views/common/theme/text.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QMouseEvent>
#include <QPainter>
#include <QToolButton>
#include <QVBoxLayout>

namespace lightcone::panels::stepping {

using common::theme::Space;

ChoiceRow::ChoiceRow(const common::theme::Theme& theme, QWidget* parent)
    : QFrame(parent)
    , m_theme(theme)
    , m_head(new QWidget(this))
    , m_label(new QLabel(m_head))
    , m_warning(new QLabel(tr("violation"), m_head))
    , m_route(new QLabel(m_head))
    , m_fold(new QToolButton(m_head))
{
    m_label->setTextFormat(Qt::RichText);
    m_label->setTextInteractionFlags(Qt::NoTextInteraction);
    m_label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_warning->setProperty("kind", "bad");
    m_warning->setToolTip(tr("This step would violate an invariant"));
    m_route->setTextFormat(Qt::PlainText);
    m_route->setProperty("kind", "small");
    m_fold->setProperty("link", true);
    m_fold->setProperty("flush", true);
    m_fold->setFocusPolicy(Qt::NoFocus);
    connect(m_fold, &QToolButton::clicked, this, &ChoiceRow::foldToggled);

    auto* head = new QHBoxLayout(m_head);
    head->setContentsMargins(0, 0, 0, 0);
    head->setSpacing(Space::small);
    head->addWidget(m_label, 1);
    head->addWidget(m_warning);
    head->addWidget(m_route);
    head->addWidget(m_fold);
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(Space::small, Space::tight, Space::small, Space::tight);
    rows->setSpacing(Space::tight);
    rows->addWidget(m_head);
}

void ChoiceRow::setEntry(std::size_t index, const common::run::ChoiceEntry& entry, Look look)
{
    constexpr int maxRouteWidth = 150;
    m_index = index;
    m_isSelected = look.isSelected;
    m_text = entry.label;
    m_label->setProperty("color", m_theme.colorOf(entry.color).name());
    const auto route =
        entry.remark.isEmpty() ? entry.route : entry.route + QStringLiteral(" · ") + entry.remark;
    m_route->setText(m_route->fontMetrics().elidedText(route, Qt::ElideMiddle, maxRouteWidth));
    m_warning->setVisible(look.violates);
    m_fold->setVisible(entry.isGroup);
    m_fold->setText(look.isUnfolded ? tr("Hide") : tr("Show"));
    m_head->layout()->setContentsMargins(entry.group ? Space::medium : 0, 0, 0, 0);
    setAccessibleName(entry.label + QStringLiteral(", ") + route);
    m_head->setToolTip(plainTooltip(accessibleName()));
    setCursor(look.isSelected ? Qt::ArrowCursor : Qt::PointingHandCursor);
    elideLabel();
    update();
}

void ChoiceRow::elideLabel()
{
    layout()->activate();
    m_head->layout()->activate();
    auto font = m_label->font();
    font.setWeight(m_isSelected ? QFont::DemiBold : QFont::Normal);
    const auto shown = QFontMetrics(font).elidedText(m_text, Qt::ElideRight, m_label->width());
    m_label->setText(
        QStringLiteral("<span style=\"color:%1;font-weight:%2;white-space:pre\">%3</span>")
            .arg(m_label->property("color").toString(), QString::number(font.weight()),
                 shown.toHtmlEscaped()));
}

void ChoiceRow::resizeEvent(QResizeEvent* event)
{
    QFrame::resizeEvent(event);
    elideLabel();
}

void ChoiceRow::paintEvent(QPaintEvent* /*event*/)
{
    if (m_isSelected) {
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        painter.setBrush(m_theme.colorOf(render::ColorRole::Calm, 0.12));
        painter.drawRoundedRect(rect(), Space::small, Space::small);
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
