#pragma once

#include "engine/render/topology/topology.h"

#include <QFrame>
#include <QString>

#include <vector>

namespace lightcone::panels::topology {

/// A row of buttons beside the selected node's card, with the actions for that node. A drag that
/// begins on the bar belongs to the picture below it.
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

    /// Shows the bar for a node, which must have a card in the layout. Entries that do not fit are
    /// only in the menu.
    void showBeside(NodeId, const render::Drawing&, const render::TopologyLayout&,
                    const std::vector<Entry>& entries);

signals:
    void actChosen(const QString& line);
    /// `at` is in screen coordinates.
    void menuRequested(QPoint at);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void rebuildButtons();
    [[nodiscard]] int rowHeight() const;
    /// `count` is the number of entries that are shown before the button of the menu.
    [[nodiscard]] int widthOf(std::size_t count) const;
    void arrange(std::size_t count);

    std::vector<Entry> m_entries;
    std::vector<QWidget*> m_buttons;
    QPointF m_pressed; ///< in screen coordinates
    bool m_passesDrag = false;
};

} // namespace lightcone::panels::topology
