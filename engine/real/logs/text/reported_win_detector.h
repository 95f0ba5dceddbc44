#pragma once

#include "engine/real/logs/text/line_reader.h"

#include <map>

namespace lightcone::real::logs {

/// Distinguishes a node's own election win from a win that it only reports, such as "Node 2 became
/// leader" in the log of node 1.
class ReportedWinDetector
{
public:
    /// If the line gives the leader role to a node other than `writer`, returns that node's name in
    /// the same style as `writer`. Otherwise returns an empty string. Each writer's lines must be
    /// passed in order.
    std::string otherWinner(const ParsedLine&, std::string_view writer);

private:
    /// The number by which each writer refers to itself when it first campaigns or follows. Files
    /// may be numbered from 1 while nodes are numbered from 0.
    std::map<std::string, unsigned, std::less<>> m_ownNumbers;
};

} // namespace lightcone::real::logs
