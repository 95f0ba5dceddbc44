#pragma once

#include "engine/analysis/history/jepsen/edn.h"
#include "engine/real/logs/importer.h"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace lightcone::real::logs {

/// The files of one Jepsen run, as indices into the job's inputs.
struct JepsenFiles
{
    std::uint32_t history = 0; ///< the file that the operations are read from
    std::optional<std::uint32_t> log{}; ///< jepsen.log
    std::optional<std::uint32_t> results{};
    std::map<std::uint32_t, std::string> nodeLogs{}; ///< each log with the name of its node
};

enum class JepsenFileFormat : std::uint8_t { None, Log, Table, Maps };

/// Detects from the content whether the input is a jepsen.log, history.txt or history.edn.
JepsenFileFormat jepsenFormatOf(const InputFile&);

/// Maps the operations of a Jepsen history to the events of the run.
struct JepsenEventIndex
{
    std::string_view text; ///< the history, without a truncated last line
    /// Keyed by the event's number in analysis::checkers::CheckedHistory.
    std::map<std::uint64_t, EventRef> events{};
    /// The start and end event of each operation, in the order of the starts.
    std::vector<std::pair<EventRef, EventRef>> operations{};
    /// The history's time range since 1970, if the history has wall-clock times.
    std::optional<std::pair<Duration, Duration>> span{};
};

/// Adds the history's operations and faults to the builder. Returns nullopt if the job was
/// cancelled.
std::optional<JepsenEventIndex> addJepsenHistory(const ImportJob&, const JepsenFiles&, RunBuilder&);

/// Adds the lines of the nodes' own logs. Returns false if the job was cancelled.
bool addNodeLogLines(const ImportJob&, const JepsenFiles&, const JepsenEventIndex&, RunBuilder&);

/// Checks the history as the subcommand `check` does, and adds the verdict to the builder.
void checkJepsenHistory(const ImportJob&, const JepsenFiles&, const JepsenEventIndex&, RunBuilder&);

/// Converts the operations of Jepsen's nemesis to fault events.
class NemesisImporter
{
public:
    explicit NemesisImporter(RunBuilder& builder)
        : m_builder(builder)
    {
    }

    /// Adds one nemesis operation. Returns the event of its line.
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
