#pragma once

#include "views/panels/library/library_view.h"
#include "views/window/panels/window_panel.h"

namespace lightcone::window {

/// The lessons and the recent files. The panel has a tab only while it is in use.
class LibraryPanel final : public WindowPanel
{
    Q_OBJECT

public:
    explicit LibraryPanel(PanelSet& panels);

    void connectTo(WindowCommands& commands) override;
    void refreshLibrary() override;
    void setPath(const QString& path) override;

private:
    panels::library::LibraryView* m_view;
};

} // namespace lightcone::window
