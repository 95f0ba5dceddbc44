#pragma once

#include "engine/explain/compare/run_comparison.h"
#include "engine/render/timeline/overview_index.h"
#include "engine/session/replay/what_if.h"

#include <QString>

#include <array>
#include <memory>
#include <vector>

namespace lightcone::pages::compare {

/// All that a comparison shows.
struct ComparedRuns
{
    explain::compare::RunComparison runs{};
    std::array<std::shared_ptr<const render::OverviewIndex>, 2> indexes{};
    std::array<std::unique_ptr<session::Session>, 2> sessions{}; ///< until the page takes them
    std::array<QString, 2> names{}; ///< short: "main", "preVote=false", "Paxos"
    QString heading{};
    QString lesson{}; ///< for a learner: what the two runs are. They are then played as a story.
    std::shared_ptr<const session::WhatIfRun> whatIf{}; ///< nullptr unless the second run is one

    /// Fills `runs`, `indexes` and `sessions`. Slow, so not for the window's thread. The error says
    /// that this was cancelled.
    Result<void> analyse(session::RunPrefix first, session::RunPrefix second, const Progress& = {});

    [[nodiscard]] const session::RunPrefix& run(std::size_t side) const
    {
        return runs.aligned.runs.at(side);
    }

    /// The checks that a run breaks, earliest first.
    [[nodiscard]] std::vector<analysis::checkers::Check> violatedChecks(std::size_t side) const;
};

} // namespace lightcone::pages::compare
