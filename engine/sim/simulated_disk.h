#pragma once

#include "engine/core/dice.h"
#include "engine/node/effects.h"
#include "engine/node/node.h"
#include "engine/sim/copy_on_write.h"
#include "engine/sim/faults.h"
#include "engine/sim/settings.h"

#include <cstdint>
#include <optional>
#include <vector>

namespace lightcone::sim {

/// The simulated disk of one node. Writes are queued and numbered from 1. Each sync makes durable
/// the writes that were queued when the sync began (group commit: DeWitt et al. 1984). The node
/// keeps making steps during a sync.
class SimulatedDisk
{
public:
    SimulatedDisk(std::unique_ptr<node::Disk> blank, Dice dice);

    /// Returns the content that the disk has acknowledged as durable.
    [[nodiscard]] const node::Disk& disk() const { return *m_disk; }

    [[nodiscard]] const DiskCondition& condition() const { return m_condition; }
    void setCondition(const DiskCondition&);

    /// written() counts all writes so far, and durable() counts the writes that are durable.
    [[nodiscard]] std::uint64_t written() const { return m_written; }
    [[nodiscard]] std::uint64_t durable() const { return m_durable; }

    /// Returns the number of the newest forced write. Later messages may be sent once durable() has
    /// reached this number.
    [[nodiscard]] std::uint64_t forced() const { return m_forced; }

    void write(Instant now, node::PayloadPtr record, EventId event, node::Sync);

    /// Plans a sync and returns its end. Returns nullopt if no sync is needed, or if the planned
    /// sync stays as it is. A lazy write waits until the disk has been idle for `idle`.
    std::optional<Instant> planSync(Instant now, const LatencyModel&, Duration idle);

    [[nodiscard]] bool isSyncing() const { return m_lastWriteOfSync != 0; }
    [[nodiscard]] Instant syncDue() const { return m_due; }

    /// Returns the records that the planned sync covers.
    [[nodiscard]] std::vector<node::PayloadPtr> recordsOfSync() const;

    /// Ends the planned sync. Returns the event of the last write that it covers.
    EventId finishSync(Instant now);

    /// Loses everything that is not durable; a forgetful disk loses more.
    void crash();

    void reseed(const Dice& dice) { m_dice = dice; }

    /// Replaces the durable content. No write may be queued.
    void install(std::unique_ptr<node::Disk>);

    /// Hashes the state that affects later steps.
    void addTo(Hasher&) const;

    /// The order number of the planned sync's entry in the event queue.
    std::uint64_t order = 0;

private:
    struct QueuedWrite
    {
        node::PayloadPtr record;
        EventId event;
    };

    [[nodiscard]] Duration drawLatency(const LatencyModel&);

    CopyOnWrite<node::Disk> m_disk;
    Dice m_dice;
    DiskCondition m_condition;
    std::vector<QueuedWrite> m_pending; ///< writes m_durable + 1 … m_written
    std::uint64_t m_written = 0;
    std::uint64_t m_durable = 0;
    std::uint64_t m_forced = 0;
    std::uint64_t m_lastWriteOfSync = 0; ///< the last write that the planned sync covers; 0: no
                                         ///< sync is planned
    Instant m_begin{}; ///< when the planned sync begins; in the future for lazy writes
    Instant m_due{};

    // For a forgetful disk: the content after a crash, and the newest writes, which a crash loses.
    CopyOnWrite<node::Disk> m_contentAfterCrash;
    std::vector<node::PayloadPtr> m_volatileWrites;
};

} // namespace lightcone::sim
