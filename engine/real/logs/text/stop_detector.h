#pragma once

#include "engine/real/logs/input/systemd.h"
#include "engine/real/logs/run/builder.h"
#include "engine/real/logs/text/line_reader.h"

#include <map>

namespace lightcone::real::logs {

/// Returns true for a line of systemd, for an exit that Compose reports, and for the line with
/// which a runtime aborts the program. Such a line is an event even if it matches no line format.
bool isLifecycleLine(const TextLine&);

/// Finds the shutdowns, crashes and fatal errors in any text log, also in one without leaders.
class StopDetector
{
public:
    /// `usesPhrases` is false if the mapping has its own `cause` lines. Only lifecycle lines
    /// then count.
    explicit StopDetector(bool usesPhrases)
        : m_usesPhrases(usesPhrases)
    {
    }

    /// Each node's lines must be passed in order.
    void add(const ParsedLine&, EventRef, NodeId);

    /// Adds the findings to the builder, as facts and episodes.
    void reportTo(RunBuilder&) const;

private:
    struct UnitLine
    {
        EventRef event{};
        UnitChange change{};
        std::size_t linesBefore = 0; ///< the node's lines that systemd did not write
    };

    struct NodeLog
    {
        std::size_t lines = 0; ///< without those of systemd
        /// For each program in the journal: its number of lines with a role, and of all lines.
        std::map<std::string, std::pair<std::size_t, std::size_t>, std::less<>> programs{};
        std::vector<UnitLine> unitLines{};
        std::vector<std::pair<EventRef, ElectionClue>> stops{};
        EventRef fatalLine{}; ///< the first of the fatal errors with which the log ends so far
        /// A shutdown that may be only a component's. It counts if the log ends with it.
        EventRef possibleShutdown{};
        std::size_t possibleShutdownAt = 0; ///< the value of `lines` after that line
        bool hasPostgresLevels = false; ///< if true, FATAL ends a session and not the server
    };

    static void addPhrases(const ParsedLine&, EventRef, NodeLog&);
    static bool showsOnlyOwnUnit(const NodeLog&);
    static void reportUnits(const NodeLog&, NodeId, RunBuilder&);

    bool m_usesPhrases;
    std::map<NodeId, NodeLog> m_nodes;
};

} // namespace lightcone::real::logs
