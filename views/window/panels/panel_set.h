#pragma once

#include "views/window/panels/window_panel.h"

#include <QStringList>

#include <vector>

namespace lightcone::panels::timeline {
class Timeline;
}

namespace lightcone::panels::topology {
class Topology;
}

namespace lightcone::window {

class FilterBar;
class LessonStage;
class LogPanels;
class NoticeBar;
class RequestField;
class RunStatus;

/// The panels of a main window, and the few widgets that panels and commands share. It passes each
/// call to all panels, in the order of their registration.
class PanelSet final : public QObject
{
    Q_OBJECT

public:
    /// Creates the panels and puts them on the stage, whose window becomes the parent.
    PanelSet(const WindowContext& shared, ActionRegistry& actions, Stage& stage);

    /// Adds the panels' commands of one kind to the current group of the actions.
    void addCommands(PanelCommand::Kind kind);
    /// Returns the ids of the commands of one kind that the View menu lists.
    [[nodiscard]] QStringList menuEntries(PanelCommand::Kind kind) const;

    /// Creates the controls around the panels: in the column, the cluster's toolbar and the bar.
    /// All actions must already be registered.
    void buildControls();

    // These functions forward to all panels; see WindowPanel.
    void connectTo(WindowCommands& commands);
    void refreshTabs();
    void refreshLibrary();
    void setPath(const QString& path);
    [[nodiscard]] bool isUpToDate() const;
    [[nodiscard]] std::vector<dialogs::exports::ExportableView> exportViews() const;
    [[nodiscard]] std::vector<dialogs::exports::ExportOffer> exportOffers() const;

    /// Shows a view's query in the filter bar, unless the bar has that query already.
    void adoptFilter(const QString& query);
    /// Whether the run can be repeated without this action. False before connectTo().
    [[nodiscard]] bool canRerunWithout(EventId act) const;

    [[nodiscard]] const WindowContext& shared() const { return m_shared; }
    [[nodiscard]] ActionRegistry& actions() const { return m_actions; }
    [[nodiscard]] Stage& stage() const { return m_stage; }
    [[nodiscard]] panels::timeline::Timeline& timeline() const { return *m_timeline; }
    [[nodiscard]] FilterBar& filter() const { return *m_filter; }
    [[nodiscard]] NoticeBar& notice() const { return *m_notice; }
    [[nodiscard]] LessonStage& lesson() const { return *m_lesson; }
    [[nodiscard]] LogPanels& logPanels() const { return *m_logPanels; }
    // These two require that buildControls() has been called.
    [[nodiscard]] RunStatus& status() const { return *m_status; }
    [[nodiscard]] RequestField& requestField() const { return *m_requestField; }

private:
    void registerPanels(); ///< in panels.cpp
    void addTabs();
    void connectStage();

    template <typename Panel, typename... Arguments>
    Panel& add(Arguments&... arguments)
    {
        auto* panel = new Panel(*this, arguments...);
        m_panels.push_back(panel);
        return *panel;
    }

    WindowContext m_shared;
    ActionRegistry& m_actions;
    Stage& m_stage;
    std::vector<WindowPanel*> m_panels;
    const WindowCommands* m_commands = nullptr;
    panels::timeline::Timeline* m_timeline = nullptr;
    panels::topology::Topology* m_topology = nullptr;
    FilterBar* m_filter = nullptr;
    NoticeBar* m_notice = nullptr;
    LessonStage* m_lesson = nullptr;
    LogPanels* m_logPanels = nullptr;
    RunStatus* m_status = nullptr;
    RequestField* m_requestField = nullptr;
};

} // namespace lightcone::window
