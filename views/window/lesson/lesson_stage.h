#pragma once

#include "views/lesson/heading.h"
#include "views/lesson/panel.h"
#include "views/lesson/player.h"
#include "views/lesson/strip.h"
#include "views/topology/legend.h"
#include "views/topology/topology.h"
#include "views/window/parts/stage.h"
#include "views/window/window_context.h"

#include <QAction>
#include <QToolButton>
#include <QWidget>

namespace lightcone::window {

/// The picture with what a lesson puts around it: the text of the moment above, or the panel of the
/// lesson below.
class LessonStage final : public QWidget
{
    Q_OBJECT

public:
    LessonStage(const WindowContext& shared, topology::Topology& topology, Notice& notice,
                QWidget* parent = nullptr);

    [[nodiscard]] lessons::Player& player() { return m_player; }
    [[nodiscard]] const lessons::Player& player() const { return m_player; }

    /// The title bar: the lesson's heading while it is told, otherwise the given one.
    QWidget* makeHead(QWidget* otherwise, QWidget* parent);

    /// Shows a button for this command in the lesson's heading while it is possible.
    void offer(QAction& action);

    /// Shows texts that can be read from the back of a room.
    void setLarge(bool large);

    /// Reads title, order and translation of the open scenario.
    void setPath(const QString& path);

    /// Tells the lesson if the open run is one that can be told from its start.
    void begin();

    /// Starts the lesson or returns to it; or leaves it, so that the person plays freely.
    void tell(bool tells = true);

    /// What Space does: goes on with the lesson, or plays and pauses.
    void space();

    /// For the status bar; empty if no lesson is told.
    [[nodiscard]] QString activity() const;

signals:
    /// Whether the nodes' states would reveal the answer to an open question.
    void coveredChanged(bool covered);
    void narratingChanged(bool telling);
    void eventWanted(lightcone::EventId event);
    void lessonWanted(const QString& path);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void refresh();
    void light();
    void showLegend();
    void sizePanel();
    void placeSkipped();

    WindowContext m_shared;
    topology::Topology& m_topology;
    lessons::Player m_player;
    lessons::LessonCard m_lesson;
    lessons::Strip* m_strip;
    lessons::Panel* m_panel;
    QWidget* m_below = nullptr; ///< holds the panel
    lessons::Heading* m_heading = nullptr;
    QWidget* m_otherHead = nullptr;
    QToolButton* m_offer = nullptr;
    topology::Legend* m_legend; ///< beside the picture in a presentation
    QLabel* m_skipped; ///< "160 ms later", over the picture
    QString m_path;
    bool m_narrating = false;
    bool m_large = false;
};

} // namespace lightcone::window
