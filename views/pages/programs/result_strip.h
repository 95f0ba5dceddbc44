#pragma once

#include "engine/real/programs/module.h"
#include "views/common/theme/theme.h"

#include <QAction>
#include <QFrame>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

#include <vector>

namespace lightcone::pages::programs {

/// A row above the stage for a run of the user's programs. It shows the run's title, the targets of
/// its challenge, its metrics, and suggested commands after a failure.
class ResultStrip final : public QFrame
{
    Q_OBJECT

public:
    struct Content
    {
        QString title{};
        QString statusText{};
        std::vector<real::programs::TargetOutcome> targets{};
        std::vector<std::string> metrics{};
        std::vector<std::pair<QString, QAction*>> actions{};
    };

    ResultStrip(const common::theme::Theme& theme, QWidget* parent);

    void setContent(Content content);

signals:
    void eventRequested(EventId event);

private:
    void showContent();
    QWidget* makeChip(const real::programs::TargetOutcome& target);

    const common::theme::Theme& m_theme;
    Content m_content;
    QLabel* m_title;
    QLabel* m_status;
    QHBoxLayout* m_targets = new QHBoxLayout;
    QHBoxLayout* m_offers = new QHBoxLayout;
};

} // namespace lightcone::pages::programs
