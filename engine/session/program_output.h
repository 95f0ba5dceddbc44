#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::session {

/// The newest lines that each started program has written to stdout and stderr, across its
/// restarts. Safe on any thread.
class ProgramOutput
{
public:
    static constexpr std::size_t maxLines = 5'000; ///< for each node
    static constexpr std::size_t maxLineBytes = 2'000; ///< longer lines are truncated

    struct Line
    {
        std::uint64_t number = 0; ///< counts the node's lines from 1
        Instant at{}; ///< when the line was read, in the time of the run
        std::string text{};
    };

    void add(NodeId node, Instant at, std::string_view text)
    {
        const std::lock_guard lock(m_mutex);
        auto& lines = m_lines[node];
        const auto number = lines.empty() ? 1 : lines.back().number + 1;
        lines.push_back({number, at, std::string(text.substr(0, maxLineBytes))});
        if (lines.size() > maxLines) {
            lines.pop_front();
        }
    }

    /// Returns the node's stored lines whose number is greater than `after`.
    [[nodiscard]] std::vector<Line> linesOf(NodeId node, std::uint64_t after = 0) const
    {
        const std::lock_guard lock(m_mutex);
        const auto found = m_lines.find(node);
        if (found == m_lines.end()) {
            return {};
        }
        const auto& lines = found->second;
        return {std::ranges::upper_bound(lines, after, {}, &Line::number), lines.end()};
    }

private:
    mutable std::mutex m_mutex;
    std::map<NodeId, std::deque<Line>> m_lines;
};

} // namespace lightcone::session
