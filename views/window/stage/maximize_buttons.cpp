#include "views/window/stage/maximize_buttons.h"

#include "views/panels/topology/board_view.h"

#include <QEvent>
#include <QToolButton>

namespace lightcone::window {

using panels::topology::Topology;

MaximizeButtons::MaximizeButtons(const common::theme::Theme& theme, Stage& stage,
                                 Topology& topology)
    : QObject(&topology)
    , m_topology(topology)
    , m_nodes(makeMaximizeButton(theme, &topology))
    , m_board(makeMaximizeButton(theme, topology.findChild<panels::topology::BoardView*>()))
{
    m_nodes->setObjectName(QStringLiteral("fillWithNodes"));
    m_board->setObjectName(QStringLiteral("fillWithBoard"));
    for (auto* button : {m_nodes, m_board}) {
        const auto part =
            button == m_nodes ? Topology::VisibleParts::Nodes : Topology::VisibleParts::Board;
        connect(button, &QToolButton::clicked, this, [this, &stage, part](bool fills) {
            m_topology.showParts(fills ? part : Topology::VisibleParts::Both);
            stage.maximizePanel(fills ? std::optional(PanelId::Cluster) : std::nullopt);
        });
        button->parentWidget()->installEventFilter(this);
    }
    connect(&stage, &Stage::arranged, this, [this, &stage] {
        if (!stage.isPanelMaximized(PanelId::Cluster)) {
            m_nodes->setChecked(false);
            m_board->setChecked(false);
            m_topology.showParts(Topology::VisibleParts::Both);
        }
    });
    positionButtons();
}

bool MaximizeButtons::eventFilter(QObject* /*watched*/, QEvent* event)
{
    switch (event->type()) {
    case QEvent::Resize:
    case QEvent::Move:
    case QEvent::ShowToParent:
    case QEvent::HideToParent:
        positionButtons();
        break;
    default:
        break;
    }
    return false;
}

void MaximizeButtons::positionButtons()
{
    constexpr int margin = common::theme::Space::small; // between a picture's edge and its card

    const auto& board = m_topology.board();
    const int right = !board.isHidden() && board.x() > margin ? board.x() : m_topology.width();
    // Hide the nodes' button if a lesson shows only the board.
    m_nodes->setVisible(board.isHidden() || board.geometry().topLeft() != QPoint(margin, margin)
                        || m_nodes->isChecked());
    m_nodes->move(right - margin - m_nodes->width() + 1, margin - 1);
    m_board->move(board.width() - m_board->width() + 1, -1); // keeps clear of the board's legend
}

} // namespace lightcone::window
