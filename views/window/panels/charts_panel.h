#pragma once

#include "views/panels/charts/charts_view.h"
#include "views/window/panels/window_panel.h"

namespace lightcone::window {

class RequestsPanel;

/// The charts of the run's metrics.
class ChartsPanel final : public WindowPanel
{
    Q_OBJECT

public:
    ChartsPanel(PanelSet& panels, RequestsPanel& requests);

    void connectTo(WindowCommands& commands) override;
    [[nodiscard]] bool isUpToDate() const override { return m_view->isUpToDate(); }
    [[nodiscard]] std::vector<dialogs::exports::ExportOffer> exportOffers() const override;

private:
    RequestsPanel& m_requests;
    panels::charts::ChartsView* m_view;
};

} // namespace lightcone::window
