#pragma once

#include "views/pages/lesson/answer_buttons.h"
#include "views/pages/lesson/lesson_player.h"

#include <QFrame>
#include <QLabel>
#include <QPushButton>
#include <QToolButton>

namespace lightcone::pages::lesson {

/// Shows the lesson's text at the cursor while the user explores freely, and a button that returns
/// to the lesson.
class NarrationBar final : public QFrame
{
    Q_OBJECT

public:
    NarrationBar(const common::theme::Theme& theme, common::theme::Cursor& cursor,
                 common::run::RunView& run, LessonPlayer& player, QWidget* parent = nullptr);

signals:
    /// The user wants to continue the lesson.
    void returnRequested();
    /// A question was answered, so the previous widget may take the focus again.
    void answered();

private:
    void refresh();
    void showQuestion(const session::Question& question);

    common::theme::Cursor& m_cursor;
    common::run::RunView& m_run;
    LessonPlayer& m_player;
    QLabel* m_text;
    QLabel* m_position;
    QPushButton* m_return;
    QToolButton* m_previous;
    QToolButton* m_next;
    AnswerButtons* m_choices;
};

} // namespace lightcone::pages::lesson
