#pragma once

#include "engine/explain/compare/run_comparison.h"
#include "engine/render/timeline/overview_index.h"
#include "engine/session/replay/what_if.h"

#include <QString>

#include <array>
#include <memory>
#include <vector>

namespace lightcone::pages::compare {

/// The data of a comparison.
struct ComparedRuns
{
    explain::compare::RunComparison runs{};
    std::array<std::shared_ptr<const render::OverviewIndex>, 2> indexes{};
    std::array<std::unique_ptr<session::Session>, 2> sessions{}; ///< until the page takes them
    std::array<QString, 2> names{}; ///< short names: "main", "preVote=false", "Paxos"
    QString heading{};
    /// Explains the two runs to a student; if set, the runs are played as a lesson.
    QString lesson{};
    /// Nullptr unless the second run is a what-if run.
    std::shared_ptr<const session::WhatIfRun> whatIf{};

    /// Fills `runs`, `indexes` and `sessions`. Too slow for the GUI thread. Returns an error if it
    /// was cancelled.
    Result<void> analyse(session::RunPrefix first, session::RunPrefix second, const Progress& = {});

    [[nodiscard]] const session::RunPrefix& run(std::size_t side) const
    {
        return runs.aligned.runs.at(side);
    }

    /// Returns the checks that a run violates, earliest first.
    [[nodiscard]] std::vector<analysis::checkers::Check> violatedChecks(std::size_t side) const;
};

} // namespace lightcone::pages::compare
