#pragma once

#include "views/window/commands/action_registry.h"
#include "views/window/window_context.h"

#include <QObject>
#include <QWidget>

namespace lightcone::panels::charts {
class ChartFrame;
}

namespace lightcone::dialogs::exports {
class ExportDialog;
}

namespace lightcone::window {

class FileCommands;
class PanelSet;

/// The export dialog, with the exports of the run and those that the panels offer.
class ExportCommands final : public QObject
{
    Q_OBJECT

public:
    ExportCommands(const WindowContext& shared, ActionRegistry& actions, FileCommands& files,
                   PanelSet& panels, QWidget& window);

    /// Opens the dialog with this chart chosen; nullptr chooses all charts.
    void askExportOfChart(panels::charts::ChartFrame* chart);
    void askExportOfPlayablePage();

    /// Returns the title of the export that contains all charts.
    static QString allChartsTitle();

    void refresh();

private:
    dialogs::exports::ExportDialog& askExport();
    /// Begins where the last export ended, and stores the choices of the next export.
    void useRememberedChoices(dialogs::exports::ExportDialog& dialog, bool hasSelection);

    WindowContext m_shared;
    ActionRegistry& m_actions;
    FileCommands& m_files;
    PanelSet& m_panels;
    QWidget& m_window;
};

} // namespace lightcone::window
