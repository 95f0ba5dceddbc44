#pragma once

#include "views/common/run/stepping/choice_list.h"
#include "views/common/theme/theme.h"

#include <QFrame>

class QLabel;
class QToolButton;

namespace lightcone::panels::stepping {

/// One possible next event. The selected row also holds the ChoiceDetails.
class ChoiceRow final : public QFrame
{
    Q_OBJECT

public:
    ChoiceRow(const common::theme::Theme& theme, QWidget* parent);

    struct Look
    {
        bool isSelected = false;
        bool isUnfolded = false; ///< for a group: true if its members have rows too
        bool violates = false; ///< true if the choice would violate an invariant
    };
    void setEntry(std::size_t index, const common::run::ChoiceEntry& entry, Look look);
    [[nodiscard]] std::size_t index() const { return m_index; }

signals:
    void clicked();
    void doubleClicked();
    void foldToggled();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;

private:
    void elideLabel();

    const common::theme::Theme& m_theme;
    QWidget* m_head;
    QLabel* m_label;
    QLabel* m_warning;
    QLabel* m_route;
    QToolButton* m_fold;
    QString m_text;
    std::size_t m_index = 0;
    bool m_isSelected = false;
};

} // namespace lightcone::panels::stepping
