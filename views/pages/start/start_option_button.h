#pragma once

#include "views/common/theme/theme.h"

#include <QAbstractButton>
#include <QAction>

namespace lightcone::pages::start {

/// A way to start without a lesson.
struct StartOption
{
    QAction* action = nullptr;
    QString title; ///< without a mnemonic
    QString hint; ///< the option's purpose, in a few words
};

/// A row of the start page that triggers a command.
class StartOptionButton final : public QAbstractButton
{
    Q_OBJECT

public:
    StartOptionButton(const common::theme::Theme& theme, StartOption option,
                      QWidget* parent = nullptr);

    [[nodiscard]] QSize sizeHint() const override { return {200, 46}; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const common::theme::Theme& m_theme;
    StartOption m_option;
};

} // namespace lightcone::pages::start
