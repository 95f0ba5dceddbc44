#pragma once

#include "views/common/run/stepping/manual_stepper.h"
#include "views/common/theme/theme.h"

#include <QFrame>

#include <optional>

class QToolButton;

namespace lightcone::panels::stepping {

/// One possible next event: a row of the list, or a chip beside others. Its size does not depend on
/// the selection. The list paints the background of a selected row.
class ChoiceRow final : public QFrame
{
    Q_OBJECT

public:
    struct Style
    {
        bool isChip = false;
        bool isPresented = false; ///< true for large text
        bool isSentence = false; ///< true if a row has no heading, and says the whole choice
    };

    ChoiceRow(const common::theme::Theme& theme, std::size_t index, session::ChoiceEntry entry,
              Style style, QWidget* parent);

    [[nodiscard]] std::size_t index() const { return m_index; }
    [[nodiscard]] bool isChip() const { return m_style.isChip; }
    [[nodiscard]] QSize sizeHint() const override;

    /// Returns the x at which the text after the number begins.
    [[nodiscard]] static int textIndent();

    /// Returns the width that a presented row needs for its sentence and its buttons.
    [[nodiscard]] static int widthOfSentence(const common::theme::Theme& theme,
                                             const session::ChoiceEntry& entry);

    /// `violates` is true if the choice would violate an invariant.
    void setState(bool isSelected, bool violates);

    [[nodiscard]] bool hasButtons() const { return m_buttons != nullptr; }
    /// Puts the buttons at the right end of the row.
    void setButtons(const std::vector<QToolButton*>& buttons);
    void showButtons(bool shown);

signals:
    void hovered();
    void clicked(lightcone::common::run::ManualStepper::Click click);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;

private:
    struct TextPart
    {
        QString text;
        QFont font;
        render::ColorRole color;
        bool isLabel = false; ///< true for a message's label, which has a short form
    };

    [[nodiscard]] QFont fontOf(render::Typeface face) const;
    [[nodiscard]] int textRight() const;
    [[nodiscard]] std::vector<TextPart> textParts() const;
    void placeButtons();

    const common::theme::Theme& m_theme;
    std::size_t m_index;
    session::ChoiceEntry m_entry;
    Style m_style;
    QWidget* m_buttons = nullptr;
    std::optional<common::run::ManualStepper::Click> m_press;
    bool m_isSelected = false;
    bool m_violates = false;
};

} // namespace lightcone::panels::stepping
