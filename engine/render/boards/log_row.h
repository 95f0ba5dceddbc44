#pragma once

#include "engine/render/boards/board_context.h"

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

namespace lightcone::render {

/// One node's log, as the logs board reads it.
struct LogRow
{
    const trace::NodeState* node = nullptr;
    bool known = false;
    std::span<const describe::Value> entries{};
    std::uint64_t start = 1; ///< the index of the first entry; earlier entries are in a snapshot
    std::optional<std::uint64_t> committed{};
    /// Committed indexes beyond an uncommitted entry.
    std::span<const describe::Value> committedAhead{};
    bool hasHoles = false; ///< true if an entry without an epoch is only a placeholder
    std::uint64_t epoch = 0;
    /// The index ranges (first, last) of the entries that are not on the node's disk.
    std::vector<std::pair<std::uint64_t, std::uint64_t>> unwritten{};

    [[nodiscard]] std::uint64_t last() const { return start + entries.size() - 1; }
    /// Returns the entry at the index, or nullptr if there is none.
    [[nodiscard]] const describe::Value* at(std::uint64_t index) const;
    [[nodiscard]] bool isCommitted(std::uint64_t index) const;
    [[nodiscard]] bool isUnwritten(std::uint64_t index) const;
};

LogRow logOf(const BoardContext&, const trace::NodeState&);

/// Returns the index of the focused request's entry, or 0 if there is none near the log's end.
std::uint64_t indexOfRequest(const BoardContext&, const LogRow&);

/// Returns the running leader with the highest epoch. Returns nullptr if there is no leader, or if
/// another node has an entry of a later epoch.
const LogRow* leaderAmong(const BoardContext&, const std::vector<LogRow>&);

/// Returns the index from which the leader will replace the row's entries, or 0 if it will replace
/// none.
std::uint64_t firstReplaced(const LogRow&, const LogRow& leader);

} // namespace lightcone::render
