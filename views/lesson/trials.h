#pragma once

#include "engine/session/library/trying.h"
#include "views/lesson/player.h"

#include <QObject>
#include <QThreadPool>

#include <array>
#include <atomic>
#include <memory>
#include <optional>
#include <set>
#include <vector>

namespace lightcone::lessons {

/// What a lesson offers after its last text: tries, tasks and controls. Their runs are branches of
/// the session. Goals and figures are found on other threads.
class Trials final : public QObject
{
    Q_OBJECT

public:
    enum class Mode : std::uint8_t { FreePlay, Try, Solution };

    /// The last two choices of a control: the one before, and the present one.
    struct Comparison
    {
        std::size_t control = 0;
        std::array<std::size_t, 2> choices{};
        std::optional<std::array<session::Figures, 2>> figures{}; ///< none while they are found
    };

    Trials(run::RunView& run, Player& player, QObject* parent = nullptr);
    ~Trials() override;

    /// Reads the offers of the player's scenario.
    void read();
    [[nodiscard]] const scenario::Offers& offers() const { return m_lesson.offers; }

    /// These begin at the lesson's end. Before it, they do nothing.
    void startTry(std::size_t index);
    void startTask(std::size_t index);
    void showSolution();
    void showHint();
    /// The lines of the open task's solution that a right-click cannot give: requests and loads.
    [[nodiscard]] std::vector<std::string> requests() const;
    /// Goes on from the present moment with another choice.
    void choose(std::size_t control, std::size_t choice);

    [[nodiscard]] Mode mode() const { return m_mode; }
    [[nodiscard]] std::size_t tried() const { return m_tried; }
    /// Whether a line of the try did not come true. What the lesson expects is not for a try to
    /// keep.
    [[nodiscard]] bool hasTryFailed() const;
    [[nodiscard]] std::optional<std::size_t> task() const { return m_task; }
    [[nodiscard]] bool showsHint() const { return m_hint; }
    /// Whether the goal of the open task is reached on this branch.
    [[nodiscard]] bool isReached() const { return m_reached; }
    /// Whether the person has ever reached that task's goal in this lesson.
    [[nodiscard]] bool isSolved(std::size_t task) const { return m_solved.contains(task); }
    /// Why the open task cannot be judged; empty if it can.
    [[nodiscard]] const QString& problem() const { return m_problem; }
    [[nodiscard]] std::size_t chosen(std::size_t control) const { return m_chosen[control]; }
    [[nodiscard]] const std::optional<Comparison>& comparison() const { return m_comparison; }

signals:
    /// There are other offers.
    void offersChanged();
    void changed();
    /// The person has reached a task's goal just now.
    void solved();

private:
    void forget();
    void judge();
    void dropJudge();
    void takeJudgement(const std::shared_ptr<session::TaskJudge>& by, EventId reached);
    void compare(const std::array<std::string, 2>& texts);
    [[nodiscard]] EventId taskBegin() const;

    run::RunView& m_run;
    Player& m_player;
    scenario::Scenario m_lesson;
    Mode m_mode = Mode::FreePlay;
    std::size_t m_tried = 0;
    std::optional<std::size_t> m_task;
    bool m_hint = false;
    bool m_reached = false;
    bool m_told = false; ///< solved() was emitted for this attempt
    QString m_problem;
    std::set<std::size_t> m_solved;
    std::vector<std::size_t> m_chosen;
    std::optional<Comparison> m_comparison;

    session::BranchId m_before; ///< the newest branch before the task began
    std::shared_ptr<session::TaskJudge> m_judge; ///< while m_judging, only its thread uses it
    trace::TracePtr m_judgedTrace;
    std::uint64_t m_judged = 0; ///< events
    bool m_judging = false;
    std::atomic<std::uint64_t> m_droppedJudges{0}; ///< a change cancels the one at work
    std::atomic<std::uint64_t> m_comparisons{0}; ///< a newer one cancels the older
    QThreadPool m_pool;
};

} // namespace lightcone::lessons
