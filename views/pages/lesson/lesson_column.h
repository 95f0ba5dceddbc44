#pragma once

#include "views/pages/lesson/answer_buttons.h"
#include "views/pages/lesson/continue_button.h"
#include "views/pages/lesson/lesson_card.h"
#include "views/pages/lesson/lesson_controls.h"
#include "views/pages/lesson/lesson_heading.h"
#include "views/pages/lesson/lesson_player.h"

#include <QCheckBox>
#include <QFrame>
#include <QLabel>

#include <vector>

class QBoxLayout;
class QScrollArea;
class QShortcut;

namespace lightcone::pages::lesson {

/// The column beside the pictures: the heading; the text, the question or the verdict; what can be
/// tried; and the buttons to go on and back, which keep their place.
class LessonColumn final : public QFrame
{
    Q_OBJECT

public:
    LessonColumn(const common::theme::Theme& theme, common::run::RunView& run, LessonPlayer& player,
                 QWidget* parent = nullptr);

    void setLesson(const LessonCard& lesson);

    /// Shows a button for this command while it is possible.
    void addCommand(QAction& action) { m_offers->addCommand(action); }

    /// Where a message of the window can stand without moving the pictures.
    [[nodiscard]] QBoxLayout& notices() const { return *m_notices; }

    /// Whether the run plays while the story is set aside.
    void setPlaying(bool playing);

    /// What Space does: goes on. Beyond the story it plays and pauses.
    void goForward();

    /// Puts the keyboard focus where the next key is useful.
    void takeFocus();

signals:
    /// The person wants to see what decided a question.
    void eventRequested(lightcone::EventId event);
    void nextLessonRequested();
    void restartRequested();
    void twinRequested();
    void pauseRequested();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    /// What the scrolling part shows, from top to bottom. Empty parts are hidden.
    struct PageContent
    {
        QString earlier{}; ///< muted: the text before, or what is being tried
        QString userAnswer{}; ///< the person's answer, or how a task stands
        const char* userAnswerKind = "lessonAnswer";
        QString correctAnswer{}; ///< the right answer, or that a task is solved
        QString text{};
        bool past = false; ///< the picture has moved on from it
        QStringList choices{};
        QStringList requests{}; ///< the buttons of a task
        QString extraHtml{}; ///< HTML: links, figures, what was learned
    };

    // panel.cpp
    void build();
    void buildButtons(QBoxLayout& column);
    void refresh();
    void refreshButtons();
    void showPage(const PageContent& page);
    void showRequests(const QStringList& labels);
    void announceText(const QString& text);
    void arrange();
    void handleContinue();
    void followLink(const QString& link);
    [[nodiscard]] QString emphasised(const QString& text) const;

    // lesson_column_pages.cpp
    [[nodiscard]] PageContent pageContent() const;
    void appendEntry(const lessons::SidebarEntry&, const lessons::LessonSidebar&,
                     PageContent&) const;
    [[nodiscard]] QString warnings() const;
    [[nodiscard]] QString actionHint() const;

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    LessonPlayer& m_player;
    LessonCard m_lesson;
    LessonHeading* m_heading;
    QScrollArea* m_scroll;
    QLabel* m_earlier;
    QLabel* m_userAnswer;
    QLabel* m_correctAnswer;
    QFrame* m_rule;
    QLabel* m_text;
    AnswerButtons* m_choices;
    QWidget* m_requests;
    QStringList m_requestLabels;
    QLabel* m_more;
    QScrollArea* m_offerScroll;
    LessonControls* m_offers;
    QBoxLayout* m_notices = nullptr;
    ContinueButton* m_continue;
    QPushButton* m_back;
    QCheckBox* m_automatic;
    QPushButton* m_next; ///< in the place of m_automatic beyond the story
    QPushButton* m_explore;
    std::vector<QShortcut*> m_numbers; ///< choose an answer
    std::vector<scenario::parser::ExerciseDiagnostic> m_typos;
    QString m_announcedText; ///< the text that a screen reader has heard
    bool m_playing = false;
    bool m_scrolls = false; ///< to a new text
};

} // namespace lightcone::pages::lesson
