#include "views/pages/compare/compared_runs.h"

#include "engine/session/sources/recorded/recorded_source.h"

#include <algorithm>
#include <utility>

namespace lightcone::pages::compare {

Result<void> ComparedRuns::analyse(session::RunPrefix first, session::RunPrefix second,
                                   const Progress& progress)
{
    const explain::compare::ComparisonOptions options{
        .expectations = whatIf ? analysis::metrics::ExpectationMode::Ignored
                               : analysis::metrics::ExpectationMode::Compared};
    auto aligned =
        explain::compare::alignUnlessStepped(std::move(first), std::move(second), progress);
    auto result = aligned ? explain::compare::compareRuns(std::move(*aligned), options, progress)
                          : aligned.error();
    if (!result) {
        return result.error();
    }
    runs = std::move(*result);
    for (std::size_t side = 0; side < 2; ++side) {
        auto index = std::make_shared<render::OverviewIndex>(run(side).recording.trace);
        index->grow();
        indexes.at(side) = std::move(index);
        // The session gets no protocols, because this run never needs to continue.
        sessions.at(side) =
            session::recordedSession(run(side).recording, scenario::parser::Protocols{});
    }
    return {};
}

std::vector<analysis::checkers::Check> ComparedRuns::violatedChecks(std::size_t side) const
{
    auto checks = runs.sides.at(side).checks;
    std::erase_if(checks,
                  [](const analysis::checkers::Check& each) { return !each.verdict.isViolated(); });
    std::ranges::stable_sort(checks, {}, &analysis::checkers::Check::recorded);
    return checks;
}

} // namespace lightcone::pages::compare
