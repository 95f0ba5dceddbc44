#pragma once

#include <cstdint>
#include <functional>
#include <utility>

namespace lightcone {

/// Slows down a thread that frees much memory: while a FreePacer exists, its thread pauses after
/// every `portion` freed blocks. This only works in programs whose `operator delete` calls
/// countFree().
///
/// With mimalloc, the allocating thread must collect each block that another thread frees.
/// Collecting a million blocks at once stalls the allocating thread for 0.1 s or more.
class FreePacer
{
public:
    static constexpr std::uint32_t portion = 2048;

    explicit FreePacer(std::function<void()> pause)
        : m_pause(std::move(pause))
        , m_outer(std::exchange(current, this))
    {
    }
    FreePacer(const FreePacer&) = delete;
    FreePacer& operator=(const FreePacer&) = delete;
    ~FreePacer() { current = m_outer; }

    static void countFree()
    {
        if (current != nullptr && ++current->m_frees % portion == 0) [[unlikely]] {
            current->m_pause();
        }
    }

private:
    // Defined in one library, because the allocator and the modules must share it.
    static thread_local constinit FreePacer* current;

    std::function<void()> m_pause;
    FreePacer* m_outer;
    std::uint32_t m_frees = 0;
};

} // namespace lightcone
