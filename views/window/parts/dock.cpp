#include "views/window/parts/dock.h"

#include <QHBoxLayout>
#include <QMainWindow>
#include <QTabBar>
#include <QTimer>

namespace lightcone::window {

using picture::Ink;
using picture::Typeface;
using theme::Space;
using theme::Type;

Dock::Dock(const theme::Theme& theme, const QString& id, const QString& title, QWidget* content,
           QWidget* parent)
    : QDockWidget(title, parent)
    , m_theme(theme)
    , m_none(new QWidget(this))
{
    m_title = makeTitle();
    setObjectName(id);
    setWidget(content);
    setFeatures(DockWidgetClosable);
    m_none->setFixedHeight(1);
    setTitleBarWidget(m_title);
    paintTitle();
    const auto later = [this] { QTimer::singleShot(0, this, &Dock::settle); };
    connect(this, &QDockWidget::dockLocationChanged, this, later);
    connect(this, &QDockWidget::visibilityChanged, this, later);
    connect(&theme, &theme::Theme::changed, this, &Dock::paintTitle);
}

QWidget* Dock::makeTitle()
{
    auto* bar = new QWidget(this);
    auto* layout = new QHBoxLayout(bar);
    layout->setContentsMargins(Space::wide, Space::small, Space::small, 2);
    layout->setSpacing(0);
    m_label = new QLabel(windowTitle().toUpper(), bar);
    m_label->setProperty("kind", "section");
    layout->addWidget(m_label, 1);
    m_close = new QToolButton(bar);
    m_close->setProperty("quiet", true);
    m_close->setFixedSize(18, 18);
    m_close->setIconSize(QSize(10, 10));
    m_close->setToolTip(tr("Close"));
    m_close->setAccessibleName(m_close->toolTip());
    m_close->setFocusPolicy(Qt::NoFocus);
    connect(m_close, &QToolButton::clicked, this, &QWidget::close);
    layout->addWidget(m_close);
    return bar;
}

void Dock::paintTitle()
{
    auto font = m_theme.font(Typeface::Ui, Type::tiny);
    font.setLetterSpacing(QFont::AbsoluteSpacing, 0.4);
    m_label->setFont(font);
    m_close->setIcon(m_theme.icon(QStringLiteral("close"), Ink::Faint));
}

void Dock::setHead(QWidget* head)
{
    m_head = head;
    settle();
}

void Dock::setBare(bool bare)
{
    m_bare = bare;
    settle();
}

void Dock::dressTabs(const QWidget& window)
{
    for (auto* bar : window.findChildren<QTabBar*>(QString(), Qt::FindDirectChildrenOnly)) {
        if (bar->drawBase() || bar->elideMode() != Qt::ElideNone) {
            bar->setExpanding(false);
            bar->setDrawBase(false);
            bar->setUsesScrollButtons(true);
            bar->setElideMode(Qt::ElideNone);
        }
    }
}

void Dock::settle()
{
    const auto* window = qobject_cast<QMainWindow*>(parentWidget());
    bool tabbed = false;
    if (window != nullptr) {
        for (const auto* other : window->tabifiedDockWidgets(this)) {
            tabbed = tabbed || !other->isHidden();
        }
        dressTabs(*window);
    }
    QWidget* wanted = tabbed || m_bare ? m_none : m_head != nullptr ? m_head : m_title;
    if (titleBarWidget() == wanted) {
        return;
    }
    if (auto* old = titleBarWidget()) {
        old->hide();
    }
    setTitleBarWidget(wanted);
    wanted->show();
}

} // namespace lightcone::window
