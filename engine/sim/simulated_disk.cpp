#include "engine/sim/simulated_disk.h"

#include "engine/core/check.h"
#include "engine/node/fingerprint.h"

#include <algorithm>

namespace lightcone::sim {

SimulatedDisk::SimulatedDisk(std::unique_ptr<node::Disk> blank, Dice dice)
    : m_disk(std::move(blank))
    , m_dice(dice)
{
}

void SimulatedDisk::setCondition(const DiskCondition& condition)
{
    const bool forgets = condition.kind == DiskKind::Forgetful;
    if (!forgets) {
        m_contentAfterCrash = {};
        m_volatileWrites.clear();
    } else if (!m_contentAfterCrash) {
        m_contentAfterCrash = m_disk;
    }
    m_condition = condition;
    while (forgets && m_volatileWrites.size() > condition.writes) {
        m_contentAfterCrash.detach().apply(*m_volatileWrites.front());
        m_volatileWrites.erase(m_volatileWrites.begin());
    }
}

void SimulatedDisk::write(Instant now, node::PayloadPtr record, EventId event, node::Sync sync)
{
    ++m_written;
    if (sync == node::Sync::Forced) {
        m_forced = m_written;
    }
    m_pending.push_back({std::move(record), event});
    if (m_lastWriteOfSync != 0 && now < m_begin) {
        m_lastWriteOfSync = m_written; // a planned flush that has not begun includes this write
    }
}

std::optional<Instant> SimulatedDisk::planSync(Instant now, const LatencyModel& latency,
                                               Duration idle)
{
    if (m_durable == m_written) {
        return std::nullopt;
    }
    const bool urgent = m_forced > m_durable;
    if (m_lastWriteOfSync != 0 && !(urgent && now < m_begin)) {
        return std::nullopt;
    }
    // If a forced write makes a planned flush start earlier, the flush keeps the latency that was
    // drawn for it.
    const auto takes = m_lastWriteOfSync != 0 ? m_due - m_begin : drawLatency(latency);
    m_begin = urgent ? now : now + idle;
    m_lastWriteOfSync = m_written;
    m_due = m_begin + takes;
    return m_due;
}

std::vector<node::PayloadPtr> SimulatedDisk::recordsOfSync() const
{
    std::vector<node::PayloadPtr> records;
    for (std::size_t i = 0; m_durable + i < m_lastWriteOfSync; ++i) {
        records.push_back(m_pending[i].record);
    }
    return records;
}

EventId SimulatedDisk::finishSync(Instant now)
{
    check(m_lastWriteOfSync > m_durable && m_lastWriteOfSync <= m_written,
          "a sync that covers something");
    // With manual stepping, a user can finish a sync before its planned start.
    m_begin = std::min(m_begin, now);
    const auto count = static_cast<std::ptrdiff_t>(m_lastWriteOfSync - m_durable);
    auto& disk = m_disk.detach();
    for (std::ptrdiff_t i = 0; i < count; ++i) {
        disk.apply(*m_pending[static_cast<std::size_t>(i)].record);
        if (m_contentAfterCrash) {
            m_volatileWrites.push_back(m_pending[static_cast<std::size_t>(i)].record);
        }
    }
    const auto last = m_pending[static_cast<std::size_t>(count) - 1].event;
    m_pending.erase(m_pending.begin(), m_pending.begin() + count);
    m_durable = m_lastWriteOfSync;
    m_lastWriteOfSync = 0;
    if (m_contentAfterCrash && m_volatileWrites.size() > m_condition.writes) {
        const auto old = static_cast<std::ptrdiff_t>(m_volatileWrites.size() - m_condition.writes);
        auto& kept = m_contentAfterCrash.detach();
        std::for_each(m_volatileWrites.begin(), m_volatileWrites.begin() + old,
                      [&](const node::PayloadPtr& record) { kept.apply(*record); });
        m_volatileWrites.erase(m_volatileWrites.begin(), m_volatileWrites.begin() + old);
    }
    return last;
}

void SimulatedDisk::crash()
{
    m_pending.clear();
    m_written = m_durable;
    m_forced = std::min(m_forced, m_durable);
    m_lastWriteOfSync = 0;
    order = 0;
    if (m_contentAfterCrash) {
        m_disk = m_contentAfterCrash;
        m_volatileWrites.clear();
    }
}

void SimulatedDisk::install(std::unique_ptr<node::Disk> disk)
{
    check(m_pending.empty(), "a disk without queued writes");
    m_disk = CopyOnWrite<node::Disk>(std::move(disk));
    if (m_contentAfterCrash) {
        m_contentAfterCrash = m_disk;
        m_volatileWrites.clear();
    }
}

void SimulatedDisk::addTo(Hasher& hasher) const
{
    Bytes bytes;
    m_disk->encode(bytes);
    if (m_contentAfterCrash) {
        m_contentAfterCrash->encode(bytes);
    }
    node::addFingerprint(hasher, bytes, m_volatileWrites, m_dice, m_condition, m_pending.size(),
                         std::max(m_forced, m_durable) - m_durable, isSyncing());
    for (const auto& pending : m_pending) {
        node::addFingerprint(hasher, pending.record);
    }
    if (isSyncing()) {
        node::addFingerprint(hasher, m_lastWriteOfSync - m_durable, m_begin, m_due);
    }
}

Duration SimulatedDisk::drawLatency(const LatencyModel& latency)
{
    const auto drawn = latency.draw(m_dice);
    if (m_condition.kind != DiskKind::Slow) {
        return drawn;
    }
    if (m_condition.latency > Duration::zero()) {
        return m_condition.latency;
    }
    return Duration(
        static_cast<std::int64_t>(static_cast<double>(drawn.count()) * m_condition.factor));
}

} // namespace lightcone::sim
