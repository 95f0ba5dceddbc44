#include "views/panels/topology/node_action_bar.h"

#include "views/common/theme/text.h"
#include "views/common/theme/theme.h"

#include <QLabel>
#include <QToolButton>

#include <algorithm>
#include <span>
#include <utility>

namespace lightcone::panels::topology {

using common::theme::Space;

NodeActionBar::NodeActionBar(QWidget* parent)
    : QFrame(parent)
    , m_name(new QLabel(this))
{
    m_name->setTextFormat(Qt::PlainText);
    setObjectName(QStringLiteral("nodeBar"));
    setAccessibleName(tr("Actions for the selected node"));
    setCursor(Qt::ArrowCursor);
    setAttribute(Qt::WA_NoMousePropagation);
    hide();
}

void NodeActionBar::rebuildButtons()
{
    for (auto* button : std::exchange(m_buttons, {})) {
        button->hide();
        button->deleteLater(); // its own click may have led here
    }
    const auto add = [this](const QString& text, const QString& tip) {
        auto* button = new QToolButton(this);
        button->setText(escapeMnemonics(text));
        button->setToolTip(plainTooltip(tip));
        button->setFocusPolicy(Qt::NoFocus); // Return opens the menu, which has the same
        m_buttons.push_back(button);
        button->show();
        return button;
    };
    constexpr std::size_t maximum = 5;
    for (const auto& entry : std::span(m_entries).first(std::min(m_entries.size(), maximum))) {
        connect(add(entry.text, entry.line), &QToolButton::clicked, this,
                [this, line = entry.line] { emit actChosen(line); });
    }
    auto* more = add(QStringLiteral("•••"), tr("All actions for this node"));
    more->setAccessibleName(more->toolTip());
    connect(more, &QToolButton::clicked, this,
            [this, more] { emit menuRequested(more->mapToGlobal(more->rect().bottomLeft())); });
}

int NodeActionBar::rowHeight() const
{
    return fontMetrics().height() + 6;
}

int NodeActionBar::overhang() const
{
    constexpr int freeMargin = 14;
    return rowHeight() - freeMargin;
}

int NodeActionBar::arrange(int maxWidth)
{
    int x = Space::tight;
    const auto place = [&](QWidget& widget) {
        widget.setGeometry(x, 0, widget.sizeHint().width(), rowHeight());
        x += widget.width();
    };
    place(*m_name);
    auto* more = m_buttons.back();
    for (auto* button : m_buttons) {
        const bool fits =
            button == more || x + button->sizeHint().width() + more->sizeHint().width() <= maxWidth;
        button->setVisible(fits);
        if (fits) {
            place(*button);
        }
    }
    return x;
}

void NodeActionBar::showBelow(NodeId node, const QString& name, const render::Drawing& drawing,
                              const render::TopologyLayout& layout,
                              const std::vector<Entry>& entries)
{
    if (std::exchange(m_entries, entries) != entries) {
        m_name->setText(fontMetrics().elidedText(name, Qt::ElideMiddle, 110));
        rebuildButtons();
    }
    const double wide = arrange(static_cast<int>(drawing.width) - 2 * Space::small);
    const double high = rowHeight();
    const render::Rect room{0, 0, drawing.width, drawing.height};
    render::Rect bar{(room.width - wide) / 2, room.height + overhang() - high, wide, high};
    // Zoomed or dragged cards can reach into the margin. If no row is free, the menu remains.
    const auto isCovered = [&bar](const auto& each) { return bar.overlaps(each.second); };
    while (bar.y >= 0 && std::ranges::any_of(layout.nodes, isCovered)) {
        bar.y -= 1;
    }
    setGeometry(QRectF(bar.x, bar.y, bar.width, bar.height).toRect());
    setVisible(bar.y >= 0 && room.overlaps(*layout.find(node)));
}

} // namespace lightcone::panels::topology
