#include "engine/analysis/requests/fault_grouping.h"

#include "engine/trace/capabilities.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <tuple>

namespace lightcone::analysis::requests {
namespace {

/// Adds a duration to an instant without overflow. A file can contain arbitrary timestamps.
Instant instantAfter(Instant from, Duration time)
{
    return from > Instant::max() - std::max(time, Duration::zero()) ? Instant::max() : from + time;
}

class FaultGrouper
{
public:
    FaultGrouper(std::vector<SingleFault> singles, const GroupingInputs& inputs)
        : m_singles(std::move(singles))
        , m_isTaken(m_singles.size())
        , m_inputs(inputs)
        , m_source(trace::capabilitiesOf(inputs.trace.about()))
    {
        std::ranges::sort(m_singles, {}, [](const auto& each) { return each.occurrence.start; });
    }

    FaultSnapshot group() &&
    {
        joinSimultaneous();
        for (const auto& line : m_inputs.repeatedLines) {
            groupRepetitionsOf(line);
        }
        groupEqualFaults();
        for (std::size_t i = 0; i < m_singles.size(); ++i) {
            if (!m_isTaken[i]) {
                addFault({i}, {});
            }
        }
        m_snapshot.list = std::make_shared<const FaultList>(std::move(m_faults));
        return std::move(m_snapshot);
    }

private:
    using Verb = faults::actions::Verb;
    using Occurrence = faults::actions::FaultOccurrence;
    using Series = std::vector<std::size_t>; ///< indices into m_singles
    using Candidates = std::set<std::pair<Instant, std::size_t>>; ///< start time and index

    static constexpr std::size_t minEqualFaults = 3;
    /// How many later faults are tried as the second member of a series. The limit keeps the search
    /// linear, and allows this many series of equal faults to interleave.
    static constexpr std::size_t maxInterleaved = 8;

    [[nodiscard]] Occurrence& at(std::size_t i) { return m_singles[i].occurrence; }
    [[nodiscard]] bool isInjected(const Occurrence& occurrence) const
    {
        return m_inputs.trace[occurrence.start].kind == trace::Kind::Act;
    }

    void join(std::size_t into, std::size_t part)
    {
        auto& acts = at(into).joinedActs;
        acts.push_back(at(part).start);
        acts.insert(acts.end(), at(part).joinedActs.begin(), at(part).joinedActs.end());
        m_isTaken[part] = true;
    }

    void joinSimultaneous()
    {
        for (std::size_t first = 0, end = 0; first < m_singles.size(); first = end) {
            std::map<NodeId, std::size_t> crashes;
            for (; end < m_singles.size() && at(end).from == at(first).from; ++end) {
                if (verbOf(at(end).act) == Verb::Crash && isInjected(at(end))) {
                    for (const auto node : at(end).nodes) {
                        crashes.emplace(node, end);
                    }
                }
            }
            for (auto i = first; i < end; ++i) {
                joinClose(i, crashes);
            }
            if (m_source.hasWorkload) {
                joinCuts(first, end);
            }
            for (auto i = first; i < end; ++i) {
                std::ranges::sort(at(i).joinedActs);
            }
        }
    }

    /// Merges a `close` into a simultaneous crash of the same node. Together they are a killed
    /// process.
    void joinClose(std::size_t close, const std::map<NodeId, std::size_t>& crashes)
    {
        if (verbOf(at(close).act) != Verb::Close) {
            return;
        }
        for (const auto node : at(close).nodes) {
            if (const auto crash = crashes.find(node); crash != crashes.end()) {
                return join(crash->second, close);
            }
        }
    }

    /// Merges the simultaneous cuts of a workload's nemesis into one fault. The nemesis creates
    /// some partitions link by link, with one act per link.
    void joinCuts(std::size_t first, std::size_t end)
    {
        std::optional<std::size_t> into;
        for (auto i = first; i < end; ++i) {
            if (verbOf(at(i).act) != Verb::Cut
                || m_inputs.trace[at(i).start].detail != trace::actOfNemesis) {
                continue;
            }
            if (!into) {
                into = i;
                continue;
            }
            auto& whole = at(*into);
            for (const auto node : at(i).nodes) {
                if (!std::ranges::contains(whole.nodes, node)) {
                    whole.nodes.push_back(node);
                }
            }
            if (whole.to && (!at(i).to || at(i).repair > whole.repair)) {
                whole.to = at(i).to;
                whole.repair = at(i).repair;
            }
            join(*into, i);
        }
    }

    void addFault(const Series& series, Duration period)
    {
        auto& fault = m_faults.emplace_back();
        fault.period = series.size() > 1 ? period : Duration::zero();
        fault.isInjected = isInjected(at(series.front()));
        for (const auto i : series) {
            fault.occurrences.push_back(std::move(at(i)));
            m_isTaken[i] = true;
        }
    }

    /// Returns the occurrences that lie a whole number of periods after `first`. The series may
    /// have gaps, because a repetition that cannot be performed is skipped.
    [[nodiscard]] Series repetitionsAfter(const Candidates::value_type& first,
                                          const Candidates& candidates,
                                          const faults::actions::Repetition& repetition) const
    {
        const auto period = repetition.period;
        // Only a simulation executes a scenario line exactly on time.
        const bool isExact = m_source.seesStart && m_source.seesCauses;
        const auto tolerance = isExact ? Duration::zero() : period / 2;
        Series series{first.second};
        std::int64_t taken = 0;
        for (auto each = candidates.upper_bound(first); each != candidates.end(); ++each) {
            const auto since = each->first - first.first;
            const auto number = since / period + (since % period > period / 2 ? 1 : 0);
            if (number >= std::int64_t{repetition.times}) {
                break;
            }
            if (number > taken && std::chrono::abs(since - number * period) <= tolerance) {
                series.push_back(each->second);
                taken = number;
            }
        }
        return series;
    }

    /// Groups the faults of a repeated scenario line. Other lines may have the same text, so this
    /// line gets the longest series that fits its period.
    void groupRepetitionsOf(const faults::actions::RepeatedAct& line)
    {
        if (line.repetition.period <= Duration::zero()) {
            return;
        }
        Candidates candidates;
        for (std::size_t i = 0; i < m_singles.size(); ++i) {
            const auto* written = m_singles[i].written;
            if (!m_isTaken[i] && written != nullptr && written->index() == line.act.index()
                && m_inputs.targets.isRecordedAs(line.act, *written)) {
                candidates.emplace(at(i).from, i);
            }
        }
        Series best;
        std::set<std::size_t> tried;
        for (const auto& first : candidates) {
            if (best.size() < line.repetition.times && !tried.contains(first.second)) {
                auto series = repetitionsAfter(first, candidates, line.repetition);
                tried.insert(series.begin(), series.end());
                if (series.size() > best.size()) {
                    best = std::move(series);
                }
            }
        }
        if (best.size() > 1) {
            addFault(best, line.repetition.period);
        }
    }

    /// Returns whether two occurrences have the same duration. An occurrence that has not ended
    /// counts as equal until it has lasted longer than `first`.
    [[nodiscard]] bool hasLengthOf(const Occurrence& first, const Occurrence& later)
    {
        if (!first.to || later.to) {
            return first.to.has_value() == later.to.has_value()
                && (!first.to || *first.to - first.from == *later.to - later.from);
        }
        const auto due = instantAfter(later.from, *first.to - first.from);
        if (m_inputs.now > due) {
            m_snapshot.after = std::max(m_snapshot.after, due);
            return false;
        }
        m_snapshot.until = std::min(m_snapshot.until, due);
        return true;
    }

    [[nodiscard]] Series equalFaultsAfter(std::size_t first, Duration period,
                                          const Candidates& candidates)
    {
        Series series{first};
        for (auto due = at(first).from; due < Instant::max();) {
            due = instantAfter(due, period);
            auto each = candidates.lower_bound({due, 0});
            while (each != candidates.end() && each->first == due
                   && !hasLengthOf(at(first), at(each->second))) {
                ++each;
            }
            if (each == candidates.end() || each->first != due) {
                break;
            }
            series.push_back(each->second);
        }
        return series;
    }

    void groupSeriesIn(Candidates candidates)
    {
        while (candidates.size() >= minEqualFaults) {
            const auto [from, first] = candidates.extract(candidates.begin()).value();
            Series best;
            Duration bestPeriod{};
            auto second = candidates.upper_bound({from, m_singles.size()});
            for (std::size_t i = 0; i < maxInterleaved && second != candidates.end();
                 ++i, ++second) {
                auto series = equalFaultsAfter(first, second->first - from, candidates);
                if (series.size() > best.size()) {
                    best = std::move(series);
                    bestPeriod = second->first - from;
                }
            }
            if (best.size() >= minEqualFaults) {
                for (const auto i : best) {
                    candidates.erase({at(i).from, i});
                }
                addFault(best, bestPeriod);
            }
        }
    }

    void groupEqualFaults()
    {
        // In a trace without timestamps, instants only count steps, so periods are meaningless.
        if (!m_source.seesTimes) {
            return;
        }
        // The key is the fault's line, its members, whether it is injected, and whether it kills a
        // process.
        std::map<std::tuple<std::string, std::vector<NodeId>, bool, bool>, Candidates> equals;
        for (std::size_t i = 0; i < m_singles.size(); ++i) {
            if (m_isTaken[i]) {
                continue;
            }
            const auto& each = at(i);
            const bool kills = std::ranges::any_of(
                each.joinedActs, [&](EventId act) { return m_inputs.trace[act].at == each.from; });
            equals[{toText(each.act), each.nodes, isInjected(each), kills}].emplace(each.from, i);
        }
        for (auto& [key, candidates] : equals) {
            groupSeriesIn(std::move(candidates));
        }
    }

    std::vector<SingleFault> m_singles;
    std::vector<bool> m_isTaken;
    const GroupingInputs& m_inputs;
    trace::Capabilities m_source;
    std::vector<faults::actions::Fault> m_faults;
    FaultSnapshot m_snapshot;
};

} // namespace

FaultSnapshot groupFaults(std::vector<SingleFault> singles, const GroupingInputs& inputs)
{
    return FaultGrouper(std::move(singles), inputs).group();
}

} // namespace lightcone::analysis::requests
