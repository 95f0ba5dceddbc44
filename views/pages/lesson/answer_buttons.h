#pragma once

#include <QStringList>
#include <QWidget>

class QBoxLayout;

namespace lightcone::pages::lesson {

/// The answers of a question as buttons: beside each other if they fit, otherwise below.
class AnswerButtons final : public QWidget
{
    Q_OBJECT

public:
    explicit AnswerButtons(QWidget* parent = nullptr);

    /// Shows other answers. Does nothing if they are the same, so that a button keeps the focus.
    void show(const QStringList& texts);

    /// Chooses the answer with that key, as a click would.
    void pressKey(char key);

    /// Keeps the answers below each other.
    void stackVertically() { m_stacked = true; }

    using QWidget::show;

    /// Long answers must not squeeze the other panels.
    [[nodiscard]] QSize minimumSizeHint() const override
    {
        return {1, QWidget::minimumSizeHint().height()};
    }

signals:
    /// The index of the chosen answer.
    void answerChosen(int index);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void updateDirection();

    QBoxLayout* m_row;
    QStringList m_texts;
    bool m_stacked = false;
};

} // namespace lightcone::pages::lesson
