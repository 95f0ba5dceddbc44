#pragma once

#include "engine/render/boards/board_context.h"

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

namespace lightcone::render {

/// One node's log, as the board of logs reads it.
struct LogRow
{
    const trace::NodeState* node = nullptr;
    bool known = false;
    std::span<const describe::Value> entries{};
    std::uint64_t start = 1; ///< the index of the first entry; a snapshot has those before
    std::optional<std::uint64_t> committed{};
    std::span<const describe::Value> committedAhead{}; ///< indexes after one that is not committed
    bool hasHoles = false; ///< an entry without an epoch only holds a place
    std::uint64_t epoch = 0;
    /// The first and last indexes of entries that are not on its disk.
    std::vector<std::pair<std::uint64_t, std::uint64_t>> unwritten{};

    [[nodiscard]] std::uint64_t last() const { return start + entries.size() - 1; }
    /// nullptr if it has none there.
    [[nodiscard]] const describe::Value* at(std::uint64_t index) const;
    [[nodiscard]] bool isCommitted(std::uint64_t index) const;
    [[nodiscard]] bool isUnwritten(std::uint64_t index) const;
};

LogRow logOf(const BoardContext&, const trace::NodeState&);

/// The index of the entry of the request that the sheet shows; 0 if none near the log's end is.
std::uint64_t indexOfRequest(const BoardContext&, const LogRow&);

/// The running leader with the highest epoch; nullptr if there is none, or if another node has an
/// entry of a later epoch.
const LogRow* leaderAmong(const BoardContext&, const std::vector<LogRow>&);

/// The index from which the leader will replace the row's entries; 0 if it will replace none.
std::uint64_t firstReplaced(const LogRow&, const LogRow& leader);

} // namespace lightcone::render
