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

/// The simulated disk of one node. Writes are queued. Each sync makes the writes durable that were
/// queued when it began (group commit: DeWitt et al. 1984), while steps continue. Writes are
/// numbered from 1.
class SimulatedDisk
{
public:
    SimulatedDisk(std::unique_ptr<node::Disk> blank, Dice dice);

    /// The acknowledged content.
    [[nodiscard]] const node::Disk& disk() const { return *m_disk; }

    [[nodiscard]] const DiskCondition& condition() const { return m_condition; }
    void setCondition(const DiskCondition&);

    /// The number of queued writes, and of durable ones.
    [[nodiscard]] std::uint64_t written() const { return m_written; }
    [[nodiscard]] std::uint64_t durable() const { return m_durable; }

    /// The newest forced write. Messages that follow it may leave once durable() has reached it.
    [[nodiscard]] std::uint64_t forced() const { return m_forced; }

    void write(Instant now, node::PayloadPtr record, EventId event, node::Sync);

    /// The end of a newly planned sync; nothing if none is needed or one is already planned. A lazy
    /// write waits until the disk has been idle for `flush`.
    std::optional<Instant> planSync(Instant now, const LatencyModel&, Duration idle);

    [[nodiscard]] bool isSyncing() const { return m_lastWriteOfSync != 0; }
    [[nodiscard]] Instant syncDue() const { return m_due; }

    /// The records that the planned sync covers.
    [[nodiscard]] std::vector<node::PayloadPtr> recordsOfSync() const;

    /// Ends the planned sync. Returns the event of the last write that it covers.
    EventId finishSync(Instant now);

    /// Loses everything that is not durable; a forgetful disk loses more.
    void crash();

    void reseed(const Dice& dice) { m_dice = dice; }

    /// Exchanges the durable content. Requires that no write is queued.
    void install(std::unique_ptr<node::Disk>);

    /// Hashes the state that affects later steps.
    void addTo(Hasher&) const;

    /// The order number of the planned sync's agenda entry.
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
