#pragma once

#include "engine/real/logs/text/line_reader.h"

#include <map>

namespace lightcone::real::logs {

/// Tells a node's own win from one that it reports: "Node 2 became leader" in the file of node 1.
class ReportedWinDetector
{
public:
    /// The winner, named like the writer, if the line gives the leader's role and is about another
    /// node than `writer`. Otherwise empty. It needs each writer's lines in their order.
    std::string otherWinner(const ParsedLine&, std::string_view writer);

private:
    /// What each writer calls itself when it first campaigns or follows. Files may be numbered from
    /// 1 and nodes from 0.
    std::map<std::string, unsigned, std::less<>> m_ownNumbers;
};

} // namespace lightcone::real::logs
