#include "engine/picture/drawing/fitting.h"
#include "views/topology/topology.h"

#include <QLineF>
#include <QPainter>
#include <QToolButton>

#include <algorithm>

namespace lightcone::topology {

namespace {

QPointF centreOfCard(const picture::Rect& card)
{
    return {card.centre().x, card.centre().y};
}

} // namespace

void Topology::partitionAlong(QPointF from, QPointF to)
{
    // Splits the nodes by the side of the line on which they are, if it passes between any two.
    const QLineF line(from, to);
    std::string left;
    std::string right;
    bool any = false;
    for (const auto& [node, rect] : m_layout->nodes) {
        const auto centre = centreOfCard(rect);
        const double side =
            line.dx() * (centre.y() - from.y()) - line.dy() * (centre.x() - from.x());
        auto& names = side < 0 ? left : right;
        names += (names.empty() ? "" : " ") + name(node);
        for (const auto& [other, otherRect] : m_layout->nodes) {
            any = any
                || line.intersects({centre, centreOfCard(otherRect)}, nullptr)
                    == QLineF::BoundedIntersection;
        }
    }
    if (any && !left.empty() && !right.empty()) {
        m_partitionButton->setChecked(false);
        act("partition {" + left + "} {" + right + "}");
    }
}

void Topology::showPartitionHint(bool shown)
{
    setCursor(shown ? Qt::CrossCursor : Qt::ArrowCursor);
    if (shown) {
        setFocus();
    }
    update();
}

void Topology::paintPartitionHint(QPainter& painter) const
{
    using namespace picture;
    const auto middle = m_area.centre();
    const auto words = fit(*m_measure,
                           {{middle.x, middle.y + 4.5},
                            tr("Drag a line between the nodes").toStdString(),
                            Ink::Panel,
                            theme::Type::body,
                            Typeface::UiBold,
                            Align::Centre},
                           m_area.width - 40);
    Drawing hint{m_area.width, m_area.height, {}};
    hint.add(LineItem{{0.22 * m_area.width, 0.08 * m_area.height},
                      {0.62 * m_area.width, 0.9 * m_area.height},
                      {Ink::Bad, 3, Dash::Dashed, 0.6},
                      true});
    hint.add(RectItem{boxOf(*m_measure, words).grown(8), 6, {Ink::Text}});
    hint.add(words);
    m_painter->paint(painter, hint);
}

} // namespace lightcone::topology
