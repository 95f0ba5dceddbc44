#pragma once

#include "engine/core/bytes.h"
#include "engine/core/dice.h"
#include "engine/core/time.h"
#include "engine/node/node.h"
#include "engine/real/cluster/state_size.h"
#include "engine/real/cluster/wire/inputs.h"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace lightcone::real::cluster {

/// A node's state between two steps, from which a checkpoint is made. A snapshot is encoded only on
/// demand, so taking one costs the host only a clone.
struct NodeSnapshot
{
    struct UnsyncedWrite
    {
        node::Sync sync = node::Sync::Forced;
        node::PayloadPtr record;
    };

    std::shared_ptr<const node::Node> node; ///< nullptr if the node has not booted
    std::shared_ptr<const node::Disk> disk; ///< the durable content
    Dice dice{};
    std::vector<ArmedTimer> timers{};
    std::uint64_t synced = 0; ///< the number of durable writes in this incarnation
    std::vector<UnsyncedWrite> unsynced{}; ///< the writes that are not yet durable, in order
    bool paused = false;
};

/// A checkpoint before it is encoded. Any thread may encode it while the node keeps running.
struct UnencodedCheckpoint
{
    std::uint64_t incarnation = 0;
    std::uint64_t entry = 0;
    HybridTime time{};
    NodeSnapshot snapshot;

    [[nodiscard]] Checkpoint encode() const;
};

/// How much history a node keeps for explorers that connect later or reconnect.
struct InputLogLimits
{
    std::size_t bytes = std::size_t{64} << 20; ///< the max total size of encoded entries
    std::size_t block = std::size_t{256} << 10; ///< entries are dropped in blocks of this size

    /// The bytes of entries between two checkpoints. Each checkpoint can end up holding a full copy
    /// of the state.
    std::size_t checkpointInterval = std::size_t{32} << 20;

    /// A node whose disk is larger than this keeps no old states, so new explorers start from the
    /// current state.
    std::size_t largeState = largeStateBytes;
};

/// Consecutive entries of an input log, encoded one after the other.
struct EncodedEntries
{
    std::uint64_t first = 0; ///< the number of the first entry
    std::uint64_t count = 0; ///< 0 if there are no new entries
    Bytes entries{};
};
BOOST_DESCRIBE_STRUCT(EncodedEntries, (), (first, count, entries))

/// Decodes the entries, whose numbers are consecutive. The error describes what is wrong with the
/// encoding.
Result<std::vector<Entry>> entriesOf(const EncodedEntries&);

/// The input log of one incarnation of a node. The host appends entries, and any number of
/// subscribers read at their own positions. The log's size is limited, and the oldest entries are
/// dropped first. Not thread-safe.
class InputLog
{
public:
    /// Returns the node's state right after the newest entry. Called within append() and
    /// state(), never during a step: the host appends an input before the node makes the step.
    using TakeSnapshot = std::function<NodeSnapshot()>;

    /// Returns the approximate size of the node's state in bytes.
    using StateBytes = std::function<std::size_t()>;

    InputLog(std::uint64_t incarnation, TakeSnapshot stand, InputLogLimits limits = {},
             StateBytes stateBytes = {});

    /// Appends an input before the node makes its step. Returns the entry's number, from 1. Times
    /// never decrease.
    std::uint64_t append(Input what, HybridTime time, Instant now);

    [[nodiscard]] std::uint64_t incarnation() const { return m_incarnation; }

    /// Returns the number of the newest entry, or 0 before the first entry.
    [[nodiscard]] std::uint64_t last() const { return m_last; }
    [[nodiscard]] HybridTime lastTime() const { return m_lastTime; }

    /// Returns the number of the oldest available entry, or last() + 1 if there is none.
    [[nodiscard]] std::uint64_t oldest() const;

    /// Returns the oldest state from which all later entries are available. If the node's state is
    /// large, returns the current state.
    [[nodiscard]] UnencodedCheckpoint oldestState() const;

    /// Returns the node's state right after the newest entry. Must not be called during a step.
    [[nodiscard]] UnencodedCheckpoint state() const
    {
        return {m_incarnation, m_last, m_lastTime, m_takeSnapshot()};
    }

    /// Returns true if encoding the checkpoint takes no longer than a few steps.
    [[nodiscard]] bool isSmall(const UnencodedCheckpoint&) const;

    /// Returns the entries from number `from` on, as many as fit into `maxBytes`, but at least one
    /// if any exists. `from` must not be below oldest().
    [[nodiscard]] EncodedEntries read(std::uint64_t from, std::size_t maxBytes) const;

    /// Returns the total size of the retained entries in bytes.
    [[nodiscard]] std::size_t size() const { return m_size; }

private:
    struct Block
    {
        std::uint64_t first = 0;
        std::vector<std::uint32_t> ends; ///< the end offset of each entry in `bytes`
        Bytes bytes;
    };

    void beginBlock();
    [[nodiscard]] std::size_t storedBytes() const { return m_stateBytes ? m_stateBytes() : 0; }

    std::uint64_t m_incarnation;
    TakeSnapshot m_takeSnapshot;
    InputLogLimits m_limits;
    StateBytes m_stateBytes;
    std::uint64_t m_last = 0;
    HybridTime m_lastTime{};
    std::deque<Block> m_blocks;
    std::deque<UnencodedCheckpoint> m_checkpoints; ///< can be empty if the state is large
    std::size_t m_size = 0;
    std::size_t m_sinceCheckpoint = 0;
};

} // namespace lightcone::real::cluster
