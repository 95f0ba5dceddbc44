#include "engine/render/timeline/fault_series.h"

#include "engine/faults/actions/verbs.h"
#include "engine/trace/node_conditions.h"
#include "engine/trace/silence.h"

#include <algorithm>
#include <set>
#include <utility>

namespace lightcone::render {

namespace {

bool startsNodeCondition(faults::actions::Verb verb)
{
    return roleOf(verb) == faults::actions::VerbRole::StartsFault
        && std::ranges::contains(trace::nodeConditionCards(), cardOf(verb).word,
                                 &trace::NodeConditionCard::word);
}

} // namespace

std::vector<NodeId> allNodesOf(const faults::actions::Fault& fault)
{
    std::set<NodeId> nodes;
    for (const auto& occurrence : fault.occurrences) {
        nodes.insert(occurrence.nodes.begin(), occurrence.nodes.end());
    }
    return {nodes.begin(), nodes.end()};
}

bool cutsLinks(faults::actions::Verb verb)
{
    return roleOf(verb) == faults::actions::VerbRole::StartsFault
        && cardOf(verb).inverse == faults::actions::Verb::Heal;
}

FaultSeriesIndex::FaultSeriesIndex(const trace::Trace& trace,
                                   std::shared_ptr<const analysis::requests::FaultList> list)
    : m_list(std::move(list))
{
    // For each fault kind and target, maps the end time of each series to the series' index.
    std::map<std::pair<faults::actions::Verb, std::vector<NodeId>>,
             std::multimap<Instant, std::size_t>>
        byTarget;
    for (const auto& fault : m_list->all()) {
        if (trace::contactOf(trace.about(), trace[fault.id()])) {
            continue;
        }
        if (fault.occurrences.size() > 1) {
            addFault(addSeries(fault), fault);
            continue;
        }
        const bool isMomentary = roleOf(fault.kind()) == faults::actions::VerbRole::MomentaryFault;
        auto& byEnd =
            byTarget[{fault.kind(), isMomentary ? std::vector<NodeId>() : fault.first().nodes}];
        const auto overlapping = byEnd.upper_bound(fault.from());
        const auto series = overlapping == byEnd.begin()
            ? addSeries(fault)
            : byEnd.extract(std::prev(overlapping)).mapped();
        addFault(series, fault);
        byEnd.emplace(m_series[series].spans.back().to, series);
    }
    for (auto* intervals : {&m_cuts, &m_linkChanges}) {
        std::ranges::sort(intervals->starts);
        std::ranges::sort(intervals->ends);
    }
}

std::size_t FaultSeriesIndex::addSeries(const faults::actions::Fault& first)
{
    if (startsNodeCondition(first.kind())) {
        for (const auto node : allNodesOf(first)) {
            m_conditions[node].push_back(m_series.size());
        }
    }
    m_series.emplace_back();
    return m_series.size() - 1;
}

void FaultSeriesIndex::addFault(std::size_t series, const faults::actions::Fault& fault)
{
    auto* intervals = cutsLinks(fault.kind())                                       ? &m_cuts
        : std::holds_alternative<faults::actions::ConfigureLink>(fault.first().act) ? &m_linkChanges
                                                                                    : nullptr;
    for (const auto& occurrence : fault.occurrences) {
        const auto to = std::max(occurrence.from, occurrence.to.value_or(Instant::max()));
        m_series[series].spans.push_back({occurrence.from, to, occurrence.start});
        m_series[series].faults.push_back(&fault);
        if (intervals != nullptr) {
            intervals->starts.push_back(occurrence.from);
            intervals->ends.push_back(to);
        }
    }
}

std::span<const std::size_t> FaultSeriesIndex::conditionsOf(NodeId node) const
{
    const auto found = m_conditions.find(node);
    return found != m_conditions.end() ? found->second : std::span<const std::size_t>();
}

std::size_t FaultSeriesIndex::Intervals::countAt(Instant at) const
{
    return static_cast<std::size_t>((std::ranges::upper_bound(starts, at) - starts.begin())
                                    - (std::ranges::upper_bound(ends, at) - ends.begin()));
}

} // namespace lightcone::render
