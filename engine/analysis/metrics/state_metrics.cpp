#include "engine/analysis/metrics/state_metrics.h"

#include "engine/analysis/metrics/gauges.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>

namespace lightcone::analysis::metrics {

namespace {

using describe::Facet;

constexpr std::uint64_t maxMoments = 4096;

std::vector<Gauge> listsOf(const describe::ShapePtr& state)
{
    auto gauges = gaugesOf(state);
    std::erase_if(gauges, [](const Gauge& gauge) {
        return gauge.kind != Gauge::Kind::Size
            || (gauge.facet != Facet::Badge && gauge.facet != Facet::WaitingFor);
    });
    return gauges;
}

/// Returns the events at which to sample the state. If there are more than `maxMoments` events, the
/// samples are evenly spaced. The last event is always included.
std::vector<EventId> momentsBetween(EventId first, EventId last)
{
    const auto events = last.value - first.value;
    const auto count = std::min(events, maxMoments);
    std::vector<EventId> moments(first ? 1 : 0, first);
    for (std::uint64_t i = 1; i <= count; ++i) {
        moments.emplace_back(first.value + events * i / count);
    }
    return moments;
}

std::vector<Gauge> levelsOf(const describe::ShapePtr& state)
{
    auto gauges = gaugesOf(state);
    std::erase_if(gauges, [](const Gauge& gauge) {
        const bool counts = gauge.facet == Facet::Badge && gauge.kind == Gauge::Kind::Value;
        return gauge.facet != Facet::Level && !counts;
    });
    return gauges;
}

/// A gauge in a node's state, with its path split after the top-level field.
struct StateGauge
{
    std::string field; ///< the top-level field, such as "watch"
    Gauge gauge; ///< has the rest of the path, such as "lagTime"
};

StateGauge foundIn(Gauge gauge)
{
    const auto dot = gauge.path.find('.');
    StateGauge found{gauge.path.substr(0, dot), std::move(gauge)};
    found.gauge.path = dot == std::string::npos ? std::string() : found.gauge.path.substr(dot + 1);
    return found;
}

/// Tracks the members' gauges from sample to sample. Reads only the members whose state changed.
class GaugeTracker
{
public:
    GaugeTracker(const std::vector<Gauge>& lists, const std::vector<Gauge>& levels)
    {
        for (const auto& list : lists) {
            m_lists.push_back({foundIn(list)});
        }
        for (const auto& level : levels) {
            m_levels.push_back(foundIn(level));
        }
    }

    void sample(const trace::MemberFields& members, Instant now, StateMetrics& all)
    {
        for (std::size_t i = 0; i < m_lists.size(); ++i) {
            all.timesInLists[i].time +=
                static_cast<std::int64_t>(m_lists[i].elements) * (now - m_since);
        }
        m_since = now;
        for (const auto member : members.changed()) {
            m_fields.clear();
            for (auto& list : m_lists) {
                const auto value = valueOf(list.found, member, members);
                const auto elements = value > 0 ? static_cast<std::uint64_t>(value) : 0;
                list.elements += elements - std::exchange(list.byMember[member], elements);
            }
            for (std::size_t i = 0; i < m_levels.size(); ++i) {
                auto& highest = all.levels[i];
                if (const auto value = valueOf(m_levels[i], member, members);
                    value > highest.peak) {
                    highest.peak = value;
                    highest.node = member;
                }
            }
        }
    }

private:
    struct TrackedList
    {
        StateGauge found;
        std::uint64_t elements = 0; ///< the sum over all members
        std::map<NodeId, std::uint64_t> byMember{};
    };

    /// Returns the gauge's value for the member, or NaN if it has no value.
    double valueOf(const StateGauge& found, NodeId member, const trace::MemberFields& members)
    {
        auto field = m_fields.find(found.field);
        if (field == m_fields.end()) {
            field = m_fields.emplace(found.field, members.field(member, found.field)).first;
        }
        return metrics::valueOf(found.gauge, field->second);
    }

    std::vector<TrackedList> m_lists;
    std::vector<StateGauge> m_levels;
    std::map<std::string, describe::Value> m_fields; ///< caches the current member's fields
    Instant m_since{};
};

} // namespace

StateMetrics stateMetricsOf(const trace::Trace& trace, const trace::StateSource& states,
                            EventId last, EventId first, const Progress& progress)
{
    const auto lists = listsOf(trace.about().card.state);
    const auto levels = levelsOf(trace.about().card.state);
    StateMetrics all;
    for (const auto& list : lists) {
        all.timesInLists.push_back({list.path});
    }
    for (const auto& level : levels) {
        all.levels.push_back({level.path, level.isDuration});
    }
    if ((lists.empty() && levels.empty()) || !last) {
        return all;
    }
    GaugeTracker watching(lists, levels);
    states.visitFields(momentsBetween(first, last),
                       [&](EventId event, const trace::MemberFields& members) {
                           watching.sample(members, trace[event].at, all);
                           return !progress.cancelled();
                       });
    return all;
}

} // namespace lightcone::analysis::metrics
