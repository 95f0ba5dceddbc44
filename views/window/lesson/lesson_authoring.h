#pragma once

#include "views/common/run/files/file_watch.h"
#include "views/pages/lesson/lesson_player.h"
#include "views/window/commands/action_registry.h"
#include "views/window/commands/opening/file_commands.h"
#include "views/window/parts/notice_bar.h"
#include "views/window/window_context.h"

#include <QObject>

namespace lightcone::window {

/// Supports writing a lesson: shows the manual of the scenario language, and reloads the lesson's
/// file while it is edited in another program.
class LessonAuthoring final : public QObject
{
    Q_OBJECT

public:
    LessonAuthoring(const WindowContext& shared, ActionRegistry& actions, FileCommands& files,
                    NoticeBar& notice, pages::lesson::LessonPlayer& player, QWidget& window);

    /// Writes a template if there is no such file, and runs the file now and after each change.
    bool watchFile(const QString& path);
    [[nodiscard]] const QString& path() const { return m_file.path(); }

private:
    void askNew();
    void reloadFile();

    WindowContext m_shared;
    FileCommands& m_files;
    NoticeBar& m_notice;
    pages::lesson::LessonPlayer& m_player;
    QWidget& m_window;
    common::run::FileWatch m_file;
};

} // namespace lightcone::window
