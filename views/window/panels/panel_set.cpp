#include "views/window/panels/panel_set.h"

#include "views/window/commands/commands.h"
#include "views/window/commands/compare_commands.h"
#include "views/window/parts/log_panels.h"
#include "views/window/stage/filter_bar.h"
#include "views/window/stage/run_controls.h"
#include "views/window/stage/run_heading.h"
#include "views/window/stage/selection_breadcrumb.h"

#include <QToolButton>

#include <algorithm>
#include <iterator>
#include <map>

namespace lightcone::window {

PanelSet::PanelSet(const WindowContext& shared, ActionRegistry& actions, Stage& stage)
    : QObject(stage.window())
    , m_shared(shared)
    , m_actions(actions)
    , m_stage(stage)
{
    registerPanels();
    addTabs();
    stage.addFilter(m_filter->button(), *m_filter);
    m_logPanels = new LogPanels(shared, stage, *m_timeline);
    stage.resetForRun();
}

/// Adds the panels to the stage in tab order, not in the order of their registration.
void PanelSet::addTabs()
{
    std::map<PanelId, StagePanel> tabs;
    for (const auto* panel : m_panels) {
        if (const auto& tab = panel->tab()) {
            tabs.emplace(tab->id, *tab);
        }
    }
    for (const auto& [id, tab] : tabs) {
        m_stage.add(tab);
    }
}

void PanelSet::addCommands(PanelCommand::Kind kind)
{
    for (const auto* panel : m_panels) {
        if (const auto& command = panel->command(); command && command->kind == kind) {
            const auto run = [this, panel, kind, command = command->run] {
                command();
                if (const auto& tab = panel->tab(); tab && kind != PanelCommand::Kind::Toggle) {
                    m_stage.focusPanel(tab->id);
                }
            };
            m_actions.add(command->id, command->text, command->keys, run)
                ->setCheckable(kind == PanelCommand::Kind::Toggle);
        }
    }
}

QStringList PanelSet::menuEntries(PanelCommand::Kind kind) const
{
    QStringList ids;
    for (const auto* panel : m_panels) {
        if (const auto& command = panel->command();
            command && command->kind == kind && command->isInViewMenu) {
            ids << command->id;
        }
    }
    return ids;
}

void PanelSet::buildColumn()
{
    auto* window = m_stage.window();
    QList<QAction*> ofBranches;
    for (const auto* id : {"fork", "compare", "renameBranch", "removeBranch"}) {
        ofBranches << m_actions[id];
    }
    m_controls = new RunControls(m_shared, m_actions, window);
    m_stage.setColumnWidgets(
        *new RunHeading(m_shared.run, ofBranches, window),
        *new SelectionBreadcrumb(m_shared.theme, m_shared.run, *m_actions["back"], window),
        *m_controls);
}

void PanelSet::connectTo(WindowCommands& commands)
{
    m_commands = &commands;
    for (auto* panel : m_panels) {
        panel->connectTo(commands);
        connect(panel, &WindowPanel::countsChanged, this, &PanelSet::refreshTabs);
    }
    connect(&m_shared.playback, &common::run::PlaybackController::changed, this,
            &PanelSet::refreshTabs);
    connect(&m_shared.run, &common::run::RunView::changed, this, &PanelSet::refreshTabs);
}

void PanelSet::refreshTabs()
{
    for (auto* panel : m_panels) {
        panel->refreshTab();
    }
}

void PanelSet::refreshLibrary()
{
    for (auto* panel : m_panels) {
        panel->refreshLibrary();
    }
}

void PanelSet::setPath(const QString& path)
{
    for (auto* panel : m_panels) {
        panel->setPath(path);
    }
}

bool PanelSet::isUpToDate() const
{
    return std::ranges::all_of(m_panels, &WindowPanel::isUpToDate)
        && m_logPanels->digester().isUpToDate();
}

std::vector<dialogs::exports::ExportableView> PanelSet::exportViews() const
{
    std::vector<dialogs::exports::ExportableView> views;
    for (const auto* panel : m_panels) {
        std::ranges::move(panel->exportViews(), std::back_inserter(views));
    }
    return views;
}

std::vector<dialogs::exports::ExportOffer> PanelSet::exportOffers() const
{
    std::vector<dialogs::exports::ExportOffer> offers;
    for (const auto* panel : m_panels) {
        std::ranges::move(panel->exportOffers(), std::back_inserter(offers));
    }
    return offers;
}

void PanelSet::adoptFilter(const QString& query)
{
    if (query != m_filter->query()) {
        m_filter->setQuery(query);
    }
}

bool PanelSet::canRerunWithout(EventId act) const
{
    return m_commands != nullptr && m_commands->compare().whyNoWhatIf(act).isEmpty();
}

} // namespace lightcone::window
