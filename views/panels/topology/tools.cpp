// The toolbar's tools, and what a click or a drag does with each.

#include "engine/render/topology/split.h"
#include "views/common/run/event_formatter.h"
#include "views/common/run/stepping/manual_stepper.h"
#include "views/common/theme/text.h"
#include "views/panels/topology/topology.h"

#include <QToolTip>

#include <algorithm>

namespace lightcone::panels::topology {

using render::HitTarget;

void Topology::makeToolbar()
{
    m_toolbar = new ClusterToolbar(m_theme, this);
    m_toolbar->hide();
    connect(m_toolbar, &ClusterToolbar::menuRequested, this,
            [this](QPoint at) { openMenu(selectionMenu(), at); });
    connect(m_toolbar, &ClusterToolbar::toolChanged, this, [this] {
        m_firstEnd = {};
        m_drag = DragMode::None;
        setCursor(tool() == FaultTool::None ? Qt::ArrowCursor : Qt::CrossCursor);
        if (tool() != FaultTool::None) {
            setFocus();
        }
        refresh();
        update();
    });
    connect(&m_run, &common::run::RunView::changed, this, [this] {
        // A user who may not heal links may not inject any other fault either.
        const auto refused =
            m_hasToolbar && m_run.trace() ? m_run.session().whyNot("heal") : std::nullopt;
        m_toolbar->setWhyDisabled(
            refused ? common::run::EventFormatter::protocolText(m_run.trace()->about(), *refused)
                    : QString());
    });
}

void Topology::enableToolbar()
{
    m_hasToolbar = true;
    refresh();
}

void Topology::addToToolbar(QWidget* widget)
{
    m_toolbar->setTrailingWidget(widget);
}

/// A puzzle allows only its own choices, and a stepped presentation lists crashes as choices.
bool Topology::showsToolbar() const
{
    const auto& stepper = m_run.stepper();
    return m_hasToolbar && offersFaults() && stepper.allowed() == nullptr
        && !(m_isPresented && stepper.isActive());
}

QString Topology::toolHint() const
{
    switch (tool()) {
    case FaultTool::Crash:
        return tr("Click the node to crash");
    case FaultTool::Cut:
        return m_firstEnd ? tr("Click the link's other node") : tr("Click a link, or two nodes");
    case FaultTool::Partition:
        return tr("Drag a line between the nodes");
    case FaultTool::Slow:
        return tr("Click a link or a node");
    case FaultTool::None:
        break;
    }
    return {};
}

std::vector<NodeId> Topology::startableNodes(const trace::ClusterState& state) const
{
    std::vector<NodeId> nodes;
    if (!m_hasToolbar || !offersFaults()) {
        return nodes;
    }
    for (const auto& member : m_run.trace()->about().members) {
        const auto* node = state.node(member.id);
        const bool isDown = node != nullptr
            && (node->life == trace::Life::Crashed
                || (node->life == trace::Life::NotStarted && member.spare));
        if (isDown && !m_run.whyCannotAct(startLineOf(*node), m_cursor.event())) {
            nodes.push_back(member.id);
        }
    }
    return nodes;
}

std::string Topology::startLineOf(const trace::NodeState& node) const
{
    using faults::actions::Verb;
    return lineOf(node.life == trace::Life::Crashed ? Verb::Restart : Verb::Start, name(node.id));
}

bool Topology::actOrExplain(const std::string& line, QPointF at)
{
    if (const auto reason = m_run.whyCannotAct(line, m_cursor.event())) {
        const auto text =
            common::run::EventFormatter::protocolText(m_run.trace()->about(), *reason);
        QToolTip::showText(mapToGlobal(at.toPoint()), plainTooltip(text), this);
        return false;
    }
    act(line);
    return true;
}

/// Applies the tool to the element. A click that misses keeps the tool.
void Topology::applyTool(const HitTarget& subject, QPointF at)
{
    const bool isLink = subject.kind == HitTarget::Kind::Link;
    const bool isNode = subject.kind == HitTarget::Kind::Node;
    const bool isMember = isNode && !isClient(subject.node);
    const auto ends = isLink ? name(subject.node) + " " + name(subject.peer)
        : isNode             ? name(subject.node)
                             : std::string();
    std::string line;
    if (tool() == FaultTool::Crash && isMember) {
        line = "crash " + ends;
    } else if (tool() == FaultTool::Cut && isLink) {
        line = "cut " + ends;
    } else if (tool() == FaultTool::Cut && isNode && m_firstEnd && m_firstEnd != subject.node) {
        line = "cut " + name(m_firstEnd) + " " + ends;
    } else if (tool() == FaultTool::Cut && isNode) {
        m_firstEnd = subject.node;
        refresh();
    } else if (tool() == FaultTool::Partition && isMember) {
        line = "isolate " + ends;
    } else if (tool() == FaultTool::Slow && (isLink || isMember)) {
        line = menuActions(faults::actions::MenuSection::Link, {ends},
                           faults::actions::Frontend::Window, nullptr)
                   .front()
                   .line;
    }
    if (!line.empty() && actOrExplain(line, at)) {
        m_toolbar->setTool(FaultTool::None);
    }
}

void Topology::partitionAlong(QPointF from, QPointF to)
{
    const auto sides = render::splitAlong(*m_layout, {from.x(), from.y()}, {to.x(), to.y()});
    if (sides && m_run.state()) {
        m_toolbar->setTool(FaultTool::None);
        m_run.act(render::wallLines(m_run.trace()->about(), *m_run.state(), *sides),
                  m_cursor.event());
    }
}

/// Returns the index of the choice that the element stands for in manual stepping.
std::optional<std::size_t> Topology::choiceOf(const HitTarget& subject) const
{
    const auto& stepper = m_run.stepper();
    if (!stepper.isActive() || tool() != FaultTool::None) {
        return std::nullopt;
    }
    return subject.kind == HitTarget::Kind::Choice ? std::optional<std::size_t>(subject.count)
        : subject.kind == HitTarget::Kind::Flight  ? stepper.state().entryOfMessage(subject.event)
                                                   : std::nullopt;
}

} // namespace lightcone::panels::topology
