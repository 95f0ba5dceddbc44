#pragma once

#include "views/common/run/trace_scoped.h"
#include "views/panels/timeline/canvas.h"
#include "views/window/commands/action_registry.h"
#include "views/window/window_context.h"

#include <QMenu>
#include <QObject>

namespace lightcone::window {

/// The commands that hide, fold or annotate parts of the timeline, and the timeline's context menu.
class TimelineCommands final : public QObject
{
    Q_OBJECT

public:
    TimelineCommands(const WindowContext& shared, ActionRegistry& actions,
                     panels::timeline::Canvas& canvas);

    /// Adds the commands for the element at this point of the timeline.
    void fillContextMenu(QMenu& menu, QPoint at);

signals:
    void statusReported(const QString& message);

private:
    void refresh();
    void addCommandsOfTarget(QMenu& menu, const render::HitTarget& target);
    void askHiddenTypes();
    void askFoldedNodes();
    void foldIdleTime(std::optional<Instant> around);
    void askAnnotationText(EventId event, EventId to);
    void beginArrow(EventId from);

    WindowContext m_shared;
    ActionRegistry& m_actions;
    panels::timeline::Canvas& m_canvas;
    common::run::TraceScoped<EventId> m_arrowFrom{m_shared.run};
};

} // namespace lightcone::window
