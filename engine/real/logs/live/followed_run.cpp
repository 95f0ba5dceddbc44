#include "engine/real/logs/live/followed_run.h"

#include "engine/analysis/query/cluster.h"
#include "engine/real/logs/run/draft.h"
#include "engine/session/playback/breakpoint.h"
#include "engine/trace/formats/lightcone_file.h"

#include <algorithm>
#include <set>
#include <utility>

namespace lightcone::real::logs {
namespace {

struct ChangeListener final : trace::StateRecorder
{
    std::function<void(EventId, NodeId, BytesView)> see;

    void recordNode(EventId event, const trace::NodeState& node, const describe::ShapePtr&,
                    BytesView state) override
    {
        see(event, node.id, state);
    }
    void recordFlight(EventId, EventId, Instant, bool) override { }
    void recordLinks(EventId, const std::vector<trace::LinkState>&) override { }
    void recordRules(EventId, const std::vector<std::string>&) override { }
};

/// Returns the numbers of the run's first and last line in each log.
auto lineRangesOf(const FollowedRun& run)
{
    std::map<std::uint32_t, std::pair<std::uint32_t, std::uint32_t>> ranges;
    for (const auto& [log, line] : run.locations) {
        if (line != 0) {
            auto& range = ranges.try_emplace(log, line, line).first->second;
            range = {std::min(range.first, line), std::max(range.second, line)};
        }
    }
    return ranges;
}

/// Evaluates the query at each event from `first` to `last`.
Result<std::vector<bool>> answersOf(const analysis::query::Query& query, const FollowedRun& run,
                                    EventId first, EventId last)
{
    std::set changes{first};
    if (query.usesStates()) {
        run.forEachChange(first, last,
                          [&](EventId event, NodeId, BytesView) { changes.insert(event); });
    }
    session::Breakpoint breakpoint(query, run.trace);
    breakpoint.skipTo(EventId(first.value - 1), nullptr);
    trace::ClusterState state;
    std::vector<bool> answers;
    for (auto event = first; event <= last; ++event.value) {
        if (changes.contains(event)) {
            state = run.states->at(event);
        }
        state.now = (*run.trace)[event].at;
        const analysis::query::RecordedCluster cluster(state);
        const auto holds = breakpoint.reached(event, &cluster);
        if (!holds) {
            return holds.error();
        }
        answers.push_back(*holds);
    }
    return answers;
}

} // namespace

FollowedRun::FollowedRun(ImportedRun run, std::span<const InputFile> inputs)
    : trace(std::move(run.trace))
    , states(std::move(run.states))
    , checks(analysis::checkers::checksOf(*trace))
    , locations(trace->size() + 1)
{
    (void)states->at(last()); // builds the state index now, so the window need not wait
    std::map<std::string_view, std::uint32_t> indices;
    for (const auto& input : inputs) {
        indices.emplace(input.name, static_cast<std::uint32_t>(logs.size()));
        logs.push_back(input.name);
    }
    forEach(*trace, EventId(1), last(), [&](EventId id, const trace::Event& event) {
        const auto [file, line] = fileAndLineOf(event);
        const auto index = indices.find(file);
        // A summary has no log line of its own, so it gets the location of its cause.
        locations[id.value] = index != indices.end() ? LineLocation{index->second, line}
                                                     : locations[event.cause.value];
    });
}

FollowedRun FollowedRun::currentOf(std::vector<ImportedRun> runs, std::span<const InputFile> inputs)
{
    std::vector<FollowedRun> all;
    std::vector<std::uint32_t> lastBeginnings(inputs.size());
    for (auto& run : runs) {
        for (const auto& [log, range] : lineRangesOf(all.emplace_back(std::move(run), inputs))) {
            lastBeginnings[log] = std::max(lastBeginnings[log], range.first);
        }
    }
    return std::move(*std::find_if(all.begin(), all.end() - 1, [&](const FollowedRun& run) {
        return std::ranges::all_of(lineRangesOf(run), [&](const auto& each) {
            return each.second.second >= lastBeginnings[each.first];
        });
    }));
}

bool FollowedRun::copyNotesFrom(const FollowedRun& other) const
{
    bool hasAll = true;
    for (auto note : other.trace->annotations().upTo(other.last())) {
        const bool isArrow = static_cast<bool>(note.to);
        note.event = matchingEvent(other, note.event);
        note.to = isArrow ? matchingEvent(other, note.to) : EventId();
        hasAll = note.event && (note.to || !isArrow) && trace->annotations().put(note) && hasAll;
    }
    return hasAll;
}

EventId FollowedRun::matchingEvent(const FollowedRun& other, EventId event) const
{
    while (event.value > 1 && other.locations[event.value].line == 0) {
        --event.value;
    }
    if (event.value <= 1) {
        return event;
    }
    const auto place = other.locations[event.value];
    EventId found;
    for (EventId each(1); each.value < locations.size(); ++each.value) {
        const auto [log, line] = locations[each.value];
        if (line == place.line && logs[log] == other.logs[place.input]) {
            if ((*trace)[each].kind == (*other.trace)[event].kind) {
                return each;
            }
            found = found ? found : each;
        }
    }
    return found;
}

void FollowedRun::forEachChange(EventId first, EventId last,
                                const std::function<void(EventId, NodeId, BytesView)>& see) const
{
    ChangeListener listener;
    listener.see = see;
    states->replayChanges(first, last, listener);
}

Result<void> FollowedRun::save(const std::string& path, const Progress& progress) const
{
    return trace::formats::saveLightcone(
        path, *trace, last(), {states.get(), std::nullopt, {progress.report, progress.cancelled}});
}

QueryOnsetFinder::QueryOnsetFinder(std::string query, const FollowedRun& run, EventId seen)
    : m_query(std::move(query))
{
    (void)find(run, seen);
}

Result<std::vector<EventId>> QueryOnsetFinder::find(const FollowedRun& run, EventId last)
{
    // Parse the query again, because each import may number the nodes and fields differently.
    const auto query = analysis::query::Query::parse(
        m_query,
        analysis::query::QueryContext::forRun(run.trace->about(), analysis::query::Scope::Both));
    std::vector<EventId> onsets;
    if (!query) {
        return onsets; // The query may name a node or field that the retained lines no longer have.
    }
    if (query->usesPastStates()) {
        return fail("states at earlier events cannot be queried while logs are followed");
    }
    std::vector<std::uint32_t> checked;
    std::vector<std::string_view> names;
    for (const auto& log : run.logs) {
        checked.push_back(m_lastCheckedLines[log]);
        names.emplace_back(m_lastCheckedLines.find(log)->first);
    }
    std::vector<EventId> fresh;
    for (EventId event(1); event <= last; ++event.value) {
        if (const auto [log, line] = run.locations[event.value]; line != 0 && line > checked[log]) {
            fresh.push_back(event);
            auto& newest = m_lastCheckedLines[run.logs[log]];
            newest = std::max(newest, line);
        }
    }
    const auto first = fresh.empty() ? last : EventId(fresh.front().value - 1);
    const auto answers = answersOf(*query, run, first, last);
    if (!answers) {
        return answers.error();
    }
    const auto holds = [&](std::uint64_t event) -> bool {
        return event <= last.value && (*answers)[event - first.value];
    };
    if (query->usesEvents()) {
        std::erase_if(fresh, [&](EventId event) { return !holds(event.value); });
        return fresh;
    }
    // A query on states holds for ranges of events. Report the start of a range only if the range
    // contains no onset that was already reported.
    const auto lineOf = [&](EventId event) {
        const auto [log, line] = run.locations[event.value];
        return std::pair(line, line != 0 ? names[log] : std::string_view());
    };
    decltype(m_found) found;
    for (EventId event(1); event <= first && !m_found.empty(); ++event.value) {
        found.insert(m_found.extract(lineOf(event)));
    }
    for (auto event = first.value; event <= last.value; ++event) {
        const EventId onset(event);
        const auto known = found.size();
        for (; holds(event); ++event) {
            found.insert(m_found.extract(lineOf(EventId(event))));
        }
        if (event > onset.value && onset != first && found.size() == known) {
            onsets.push_back(onset);
            found.insert(lineOf(onset));
        }
    }
    m_found = std::move(found);
    return onsets;
}

} // namespace lightcone::real::logs
