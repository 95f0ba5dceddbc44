#pragma once

#include "engine/scenario/parser/stage_director.h"
#include "engine/session/runner/recording.h"
#include "views/common/run/run_view.h"
#include "views/pages/compare/compare_card.h"

class QLabel;

namespace lightcone::panels::timeline {
class Canvas;
} // namespace lightcone::panels::timeline

namespace lightcone::pages::compare {

/// One run on the page of a solved puzzle: the outcome of a choice, the nodes and the messages.
class PuzzleRunCard final : public CompareCard
{
public:
    /// `translate` translates the texts of the puzzle's stage lines.
    PuzzleRunCard(const common::theme::Theme& theme, const QString& name, const session::Recording&,
                  scenario::parser::StageDirector::Translate translate, QWidget* parent);

    /// Shows the run after the event. The outcome is a headline, and then details.
    void showMoment(EventId, const std::vector<std::string>& outcome);

    [[nodiscard]] EventId shownEvent() const { return m_run.cursor().event(); }

private:
    common::run::RunView m_run;
    QLabel* m_headline;
    QLabel* m_details;
    panels::timeline::Canvas* m_timeline;
};

} // namespace lightcone::pages::compare
