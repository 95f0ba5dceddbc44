#pragma once

#include "views/common/run/run_view.h"
#include "views/pages/compare/compare_card.h"
#include "views/pages/compare/compare_overview.h"
#include "views/pages/compare/compared_runs.h"
#include "views/panels/timeline/canvas.h"
#include "views/panels/topology/topology.h"

namespace lightcone::pages::compare {

/// What the stage of a comparison shows.
enum class CompareMode : std::uint8_t { Overview, Nodes, Messages, Charts };

/// One run of a comparison: its overview, its nodes and board, or its messages.
class CompareSide final : public CompareCard
{
    Q_OBJECT

public:
    /// Takes ownership of the session of run `which` from `compared`.
    CompareSide(const common::theme::Theme& theme, ComparedRuns& compared, std::size_t which,
                QWidget* parent);

    [[nodiscard]] const trace::TracePtr& trace() const { return m_run.trace(); }
    [[nodiscard]] common::run::RunView& run() { return m_run; }
    [[nodiscard]] EventId currentEvent() const { return m_run.cursor().event(); }
    [[nodiscard]] CompareOverview& overview() { return *m_overview; }
    [[nodiscard]] panels::timeline::Canvas& timeline() { return *m_timeline; }

    /// Selects what the card shows. A wide card shows the messages beside the nodes.
    void setView(CompareMode view);

    /// Shows the cluster after the last event at or before that instant.
    void goTo(Instant moment);

    /// Shows the cluster right after an event.
    void goTo(EventId event);

signals:
    /// The user has chosen another moment in this side's nodes or messages.
    void momentChanged(lightcone::Instant moment);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    common::run::RunView m_run;
    CompareOverview* m_overview;
    panels::topology::Topology* m_topology;
    panels::timeline::Canvas* m_timeline;
    CompareMode m_view = CompareMode::Overview;
    Instant m_requestedMoment{}; ///< the moment that goTo() has set
};

} // namespace lightcone::pages::compare
