#pragma once

#include "views/pages/lesson/lesson_player.h"
#include "views/pages/lesson/wrapping_button.h"

#include <QWidget>

#include <functional>
#include <vector>

class QAction;
class QBoxLayout;
class QLabel;

namespace lightcone::pages::lesson {

/// The switches, sliders and buttons for what a lesson offers. A control appears with the text that
/// speaks of it, and the others above it at the end, so that it keeps its place.
class LessonControls final : public QWidget
{
    Q_OBJECT

public:
    LessonControls(LessonPlayer& player, QWidget* parent = nullptr);

    /// Shows a button for this command while it is possible, also before the lesson's end.
    void addCommand(QAction& action);

    [[nodiscard]] bool isEmpty() const;

signals:
    /// It needs another height.
    void changed();

private:
    void rebuild();
    void refresh();
    void addButtons(std::size_t group, QBoxLayout& column);
    void addSlider(std::size_t group, QBoxLayout& column, QLabel& title);

    LessonPlayer& m_player;
    QBoxLayout* m_outer;
    std::vector<lessons::OfferGroup> m_offers;
    std::vector<QWidget*> m_groups; ///< one for each of them
    WrappingButton* m_command;
    std::vector<std::function<void()>> m_updates; ///< show the state of the trial
};

} // namespace lightcone::pages::lesson
