#pragma once

#include <QGridLayout>
#include <QPushButton>

#include <vector>

namespace lightcone::pages::lesson {

/// A button that wraps its text when the button is too narrow.
class WrappingButton final : public QPushButton
{
    Q_OBJECT

public:
    /// The text is shown literally: "&" does not mark a mnemonic.
    WrappingButton(const QString& text, Qt::Alignment alignment, QWidget* parent);

    void setPlainText(QString text);

    [[nodiscard]] int heightForWidth(int width) const override;
    [[nodiscard]] QSize minimumSizeHint() const override { return {1, sizeHint().height()}; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    [[nodiscard]] int flags() const;

    Qt::Alignment m_alignment;
};

/// Arranges the buttons in a grid: two per row if all texts are short, otherwise one.
QGridLayout* gridOf(const std::vector<WrappingButton*>& buttons);

} // namespace lightcone::pages::lesson
