#include "engine/explain/episodes/focus.h"

#include "engine/explain/episodes/request/request_explanation.h"

#include <algorithm>

namespace lightcone::explain::episodes {
namespace {

void addTimeOfCosts(const Episode& episode, const trace::RunInfo& about,
                    std::optional<RequestSelector>& pick)
{
    const bool isFailure = episode.impact.failed > 0
        || std::ranges::contains(about.card.pictures.failures, episode.label,
                                 &node::WordsCard::words);
    if (!episode.dropped
        && (episode.kind == EpisodeKind::Outage
            || (episode.kind == EpisodeKind::OfProtocol && isFailure))) {
        pick = RequestSelector{.from = pick ? std::min(pick->from, episode.from) : episode.from,
                               .to = pick ? std::max(pick->to, episode.to) : episode.to};
    }
    for (const auto& each : episode.consequences) {
        addTimeOfCosts(each, about, pick);
    }
    for (const auto& each : episode.shared) {
        addTimeOfCosts(each, about, pick);
    }
}

} // namespace

std::optional<RequestSelector> exampleRequestOf(const Episode& episode, const trace::RunInfo& about)
{
    std::optional<RequestSelector> pick;
    if (episode.kind != EpisodeKind::Start) {
        addTimeOfCosts(episode, about, pick);
    }
    if (pick) {
        pick->prefersFailed = true;
        pick->faults = episode.kind == EpisodeKind::Fault ? episode.parts : episode.faults;
        analysis::requests::addFaults(pick->faults, {episode.id()});
    }
    return pick;
}

EpisodeFocus focusOf(const Episode& episode, const trace::Trace& trace)
{
    if (episode.dropped || !episode.event || episode.event.value > trace.size()) {
        return {};
    }
    // Focus on a nested election if there is one, because it explains more than the outage around
    // it.
    const auto& all = episode.consequences;
    auto shown = std::ranges::find(all, EpisodeKind::Election, &Episode::kind);
    shown = shown != all.end() ? shown
                               : std::ranges::find(all, EpisodeKind::OfProtocol, &Episode::kind);
    const auto& evidence = (shown != all.end() && !shown->dropped ? *shown : episode).evidence;
    const auto last = evidence.empty()
        ? episode.event
        : std::clamp(evidence.back(), episode.event, EventId(trace.size()));

    // Limit the range, because single messages cannot be told apart in a longer one.
    constexpr Duration longest = std::chrono::milliseconds(600);
    constexpr Duration minMargin = std::chrono::milliseconds(25);
    const auto end = trace[last].at;
    const auto begin = std::max(trace[episode.event].at, end - longest);
    const auto margin = std::max((end - begin) / 8, minMargin);
    return {last, std::max(begin - margin, Instant{}), end + margin};
}

} // namespace lightcone::explain::episodes
