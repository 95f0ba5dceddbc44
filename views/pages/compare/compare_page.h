#pragma once

#include "engine/scenario/pacing/pacing.h"
#include "views/pages/compare/compare_charts.h"
#include "views/pages/compare/compare_column.h"
#include "views/pages/compare/compare_side.h"

#include <QButtonGroup>
#include <QComboBox>
#include <QElapsedTimer>
#include <QLabel>
#include <QPushButton>
#include <QSlider>
#include <QTimer>
#include <QWidget>

#include <array>
#include <memory>
#include <optional>

namespace lightcone::pages::compare {

/// Shows two runs, one above the other, with one axis and one cursor, and a column that describes
/// their differences. The page replaces the main window's column and stage, and is deleted when it
/// is closed.
class ComparePage final : public QWidget
{
    Q_OBJECT

public:
    enum class AlignBy : std::uint8_t { Time, Event };

    /// If `compared` has a lesson text, the page plays both runs up to the violation in the second
    /// run.
    ComparePage(const common::theme::Theme& theme, ComparedRuns compared,
                QWidget* parent = nullptr);

    void setView(CompareMode view);
    void setAlign(AlignBy align);
    void goTo(Instant moment);
    void goTo(EventId event);

    /// Plays both runs from the shown moment. At their end, starts again from the fork or the
    /// beginning.
    void play();
    void pause();
    [[nodiscard]] bool isPlaying() const { return m_frames.isActive(); }

    /// Advances playback as if the wall-clock time `wall` had passed.
    void advancePlayback(Duration wall);

    [[nodiscard]] const ComparedRuns& compared() const { return *m_compared; }
    [[nodiscard]] CompareSide& side(std::size_t which) { return *m_sides.at(which); }
    [[nodiscard]] CompareCharts& charts() { return *m_charts; }

    /// Whether the charts are complete, or have never been shown.
    [[nodiscard]] bool isUpToDate() const { return m_charts->isUpToDate(); }

signals:
    /// The user wants to keep the what-if run as a branch.
    void keepBranchRequested();
    void seedsRequested();
    void exportRequested(lightcone::panels::charts::ChartFrame* chart);

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void layOut();
    void addViewButtons();
    void addLeaveButtons();
    void connectSides();
    void showInitialView();
    void zoomToMessages();
    void matchScales();
    void goTo(const analysis::metrics::Divergence& found);

    // Playback and the shown moment: compare_play.cpp
    void addPlaybackControls();
    QWidget* makeMomentBar();
    void showPlaying();
    void selectMoment(Instant moment);
    void followSide(std::size_t side, Instant moment);
    void seekToSlider(int place);
    void step(int by);
    void refresh();
    [[nodiscard]] std::function<void()> commandOf(const QKeyEvent& key);
    [[nodiscard]] Instant playbackEnd() const;
    [[nodiscard]] Instant end() const { return m_compared->runs.aligned.to; }
    [[nodiscard]] std::uint64_t maxEventCount() const;

    const common::theme::Theme& m_theme;
    std::shared_ptr<ComparedRuns> m_compared;
    CompareColumn* m_column;
    std::array<CompareSide*, 2> m_sides;
    CompareCharts* m_charts;
    QWidget* m_viewBar = nullptr;
    QButtonGroup* m_views = nullptr;
    QWidget* m_momentBar = nullptr;
    QComboBox* m_align = nullptr;
    QSlider* m_slider = nullptr;
    QLabel* m_status = nullptr;
    QPushButton* m_play = nullptr;
    int m_pace = 0; ///< the index of a PlaybackController speed
    AlignBy m_alignment = AlignBy::Time;
    Instant m_moment{};
    EventId m_event{};
    std::pair<Instant, double> m_sharedScale{}; ///< the start and the zoom of both timelines
    QTimer m_frames; ///< runs while both runs play
    QElapsedTimer m_sinceFrame;
    std::optional<scenario::pacing::Pacing>
        m_lessonPacing; ///< for a lesson: the pacing until the runs diverge
};

} // namespace lightcone::pages::compare
