#pragma once

#include "engine/describe/shape.h"
#include "engine/node/payload.h"
#include "engine/trace/formats/blocks.h"

#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <vector>

namespace lightcone::trace::formats {

using FileBytes = std::shared_ptr<const Bytes>;

/// The type and location of one payload in a Payloads block.
struct PayloadEntry
{
    std::uint32_t shape = 0;
    std::uint16_t tag = 0;
    std::uint64_t offset = 0; ///< in the unpacked block
    std::uint64_t size = 0;
};

class FilePayload;

/// The payloads of one file block. They are allocated together, so that a million payloads are
/// cheap, and the block is unpacked on first access. The pool lives as long as any of its payloads.
class PayloadPool
{
public:
    PayloadPool(FileBytes, const Block*, std::shared_ptr<const std::vector<describe::ShapePtr>>,
                std::vector<PayloadEntry>);
    PayloadPool(const PayloadPool&) = delete;
    PayloadPool& operator=(const PayloadPool&) = delete;

    [[nodiscard]] std::size_t size() const { return m_entries.size(); }
    [[nodiscard]] node::PayloadPtr payload(std::size_t index) const;

    [[nodiscard]] const PayloadEntry& entry(std::size_t index) const { return m_entries[index]; }
    [[nodiscard]] const describe::ShapePtr& shape(std::size_t index) const
    {
        return (*m_shapes)[m_entries[index].shape];
    }

    /// Returns the encoded payload; empty if the block cannot be unpacked.
    [[nodiscard]] BytesView bytes(std::size_t index) const;

    /// Releases the creator's reference. Call it once when done.
    void release() const;

private:
    friend class FilePayload;
    ~PayloadPool() = default;

    struct Slot;

    FileBytes m_file;
    Block m_block;
    std::shared_ptr<const std::vector<describe::ShapePtr>> m_shapes;
    std::vector<PayloadEntry> m_entries;
    std::unique_ptr<Slot[]> m_slots;
    mutable std::once_flag m_unpacked;
    mutable Bytes m_raw;
    mutable std::atomic<std::uint64_t> m_holders{1};
};

struct ReleasePool
{
    void operator()(const PayloadPool* pool) const { pool->release(); }
};
using PoolPtr = std::unique_ptr<PayloadPool, ReleasePool>;

} // namespace lightcone::trace::formats
