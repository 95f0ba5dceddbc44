#pragma once

#include "engine/session/stepping/choice_list.h"
#include "views/common/theme/theme.h"

#include <QFrame>

namespace lightcone::panels::stepping {

/// One possible next event: a row of the list, or a chip in the row of the timers or requests.
class ChoiceRow final : public QFrame
{
    Q_OBJECT

public:
    ChoiceRow(const common::theme::Theme& theme, std::size_t index, session::ChoiceEntry entry,
              bool isChip, QWidget* parent);

    [[nodiscard]] std::size_t index() const { return m_index; }
    [[nodiscard]] QSize sizeHint() const override;

    /// `violates` is true if the choice would violate an invariant.
    void setState(bool isSelected, bool violates);

signals:
    void clicked();
    void doubleClicked();

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;

private:
    struct TextPart
    {
        QString text;
        QFont font;
        render::ColorRole color;
    };

    [[nodiscard]] std::vector<TextPart> textParts() const;

    const common::theme::Theme& m_theme;
    std::size_t m_index;
    session::ChoiceEntry m_entry;
    bool m_isChip;
    bool m_isSelected = false;
    bool m_violates = false;
};

} // namespace lightcone::panels::stepping
