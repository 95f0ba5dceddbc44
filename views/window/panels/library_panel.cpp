#include "views/window/panels/library_panel.h"

#include "views/window/commands/commands.h"
#include "views/window/commands/opening/file_commands.h"

#include <QLocale>

namespace lightcone::window {

LibraryPanel::LibraryPanel(PanelSet& panels)
    : WindowPanel(panels)
    , m_view(new panels::library::LibraryView(m_shared.theme, &m_window))
{
    setTab({.id = PanelId::Library,
            .area = PanelArea::Column,
            .title = tr("Library"),
            .content = m_view});
    const auto search = [this] {
        m_stage.reveal(PanelId::Library);
        m_view->focusSearch();
    };
    setCommand({.kind = PanelCommand::Kind::Show,
                .id = "library",
                .text = tr("Search the li&brary"),
                .keys = {Qt::CTRL | Qt::SHIFT | Qt::Key_I, Qt::CTRL | Qt::SHIFT | Qt::Key_F},
                .run = search,
                .isInViewMenu = true});
}

void LibraryPanel::connectTo(WindowCommands& commands)
{
    connect(
        &m_stage, &Stage::arranged, this,
        [this] { m_stage.setOffered(PanelId::Library, m_stage.isInFront(PanelId::Library)); },
        Qt::QueuedConnection);
    connect(m_view, &panels::library::LibraryView::groupChosen, this,
            [this](const QString& id) { m_shared.settings.followedPath = id; });
    connect(m_view, &panels::library::LibraryView::fileChosen, &commands.files(),
            &FileCommands::open);
}

void LibraryPanel::refreshLibrary()
{
    m_view->show(m_shared.services.lessonGroups(QLocale().name()), m_shared.settings.recent());
}

void LibraryPanel::setPath(const QString& path)
{
    m_view->markOpenFile(path);
}

} // namespace lightcone::window
