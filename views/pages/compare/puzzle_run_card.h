#pragma once

#include "engine/scenario/parser/stage_director.h"
#include "engine/session/runner/recording.h"
#include "views/common/run/run_view.h"
#include "views/common/theme/theme.h"

#include <QFrame>

class QLabel;

namespace lightcone::panels::timeline {
class Canvas;
} // namespace lightcone::panels::timeline

namespace lightcone::pages::compare {

/// One run on the page of a solved puzzle: the outcome of a choice, the values that the puzzle
/// draws, and the message diagram.
class PuzzleRunCard final : public QFrame
{
public:
    /// `translate` translates the texts of the puzzle's stage lines.
    PuzzleRunCard(const common::theme::Theme& theme, const QString& name, const session::Recording&,
                  scenario::parser::StageDirector::Translate translate, QWidget* parent);

    /// Shows the run after the event. The outcome is a headline, and then details.
    void showMoment(EventId, const std::vector<std::string>& outcome);

    [[nodiscard]] EventId shownEvent() const { return m_run.cursor().event(); }

private:
    void showGauges();

    const common::theme::Theme& m_theme;
    common::run::RunView m_run;
    QLabel* m_headline;
    QLabel* m_details;
    QLabel* m_gauges;
    panels::timeline::Canvas* m_timeline;
};

} // namespace lightcone::pages::compare
