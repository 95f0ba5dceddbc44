#include "engine/render/drawing/fitting.h"
#include "engine/render/topology/split.h"
#include "views/panels/topology/topology.h"

#include <QPainter>
#include <QToolButton>

#include <algorithm>

namespace lightcone::panels::topology {

void Topology::partitionAlong(QPointF from, QPointF to)
{
    if (const auto sides = render::splitAlong(*m_layout, {from.x(), from.y()}, {to.x(), to.y()})) {
        m_partitionButton->setChecked(false);
        act(render::partitionLine(m_run.trace()->about(), *sides));
    }
}

/// Places the button below the legend's button. In a wide, low picture a node can be there, and the
/// button then moves to the lower corner.
void Topology::positionPartitionButton()
{
    const auto above = m_legendButton->geometry();
    const auto isFree = [&](int y) {
        const QRectF place(QPoint(above.x(), y), above.size());
        const render::Rect button{place.x(), place.y(), place.width(), place.height()};
        const auto covers = [&](const auto& card) { return card.second.overlaps(button); };
        return std::ranges::none_of(m_layout->nodes, covers)
            && std::ranges::none_of(m_layout->clients, covers)
            && !m_layout->sharedClientCard.overlaps(button);
    };
    const int upper = above.y() + above.height() + 2;
    const int lower = static_cast<int>(m_area.height) - above.y() - above.height();
    m_partitionButton->move(above.x(), !isFree(upper) && isFree(lower) ? lower : upper);
    m_partitionButton->setVisible(offersFaults());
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
    using namespace render;
    const auto middle = m_area.centre();
    const auto words = fitText(*m_measure,
                               {{middle.x, middle.y + 4.5},
                                tr("Drag a line between the nodes").toStdString(),
                                ColorRole::Panel,
                                common::theme::FontSize::body,
                                Typeface::UiBold,
                                Align::Centre},
                               m_area.width - 40);
    Drawing hint{m_area.width, m_area.height, {}};
    hint.add(LineItem{{0.22 * m_area.width, 0.08 * m_area.height},
                      {0.62 * m_area.width, 0.9 * m_area.height},
                      {ColorRole::Bad, 3, Dash::Dashed, 0.6},
                      true});
    hint.add(RectItem{textBounds(*m_measure, words).grown(8), 6, {ColorRole::Text}});
    hint.add(words);
    m_painter->paint(painter, hint);
}

} // namespace lightcone::panels::topology
