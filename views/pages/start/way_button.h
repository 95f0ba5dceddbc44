#pragma once

#include "views/common/theme/theme.h"

#include <QAbstractButton>
#include <QAction>

namespace lightcone::pages::start {

/// A way to start without a lesson.
struct Way
{
    QAction* action = nullptr;
    QString title; ///< without a mnemonic
    QString hint; ///< what it is for, in a few words
};

/// A row of the start page that triggers a command.
class WayButton final : public QAbstractButton
{
    Q_OBJECT

public:
    WayButton(const common::theme::Theme& theme, Way way, QWidget* parent = nullptr);

    [[nodiscard]] QSize sizeHint() const override { return {200, 46}; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const common::theme::Theme& m_theme;
    Way m_way;
};

} // namespace lightcone::pages::start
