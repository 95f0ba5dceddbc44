#pragma once

#include <boost/smart_ptr/intrusive_ptr.hpp>

#include <atomic>
#include <cstdint>
#include <memory>
#include <utility>

namespace lightcone::sim {

/// A copy-on-write holder of a T that has clone(). Copies share the object until one copy calls
/// detach(), so a snapshot of a simulation costs only what changes later. Copies may be used on
/// different threads.
template <class T>
class CopyOnWrite
{
public:
    CopyOnWrite() = default;
    explicit CopyOnWrite(std::unique_ptr<T> held)
        : m_block(held ? new Block{{0}, std::move(held)} : nullptr)
    {
    }

    explicit operator bool() const { return m_block != nullptr; }
    [[nodiscard]] const T* get() const { return m_block ? m_block->held.get() : nullptr; }
    const T* operator->() const { return m_block->held.get(); }
    const T& operator*() const { return *m_block->held; }

    /// Returns the object for writing, and clones it first if it is shared. References obtained
    /// earlier may still refer to the previous object.
    T& detach()
    {
        // Acquire: reads through other copies, which have since been released, must complete before
        // our change.
        if (m_block->references.load(std::memory_order_acquire) != 1) {
            m_block = boost::intrusive_ptr<Block>(new Block{{0}, m_block->held->clone()});
        }
        return *m_block->held;
    }

private:
    struct Block
    {
        std::atomic<std::uint32_t> references{0};
        std::unique_ptr<T> held;

        friend void intrusive_ptr_add_ref(Block* block)
        {
            block->references.fetch_add(1, std::memory_order_relaxed);
        }
        friend void intrusive_ptr_release(Block* block)
        {
            if (block->references.fetch_sub(1, std::memory_order_acq_rel) == 1) {
                delete block;
            }
        }
    };

    boost::intrusive_ptr<Block> m_block;
};

} // namespace lightcone::sim
