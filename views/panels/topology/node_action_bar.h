#pragma once

#include "engine/render/topology/topology.h"

#include <QFrame>
#include <QString>

#include <vector>

class QLabel;

namespace lightcone::panels::topology {

/// A row of buttons below the picture of the nodes, with the actions for the selected node.
class NodeActionBar final : public QFrame
{
    Q_OBJECT

public:
    struct Entry
    {
        QString text;
        QString line; ///< the scenario line that the button executes

        friend bool operator==(const Entry&, const Entry&) = default;
    };

    explicit NodeActionBar(QWidget* parent);

    /// Returns the height that the bar needs below the picture, in addition to the picture's lower
    /// margin.
    [[nodiscard]] int overhang() const;

    /// Shows the bar for a node, which must have a card in the layout. Entries that do not fit are
    /// only in the menu.
    void showBelow(NodeId, const QString& name, const render::Drawing&,
                   const render::TopologyLayout&, const std::vector<Entry>& entries);

signals:
    void actChosen(const QString& line);
    /// `at` is in screen coordinates.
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
