#pragma once

#include "views/panels/timeline/timeline.h"
#include "views/window/panels/window_panel.h"

namespace lightcone::window {

/// The timeline. Other panels and the commands reach it through PanelSet::timeline().
class TimelinePanel final : public WindowPanel
{
    Q_OBJECT

public:
    explicit TimelinePanel(PanelSet& panels);

    void connectTo(WindowCommands& commands) override;
    [[nodiscard]] std::vector<dialogs::exports::ExportableView> exportViews() const override;
    [[nodiscard]] bool isUpToDate() const override { return m_view->canvas().isUpToDate(); }

    [[nodiscard]] panels::timeline::Timeline& view() const { return *m_view; }

private:
    panels::timeline::Timeline* m_view;
};

} // namespace lightcone::window
