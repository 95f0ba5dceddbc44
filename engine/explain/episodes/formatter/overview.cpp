#include "engine/explain/episodes/overview.h"

#include "engine/analysis/stalls/stall_rows.h"
#include "engine/explain/episodes/episode_collector.h"
#include "engine/explain/episodes/formatter/episode_formatter.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/card_rows.h"

#include <algorithm>
#include <map>

namespace lightcone::explain::episodes {
namespace {

std::string_view labelOfStall(const analysis::stalls::Stall& stall, const trace::RunInfo& about)
{
    if (const auto* card = cardOf(stall, about)) {
        const auto label = trace::fieldPathOf(*card, "label");
        return label.empty() ? card->name : label;
    }
    return stall.kind == analysis::stalls::StallKind::Capacity ? "too little capacity"
        : stall.kind == analysis::stalls::StallKind::SlowDisk  ? "waits for a disk"
                                                               : "no response";
}

/// Returns the stalls as spans that do not overlap. Where stalls overlap, a stall of the whole
/// cluster wins, and otherwise the stall with more requests.
std::vector<render::LabelledSpan> spansOfStalls(const EpisodeLog& episodeLog,
                                                const trace::RunInfo& about,
                                                const render::Vocabulary& vocabulary)
{
    std::vector<const analysis::stalls::Stall*> ranked;
    for (const auto& stall : episodeLog.stalls) {
        // A wait without a root cause or an outage is routine: nodes also wait for a first leader
        // or for a lock in healthy runs.
        const auto outage =
            std::ranges::lower_bound(episodeLog.outages, stall.from, {}, &Outage::to);
        const bool isRoutine = stall.kind == analysis::stalls::StallKind::Wait
            && stall.cause.rootCauses.empty()
            && (outage == episodeLog.outages.end() || outage->from > stall.to);
        if (!isRoutine) {
            ranked.push_back(&stall);
        }
    }
    std::ranges::stable_sort(ranked, std::greater(), [](const auto* each) {
        return std::pair(each->kind <= analysis::stalls::StallKind::NoLeader,
                         each->requests.size());
    });
    std::map<Instant, render::LabelledSpan> byEnd;
    for (const auto* stall : ranked) {
        const auto text = vocabulary.translate(labelOfStall(*stall, about));
        for (auto from = stall->from; from < stall->to;) {
            const auto next = byEnd.upper_bound(from);
            const auto to =
                next != byEnd.end() ? std::min(next->second.span.from, stall->to) : stall->to;
            if (from < to) {
                byEnd.emplace(to, render::LabelledSpan{{}, {from, to}, text});
            }
            from = next != byEnd.end() ? next->first : stall->to;
        }
    }
    std::vector<render::LabelledSpan> spans;
    for (auto& [end, span] : byEnd) {
        spans.push_back(std::move(span));
    }
    return spans;
}

std::vector<render::DecisionMark> marksOfDecisions(const EpisodeLog& episodeLog,
                                                   const trace::RunInfo& about,
                                                   const render::Vocabulary& vocabulary)
{
    std::vector<render::DecisionMark> marks;
    for (const auto& step : episodeLog.decisions.listed) {
        auto label =
            step.label.pattern.empty() ? "" : render::labelTextOf(step.label, about, vocabulary);
        if (!label.empty() && step.count > 1) {
            label += " (+" + render::withThousandsSeparators(step.count - 1) + ")";
        }
        marks.push_back({step.node, step.event, step.at, step.decision, std::move(label),
                         textOf(step, about, vocabulary)});
    }
    return marks;
}

} // namespace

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
    options.stalls = spansOfStalls(episodeLog, about, options.vocabulary);
    options.decisions = marksOfDecisions(episodeLog, about, options.vocabulary);
    options.slow = episodeLog.slow;
    options.stale = episodeLog.stale;
}

} // namespace lightcone::explain::episodes
