#pragma once

#include "views/pages/lesson/lesson_column.h"
#include "views/pages/lesson/lesson_player.h"
#include "views/pages/lesson/narration_bar.h"
#include "views/panels/topology/legend.h"
#include "views/panels/topology/topology.h"
#include "views/window/parts/notice_bar.h"
#include "views/window/stage/stage.h"
#include "views/window/window_context.h"

#include <QAction>
#include <QWidget>

namespace lightcone::window {

/// The picture with what a lesson puts around it: the column at the window's left edge while it is
/// told, and otherwise the text of the moment among the stage's banners.
class LessonStage final : public QWidget
{
    Q_OBJECT

public:
    LessonStage(const WindowContext& shared, panels::topology::Topology& topology,
                NoticeBar& notice, Stage& stage);

    [[nodiscard]] pages::lesson::LessonPlayer& player() { return m_player; }
    [[nodiscard]] const pages::lesson::LessonPlayer& player() const { return m_player; }

    /// Shows a button for this command in the lesson's column while it is possible.
    void addCommand(QAction& action) { m_panel->addCommand(action); }

    /// Shows the column while a lesson is told, in a width that fits the window.
    void updateColumnWidth();

    /// Goes on where the lesson of a replaced window is.
    void restoreFrom(const LessonStage& old);

    /// Shows texts that can be read from the back of a room. Closes the picture's own legend.
    void setLargeText(bool large);

    /// Reads title, order and translation of the open scenario.
    void setPath(const QString& path);

    /// Tells the lesson if the open run is one that can be told from its start.
    void startIfLesson();

    /// Starts the lesson or returns to it; or leaves it, so that the person plays freely.
    void setNarrating(bool tells = true);

    /// What Space does: goes on with the lesson, or plays and pauses.
    void handleSpaceKey();

signals:
    /// Whether the nodes' states would reveal the answer to an open question.
    void statesHiddenChanged(bool covered);
    void highlightChanged(const lightcone::render::Highlight& highlight);
    void narratingChanged(bool telling);
    void eventRequested(lightcone::EventId event);
    void lessonRequested(const QString& path);
    void twinRequested();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void refresh();
    void updateHighlight();
    void showLegend();
    void connectLesson();
    void addPageKeys();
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
    panels::topology::Legend* m_legend; ///< beside the picture in a presentation
    QLabel* m_skipped; ///< "160 ms later", over the picture
    QString m_path;
    bool m_narrating = false;
    bool m_large = false;
};

} // namespace lightcone::window
