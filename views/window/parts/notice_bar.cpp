#include "views/window/parts/notice_bar.h"

#include <QHBoxLayout>
#include <QStyle>

namespace lightcone::window {

using common::theme::Space;
using render::ColorRole;

namespace {

constexpr int awayAfter = 12000;

QToolButton* quietButton(const common::theme::Theme& theme, const QString& icon,
                         const QString& hint, QWidget* parent)
{
    auto* button = new QToolButton(parent);
    button->setProperty("quiet", true);
    button->setFixedSize(22, 22);
    button->setIconSize(QSize(12, 12));
    button->setToolTip(hint);
    button->setAccessibleName(hint);
    const auto paint = [&theme, button, icon] {
        button->setIcon(theme.icon(icon, ColorRole::Muted));
    };
    QObject::connect(&theme, &common::theme::Theme::changed, button, paint);
    paint();
    return button;
}

} // namespace

NoticeBar::NoticeBar(const common::theme::Theme& theme, QWidget* parent)
    : QFrame(parent)
    , m_text(new QLabel(this))
    , m_cancel(new QPushButton(tr("Cancel"), this))
    , m_close(quietButton(theme, QStringLiteral("close"), tr("Dismiss"), this))
{
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(Space::medium, 2, Space::tight, 2);
    m_text->setWordWrap(true);
    m_text->setTextFormat(Qt::PlainText);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    row->addWidget(m_text, 1);
    m_cancel->setObjectName(QStringLiteral("cancelWork"));
    m_cancel->setFocusPolicy(Qt::NoFocus); // keyboard users cancel with Esc
    m_cancel->setProperty("link", true);
    m_cancel->hide();
    connect(m_cancel, &QPushButton::clicked, this, &NoticeBar::cancelRequested);
    row->addWidget(m_cancel, 0, Qt::AlignTop);
    connect(m_close, &QToolButton::clicked, this, &QWidget::hide);
    row->addWidget(m_close, 0, Qt::AlignTop);
    m_hideTimer.setSingleShot(true);
    m_hideTimer.setInterval(awayAfter);
    connect(&m_hideTimer, &QTimer::timeout, this, &QWidget::hide);
    hide();
}

void NoticeBar::showWarning(const QString& sentence)
{
    showMessage(sentence, QStringLiteral("problem"));
}

void NoticeBar::showInfo(const QString& sentence)
{
    showMessage(sentence, QStringLiteral("told"));
}

void NoticeBar::showProgress(const QString& sentence)
{
    showText(sentence, QStringLiteral("told"), true);
    m_hideTimer.stop();
}

void NoticeBar::hideProgress()
{
    if (!m_cancel->isHidden()) {
        hide();
    }
}

void NoticeBar::hideMessage(const QString& sentence)
{
    if (m_text->text() == sentence) {
        hide();
    }
}

void NoticeBar::showMessage(const QString& sentence, const QString& kind)
{
    if (!sentence.isEmpty()) {
        showText(sentence, kind, false);
        m_hideTimer.start();
    }
}

void NoticeBar::showText(const QString& sentence, const QString& kind, bool isProgress)
{
    m_cancel->setVisible(isProgress);
    m_close->setVisible(!isProgress);
    if (property("kind") != kind) {
        setProperty("kind", kind);
        style()->unpolish(this);
        style()->polish(this);
    }
    m_text->setText(sentence);
    QFrame::show();
}

} // namespace lightcone::window
