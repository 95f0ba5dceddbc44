#include "engine/explain/compare/run_comparison.h"

#include "engine/explain/episodes/episode_finder.h"
#include "engine/trace/hash.h"

#include <algorithm>
#include <utility>

namespace lightcone::explain::compare {
namespace {

std::uint64_t electionsFrom(const std::vector<episodes::Episode>& all, Instant from)
{
    std::uint64_t count = 0;
    for (const auto& each : all) {
        const bool won = each.kind == episodes::EpisodeKind::Election
            && each.is(episodes::EpisodeType::Elected, episodes::EpisodeType::Failover);
        count += won && each.to >= from ? each.count : 0;
        count += electionsFrom(each.consequences, from);
    }
    return count;
}

RunComparison::RunSummary episodesOfSide(const session::RunPrefix& run, const Progress& progress)
{
    constexpr std::uint64_t eventsAtOnce = 100'000;
    episodes::EpisodeFinder finder(run.recording.trace, run.recording.states);
    for (EventId read; read < run.last() && !progress.cancelled();) {
        read = std::min(run.last(), EventId(read.value + eventsAtOnce));
        finder.grow(read);
    }
    RunComparison::RunSummary side{finder.episodeLog(run.end)};
    side.outline = incidents::outlineOf(finder, side.episodeLog);
    return side;
}

RunComparison::RunSummary sideOf(const AlignedRuns& aligned, std::size_t which,
                                 std::optional<Duration> timeout, const Progress& progress)
{
    const auto& run = aligned.runs.at(which);
    const auto from = aligned.overlap ? aligned.from : run.begin();
    auto side = episodesOfSide(run, progress);
    side.checks = analysis::checkers::checksOf(run.trace());
    side.totals = analysis::metrics::totalsBetween(
        run.recording.trace, aligned.lastEventBeforeRange(which), from, run.end, timeout);
    if (!progress.cancelled()) {
        side.totals.staleReads = analysis::metrics::countStaleReads(
            run.trace(), aligned.lastEventBeforeRange(which), run.last());
    }
    side.elections = electionsFrom(side.episodeLog.episodes, from);
    return side;
}

} // namespace

std::vector<const incidents::Incident*> RunComparison::ownIncidents(std::size_t side) const
{
    std::vector<const incidents::Incident*> own;
    for (const auto& entry : sides.at(side).outline.entries) {
        const auto* incident = std::get_if<incidents::Incident>(&entry);
        const auto isSame = [&](const incidents::RunOutline::Entry& each) {
            const auto* other = std::get_if<incidents::Incident>(&each);
            if (other == nullptr) {
                return false;
            }
            // An incident that began before the fork counts as the same in both runs, unless a
            // fault after the fork has joined it.
            const auto isAfterFork = [&](const incidents::SuspectedFault& suspect) {
                return suspect.acts.front() > aligned.fork;
            };
            return (other->range == incident->range && other->impact == incident->impact)
                || (other->event == incident->event && incident->event <= aligned.fork
                    && incident->worstFrom < aligned.from
                    && std::ranges::none_of(incident->suspects, isAfterFork));
        };
        if (incident != nullptr && incident->worst != incidents::WorstImpact::None
            && std::ranges::none_of(sides.at(1 - side).outline.entries, isSame)) {
            own.push_back(incident);
        }
    }
    return own;
}

Result<RunComparison> compareRuns(AlignedRuns aligned, const ComparisonOptions& options,
                                  const Progress& progress)
{
    RunComparison comparison{std::move(aligned)};
    for (std::size_t i = 0; i < 2; ++i) {
        comparison.sides.at(i) = sideOf(comparison.aligned, i, options.timeout, progress);
        if (progress.cancelled()) {
            return fail("cancelled");
        }
    }
    const auto& [left, right] = comparison.aligned.runs;
    comparison.episodes = pairEpisodes(comparison.sides[0].episodeLog, left.trace().about(),
                                       comparison.sides[1].episodeLog, right.trace().about());
    comparison.divergences =
        analysis::metrics::divergencesOf(left.trace(), right.trace(), options.expectations);
    if (comparison.aligned.sameProtocol()) {
        comparison.firstDifference =
            trace::firstDifference(left.trace(), left.last(), right.trace(), right.last());
    }
    return comparison;
}

} // namespace lightcone::explain::compare
