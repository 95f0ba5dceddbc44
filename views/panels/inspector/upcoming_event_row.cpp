#include "views/panels/inspector/upcoming_event_row.h"

#include "views/common/theme/text.h"

#include <QHBoxLayout>
#include <QStyle>

namespace lightcone::panels::inspector {

using common::theme::FontSize;
using common::theme::Space;
using render::ColorRole;
using render::Typeface;

namespace {

constexpr int dotSize = 8;

QLabel* addLabel(QBoxLayout* layout, QWidget* parent)
{
    auto* label = new QLabel(parent);
    label->setTextFormat(Qt::PlainText);
    layout->addWidget(label);
    return label;
}

QToolButton* addLink(QBoxLayout* layout, QWidget* parent)
{
    auto* button = new QToolButton(parent);
    button->setProperty("link", true);
    button->setCursor(Qt::PointingHandCursor);
    layout->addWidget(button);
    return button;
}

} // namespace

UpcomingEventRow::UpcomingEventRow(const common::theme::Theme& theme, QWidget* parent)
    : QFrame(parent)
    , m_theme(theme)
{
    setProperty("kind", "happening");
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(Space::small, 3, Space::tight, 3);
    layout->setSpacing(Space::tight);
    m_dot = addLabel(layout, this);
    m_dot->setFixedSize(dotSize, dotSize);
    layout->addSpacing(2);
    m_what = addLabel(layout, this);
    m_what->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    layout->setStretchFactor(m_what, 1);
    m_when = addLabel(layout, this);
    m_when->setProperty("kind", "small");
}

void UpcomingEventRow::setContent(ColorRole color, const QString& what, const QString& when,
                                  const std::vector<RowAction>& interventions)
{
    if (m_color != color || m_dot->styleSheet().isEmpty()) {
        m_color = color;
        m_dot->setStyleSheet(QStringLiteral("background: %1; border-radius: %2px;")
                                 .arg(m_theme.colorOf(color).name())
                                 .arg(dotSize / 2));
    }
    if (m_text != what) {
        m_text = what;
        elide();
    }
    if (m_when->text() != when) {
        m_when->setText(when);
    }
    while (m_buttons.size() < interventions.size()) {
        m_buttons.push_back(addLink(static_cast<QBoxLayout*>(layout()), this));
    }
    for (std::size_t i = 0; i < m_buttons.size(); ++i) {
        auto* button = m_buttons[i];
        button->setVisible(i < interventions.size());
        if (i >= interventions.size()) {
            continue;
        }
        if (button->text() != interventions[i].text) {
            button->setText(interventions[i].text);
        }
        button->setToolTip(interventions[i].hint);
        button->setEnabled(interventions[i].possible);
        button->disconnect(this);
        connect(button, &QToolButton::clicked, this, interventions[i].callback);
    }
    setVisible(true);
}

void UpcomingEventRow::elide()
{
    const auto shown = m_what->fontMetrics().elidedText(m_text, Qt::ElideRight, m_what->width());
    m_what->setText(shown);
    m_what->setToolTip(shown == m_text ? QString() : plainTooltip(m_text));
}

void UpcomingEventRow::resizeEvent(QResizeEvent* event)
{
    QFrame::resizeEvent(event);
    layout()->activate();
    elide();
}

CheckLine::CheckLine(const common::theme::Theme& theme, QWidget* parent)
    : QFrame(parent)
    , m_theme(theme)
{
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 1, 0, 1);
    layout->setSpacing(Space::small);
    m_icon = addLabel(layout, this);
    m_name = addLabel(layout, this);
    layout->addStretch(1);
    m_where = addLink(layout, this);
    connect(m_where, &QToolButton::clicked, this, &CheckLine::clicked);
}

void CheckLine::setContent(const QString& name, const QString& text, CheckModel::State state,
                           const QString& where)
{
    using State = CheckModel::State;
    m_name->setText(name);
    m_name->setProperty("kind",
                        state == State::Violated    ? "bad"
                            : state == State::Holds ? ""
                                                    : "small");
    m_name->style()->unpolish(m_name);
    m_name->style()->polish(m_name);
    m_icon->setPixmap(CheckModel::icon(m_theme, state).pixmap(QSize(14, 14), devicePixelRatioF()));
    m_where->setText(where);
    m_where->setVisible(!where.isEmpty());
    setToolTip(plainTooltip(text));
    setVisible(true);
}

} // namespace lightcone::panels::inspector
