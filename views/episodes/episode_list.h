#pragma once

#include "engine/episodes/episode.h"
#include "engine/picture/drawing/words.h"
#include "views/run/of_trace.h"
#include "views/theme/theme.h"

#include <QTimer>
#include <QWidget>

#include <functional>
#include <vector>

class QLabel;
class QScrollArea;
class QToolButton;
class QVBoxLayout;

namespace lightcone::episodes {

class AddedCosts;
class EpisodeRow;

/// What has happened in the run, and how things stand at its end.
class EpisodeList final : public QWidget
{
    Q_OBJECT

public:
    /// canUndo: whether the run can be repeated without the fault that an Act event made.
    EpisodeList(const theme::Theme& theme, run::RunView& run, std::function<bool(EventId)> canUndo,
                QWidget* parent = nullptr);
    ~EpisodeList() override;

    void showChecks(int held, int broken, int suspect);

    [[nodiscard]] const std::vector<EpisodeRow*>& rows() const { return m_rows; }
    [[nodiscard]] QString present() const;
    /// Whether it shows the run's newest story.
    [[nodiscard]] bool settled() const { return !m_stale || !isVisible(); }

signals:
    void messagesWanted(lightcone::Instant from, lightcone::Instant to);
    void whatIfWanted(lightcone::EventId act);
    void checksWanted();
    void copyWanted(); ///< of the selected episode

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    /// What the rows were made of.
    struct Shown
    {
        std::vector<Episode> episodes{};
        std::map<EventId, std::string> differences{}; ///< by act: the run without it
        EventId chosen{}; ///< Episode::event; none: the newest one is current
    };

    void makePresent(QVBoxLayout& column);
    void invalidate();
    void refresh();
    [[nodiscard]] std::vector<EventId> actsWithJointCosts(const Story&) const;
    std::map<EventId, std::string> findDifferences(const Story* story, const picture::Words& words);
    void showPresent(const Story* story, const picture::Words& words);
    void addRow();
    [[nodiscard]] std::size_t currentRow() const;
    void markCurrent();
    void choose(std::size_t row);

    const theme::Theme& m_theme;
    run::RunView& m_run;
    std::function<bool(EventId)> m_canUndo;
    run::OfTrace<Shown> m_shown{m_run};
    std::unique_ptr<AddedCosts> m_added;
    std::vector<EpisodeRow*> m_rows;
    QScrollArea* m_scroll;
    QVBoxLayout* m_list;
    QLabel* m_empty;
    QLabel* m_when;
    QLabel* m_present;
    QToolButton* m_checks;
    QTimer m_rest; ///< nobody can read a text that changes in each frame
    bool m_stale = false;
    bool m_followsEnd = true;
};

} // namespace lightcone::episodes
