#pragma once

#include "views/panels/operations/operations_view.h"
#include "views/window/panels/window_panel.h"

#include <QPointer>

namespace lightcone::window {

/// The table of the clients' operations.
class RequestsPanel final : public WindowPanel
{
    Q_OBJECT

public:
    explicit RequestsPanel(PanelSet& panels);

    void connectTo(WindowCommands& commands) override;

    /// Clears the filter, and shows the operations at or above a latency percentile of the charts.
    void showSlowest(double percentile);

private:
    /// What the window showed before a request was opened.
    struct Origin
    {
        std::vector<PanelId> fronts{};
        QPointer<QWidget> focus{};
        bool showsOverview = false;
        bool wasReading = false; ///< true if the lower pane had most of the height
        bool opensMessages = false;
    };

    void storeOrigin();
    void returnToOrigin();
    void reveal();

    panels::operations::OperationsView* m_view;
    Origin m_origin;
};

} // namespace lightcone::window
