#pragma once

#include "views/common/theme/theme.h"

#include <QHBoxLayout>
#include <QWidget>

namespace lightcone::pages::compare {

/// A panel of the comparison page: a header with a title and space for widgets, and the content
/// below.
class CompareCard : public QWidget
{
public:
    CompareCard(const common::theme::Theme& theme, const QString& title, const QString& subtitle,
                QWidget* parent);

    [[nodiscard]] QHBoxLayout& headerLayout() { return *m_head; }

protected:
    void paintEvent(QPaintEvent* event) override;

    [[nodiscard]] QHBoxLayout& bodyLayout() { return *m_body; }
    [[nodiscard]] const common::theme::Theme& theme() const { return m_theme; }

private:
    const common::theme::Theme& m_theme;
    QHBoxLayout* m_head;
    QHBoxLayout* m_body;
};

} // namespace lightcone::pages::compare
