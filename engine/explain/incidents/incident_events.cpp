#include "engine/explain/incidents/incident_events.h"

#include "engine/explain/episodes/card_episode_tracker.h"
#include "engine/explain/episodes/lost_writes.h"
#include "engine/explain/incidents/intervals.h"
#include "engine/faults/actions/stored_act.h"
#include "engine/faults/actions/verbs.h"
#include "engine/scenario/parser/workload.h"

#include <algorithm>
#include <limits>
#include <map>
#include <set>

namespace lightcone::explain::incidents {

namespace {

using episodes::Episode;
using episodes::EpisodeKind;
using episodes::EpisodeType;

std::string settingOf(const faults::actions::Load& load, std::string_view key,
                      std::string_view otherwise)
{
    const auto found = std::ranges::find(load.settings, key, &faults::actions::Setting::key);
    return std::string(found != load.settings.end() ? std::string_view(found->value) : otherwise);
}

/// Returns the incident's line for a finding, or nullopt if the metrics or other lines already
/// cover the finding.
std::optional<IncidentEvent> lineOf(const Episode& finding, const trace::RunInfo& about,
                                    EventId last)
{
    const auto endOf = [&] {
        return finding.evidence.empty() ? finding.event : finding.evidence.back();
    };
    if (isRollbackLoss(finding)) {
        return IncidentEvent{IncidentEvent::Kind::Reaction, finding.from, finding.event, finding};
    }
    if (finding.logged || finding.isCondition || finding.is(EpisodeType::Earlier)
        || isClientImpact(finding)) {
        return std::nullopt;
    }
    if (isFaultOrRecovery(finding) || isViolation(finding)
        || finding.is(EpisodeType::StepDown, EpisodeType::Condition, EpisodeType::MissedWrite)) {
        return IncidentEvent{isFaultOrRecovery(finding) ? IncidentEvent::Kind::Change
                                                        : IncidentEvent::Kind::Reaction,
                             finding.from, finding.event, finding};
    }
    if (finding.is(EpisodeType::Elected, EpisodeType::Failover, EpisodeType::Rival)) {
        return IncidentEvent{IncidentEvent::Kind::Reaction, finding.to, endOf(), finding};
    }
    if (finding.kind == EpisodeKind::CatchUp && finding.open) {
        return IncidentEvent{IncidentEvent::Kind::State, finding.to,
                             finding.sample ? finding.sample : last, finding};
    }
    if (finding.is(EpisodeType::CatchUp, EpisodeType::Divergence)) {
        return IncidentEvent{IncidentEvent::Kind::Reaction, finding.to, finding.sample, finding};
    }
    const auto* row = finding.kind == EpisodeKind::OfProtocol
        ? episodes::findEpisodeCard(about, finding.label)
        : nullptr;
    // An episode whose card row has `times` (a min number of repeats) is routine unless a fault
    // caused it.
    if (row == nullptr
        || (finding.faults.empty() && !episodes::fieldPathOf(*row, "times").empty())) {
        return std::nullopt;
    }
    // Skip a state that only the extra sample at the latest event has seen. It may end before a
    // regular sample, and its line would then disappear again.
    if (finding.sample == last && finding.keys.empty() && finding.open) {
        return std::nullopt;
    }
    const auto& first = finding.first.empty() ? finding : finding.first.front();
    return IncidentEvent{IncidentEvent::Kind::Reaction, first.from, first.event, first,
                         finding.count > 1};
}

/// Returns true if the event belongs to an occurrence of a fault other than the first.
bool isOfRepetition(EventId id, const analysis::requests::FaultList& list)
{
    const auto* fault = list.find(id);
    return fault != nullptr && list.findOccurrence(id) != &fault->first();
}

void markRepetitions(std::vector<IncidentEvent>& lines, const analysis::requests::FaultList& list)
{
    const auto repeats = [&list](EventId id) { return isOfRepetition(id, list); };
    for (auto& line : lines) {
        const auto& episode = line.episode;
        if (line.kind != IncidentEvent::Kind::Change) {
            continue;
        }
        if (episode.kind == EpisodeKind::Recovery) {
            line.isRepetition =
                !episode.faults.empty() && std::ranges::all_of(episode.faults, repeats);
            continue;
        }
        line.isRepetition = repeats(episode.follows ? episode.follows : episode.id());
        if (const auto* fault = list.find(episode.id()); fault != nullptr && !line.isRepetition) {
            line.occurrences = fault->occurrences.size();
            line.period = fault->period;
        }
    }
}

void markImpliedRecoveries(std::vector<IncidentEvent>& lines)
{
    std::set<std::pair<EventId, Instant>> ends;
    const auto hasEndedAt = [&](Instant at) {
        return [&ends, at](EventId fault) { return ends.contains({fault, at}); };
    };
    for (auto& line : lines) {
        const auto& episode = line.episode;
        if (episode.kind == EpisodeKind::Fault && !episode.open) {
            for (const auto part : episode.follows ? std::vector{episode.follows} : episode.parts) {
                ends.emplace(part, episode.to);
            }
        }
        line.isImplied = episode.kind == EpisodeKind::Recovery && !episode.faults.empty()
            && !episode.is(EpisodeType::Removed)
            && std::ranges::all_of(episode.faults, hasEndedAt(line.at));
    }
}

/// Adds the incident's faults and load increases as suspects. All occurrences of a repeated fault
/// form one suspect.
void addSuspects(Incident& incident, const trace::Trace& trace,
                 const analysis::requests::FaultList& list)
{
    std::map<EventId, std::size_t> suspectsByFault;
    const auto faultOfAct = [&list](EventId act) {
        const auto* fault = list.find(act);
        return fault != nullptr ? fault->id() : act;
    };
    for (std::size_t i = 0; i < incident.lines.size(); ++i) {
        const auto& line = incident.lines[i];
        if (line.at > incident.range.to) {
            continue;
        }
        const bool isFault = line.kind == IncidentEvent::Kind::Change
            && line.episode.kind == EpisodeKind::Fault && !line.episode.follows;
        auto acts = isFault                              ? line.episode.parts
            : line.kind == IncidentEvent::Kind::LoadRise ? std::vector{line.event}
                                                         : std::vector<EventId>();
        // Skip the acts that repair a fault. A repair can leave a condition behind, such as the
        // skew after a clock drift, but it did not cause that condition.
        std::erase_if(acts, [&](EventId id) {
            return trace[id].kind != trace::Kind::Act
                || (list.findOccurrence(id) == nullptr && !list.endedBy(id).empty())
                || roleOf(faults::actions::actOf(trace.about(), trace[id]).verb)
                == faults::actions::VerbRole::EndsFault;
        });
        std::optional<std::size_t> added;
        for (const auto act : acts) {
            const auto fault = faultOfAct(act);
            const auto [known, isNew] =
                suspectsByFault.try_emplace(fault, added.value_or(incident.suspects.size()));
            if (isNew && !added) {
                added = incident.suspects.size();
                incident.suspects.push_back({i, {}, fault});
            } else if (isNew) {
                incident.suspects[*added].fault = {};
            }
            incident.suspects[known->second].acts.push_back(act);
        }
    }
}

/// Returns true if `line` repeats an earlier line's state episode with the same fault, and flags
/// that earlier line. So a state gets one line per fault, however its repeats were merged.
bool repeatsEarlier(std::vector<IncidentEvent>& lines, const IncidentEvent& line)
{
    const auto isState = [](const IncidentEvent& each) {
        return each.episode.kind == EpisodeKind::OfProtocol
            && each.episode.is(EpisodeType::Labelled)
            && (each.episode.open || each.episode.evidence.size() > 1);
    };
    const auto earlier = std::ranges::find_if(lines, [&](const IncidentEvent& each) {
        return isState(line) && isState(each) && isRepeatOf(each.episode, line.episode)
            && each.episode.follows == line.episode.follows;
    });
    if (earlier != lines.end()) {
        earlier->hasRepeats = true;
    }
    return earlier != lines.end();
}

/// Merges `line` into `before` and returns true, if both change links or both bring nodes back at
/// the same instant.
bool joins(IncidentEvent& before, const IncidentEvent& line)
{
    const auto& episode = line.episode;
    if (line.kind != IncidentEvent::Kind::Change || before.kind != line.kind || before.at != line.at
        || !isRepeatOf(before.episode, episode) || before.episode.values != episode.values
        || !(episode.kind == EpisodeKind::Fault
                 ? episode.is(EpisodeType::Link) && before.episode.to == episode.to
                 : episode.is(EpisodeType::Restart, EpisodeType::Resume))) {
        return false;
    }
    mergeRepeat(before.episode, episode);
    analysis::requests::addFaults(before.episode.parts, episode.parts);
    return true;
}

} // namespace

std::vector<LoadChange> loadChangesOf(const trace::Trace& trace, EventId last)
{
    std::vector<LoadChange> all;
    std::optional<double> rate;
    trace::forEach(trace, EventId(1), last, [&](EventId id, const trace::Event& event) {
        const auto act =
            event.kind == trace::Kind::Act ? faults::actions::parseActEvent(event) : std::nullopt;
        const auto* load = act ? std::get_if<faults::actions::Load>(&*act) : nullptr;
        if (load == nullptr) {
            return;
        }
        // A load with a think time between its requests has no default rate.
        const auto text = settingOf(
            *load, "rate", load->stop || !settingOf(*load, "think", "").empty() ? "" : "100/s");
        const auto parsed = text == "max" ? std::numeric_limits<double>::infinity()
                                          : scenario::parser::parseRate(text);
        const auto before = std::exchange(rate, parsed ? std::optional(*parsed) : std::nullopt);
        all.push_back(
            {{rate > before ? IncidentEvent::Kind::LoadRise : IncidentEvent::Kind::LoadFall,
              event.at,
              id,
              {.event = id, .act = id, .text = text}},
             rate && before && rate != before,
             !load->stop && settingOf(*load, "loop", "closed") == "closed"});
    });
    return all;
}

void addEventsAndSuspects(Incident& incident, const analysis::requests::RequestAnalysis& facts,
                          const episodes::EpisodeLog& episodeLog, std::span<const LoadChange> loads,
                          Instant next)
{
    const auto isWithin = [&](Instant at) {
        return at >= incident.begins && at <= incident.coversUntil;
    };
    std::set<EventId> changes;
    auto& lines = incident.lines;
    for (const auto& finding : episodeLog.findings) {
        // Include the consequences of the incident's faults and recoveries even if they come
        // shortly after the impact has ended, such as a catch-up.
        const bool belongs = isWithin(finding.from)
            || (!isFaultOrRecovery(finding) && changes.contains(finding.follows)
                && finding.from <= incident.coversUntil + settlingTime && finding.from < next);
        auto line =
            belongs ? lineOf(finding, facts.trace().about(), episodeLog.last) : std::nullopt;
        if (!line) {
            continue;
        }
        if (isFaultOrRecovery(finding)) {
            changes.insert(finding.parts.begin(), finding.parts.end());
        }
        if (const auto keys = episodeLog.keysAtFaults.find(finding.event);
            keys != episodeLog.keysAtFaults.end() && finding.kind == EpisodeKind::Fault) {
            line->keys = keys->second;
        }
        if (lines.empty() || !(joins(lines.back(), *line) || repeatsEarlier(lines, *line))) {
            lines.push_back(std::move(*line));
        }
    }
    for (const auto& load : loads) {
        if (load.changesRate && isWithin(load.line.at)) {
            lines.push_back(load.line);
        }
    }
    std::ranges::stable_sort(lines, {}, [](const IncidentEvent& line) {
        return std::tuple(line.kind == IncidentEvent::Kind::State, line.at, line.event);
    });
    const auto list = facts.faultList();
    markRepetitions(lines, *list);
    markImpliedRecoveries(lines);
    addSuspects(incident, facts.trace(), *list);
}

} // namespace lightcone::explain::incidents
