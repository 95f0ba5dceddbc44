#pragma once

#include <QLabel>

namespace lightcone::window {

/// A label of plain text whose size does not depend on its text, so that a new text moves nothing.
/// A text that does not fit ends with an ellipsis, and the tooltip then shows the whole text.
class ElidingLabel : public QLabel
{
public:
    /// The label asks for the height of `lines`, and uses as many lines as its real height allows.
    explicit ElidingLabel(QWidget* parent, int lines = 1);

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    [[nodiscard]] QStringList shownLines() const;

    int m_lines;
};

} // namespace lightcone::window
