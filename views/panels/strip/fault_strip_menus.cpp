// The fault strip's context menu, and the commands that open the fault inspector.
#include "views/common/theme/text.h"
#include "views/panels/strip/fault_inspector.h"
#include "views/panels/strip/fault_strip.h"

#include <QContextMenuEvent>
#include <QMenu>

namespace lightcone::panels::strip {

using render::StripBar;

void FaultStrip::contextMenuEvent(QContextMenuEvent* event)
{
    if (!runStrip() || m_editor->isActive() || m_onlyScrubs) {
        return;
    }
    const bool byKey = event->reason() == QContextMenuEvent::Keyboard;
    const auto& scale = runStrip()->scale;
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    if (const auto* bar = byKey ? focusedBar() : barAt(event->pos())) {
        addFaultCommands(*menu, *bar);
    }
    addNewFaultCommand(*menu, byKey ? m_run.cursor().instant() : scale.at(event->pos().x()),
                       roundTickInterval(scale, keyStep));
    if (menu->isEmpty()) {
        delete menu;
    } else {
        menu->popup(event->globalPos());
    }
}

void FaultStrip::addFaultCommands(QMenu& menu, const StripBar& bar)
{
    const bool canEdit = m_editor->canEdit(bar);
    menu.addAction(canEdit ? tr("Edit this fault…") : tr("Show this fault's values"), this,
                   common::run::guardedByTrace(m_run, [this, bar] { inspect(bar, true); }));
    const auto offer = [&](const QString& text, bool deletes, NodeId node) {
        menu.addAction(text, this, common::run::guardedByTrace(m_run, [this, bar, deletes, node] {
                           if (m_editor->begin(bar)) {
                               auto draft = m_editor->assignedTo(m_editor->original(), node);
                               draft.isDeleted = deletes;
                               m_editor->update(draft);
                               m_editor->commit();
                           }
                       }));
    };
    if (canEdit) {
        offer(tr("Delete this fault"), true, {});
    }
    menu.addSeparator();
    for (const auto node : m_editor->replacementNodes(bar)) {
        if (std::ranges::contains(runStrip()->members, node)) {
            offer(tr("Move to %1").arg(escapeMnemonics(q(m_run.trace()->about().nameOf(node)))),
                  false, node);
        }
    }
    menu.addSeparator();
}

void FaultStrip::addNewFaultCommand(QMenu& menu, Instant at, Duration step, NodeId node)
{
    if (m_editor->canEdit() && at <= m_run.now() + step) {
        menu.addAction(tr("Add a fault here…"), this,
                       common::run::guardedByTrace(m_run, [this, at, step, node] {
                           // A selected range would override the clicked time.
                           m_run.selection().clear();
                           proposeFault(at, step, node);
                       }));
    }
}

/// Returns the bar of a new fault. It covers the selected range, or else about a tenth of the
/// strip.
StripBar FaultStrip::proposedBar(Instant at, Duration step, NodeId node,
                                 faults::actions::Verb verb) const
{
    const auto& members = runStrip()->members;
    const auto length = 10 * roundTickInterval(runStrip()->scale, keyStep);
    // A fault at the very end of the run would show no effect, so it starts earlier.
    const auto from = snapped(at + step < m_run.now() ? at : m_run.now() - 2 * length, step);
    const auto range =
        m_run.selection().range().value_or(common::run::TimeRange{from, from + length});
    StripBar bar;
    bar.from = std::clamp(range.from, Instant{}, m_run.now());
    bar.to = bar.from < range.to && range.to < m_run.now() ? std::optional(range.to) : std::nullopt;

    const auto isHealthy = [&](NodeId each) {
        return std::ranges::none_of(runStrip()->bars, [&](const StripBar& other) {
            return other.node == each && other.from <= range.to
                && other.to.value_or(Instant::max()) >= range.from;
        });
    };
    const auto healthy = std::ranges::find_if(members, isHealthy);
    node = node ? node : m_run.cursor().node();
    bar.node = std::ranges::contains(members, node) ? node
        : healthy != members.end()                  ? *healthy
                                                    : members.front();
    bar.act = nodeFaultOf(verb, m_run.trace()->about(), bar.node);
    const auto& scale = runStrip()->scale;
    bar.rect = {scale.x(bar.from), 0, scale.x(bar.to.value_or(m_run.now())) - scale.x(bar.from), 0};
    return bar;
}

void FaultStrip::proposeFault(Instant at, Duration step, NodeId node)
{
    if (runStrip() && !runStrip()->members.empty() && m_editor->canEdit()) {
        inspect(proposedBar(at, step, node, faults::actions::Verb::Crash), true);
    }
}

void FaultStrip::inspect(const StripBar& bar, bool takesFocus)
{
    closeInspector();
    if (!runStrip() || m_editor->isActive()) {
        return;
    }
    m_editor->cancel();
    m_shown->focused = keyOf(bar);
    auto* inspector =
        new FaultInspector(m_theme, m_run, *m_editor, bar, runStrip()->members, *window());
    m_inspector = inspector;
    connect(inspector, &FaultInspector::closed, this, [this](bool hadFocus) {
        m_inspector.clear();
        if (hadFocus) {
            setFocus();
        }
        update();
    });
    inspector->showAbove({mapTo(window(), QPoint(static_cast<int>(bar.rect.x), 0)),
                          QSize(static_cast<int>(bar.rect.width) + 1, height())});
    if (takesFocus) {
        inspector->setFocus(Qt::TabFocusReason);
    }
    inspector->previewNewFault();
    update();
}

void FaultStrip::closeInspector()
{
    if (m_inspector) {
        m_inspector->applyAndClose();
    }
}

} // namespace lightcone::panels::strip
