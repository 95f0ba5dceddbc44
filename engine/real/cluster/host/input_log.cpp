#include "engine/real/cluster/host/input_log.h"

#include "engine/core/check.h"
#include "engine/describe/codec.h"
#include "engine/describe/described.h"

#include <algorithm>
#include <utility>

namespace lightcone::real::cluster {

Result<std::vector<Entry>> entriesOf(const EncodedEntries& interval)
{
    std::vector<Entry> entries;
    ByteReader reader(interval.entries);
    for (auto number = interval.first; number != interval.first + interval.count; ++number) {
        if (!reader.ok() || reader.atEnd()) {
            return fail("a batch of inputs ends before the last of its "
                        + std::to_string(interval.count) + " entries");
        }
        auto entry = describe::decode<Entry>(reader);
        if (!reader.ok()) {
            return fail("entry " + std::to_string(number)
                        + " of the input log cannot be read: damaged at byte "
                        + std::to_string(reader.position()) + " of its batch");
        }
        if (entry.number != number) {
            return fail("entry " + std::to_string(number) + " of the input log was expected, "
                        + std::to_string(entry.number) + " came");
        }
        entries.push_back(std::move(entry));
    }
    if (!reader.atEnd()) {
        return fail("a batch of inputs continues after the last of its "
                    + std::to_string(interval.count) + " entries");
    }
    return entries;
}

InputLog::InputLog(std::uint64_t incarnation, TakeSnapshot stand, InputLogLimits limits,
                   StateBytes stateBytes)
    : m_incarnation(incarnation)
    , m_takeSnapshot(std::move(stand))
    , m_limits(limits)
    , m_stateBytes(std::move(stateBytes))
{
}

std::uint64_t InputLog::append(Input what, HybridTime time, Instant now)
{
    check(m_lastTime <= time, "a tape whose hybrid times do not go down");
    if (m_blocks.empty() || m_blocks.back().bytes.size() >= m_limits.block) {
        beginBlock();
    }
    m_lastTime = time;
    auto& block = m_blocks.back();
    const auto before = block.bytes.size();
    ByteWriter writer(block.bytes);
    describe::encode(Entry{++m_last, time, now, std::move(what)}, writer);
    block.ends.push_back(static_cast<std::uint32_t>(block.bytes.size()));
    m_size += block.bytes.size() - before;
    m_sinceCheckpoint += block.bytes.size() - before;
    return m_last;
}

/// Starts a new block. Also takes a checkpoint if one is due, and drops the oldest entries beyond
/// the size limit.
void InputLog::beginBlock()
{
    const bool large = m_last != 0 && storedBytes() > m_limits.largeState;
    if (!large && (m_checkpoints.empty() || m_sinceCheckpoint >= m_limits.checkpointInterval)) {
        m_checkpoints.push_back(state());
        m_sinceCheckpoint = 0;
    }
    Block block;
    // Entries before the oldest checkpoint are still useful to explorers that reconnect. Entries
    // after the newest checkpoint are kept for new explorers, unless the state is large.
    while (m_size > m_limits.bytes && (large || m_checkpoints.size() > 1)) {
        m_size -= m_blocks.front().bytes.size();
        if (m_blocks.front().bytes.capacity() <= 2 * m_limits.block) {
            block = std::move(m_blocks.front()); // reuse the block's memory
        }
        m_blocks.pop_front();
        const auto oldest = this->oldest();
        if (!m_checkpoints.empty() && m_checkpoints.front().entry + 1 < oldest) {
            m_checkpoints.pop_front();
        }
    }
    block.ends.clear();
    block.bytes.clear();
    block.first = m_last + 1;
    block.bytes.reserve(m_limits.block + m_limits.block / 8);
    m_blocks.push_back(std::move(block));
}

std::uint64_t InputLog::oldest() const
{
    return m_blocks.empty() ? m_last + 1 : m_blocks.front().first;
}

Checkpoint UnencodedCheckpoint::encode() const
{
    Checkpoint checkpoint{incarnation, entry, time};
    if (snapshot.node) {
        snapshot.node->encode(checkpoint.state);
    }
    if (snapshot.disk) {
        snapshot.disk->encode(checkpoint.disk);
    }
    checkpoint.dice = stateOf(snapshot.dice);
    checkpoint.alarms = snapshot.timers;
    checkpoint.synced = snapshot.synced;
    for (const auto& waiting : snapshot.unsynced) {
        PendingWrite write{waiting.sync, {}};
        waiting.record->encode(write.record);
        checkpoint.unsynced.push_back(std::move(write));
    }
    checkpoint.paused = snapshot.paused;
    return checkpoint;
}

UnencodedCheckpoint InputLog::oldestState() const
{
    // For a large state, return the current state. An older checkpoint may be followed by a boot
    // entry, which contains the whole disk and may not fit into a frame.
    return m_checkpoints.empty() || storedBytes() > m_limits.largeState ? state()
                                                                        : m_checkpoints.front();
}

bool InputLog::isSmall(const UnencodedCheckpoint& kept) const
{
    constexpr std::size_t maximum = std::size_t{128} << 10;
    const auto& node = kept.snapshot.node;
    return storedBytes() + (node ? estimatedBytes(node->object()) : 0) <= maximum;
}

EncodedEntries InputLog::read(std::uint64_t from, std::size_t maxBytes) const
{
    check(from >= oldest(), "an entry that is not forgotten yet");
    EncodedEntries interval{from, 0, {}};
    auto block = std::ranges::upper_bound(m_blocks, from, {}, &Block::first);
    if (from > m_last || block == m_blocks.begin()) {
        return interval;
    }
    for (--block; block != m_blocks.end(); ++block) {
        const auto skip = std::max(from, block->first) - block->first;
        const auto begin = skip == 0 ? 0 : block->ends[skip - 1];
        const auto room = maxBytes - std::min(maxBytes, interval.entries.size());
        // Return at least one entry. Otherwise an entry above `maxBytes` would block the reader
        // forever.
        auto end = std::ranges::upper_bound(block->ends, begin + room) - block->ends.begin();
        if (std::cmp_less_equal(end, skip)) {
            if (interval.count != 0) {
                break;
            }
            end = static_cast<std::ptrdiff_t>(skip) + 1;
        }
        const auto last = static_cast<std::size_t>(end);
        interval.entries.append(block->bytes, begin, block->ends[last - 1] - begin);
        interval.count += last - skip;
        if (last != block->ends.size()) {
            break;
        }
    }
    return interval;
}

} // namespace lightcone::real::cluster
