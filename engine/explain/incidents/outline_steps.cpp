#include "engine/explain/incidents/outline_steps.h"

#include <algorithm>

namespace lightcone::explain::incidents {
namespace {

using episodes::EpisodeKind;
using episodes::EpisodeType;

/// Returns the step that the episode's title reports: the win of an election, or the beginning of
/// an episode of the protocol. Returns none for other episodes.
EventId stepInTitleOf(const episodes::Episode& episode)
{
    if (episode.dropped || episode.count != 1) {
        return {};
    }
    const bool isWin = episode.isWon || episode.is(EpisodeType::Elected, EpisodeType::Failover);
    return isWin && !episode.evidence.empty()     ? episode.evidence.back()
        : episode.kind == EpisodeKind::OfProtocol ? episode.event
                                                  : EventId{};
}

bool isListedAfter(const RunOutline::Entry& entry, const episodes::DecisiveStep& step)
{
    const auto* episode = std::get_if<episodes::Episode>(&entry);
    if (episode == nullptr) {
        const auto& incident = std::get<Incident>(entry);
        return std::pair(incident.begins, incident.event) > std::pair(step.at, step.event);
    }
    if (episode->kind == EpisodeKind::Start || episode->dropped) {
        return false;
    }
    const auto reported = stepInTitleOf(*episode);
    return std::pair(episode->listedAt(), reported ? reported : episode->event)
        > std::pair(step.at, step.event);
}

} // namespace

std::vector<std::vector<const episodes::DecisiveStep*>>
stepsAroundEntries(std::span<const RunOutline::Entry> entries, const episodes::DecisiveSteps& steps)
{
    std::vector<EventId> reported;
    for (const auto& entry : entries) {
        if (const auto* episode = std::get_if<episodes::Episode>(&entry)) {
            reported.push_back(stepInTitleOf(*episode));
        }
    }
    std::vector<std::vector<const episodes::DecisiveStep*>> gaps(entries.size() + 1);
    std::size_t next = 0;
    for (const auto& step : steps.listed) {
        while (next < entries.size() && !isListedAfter(entries[next], step)) {
            ++next;
        }
        const auto title = std::ranges::find(reported, step.event);
        if (title != reported.end() && step.decision == node::Decision::Unusual
            && step.count == 1) {
            // The title stands for one fact. A further fact of the same step keeps its line.
            reported.erase(title);
        } else {
            gaps[next].push_back(&step);
        }
    }
    return gaps;
}

} // namespace lightcone::explain::incidents
