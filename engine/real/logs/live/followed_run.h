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

/// One import of growing logs, with the log line of each event.
struct FollowedRun
{
    FollowedRun(ImportedRun, std::span<const InputFile>);

    /// Returns the current run: the first run that is not followed by another run in any of its
    /// logs.
    static FollowedRun currentOf(std::vector<ImportedRun>, std::span<const InputFile>);

    [[nodiscard]] EventId last() const { return EventId(trace->size()); }

    /// Returns the event with the same log line, and if possible the same kind, as an event of the
    /// import `other`. Returns no event if that line has been dropped. An event without a line is
    /// matched like the event before it.
    [[nodiscard]] EventId matchingEvent(const FollowedRun& other, EventId) const;

    /// Copies the notes of another import to the same log lines in this one. Returns true if the
    /// line of every note was found.
    [[nodiscard]] bool copyNotesFrom(const FollowedRun&) const;

    /// Calls `see` with the state of each member before `first`, and then with each state change up
    /// to `last`.
    void forEachChange(EventId first, EventId last,
                       const std::function<void(EventId, NodeId, BytesView state)>& see) const;

    [[nodiscard]] Result<void> save(const std::string& path, const Progress& = {}) const;

    trace::TracePtr trace;
    std::shared_ptr<const trace::StateSource> states;
    std::vector<analysis::checkers::Check> checks;
    std::vector<std::string> logs;
    std::vector<LineLocation> locations; ///< indexed by event; line 0 if the event has no line
};

/// Finds the events at which a query becomes true. Reports each onset only once, although every
/// import contains it again and late lines may move it.
class QueryOnsetFinder
{
public:
    /// Treats the lines of the events up to `seen` as already checked, so their onsets are not
    /// reported.
    QueryOnsetFinder(std::string query, const FollowedRun&, EventId seen);
    QueryOnsetFinder(const QueryOnsetFinder&) = delete;
    QueryOnsetFinder& operator=(const QueryOnsetFinder&) = delete;

    [[nodiscard]] const std::string& query() const { return m_query; }

    /// Returns the onsets that have not been reported yet. Fails if the query cannot be evaluated.
    Result<std::vector<EventId>> findNew(const FollowedRun& run) { return find(run, run.last()); }

private:
    Result<std::vector<EventId>> find(const FollowedRun&, EventId last);

    std::string m_query;
    std::map<std::string, std::uint32_t> m_lastCheckedLines; ///< by the name of the log
    /// The line and log of each onset; the log is a key of m_lastCheckedLines.
    std::set<std::pair<std::uint32_t, std::string_view>> m_found;
};

} // namespace lightcone::real::logs
