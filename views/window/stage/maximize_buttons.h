#pragma once

#include "views/panels/topology/topology.h"
#include "views/window/stage/stage.h"

namespace lightcone::window {

/// The buttons in the corners of the nodes' picture and of the board. Each button maximises its
/// picture.
class MaximizeButtons final : public QObject
{
public:
    MaximizeButtons(const common::theme::Theme& theme, Stage& stage,
                    panels::topology::Topology& topology);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void positionButtons();

    panels::topology::Topology& m_topology;
    QToolButton* m_nodes;
    QToolButton* m_board;
};

} // namespace lightcone::window
