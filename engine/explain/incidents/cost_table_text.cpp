/// The words of a cost table.

#include "engine/explain/episodes/degradations.h"
#include "engine/explain/episodes/formatter/episode_formatter.h"
#include "engine/explain/incidents/incident_text.h"
#include "engine/explain/incidents/range_summary.h"

#include <algorithm>

namespace lightcone::explain::incidents {

namespace {

using episodes::EpisodeFormatter;

bool isIsolation(const episodes::Episode& partition)
{
    return partition.groups.size() == 2 && partition.nodes.size() == 1;
}

const char* patternOfSuspect(const IncidentEvent& line)
{
    using episodes::EpisodeType;
    const auto& fault = line.episode;
    if (line.kind == IncidentEvent::Kind::LoadRise) {
        return "the load increase";
    }
    if (const auto* degradation = episodes::findDegradation(fault.type)) {
        return degradation->name;
    }
    switch (fault.type) {
    case EpisodeType::Crash:
    case EpisodeType::Stop:
        return fault.isKilled ? "the killed process of {node}" : "the crash of {node}";
    case EpisodeType::Pause:
        return "the pause of {node}";
    case EpisodeType::Partition:
        return isIsolation(fault) ? "the isolation of {node}" : "the partition";
    case EpisodeType::Cut:
        return "the cut link";
    case EpisodeType::DiskReplaced:
        return fault.verb == faults::actions::Verb::RestoreDisk ? "the disk restore"
                                                                : "the disk replacement";
    case EpisodeType::Close:
        return "the closed connection";
    case EpisodeType::Message:
        return "the message fault";
    default:
        return fault.nodes.empty() ? "the operator's request" : "the fault of {node}";
    }
}

/// Returns the name without the node, or nullptr if the name has none.
const char* shortPatternOfSuspect(const IncidentEvent& line)
{
    using episodes::EpisodeType;
    const auto& fault = line.episode;
    return fault.is(EpisodeType::Crash, EpisodeType::Stop)
        ? (fault.isKilled ? "the killed process" : "the crash")
        : fault.is(EpisodeType::Pause)     ? "the pause"
        : fault.is(EpisodeType::Partition) ? (isIsolation(fault) ? "the isolation" : nullptr)
        : fault.is(EpisodeType::Clock)     ? "the clock skew"
        : fault.is(EpisodeType::Disk)      ? "the disk fault"
        : fault.is(EpisodeType::Cpu)       ? "the slow CPU"
                                           : nullptr;
}

/// If `isBrief`, the only fault of its kind is named without its node. Two of one name get their
/// times, and two of one time their numbers.
std::vector<std::string> namesOfSuspects(const Incident& incident, const trace::RunInfo& about,
                                         const render::Vocabulary& vocabulary, bool isBrief)
{
    std::vector<std::string> names;
    for (const auto& suspect : incident.suspects) {
        const auto& line = incident.lines[suspect.line];
        const EpisodeFormatter formatter(line.episode, about, vocabulary);
        const auto* brief = shortPatternOfSuspect(line);
        const auto ofItsKind = std::ranges::count_if(incident.lines, [&](const auto& each) {
            return each.episode.kind == episodes::EpisodeKind::Fault && !each.isRepetition
                && each.episode.type == line.episode.type;
        });
        const auto name = formatter.formatPattern(
            isBrief && brief != nullptr && ofItsKind == 1 ? brief : patternOfSuspect(line));
        names.push_back(line.occurrences > 1 ? formatter.formatPattern("{what} and its repetitions",
                                                                       {{"what", name}})
                                             : name);
    }
    const episodes::Episode none;
    for (const bool byTime : {true, false}) {
        const auto before = names;
        for (std::size_t i = 0; i < names.size(); ++i) {
            const auto& line = incident.lines[incident.suspects[i].line];
            if (std::ranges::count(before, before[i]) > 1) {
                names[i] = EpisodeFormatter(none, about, vocabulary)
                               .formatPattern(byTime ? "{what} at {time}" : "{what} (#{event})",
                                              {{"what", before[i]},
                                               {"time", episodes::instantText(line.at, about)},
                                               {"event", std::to_string(line.episode.id().value)}});
            }
        }
    }
    return names;
}

/// By ImpactMetric: the heading of its column, and its name within a sentence.
constexpr std::array<std::pair<const char*, const char*>, allImpactMetrics.size()> columnLabels{
    {{"lost writes", "lost writes"},
     {"outage", "outage"},
     {"errors", "errors"},
     {"stale reads", "stale reads"},
     {"slow", "slow requests"},
     {"waiting", "waiting requests"},
     {"successes", "drop in successes"}}};

/// Returns an empty text unless the reruns single out the same faults in every seed.
std::string conclusionText(const Incident& incident, const CostTable& table,
                           const std::vector<std::string>& names, const EpisodeFormatter& narrator)
{
    const auto conclusion = conclusionOf(incident, table);
    if (conclusion.kind != CostConclusion::Kind::Needed) {
        return {};
    }
    std::vector<std::string> needed;
    for (const auto index : conclusion.needed) {
        needed.push_back(names[index]);
    }
    const bool areAllFaults =
        needed.size() > 1 && needed.size() == names.size()
        && std::ranges::none_of(incident.suspects, [&](const SuspectedFault& each) {
               return incident.lines[each.line].kind == IncidentEvent::Kind::LoadRise;
           });
    auto what = areAllFaults
        ? narrator.formatPattern(needed.size() == 2 ? "both faults" : "all {number} faults",
                                 {{"number", std::to_string(needed.size())}})
        : narrator.joinAsList(needed);
    if (!conclusion.partners.empty()) {
        what = narrator.formatPattern("{what}, together with {one} or {other}",
                                      {{"what", what},
                                       {"one", names[conclusion.partners.front()]},
                                       {"other", names[conclusion.partners.back()]}});
    } else if (needed.size() > 1) {
        what = narrator.formatPattern("{what} together", {{"what", what}});
    }
    if (!conclusion.aggravating.empty()) {
        std::vector<std::string> others;
        for (const auto index : conclusion.aggravating) {
            others.push_back(names[index]);
        }
        what = narrator.formatPattern("{what}, made worse by {other}",
                                      {{"what", what}, {"other", narrator.joinAsList(others)}});
    }
    const bool isExtra = conclusion.column != ImpactMetric::Successes
        && table.seeds.front().back().valueOf(conclusion.column) > 0;
    const auto sentence = narrator.formatPattern(
        isExtra ? "Cause of the extra {metric}, in all {number} seeds: {what}."
                : "Cause of the {metric}, in all {number} seeds: {what}.",
        {{"metric",
          narrator.formatPattern(
              columnLabels.at(static_cast<std::size_t>(conclusion.column)).second)},
         {"number", std::to_string(table.seeds.size())},
         {"what", what}});
    return table.hasResolvedRoles ? narrator.formatPattern(
               "{what} Reruns hit the same nodes, whatever their roles.", {{"what", sentence}})
                                  : sentence;
}

} // namespace

std::pair<std::string, std::string> metricText(const Impact& impact, ImpactMetric column,
                                               const trace::RunInfo& about,
                                               const render::Vocabulary& vocabulary)
{
    const episodes::Episode none;
    const auto value = impact.valueOf(column);
    return {vocabulary.translate(columnLabels.at(static_cast<std::size_t>(column)).first),
            column == ImpactMetric::Outage && value > 0
                ? EpisodeFormatter(none, about, vocabulary).formatDuration(Duration(value))
                : render::withThousandsSeparators(static_cast<std::uint64_t>(value))};
}

CostTableText textOf(const Incident& incident, const CostTable& table, const trace::RunInfo& about,
                     const render::Vocabulary& vocabulary)
{
    using State = CostTable::State;
    const episodes::Episode none;
    const EpisodeFormatter narrator(none, about, vocabulary);
    if (table.seeds.empty()) {
        return {narrator.formatPattern(
            table.state == State::Measuring ? "Measuring the impact of each fault…"
                : table.state == State::TooLong
                ? "The run is too long to measure the impact of each fault."
                : "The run cannot be repeated to measure the impact of each fault: {why}.",
            {{"why", vocabulary.translate(table.problem)}})};
    }
    const auto names = namesOfSuspects(incident, about, vocabulary, true);
    const auto columns = columnsOf(incident, table);
    CostTableText text;
    for (const auto column : columns) {
        text.columns.push_back(
            vocabulary.translate(columnLabels.at(static_cast<std::size_t>(column)).first));
    }
    for (std::size_t i = 0; i < table.rows.size(); ++i) {
        const auto& omitted = table.rows[i];
        auto& row = text.rows.emplace_back();
        row.label =
            narrator.formatPattern(omitted.empty()           ? "this run"
                                       : omitted.size() == 1 ? "without {what}"
                                       : omitted.size() == 2 ? "without both"
                                                             : "without any",
                                   {{"what", omitted.empty() ? "" : names[omitted.front()]}});
        if (omitted.size() == 1) {
            row.act = incident.suspects[omitted.front()].fault;
        }
        for (const auto column : columns) {
            row.cells.push_back(
                metricText(table.seeds.front()[i], column, about, vocabulary).second);
        }
    }
    text.conclusion = table.state == State::Measuring
        ? narrator.formatPattern("Trying other seeds…")
        : table.seeds.size() == 1
        ? narrator.formatPattern("The run is too long to try other seeds.")
        : conclusionText(incident, table, namesOfSuspects(incident, about, vocabulary, false),
                         narrator);
    return text;
}

} // namespace lightcone::explain::incidents
