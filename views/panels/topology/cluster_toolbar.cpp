#include "views/panels/topology/cluster_toolbar.h"

#include "views/common/theme/text.h"

#include <QEvent>
#include <QMenu>
#include <QPainter>
#include <QShortcut>
#include <QToolButton>

#include <algorithm>
#include <array>

namespace lightcone::panels::topology {

namespace {

constexpr std::array faultTools{FaultTool::Crash, FaultTool::Cut, FaultTool::Partition,
                                FaultTool::Slow};

} // namespace

ClusterToolbar::ClusterToolbar(const common::theme::Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_escape(new QShortcut(Qt::Key_Escape, this))
{
    setAccessibleName(tr("Tools"));
    setCursor(Qt::ArrowCursor);
    setAttribute(Qt::WA_NoMousePropagation);
    for (const auto& text : {tr("Crash"), tr("Cut"), tr("Partition"), tr("Slow")}) {
        const auto tool = faultTools.at(m_buttons.size());
        auto* button = m_buttons.emplace_back(makeButton(text));
        button->setCheckable(true);
        button->setToolTip(tooltipOf(tool));
        connect(button, &QToolButton::clicked, this,
                [this, tool](bool isOn) { setTool(isOn ? tool : FaultTool::None); });
    }
    m_more = makeButton(QStringLiteral("•••"));
    m_more->setObjectName(QStringLiteral("clusterMenu"));
    m_more->setToolTip(tr("Actions for the selected node, and the legend"));
    m_more->setAccessibleName(m_more->toolTip());
    connect(m_more, &QToolButton::clicked, this,
            [this] { emit menuRequested(m_more->mapToGlobal(m_more->rect().bottomLeft())); });
    // A shortcut, so that Esc releases the tool wherever the focus is.
    m_escape->setEnabled(false);
    connect(m_escape, &QShortcut::activated, this, [this] { setTool(FaultTool::None); });
    connect(&theme, &common::theme::Theme::changed, this, qOverload<>(&QWidget::update));
}

QToolButton* ClusterToolbar::makeButton(const QString& text)
{
    auto* button = new QToolButton(this);
    button->setText(text);
    button->setProperty("control", true);
    button->setToolButtonStyle(Qt::ToolButtonTextOnly);
    button->setFocusPolicy(Qt::TabFocus);
    return button;
}

QString ClusterToolbar::tooltipOf(FaultTool tool)
{
    return tool == FaultTool::Crash ? tr("Crashes the node that you click next")
        : tool == FaultTool::Cut    ? tr("Cuts the link that you click next")
        : tool == FaultTool::Partition
        ? tr("Splits the network along a line that you drag")
        : tr("Slows the link that you click next, or all links of a node");
}

QToolButton& ClusterToolbar::buttonOf(FaultTool tool) const
{
    return *m_buttons.at(static_cast<std::size_t>(tool) - 1);
}

void ClusterToolbar::setTool(FaultTool tool)
{
    tool = m_whyDisabled.isEmpty() ? tool : FaultTool::None;
    for (const auto each : faultTools) {
        buttonOf(each).setChecked(each == tool);
    }
    m_escape->setEnabled(tool != FaultTool::None);
    if (std::exchange(m_tool, tool) != tool) {
        emit toolChanged();
    }
}

void ClusterToolbar::setWhyDisabled(const QString& reason)
{
    if (std::exchange(m_whyDisabled, reason) == reason) {
        return;
    }
    for (const auto tool : faultTools) {
        buttonOf(tool).setEnabled(reason.isEmpty());
        buttonOf(tool).setToolTip(reason.isEmpty() ? tooltipOf(tool) : plainTooltip(reason));
    }
    setTool(m_tool);
}

void ClusterToolbar::setRepairAction(QAction* action)
{
    auto* button = m_buttons.emplace_back(makeButton({}));
    // Qt would keep the "(R)" that a Chinese menu text has for its mnemonic.
    action->setIconText(tr("Repair all"));
    button->setDefaultAction(action);
    connect(action, &QAction::triggered, this, [this] { setTool(FaultTool::None); });
    setTabOrder(&buttonOf(FaultTool::Slow), button);
    arrange();
}

void ClusterToolbar::setTrailingWidget(QWidget* widget)
{
    m_trailing = widget;
    widget->setParent(this);
    arrange();
}

void ClusterToolbar::addHiddenButtonsTo(QMenu& menu) const
{
    for (auto* button : m_buttons) {
        if (button->isHidden()) {
            menu.addAction(button->text(), button, &QToolButton::click)
                ->setEnabled(button->isEnabled());
        }
    }
    menu.addSeparator();
}

/// Places the buttons from the left. A narrow toolbar first reduces their padding, and then leaves
/// out tools from the right.
void ClusterToolbar::arrange()
{
    constexpr int margin = 6;
    constexpr int gap = 4;
    constexpr int moreWidth = 34;
    constexpr int minPadding = 12;
    constexpr int maxPadding = 26;
    constexpr int top = 3;
    const int height = this->height() - top - 1;
    int room = width() - 2 * margin - moreWidth;
    const auto textWidthOf = [](const QToolButton* button) {
        return button->fontMetrics().horizontalAdvance(button->text());
    };
    if (m_trailing != nullptr) {
        const int needed = m_trailing->sizeHint()
                               .expandedTo(m_trailing->minimumSize())
                               .boundedTo(m_trailing->maximumSize())
                               .width();
        // The first and the last button matter more than the trailing widget.
        const int essential =
            textWidthOf(m_buttons.front()) + textWidthOf(m_buttons.back()) + 2 * (gap + minPadding);
        const bool fits = room - needed - gap >= essential;
        m_trailing->setGeometry(width() - margin - needed, top, needed, height);
        m_trailing->setVisible(fits);
        room -= fits ? needed + gap : 0;
    }
    auto shown = m_buttons;
    for (const auto* button : shown) {
        room -= textWidthOf(button) + gap + minPadding;
    }
    for (auto i = std::ssize(faultTools) - 1; i >= 0 && room < 0; --i) {
        room += textWidthOf(shown[static_cast<std::size_t>(i)]) + gap + minPadding;
        shown.erase(shown.begin() + i);
    }
    const int padding = std::clamp(minPadding + room / std::max(1, static_cast<int>(shown.size())),
                                   minPadding, maxPadding);
    int x = margin;
    for (auto* button : m_buttons) {
        const bool isShown = std::ranges::contains(shown, button);
        button->setVisible(isShown);
        if (isShown) {
            button->setGeometry(x, top, textWidthOf(button) + padding, height);
            x += button->width() + gap;
        }
    }
    m_more->setGeometry(x, top, moreWidth, height);
}

bool ClusterToolbar::event(QEvent* event)
{
    const auto type = event->type();
    if (type == QEvent::Resize || type == QEvent::Show || type == QEvent::LayoutRequest) {
        arrange();
    }
    return QWidget::event(event);
}

void ClusterToolbar::paintEvent(QPaintEvent* /*event*/)
{
    // A zoomed picture passes below the toolbar.
    QPainter(this).fillRect(rect(), m_theme.colorOf(render::ColorRole::Panel));
}

} // namespace lightcone::panels::topology
