#include "views/pages/compare/compared.h"

#include "engine/session/sources/recorded/recorded_source.h"

#include <algorithm>
#include <utility>

namespace lightcone::window {

Result<void> Compared::read(session::RunSoFar first, session::RunSoFar second,
                            const Progress& progress)
{
    const session::ComparisonOptions options{
        .expectations = whatIf ? measure::Expectations::Ignored : measure::Expectations::Compared};
    auto aligned = session::alignRuns(std::move(first), std::move(second), progress);
    auto result =
        aligned ? session::compareRuns(std::move(*aligned), options, progress) : aligned.error();
    if (!result) {
        return result.error();
    }
    runs = std::move(*result);
    for (std::size_t side = 0; side < 2; ++side) {
        auto index = std::make_shared<picture::OverviewIndex>(run(side).recording.trace);
        index->grow();
        indexes.at(side) = std::move(index);
        // The session gets no protocols, because this run never needs to continue.
        sessions.at(side) = session::recordedSession(run(side).recording, scenario::Protocols{});
    }
    return {};
}

std::vector<judge::Check> Compared::broken(std::size_t side) const
{
    auto checks = runs.sides.at(side).checks;
    std::erase_if(checks, [](const judge::Check& each) { return !each.verdict.isBroken(); });
    std::ranges::stable_sort(checks, {}, &judge::Check::recorded);
    return checks;
}

} // namespace lightcone::window
