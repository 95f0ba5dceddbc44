#include "engine/explain/episodes/overview.h"

#include "engine/explain/episodes/episode_collector.h"
#include "engine/explain/episodes/formatter/episode_formatter.h"
#include "engine/trace/capabilities.h"

#include <algorithm>

namespace lightcone::explain::episodes {

void showInOverview(const EpisodeLog& episodeLog, const trace::RunInfo& about,
                    render::OverviewOptions& options)
{
    const auto add = [&](std::vector<render::LabelledSpan>& spans, const Episode& episode) {
        auto text = EpisodeFormatter(episode, about, options.vocabulary).overviewLabel();
        if (!text.empty() && !episode.nodes.empty() && !episode.dropped) {
            spans.push_back(
                {episode.nodes.front(),
                 {episode.from, episode.open ? Instant::max() : episode.to, episode.event},
                 std::move(text)});
        }
    };
    for (const auto& episode : episodeLog.episodes) {
        if (episode.kind == EpisodeKind::Fault && episode.is(EpisodeType::Labelled)) {
            add(options.faults, episode);
        }
    }
    for (const auto& spell : episodeLog.nodeStates) {
        add(options.states, spell);
    }
    std::ranges::stable_sort(options.states, {}, [](const auto& each) { return each.span.from; });
    for (const auto& outage : episodeLog.outages) {
        const auto length = outage.to - outage.from;
        const auto covers = [&](const Episode* each) {
            return each->from <= outage.from && each->to >= outage.to;
        };
        const auto tellsIt = [&](const Episode& each) {
            return each.impact.outage > Duration::zero()
                && (covers(&each)
                    || std::ranges::any_of(each.consequences, [&](const Episode& part) {
                           return part.from < outage.to && part.to > outage.from;
                       }));
        };
        // On real nodes, a short wait without a fault is routine.
        const bool isReported = trace::capabilitiesOf(about).seesStart
            || std::ranges::any_of(episodeLog.episodes, tellsIt);
        if (length >= std::chrono::seconds(1) || isReported) {
            options.outages.push_back(
                {outage.from, outage.to, durationText(length, about, options.vocabulary)});
        }
    }
    options.slow = episodeLog.slow;
    options.stale = episodeLog.stale;
}

} // namespace lightcone::explain::episodes
