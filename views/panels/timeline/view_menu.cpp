#include "views/panels/timeline/view_menu.h"

#include "engine/trace/capabilities.h"
#include "views/common/run/selection.h"

namespace lightcone::panels::timeline {

ViewMenu::ViewMenu(Canvas& canvas, common::run::RunView& run, QWidget* parent)
    : QMenu(parent)
    , m_canvas(canvas)
    , m_run(run)
{
    setToolTipsVisible(true);
    // The keys are only named here. The canvas handles them while it has the focus.
    const auto add = [this](const char* name, const QString& text, auto command) {
        auto* action = addAction(text, this, [this, command] {
            if (m_run.trace()) {
                m_run.selection().setIsolated(false);
                command();
            }
            refresh();
        });
        action->setObjectName(name);
        return action;
    };
    add("zoomIn", tr("Zoom in") + QStringLiteral("\t+"), [this] { m_canvas.zoomAtCursor(0.5); });
    add("zoomOut", tr("Zoom out") + QStringLiteral("\t−"), [this] { m_canvas.zoomAtCursor(2); });
    add("overview", tr("Zoom out to the overview") + QStringLiteral("\tO"),
        [this] { m_canvas.showOverview(); });
    add("messages", tr("Zoom in to the messages") + QStringLiteral("\tO"),
        [this] { m_canvas.showMessages(); });
    addSeparator();
    m_steps = add("steps", tr("Axis: steps"), [this] { m_canvas.chooseSteps(true); });
    m_steps->setToolTip(tr("Spaces events so that their labels fit, and compresses idle time"));
    m_time = add("time", {}, [this] { m_canvas.chooseSteps(false); });
    m_steps->setCheckable(true);
    m_time->setCheckable(true);
    connect(&canvas, &Canvas::viewChanged, this, &ViewMenu::refresh);
    refresh();
}

void ViewMenu::refresh()
{
    const bool hasTimes = !m_run.trace() || trace::capabilitiesOf(m_run.trace()->about()).seesTimes;
    m_time->setText(hasTimes ? tr("Axis: time") : tr("Axis: compact"));
    m_time->setToolTip(hasTimes ? tr("Uses a linear time axis")
                                : tr("The log has no timestamps, so all steps are equally wide"));
    m_steps->setChecked(m_canvas.showsSteps());
    m_time->setChecked(!m_canvas.showsSteps());
}

} // namespace lightcone::panels::timeline
