#pragma once

#include "engine/real/logs/input/pattern.h"
#include "engine/real/logs/text/line_reader.h"

#include <map>

namespace lightcone::real::logs {

/// Finds where the next run begins in a file that holds several runs of a whole cluster without a
/// separating line. The sign of a new run is an election for term 1 after the current run has had a
/// leader.
class RunBoundaryFinder
{
public:
    enum class Boundary : std::uint8_t {
        None,
        Silence, ///< no node has written for seconds
        TermZero, ///< several nodes are in term 0 again; nodes of the previous run may still write
    };

    /// The finder needs its own LineReader, because it looks ahead.
    RunBoundaryFinder(const Mapping&, LineReader);

    /// Returns the kind of boundary in front of the line. Call it for each event's line, in order.
    /// `from` must start at that line.
    Boundary boundaryBefore(const ParsedLine&, const LineIterator& from);

private:
    [[nodiscard]] std::optional<Timestamp> stampOf(const ParsedLine&) const;
    [[nodiscard]] bool showsCampaign(const ParsedLine&) const;
    bool isBackInTermZero(const ParsedLine&);
    Boundary lookAhead(LineIterator, bool followsSilence);

    Duration m_unit;
    LineReader m_reader;
    Pattern m_termZero;
    std::optional<Timestamp> m_last;
    bool m_hasLeader = false;
    bool m_hasCandidates = false;
    std::map<std::string, std::size_t, std::less<>> m_linesSinceLeader; ///< by node
    /// Limits look-ahead: each event adds credit, and looking ahead uses it up.
    std::size_t m_credit = 100;
};

} // namespace lightcone::real::logs
