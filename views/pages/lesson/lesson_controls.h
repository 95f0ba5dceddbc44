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

/// The switches, sliders and buttons that a lesson offers. A control appears with the text that
/// mentions it. The remaining controls appear above it at the lesson's end, so that it does not
/// move.
class LessonControls final : public QWidget
{
    Q_OBJECT

public:
    LessonControls(LessonPlayer& player, QWidget* parent = nullptr);

    /// Shows a button for this command while the command is enabled, even before the lesson's end.
    void addCommand(QAction& action);

    [[nodiscard]] bool isEmpty() const;

signals:
    /// The widget needs a different height.
    void changed();

private:
    void rebuild();
    void refresh();
    void addButtons(std::size_t group, QBoxLayout& column);
    void addSlider(std::size_t group, QBoxLayout& column, QLabel& title);

    LessonPlayer& m_player;
    QBoxLayout* m_outer;
    std::vector<lessons::OfferGroup> m_offers;
    std::vector<QWidget*> m_groups; ///< one widget for each of m_offers
    WrappingButton* m_command;
    /// Update the controls from the user's current attempt.
    std::vector<std::function<void()>> m_updates;
};

} // namespace lightcone::pages::lesson
