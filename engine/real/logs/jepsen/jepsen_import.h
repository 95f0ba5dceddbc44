#pragma once

#include "engine/analysis/history/jepsen/edn.h"
#include "engine/real/logs/importer.h"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace lightcone::real::logs {

/// The files of one run of Jepsen, by their place among the job's inputs.
struct JepsenFiles
{
    std::uint32_t history = 0; ///< the one that the operations are read from
    std::optional<std::uint32_t> log{}; ///< jepsen.log
    std::optional<std::uint32_t> results{};
    std::map<std::uint32_t, std::string> nodeLogs{}; ///< with their nodes
};

enum class JepsenFileFormat : std::uint8_t { None, Log, Table, Maps };

/// jepsen.log, history.txt or history.edn, by content.
JepsenFileFormat jepsenFormatOf(const InputFile&);

/// Where the operations of a history stand in the run.
struct JepsenEventIndex
{
    std::string_view text; ///< the history, without a last line that is cut
    std::map<std::uint64_t, EventRef>
        events{}; ///< by their numbers in analysis::checkers::CheckedHistory
    std::vector<std::pair<EventRef, EventRef>>
        operations{}; ///< beginning and end, in the order of the first
    std::optional<std::pair<Duration, Duration>>
        span{}; ///< since 1970, if the history has that clock
};

/// Adds the operations and faults. Nothing if the job was cancelled.
std::optional<JepsenEventIndex> addJepsenHistory(const ImportJob&, const JepsenFiles&, RunBuilder&);

/// Adds the lines of the nodes' own logs. False if the job was cancelled.
bool addNodeLogLines(const ImportJob&, const JepsenFiles&, const JepsenEventIndex&, RunBuilder&);

/// Adds the verdict that `check` gives.
void checkJepsenHistory(const ImportJob&, const JepsenFiles&, const JepsenEventIndex&, RunBuilder&);

/// Turns what the nemesis reports into faults.
class NemesisImporter
{
public:
    explicit NemesisImporter(RunBuilder& builder)
        : m_builder(builder)
    {
    }

    /// Returns the event of the line.
    EventRef addOperation(const analysis::history::edn::Value& operation, EventLine);

private:
    using Link = std::pair<NodeId, NodeId>;

    void cut(const analysis::history::edn::Value& grudge, const EventLine&);
    void heal(const EventLine&);
    void addNodeFaults(std::string_view function, const analysis::history::edn::Value& outcome,
                       const EventLine&);
    void addLifeEvent(std::string_view node, trace::Kind, EventLine);

    RunBuilder& m_builder;
    std::set<Link> m_cut;
    std::map<NodeId, trace::Kind> m_down; ///< Crash or Pause
};

} // namespace lightcone::real::logs
