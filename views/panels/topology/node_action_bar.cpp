#include "views/panels/topology/node_action_bar.h"

#include "views/common/theme/text.h"
#include "views/common/theme/theme.h"

#include <QApplication>
#include <QMouseEvent>
#include <QPolygonF>
#include <QToolButton>

#include <algorithm>
#include <limits>
#include <span>
#include <utility>

namespace lightcone::panels::topology {

namespace {

QRectF toQRect(const render::Rect& rect)
{
    return {rect.x, rect.y, rect.width, rect.height};
}

struct BarPlacement
{
    QRectF rect;
    /// The area of the cards and other obstacles that the bar covers.
    double covered = std::numeric_limits<double>::max();
    bool coversCard = true; ///< also true if it covers a mark of the selected card
};

/// Returns the least obstructed position for the bar next to the card. The outer side is tried
/// first, because the links run between the cards. `taken` lists further areas to avoid.
BarPlacement freestRectBeside(const QRectF& card, QSizeF size, const QRectF& room,
                              const render::TopologyLayout& layout, std::vector<QRectF> taken)
{
    constexpr double gap = 3;
    const double above = card.top() - gap - size.height();
    const double below = card.bottom() + gap;
    const double middle = card.center().y() - size.height() / 2;
    std::vector<QPointF> corners{{card.right() + gap, middle},
                                 {card.left() - gap - size.width(), middle}};
    for (const double y : {below, above}) {
        for (const double x :
             {card.center().x() - size.width() / 2, card.left(), card.right() - size.width()}) {
            corners.emplace_back(x, y);
        }
    }
    std::ranges::stable_sort(corners, std::greater(), [&](QPointF corner) {
        return QLineF(QRectF(corner, size).center(), room.center()).length();
    });
    const auto marks = taken;
    QPolygonF centres;
    for (const auto& [node, rect] : layout.nodes) {
        taken.push_back(toQRect(rect));
        centres << taken.back().center();
    }
    taken.push_back(centres.boundingRect()); // Messages travel in the area between the cards.
    taken.push_back(card); // Covering the selected card counts twice.
    for (const auto& [client, rect] : layout.clients) {
        taken.push_back(toQRect(rect));
    }
    BarPlacement best;
    for (const auto corner : corners) {
        BarPlacement tried{{{std::max(0.0, std::min(corner.x(), room.width() - size.width())),
                             std::max(0.0, std::min(corner.y(), room.height() - size.height()))},
                            size},
                           0};
        for (const auto& rect : taken) {
            const auto common = tried.rect.intersected(rect);
            tried.covered += common.width() * common.height();
        }
        const auto isCovered = [&](const auto& each) {
            return tried.rect.intersects(toQRect(each.second));
        };
        tried.coversCard = std::ranges::any_of(layout.nodes, isCovered)
            || std::ranges::any_of(layout.clients, isCovered)
            || std::ranges::any_of(marks, [&](auto& mark) { return tried.rect.intersects(mark); });
        if (std::pair(tried.coversCard, tried.covered) < std::pair(best.coversCard, best.covered)) {
            best = tried;
        }
    }
    return best;
}

} // namespace

NodeActionBar::NodeActionBar(QWidget* parent)
    : QFrame(parent)
{
    installEventFilter(this);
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
        button->deleteLater(); // this call may come from a click on the button
    }
    const auto add = [this](const QString& text, const QString& tip) {
        auto* button = new QToolButton(this);
        button->setText(escapeMnemonics(text));
        button->setToolTip(plainTooltip(tip));
        // Keyboard users press Return, which opens a menu with the same actions.
        button->setFocusPolicy(Qt::NoFocus);
        button->installEventFilter(this);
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

int NodeActionBar::widthOf(std::size_t count) const
{
    int width = m_buttons.back()->sizeHint().width();
    for (const auto* button : std::span(m_buttons).first(count)) {
        width += button->sizeHint().width();
    }
    return width;
}

void NodeActionBar::arrange(std::size_t count)
{
    int x = 0;
    for (std::size_t i = 0; i < m_buttons.size(); ++i) {
        auto* button = m_buttons[i];
        const bool isShown = i < count || button == m_buttons.back();
        button->setVisible(isShown);
        if (isShown) {
            button->setGeometry(x, 0, button->sizeHint().width(), rowHeight());
            x += button->width();
        }
    }
}

void NodeActionBar::showBeside(NodeId node, const render::Drawing& drawing,
                               const render::TopologyLayout& layout,
                               const std::vector<Entry>& entries)
{
    if (m_passesDrag) {
        return; // The pressed button must keep its mouse grab during a drag.
    }
    if (std::exchange(m_entries, entries) != entries) {
        rebuildButtons();
    }
    const QRectF room(0, 0, drawing.width, drawing.height);
    const auto card = toQRect(*layout.find(node));
    std::vector<QRectF> marks; // for example, a lesson's tag above the card
    for (const auto& item : drawing.items) {
        const auto* shape = std::get_if<render::RectItem>(&item.shape);
        if (shape != nullptr && item.hitTarget.node == node
            && !toQRect(shape->rect).contains(card.center())) {
            marks.push_back(toQRect(shape->rect));
        }
    }
    // Use the longest row of buttons that covers no card. If every row covers a card, use the
    // shortest row where it covers the least.
    auto count = m_buttons.size() - 1;
    auto best = freestRectBeside(card, QSizeF(widthOf(count), rowHeight()), room, layout, marks);
    while (best.coversCard && count > 1) {
        best = freestRectBeside(card, QSizeF(widthOf(--count), rowHeight()), room, layout, marks);
    }
    arrange(count);
    setGeometry(best.rect.toRect());
    setVisible(room.intersects(card));
}

bool NodeActionBar::eventFilter(QObject* watched, QEvent* event)
{
    const auto type = event->type();
    if (type != QEvent::MouseButtonPress && type != QEvent::MouseMove
        && type != QEvent::MouseButtonRelease) {
        return false;
    }
    const auto& mouse = *static_cast<QMouseEvent*>(event);
    const auto pass = [&](QEvent::Type passed, QPointF at) {
        QMouseEvent copy(passed, parentWidget()->mapFromGlobal(at), at,
                         passed == QEvent::MouseMove ? Qt::NoButton : Qt::LeftButton,
                         mouse.buttons(), mouse.modifiers());
        QCoreApplication::sendEvent(parentWidget(), &copy);
    };
    if (type == QEvent::MouseButtonPress) {
        m_pressed = mouse.globalPosition();
        m_passesDrag = false;
    } else if (!m_passesDrag && mouse.buttons().testFlag(Qt::LeftButton)
               && (mouse.globalPosition() - m_pressed).manhattanLength()
                   > QApplication::startDragDistance()) {
        if (auto* button = qobject_cast<QToolButton*>(watched)) {
            button->setDown(false);
        }
        m_passesDrag = true;
        pass(QEvent::MouseButtonPress, m_pressed);
    }
    if (!m_passesDrag) {
        return false;
    }
    m_passesDrag = type != QEvent::MouseButtonRelease;
    pass(type, mouse.globalPosition());
    return true;
}

} // namespace lightcone::panels::topology
