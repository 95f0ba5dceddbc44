#pragma once

#include "engine/analysis/checkers/checks.h"
#include "engine/real/logs/run/builder.h"

#include <functional>
#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

namespace lightcone::real::logs {

/// One import of logs that grow, with the line of each event.
struct FollowedRun
{
    FollowedRun(ImportedRun, std::span<const InputFile>);

    /// The first run that no other one follows in a log.
    static FollowedRun currentOf(std::vector<ImportedRun>, std::span<const InputFile>);

    [[nodiscard]] EventId last() const { return EventId(trace->size()); }

    /// The event that has the line, and if possible the kind, of one in another import; none if
    /// that line is gone. An event without a line counts as the one before it.
    [[nodiscard]] EventId matchingEvent(const FollowedRun& other, EventId) const;

    /// Puts the notes of another import on the same lines. Returns whether all have found theirs.
    [[nodiscard]] bool copyNotesFrom(const FollowedRun&) const;

    /// Calls `see` with the state of each member before `first`, and with each change up to `last`.
    void forEachChange(EventId first, EventId last,
                       const std::function<void(EventId, NodeId, BytesView state)>& see) const;

    [[nodiscard]] Result<void> save(const std::string& path, const Progress& = {}) const;

    trace::TracePtr trace;
    std::shared_ptr<const trace::StateSource> states;
    std::vector<analysis::checkers::Check> checks;
    std::vector<std::string> logs;
    std::vector<LineLocation> locations; ///< by event; line 0: it has none
};

/// Finds the events at which a query begins to hold. It gives each once, although every import has
/// it again, and late lines may move it.
class QueryOnsetFinder
{
public:
    /// The lines of the events up to `seen` are history.
    QueryOnsetFinder(std::string query, const FollowedRun&, EventId seen);
    QueryOnsetFinder(const QueryOnsetFinder&) = delete;
    QueryOnsetFinder& operator=(const QueryOnsetFinder&) = delete;

    [[nodiscard]] const std::string& query() const { return m_query; }

    /// The error says why the query cannot be judged.
    Result<std::vector<EventId>> findNew(const FollowedRun& run) { return find(run, run.last()); }

private:
    Result<std::vector<EventId>> find(const FollowedRun&, EventId last);

    std::string m_query;
    std::map<std::string, std::uint32_t> m_lastCheckedLines; ///< the last line of each log
    std::set<std::pair<std::uint32_t, std::string_view>> m_found; ///< lines, and keys of m_judged
};

} // namespace lightcone::real::logs
