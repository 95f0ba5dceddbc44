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

enum class JepsenForm : std::uint8_t { None, Log, Table, Maps };

/// jepsen.log, history.txt or history.edn, by content.
JepsenForm jepsenFormOf(const Input&);

/// Where the operations of a history stand in the run.
struct JepsenMarks
{
    std::string_view text; ///< the history, without a last line that is cut
    std::map<std::uint64_t, Mark>
        events{}; ///< by their numbers in analysis::checkers::JudgedHistory
    std::vector<std::pair<Mark, Mark>>
        operations{}; ///< beginning and end, in the order of the first
    std::optional<std::pair<Duration, Duration>>
        span{}; ///< since 1970, if the history has that clock
};

/// Adds the operations and faults. Nothing if the job was cancelled.
std::optional<JepsenMarks> tellJepsenHistory(const Job&, const JepsenFiles&, Builder&);

/// Adds the lines of the nodes' own logs. False if the job was cancelled.
bool tellNodeLogs(const Job&, const JepsenFiles&, const JepsenMarks&, Builder&);

/// Adds the verdict that `check` gives.
void checkJepsenHistory(const Job&, const JepsenFiles&, const JepsenMarks&, Builder&);

/// Turns what the nemesis reports into faults.
class Nemesis
{
public:
    explicit Nemesis(Builder& builder)
        : m_builder(builder)
    {
    }

    /// Returns the event of the line.
    Mark tell(const analysis::history::edn::Value& operation, Line);

private:
    using Link = std::pair<NodeId, NodeId>;

    void cut(const analysis::history::edn::Value& grudge, const Line&);
    void heal(const Line&);
    void strike(std::string_view function, const analysis::history::edn::Value& outcome,
                const Line&);
    void change(std::string_view node, trace::Kind, Line);

    Builder& m_builder;
    std::set<Link> m_cut;
    std::map<NodeId, trace::Kind> m_down; ///< Crash or Pause
};

} // namespace lightcone::real::logs
