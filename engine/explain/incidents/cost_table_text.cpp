/// The words of a cost table.

#include "engine/explain/episodes/degradations.h"
#include "engine/explain/episodes/formatter/episode_formatter.h"
#include "engine/explain/incidents/incident_text.h"
#include "engine/explain/incidents/range_summary.h"

#include <algorithm>

namespace lightcone::explain::incidents {

namespace {

using episodes::EpisodeFormatter;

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
        return fault.groups.size() == 2 ? "the isolation of {node}" : "the partition";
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

/// Two of one name get their times, and two of one time their numbers.
std::vector<std::string> namesOfSuspects(const Incident& incident, const trace::RunInfo& about,
                                         const render::Vocabulary& vocabulary)
{
    std::vector<std::string> names;
    for (const auto& suspect : incident.suspects) {
        const auto& line = incident.lines[suspect.line];
        const EpisodeFormatter formatter(line.episode, about, vocabulary);
        const auto name = formatter.formatPattern(patternOfSuspect(line));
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

/// By Column: its heading, and the harm within a sentence.
constexpr std::array<std::pair<const char*, const char*>, allImpactMetrics.size()> columnLabels{
    {{"lost writes", "The extra lost writes were caused by {what}"},
     {"outage", "The extra outage was caused by {what}"},
     {"errors", "The extra errors were caused by {what}"},
     {"stale reads", "The extra stale reads were caused by {what}"},
     {"slow", "The extra slow requests were caused by {what}"},
     {"waiting", "The extra waiting requests were caused by {what}"},
     {"successes", "The drop in successes was caused by {what}"}}};

std::string conclusionText(const CostConclusion& conclusion, const Incident& incident,
                           const std::vector<std::string>& names, const EpisodeFormatter& narrator)
{
    using Kind = CostConclusion::Kind;
    const EpisodeFormatter::Placeholders places{
        {"what", names.front()}, {"number", render::withThousandsSeparators(names.size())}};
    if (conclusion.kind == Kind::NoWorse) {
        return narrator.formatPattern(names.size() == 1 ? "The run is no better without {what}"
                                                        : "The run is no better without the faults",
                                      places);
    }
    if (conclusion.kind == Kind::Chance) {
        return narrator.formatPattern("The differences may be due to chance");
    }
    if (conclusion.kind == Kind::NoneNeeded) {
        return narrator.formatPattern("Removing any single fault leaves much of the impact");
    }
    std::vector<std::string> needed;
    for (const auto index : conclusion.needed) {
        needed.push_back(names[index]);
    }
    const bool areAllFaults =
        needed.size() == names.size()
        && std::ranges::none_of(incident.suspects, [&](const SuspectedFault& each) {
               return incident.lines[each.line].kind == IncidentEvent::Kind::LoadRise;
           });
    const auto what = conclusion.kind == Kind::Together
        ? narrator.formatPattern("some of the {number} faults", places)
        : areAllFaults && needed.size() == 2 ? narrator.formatPattern("both faults")
        : areAllFaults && needed.size() > 2  ? narrator.formatPattern("all {number} faults", places)
                                             : narrator.joinAsList(needed);
    return narrator.formatPattern(
        conclusion.coversAllImpact
            ? "Caused by {what}"
            : columnLabels.at(static_cast<std::size_t>(conclusion.column)).second,
        {{"what", what}});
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
    const auto names = namesOfSuspects(incident, about, vocabulary);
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
            narrator.formatPattern(omitted.empty()           ? "actual run"
                                       : omitted.size() == 1 ? "without {what}"
                                       : omitted.size() == 2 ? "without both"
                                                             : "without any of them",
                                   {{"what", omitted.empty() ? "" : names[omitted.front()]}});
        if (omitted.size() == 1) {
            row.act = incident.suspects[omitted.front()].fault;
        }
        for (const auto column : columns) {
            row.cells.push_back(
                metricText(table.seeds.front()[i], column, about, vocabulary).second);
        }
    }
    const auto conclusion = conclusionOf(incident, table);
    const auto others = table.seeds.size() - 1;
    const bool isChance = conclusion.kind == CostConclusion::Kind::Chance;
    const bool isConfirmed =
        others > 0 && conclusion.agreeing + (others == otherSeeds ? 1 : 0) >= others;
    text.conclusion = narrator.formatPattern(
        isChance || isConfirmed ? "{sentence}." : "{sentence}, in this run.",
        {{"sentence", conclusionText(conclusion, incident, names, narrator)}});
    text.seeds = narrator.formatPattern(
        table.state == State::Measuring ? "Trying other seeds…"
            : others == 0               ? "The run is too long to try other seeds."
            : isChance    ? "The run is also worse with {number} of {all} other seeds."
            : others == 1 ? (conclusion.agreeing == 1 ? "One other seed agrees."
                                                      : "One other seed does not agree.")
            : conclusion.agreeing == others ? "{all} other seeds agree."
                                            : "{number} of {all} other seeds agree.",
        {{"number", std::to_string(conclusion.agreeing)}, {"all", std::to_string(others)}});
    return text;
}

} // namespace lightcone::explain::incidents
