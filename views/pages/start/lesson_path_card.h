#pragma once

#include "views/common/theme/theme.h"
#include "views/pages/start/lesson_path_info.h"

#include <QAbstractButton>
#include <QPushButton>
#include <QTimer>

#include <optional>

namespace lightcone::pages::start {

/// A learning path on the start page: a picture of its cluster, its name, and the user's progress.
/// When the card is selected or hovered, messages briefly cross the picture. A protocol's card
/// has a button that runs a cluster.
class LessonPathCard final : public QAbstractButton
{
    Q_OBJECT

public:
    LessonPathCard(const common::theme::Theme& theme, LessonPathInfo path,
                   QWidget* parent = nullptr);

    [[nodiscard]] QSize sizeHint() const override { return {142, isBanner() ? 36 : 160}; }

    /// Returns true if the card is one low row, across all columns and below the other cards.
    [[nodiscard]] bool isBanner() const { return m_path.holdsPuzzles; }

    /// Returns the largest font size in which the whole title fits, or nullopt if the title is
    /// truncated.
    [[nodiscard]] std::optional<double> titleSize() const;

signals:
    void runRequested();

protected:
    void resizeEvent(QResizeEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void enterEvent(QEnterEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    void addRunButton();
    void startAnimation();
    [[nodiscard]] QRect clusterRect() const;
    void paintBanner(QPainter& painter) const;
    void paintProgressBar(QPainter& painter, const QRectF& bar) const;
    void paintCluster(QPainter& painter, const QRectF& room) const;

    const common::theme::Theme& m_theme;
    LessonPathInfo m_path;
    QPushButton* m_run = nullptr;
    QTimer m_frames; ///< runs while the messages are animated
    int m_frame = 0;
};

} // namespace lightcone::pages::start
