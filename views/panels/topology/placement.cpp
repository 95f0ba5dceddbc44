#include "views/panels/topology/topology.h"

namespace lightcone::panels::topology {

QString Topology::placement() const
{
    QStringList parts;
    for (const auto& [node, share] : m_positions) {
        parts << QStringLiteral("%1:%2,%3")
                     .arg(node.value)
                     .arg(share.x, 0, 'f', 4)
                     .arg(share.y, 0, 'f', 4);
    }
    return parts.join(QLatin1Char(';'));
}

void Topology::setPlacement(const QString& text)
{
    m_positions.clear();
    for (const auto& part : text.split(QLatin1Char(';'), Qt::SkipEmptyParts)) {
        const auto halves = part.split(QLatin1Char(':'));
        const auto shares = halves.size() == 2 ? halves[1].split(QLatin1Char(',')) : QStringList();
        if (shares.size() != 2) {
            continue;
        }
        bool node = false;
        bool x = false;
        bool y = false;
        const NodeId id(halves[0].toUInt(&node));
        const render::Point share{shares[0].toDouble(&x), shares[1].toDouble(&y)};
        if (node && x && y && share.x >= 0 && share.x <= 1 && share.y >= 0 && share.y <= 1) {
            m_positions[id] = share;
        }
    }
    refresh();
}

void Topology::resetPlacement()
{
    if (!m_positions.empty()) {
        m_positions.clear();
        refresh();
        emit placementChanged();
    }
}

} // namespace lightcone::panels::topology
