#pragma once

#include "engine/render/topology/topology.h"

#include <QFrame>
#include <QString>

#include <vector>

class QLabel;

namespace lightcone::panels::topology {

/// What can be done to the selected node: one row of buttons below the picture of the nodes.
class NodeActionBar final : public QFrame
{
    Q_OBJECT

public:
    struct Entry
    {
        QString text;
        QString line; ///< of a scenario

        friend bool operator==(const Entry&, const Entry&) = default;
    };

    explicit NodeActionBar(QWidget* parent);

    /// What the bar needs below the picture, whose lower margin it shares.
    [[nodiscard]] int overhang() const;

    /// The node must have a card. Entries that do not fit are left to the menu.
    void showBelow(NodeId, const QString& name, const render::Drawing&,
                   const render::TopologyLayout&, const std::vector<Entry>& entries);

signals:
    void actChosen(const QString& line);
    /// at: on the screen.
    void menuRequested(QPoint at);

private:
    void rebuildButtons();
    [[nodiscard]] int rowHeight() const;
    /// Returns the width of the row.
    int arrange(int maxWidth);

    std::vector<Entry> m_entries;
    QLabel* m_name;
    std::vector<QWidget*> m_buttons;
};

} // namespace lightcone::panels::topology
