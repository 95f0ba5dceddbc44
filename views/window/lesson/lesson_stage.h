#pragma once

#include "views/pages/lesson/lesson_column.h"
#include "views/pages/lesson/lesson_player.h"
#include "views/pages/lesson/narration_bar.h"
#include "views/panels/topology/topology.h"
#include "views/window/parts/notice_bar.h"
#include "views/window/stage/stage.h"
#include "views/window/window_context.h"

#include <QAction>
#include <QWidget>

namespace lightcone::window {

/// The cluster's picture with a lesson's widgets. While the lesson is narrated, its column is at
/// the window's left edge. Otherwise, the lesson's text at the cursor appears at the top of the
/// run's column.
class LessonStage final : public QWidget
{
    Q_OBJECT

public:
    LessonStage(const WindowContext& shared, panels::topology::Topology& topology,
                NoticeBar& notice, Stage& stage);

    [[nodiscard]] pages::lesson::LessonPlayer& player() { return m_player; }
    [[nodiscard]] const pages::lesson::LessonPlayer& player() const { return m_player; }

    /// Shows a button for this command in the lesson's column while the command is enabled.
    void addCommand(QAction& action) { m_panel->addCommand(action); }

    /// Continues the lesson where a replaced window left off.
    void restoreFrom(const LessonStage& old);

    /// Tells the cluster's picture whether the window presents.
    void setPresenting(bool presenting);

    /// Reads the open scenario's title, its position in the learning path, and its translation.
    void setPath(const QString& path);

    /// Starts the narration if the open run is a lesson that can be narrated from its start.
    void startIfLesson();

    /// Starts or resumes the narration if `tells` is true. Otherwise leaves the lesson, so that the
    /// user can explore freely.
    void setNarrating(bool tells = true);

    /// Continues the lesson, or else plays or pauses the run.
    void handleSpaceKey();

signals:
    /// `covered` is true while the nodes' states would reveal the answer to an open question.
    void statesHiddenChanged(bool covered);
    void highlightChanged(const lightcone::render::Highlight& highlight);
    void narratingChanged(bool telling);
    void eventRequested(lightcone::EventId event);
    void lessonRequested(const QString& path);
    void twinRequested();
    /// The window should show this page, until it is destroyed.
    void pageOpened(QWidget* page);

private:
    void refresh();
    void updateHighlight();
    void connectLesson();
    void showPuzzleComparison();
    void addPageKeys();
    void followLayout();
    void positionSkipLabel();

    WindowContext m_shared;
    panels::topology::Topology& m_topology;
    pages::lesson::LessonPlayer m_player;
    NoticeBar& m_notice;
    Stage& m_stage;
    pages::lesson::LessonCard m_lesson;
    pages::lesson::NarrationBar* m_strip;
    pages::lesson::LessonColumn* m_panel;

    std::vector<QShortcut*> m_pageKeys;
    std::vector<QShortcut*> m_arrowKeys;
    QLabel* m_skipped; ///< "160 ms later", over the picture
    QString m_path;
    bool m_narrating = false;
};

} // namespace lightcone::window
