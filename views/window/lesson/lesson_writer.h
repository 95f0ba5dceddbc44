#pragma once

#include "views/common/run/files/file_watch.h"
#include "views/pages/lesson/player.h"
#include "views/window/commands/actions.h"
#include "views/window/commands/opening/file_commands.h"
#include "views/window/parts/notice.h"
#include "views/window/window_context.h"

#include <QObject>

namespace lightcone::window {

/// Helps to write a lesson: the manual of the language, and the open lesson's file, which the
/// window follows while it is edited in another program.
class LessonWriter final : public QObject
{
    Q_OBJECT

public:
    LessonWriter(const WindowContext& shared, Actions& actions, FileCommands& files, Notice& notice,
                 pages::lesson::Player& player, QWidget& window);

    /// Writes a template if there is no such file, and runs the file now and after each change.
    bool follow(const QString& path);
    [[nodiscard]] const QString& path() const { return m_file.path(); }

private:
    void askNew();
    void read();

    WindowContext m_shared;
    FileCommands& m_files;
    Notice& m_notice;
    pages::lesson::Player& m_player;
    QWidget& m_window;
    common::run::FileWatch m_file;
};

} // namespace lightcone::window
