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

/// A node's state between two steps, from which a checkpoint is made. It is encoded only on demand,
/// so the host only pays for a clone.
struct NodeSnapshot
{
    struct UnsyncedWrite
    {
        node::Sync sync = node::Sync::Forced;
        node::PayloadPtr record;
    };

    std::shared_ptr<const node::Node> node; ///< nullptr: the node has not booted
    std::shared_ptr<const node::Disk> disk; ///< the durable content
    Dice dice{};
    std::vector<ArmedTimer> timers{};
    std::uint64_t synced = 0; ///< durable writes of this incarnation
    std::vector<UnsyncedWrite> unsynced{}; ///< later writes, in order
    bool paused = false;
};

/// A checkpoint before it is encoded. Any thread may encode it, while the node goes on.
struct UnencodedCheckpoint
{
    std::uint64_t incarnation = 0;
    std::uint64_t entry = 0;
    HybridTime time{};
    NodeSnapshot snapshot;

    /// `withoutFields` must be the last ones of the state, in order.
    [[nodiscard]] Checkpoint encode(std::span<const std::string> withoutFields = {}) const;
};

/// How much history a node keeps for explorers that connect later or reconnect.
struct InputLogLimits
{
    std::size_t bytes = std::size_t{64} << 20; ///< of encoded entries
    std::size_t block = std::size_t{256} << 10; ///< entries are dropped in blocks of this size

    /// Bytes of entries between two checkpoints. Each can come to hold a whole copy of the state.
    std::size_t checkpointInterval = std::size_t{32} << 20;

    /// A node whose disk has more bytes keeps no old states: new explorers begin at the present.
    std::size_t largeState = largeStateBytes;
};

/// Consecutive entries of an input log, encoded one after the other.
struct EncodedEntries
{
    std::uint64_t first = 0; ///< the number of the first entry
    std::uint64_t count = 0; ///< 0: there are no new entries
    Bytes entries{};
};
BOOST_DESCRIBE_STRUCT(EncodedEntries, (), (first, count, entries))

/// Decodes entries. The error says what is wrong with them; their numbers are consecutive.
Result<std::vector<Entry>> entriesOf(const EncodedEntries&);

/// Rewrites entries of this build for an explorer of wire 3 or earlier.
void rewriteForWire3(EncodedEntries&);

/// The input log of one incarnation of a node. The host appends entries; any number of subscribers
/// read at their own positions. Its size is limited, and the oldest entries are dropped first. For
/// one thread.
class InputLog
{
public:
    /// Returns the node's state right after the newest entry. Called within append() and
    /// state(), never during a step: the host appends an input before the node makes the step.
    using TakeSnapshot = std::function<NodeSnapshot()>;

    /// Returns roughly how many bytes that state has.
    using StateBytes = std::function<std::size_t()>;

    InputLog(std::uint64_t incarnation, TakeSnapshot stand, InputLogLimits limits = {},
             StateBytes stateBytes = {});

    /// Appends an input before the node makes its step. Returns the entry's number, from 1. Times
    /// never decrease.
    std::uint64_t append(Input what, HybridTime time, Instant now);

    [[nodiscard]] std::uint64_t incarnation() const { return m_incarnation; }

    /// The newest entry's number; 0 before the first.
    [[nodiscard]] std::uint64_t last() const { return m_last; }
    [[nodiscard]] HybridTime lastTime() const { return m_lastTime; }

    /// The number of the oldest available entry; last() + 1 when there is none.
    [[nodiscard]] std::uint64_t oldest() const;

    /// The oldest state from which all later entries are available; the present one if it is large.
    [[nodiscard]] UnencodedCheckpoint oldestState() const;

    /// The node's state right after the newest entry. Not to be called during a step.
    [[nodiscard]] UnencodedCheckpoint state() const
    {
        return {m_incarnation, m_last, m_lastTime, m_takeSnapshot()};
    }

    /// Whether encoding it takes no longer than a few steps.
    [[nodiscard]] bool isSmall(const UnencodedCheckpoint&) const;

    /// Entries starting with number `from`, as many as fit into `mostBytes`, but at least one if
    /// there is any. `from` must not be below oldest().
    [[nodiscard]] EncodedEntries read(std::uint64_t from, std::size_t maxBytes) const;

    /// Bytes of entries that are kept.
    [[nodiscard]] std::size_t size() const { return m_size; }

private:
    struct Block
    {
        std::uint64_t first = 0;
        std::vector<std::uint32_t> ends; ///< the end of each entry, in bytes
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
