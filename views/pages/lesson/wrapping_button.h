#pragma once

#include <QGridLayout>
#include <QPushButton>

#include <vector>

namespace lightcone::pages::lesson {

/// A button whose text breaks into lines if it is too narrow.
class WrappingButton final : public QPushButton
{
    Q_OBJECT

public:
    /// The text is shown as it is: "&" marks no key.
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

/// Two in a row if all are short.
QGridLayout* gridOf(const std::vector<WrappingButton*>& buttons);

} // namespace lightcone::pages::lesson
