#pragma once

#include "views/pages/lesson/panel.h"
#include "views/pages/lesson/player.h"
#include "views/pages/lesson/strip.h"
#include "views/panels/topology/legend.h"
#include "views/panels/topology/topology.h"
#include "views/window/parts/notice.h"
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
    LessonStage(const WindowContext& shared, panels::topology::Topology& topology, Notice& notice,
                Stage& stage);

    [[nodiscard]] pages::lesson::Player& player() { return m_player; }
    [[nodiscard]] const pages::lesson::Player& player() const { return m_player; }

    /// Shows a button for this command in the lesson's column while it is possible.
    void offer(QAction& action) { m_panel->offer(action); }

    /// Shows the column while a lesson is told, in a width that fits the window.
    void sizeColumn();

    /// Goes on where the lesson of a replaced window is.
    void takeOver(const LessonStage& old);

    /// Shows texts that can be read from the back of a room. Closes the picture's own legend.
    void setLarge(bool large);

    /// Reads title, order and translation of the open scenario.
    void setPath(const QString& path);

    /// Tells the lesson if the open run is one that can be told from its start.
    void begin();

    /// Starts the lesson or returns to it; or leaves it, so that the person plays freely.
    void tell(bool tells = true);

    /// What Space does: goes on with the lesson, or plays and pauses.
    void space();

signals:
    /// Whether the nodes' states would reveal the answer to an open question.
    void coveredChanged(bool covered);
    void highlightChanged(const lightcone::render::Highlight& highlight);
    void narratingChanged(bool telling);
    void eventRequested(lightcone::EventId event);
    void lessonRequested(const QString& path);
    void twinRequested();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void refresh();
    void light();
    void showLegend();
    void connectLesson();
    void addPageKeys();
    void positionSkipLabel();

    WindowContext m_shared;
    panels::topology::Topology& m_topology;
    pages::lesson::Player m_player;
    Notice& m_notice;
    Stage& m_stage;
    pages::lesson::LessonCard m_lesson;
    pages::lesson::Strip* m_strip;
    pages::lesson::Panel* m_panel;

    std::vector<QShortcut*> m_pageKeys;
    panels::topology::Legend* m_legend; ///< beside the picture in a presentation
    QLabel* m_skipped; ///< "160 ms later", over the picture
    QString m_path;
    bool m_narrating = false;
    bool m_large = false;
};

} // namespace lightcone::window
