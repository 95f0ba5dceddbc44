#pragma once

#include "engine/real/programs/module.h"
#include "views/common/theme/theme.h"

#include <QAction>
#include <QFrame>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

#include <vector>

namespace lightcone::window {

/// A row above the stage: what a run of programs is about, the targets of its challenge, its
/// figures, and what to do when it has failed.
class ResultStrip final : public QFrame
{
    Q_OBJECT

public:
    struct Content
    {
        QString title{};
        QString news{};
        std::vector<programs::TargetOutcome> targets{};
        std::vector<std::string> figures{};
        std::vector<std::pair<QString, QAction*>> offers{};
    };

    ResultStrip(const theme::Theme& theme, QWidget* parent);

    void setContent(Content content);

signals:
    void eventWanted(EventId event);

private:
    void fill();
    QWidget* makeChip(const programs::TargetOutcome& target);

    const theme::Theme& m_theme;
    Content m_content;
    QLabel* m_title;
    QLabel* m_news;
    QHBoxLayout* m_targets = new QHBoxLayout;
    QHBoxLayout* m_offers = new QHBoxLayout;
};

} // namespace lightcone::window
