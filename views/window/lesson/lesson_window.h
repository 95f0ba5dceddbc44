#pragma once

#include "views/start/start_page.h"
#include "views/timeline/timeline.h"
#include "views/window/lesson/lesson_paths.h"
#include "views/window/lesson/lesson_stage.h"

#include <QMainWindow>
#include <QTimer>

class QStackedWidget;

namespace lightcone::window {

/// The start page and the lessons, without panels, dialogs or menus. It stands in for the main
/// window while that is being built.
class LessonWindow final : public QMainWindow
{
    Q_OBJECT

public:
    /// fullProgram: the file that the build will write.
    LessonWindow(const WindowContext& shared, QString fullProgram);

    void open(const QString& lesson);
    void showStartPage();
    [[nodiscard]] const lessons::Player& lesson() const { return m_lesson->player(); }

signals:
    /// The full program is there, and no lesson is interrupted unasked. Empty: its start page.
    void fullWindowWanted(const QString& lesson);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void buildStage();
    void buildBar();
    void connectLesson();
    void refresh();
    void leaveStartPage();
    void needFullWindow();
    void handOver(const QString& lesson);
    [[nodiscard]] bool isBuilt() const;

    WindowContext m_shared;
    QString m_fullProgram;
    QString m_path;
    LessonPaths m_paths;
    QTimer m_watch;
    QStackedWidget* m_pages;
    start::StartPage* m_start;
    Stage* m_stage;
    topology::Topology* m_topology;
    timeline::Timeline* m_timeline;
    Notice* m_notice;
    LessonStage* m_lesson;
    QLabel* m_progress = nullptr;
    QPushButton* m_home = nullptr;
    QPushButton* m_play = nullptr;
    QPushButton* m_full = nullptr;
};

} // namespace lightcone::window
