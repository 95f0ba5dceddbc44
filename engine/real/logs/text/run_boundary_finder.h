#pragma once

#include "engine/real/logs/input/pattern.h"
#include "engine/real/logs/text/line_reader.h"

#include <map>

namespace lightcone::real::logs {

/// Finds where the next run begins in a file that holds several runs of a whole cluster, with no
/// line between them. A run that has had a leader is followed by an election for term 1.
class RunBoundaryFinder
{
public:
    enum class Boundary : std::uint8_t {
        None,
        Silence, ///< no node has written for seconds
        TermZero, ///< several nodes are in term 0 again; those of the run before may still write
    };

    /// The reader is its own, because it looks ahead.
    RunBoundaryFinder(const Mapping&, LineReader);

    /// Takes each event in turn. `from` begins with its line.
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
    std::size_t m_credit = 100; ///< events earn it, and a look ahead spends it
};

} // namespace lightcone::real::logs
