#pragma once

#include "views/common/theme/theme.h"

#include <QPushButton>

namespace lightcone::pages::lesson {

/// The Continue button. A subtle line at its lower edge shows how much reading time has passed.
class ContinueButton final : public QPushButton
{
    Q_OBJECT

public:
    explicit ContinueButton(const common::theme::Theme& theme, QWidget* parent = nullptr);

    /// Sets the elapsed fraction of the reading time, from 0 (no line) to 1.
    void setProgress(double share);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const common::theme::Theme& m_theme;
    double m_share = 0;
};

} // namespace lightcone::pages::lesson
