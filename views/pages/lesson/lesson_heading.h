#pragma once

#include "views/pages/lesson/lesson_card.h"
#include "views/pages/lesson/lesson_player.h"

#include <QLabel>
#include <QWidget>

namespace lightcone::pages::lesson {

/// Shows a lesson's texts as dots: past, current and upcoming. A click on a past dot shows its
/// text.
class ProgressDots final : public QWidget
{
    Q_OBJECT

public:
    ProgressDots(const common::theme::Theme& theme, LessonPlayer& player,
                 QWidget* parent = nullptr);

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;

private:
    void refresh();
    [[nodiscard]] double dotSpacing() const;
    [[nodiscard]] QRectF dotAt(int index) const;
    [[nodiscard]] int indexAt(QPointF at) const;

    const common::theme::Theme& m_theme;
    LessonPlayer& m_player;
    int m_count = 0;
    int m_current = -1; ///< the index of the current text; -1 before the first
    int m_reachedCount = 0;
};

/// The top of the column: the lesson's number and title, its dots, and the time that is left.
class LessonHeading final : public QWidget
{
    Q_OBJECT

public:
    LessonHeading(const common::theme::Theme& theme, LessonPlayer& player,
                  QWidget* parent = nullptr);

    void setLesson(const LessonCard& lesson);

    /// "about 2 min left"
    static QString timeText(Duration left);

private:
    void refresh();

    LessonPlayer& m_player;
    QLabel* m_position;
    QLabel* m_title;
    QLabel* m_timeLeft;
    ProgressDots* m_dots;
};

} // namespace lightcone::pages::lesson
