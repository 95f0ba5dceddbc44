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

/// Two runs, one above the other, with one axis and one cursor, and a column that says how they
/// differ. It takes the place of the main window's column and stage. Closing deletes it.
class ComparePage final : public QWidget
{
    Q_OBJECT

public:
    enum class AlignBy : std::uint8_t { Time, Event };

    /// With a lesson, it plays both runs up to the promise that the second one breaks.
    ComparePage(const common::theme::Theme& theme, ComparedRuns compared,
                QWidget* parent = nullptr);

    void setView(CompareMode view);
    void setAlign(AlignBy align);
    void goTo(Instant moment);
    void goTo(EventId event);

    /// Plays both runs from the moment that is shown; at their end, from the fork or the start.
    void play();
    void pause();
    [[nodiscard]] bool isPlaying() const { return m_frames.isActive(); }

    /// Goes on as if that much time had passed on the wall clock.
    void advancePlayback(Duration wall);

    [[nodiscard]] const ComparedRuns& compared() const { return *m_compared; }
    [[nodiscard]] CompareSide& side(std::size_t which) { return *m_sides.at(which); }
    [[nodiscard]] CompareCharts& charts() { return *m_charts; }

    /// Whether the charts are complete, if they are shown.
    [[nodiscard]] bool isUpToDate() const { return m_charts->isUpToDate(); }

signals:
    /// The user wants the what-if as a branch.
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

    // The moment: compare_play.cpp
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
    int m_pace = 0; ///< a place of Transport
    AlignBy m_alignment = AlignBy::Time;
    Instant m_moment{};
    EventId m_event{};
    std::pair<Instant, double> m_sharedScale{}; ///< of the messages: their start, and their zoom
    QTimer m_frames; ///< runs while both runs play
    QElapsedTimer m_sinceFrame;
    std::optional<scenario::pacing::Pacing>
        m_lessonPacing; ///< of a lesson: up to where the runs part
};

} // namespace lightcone::pages::compare
