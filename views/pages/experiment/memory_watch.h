#pragma once

#include "engine/session/native/memory_limit.h"

#include <atomic>

namespace lightcone::pages::experiment {

/// Cancels runs before they use the memory that the window needs. At the limit of a control group,
/// allocations do not fail: the kernel kills the program, and unsaved work is lost.
class MemoryWatch
{
public:
    /// Returns true if memory is nearly exhausted, and from then on always. Meant for
    /// Progress::cancelled; any thread may call it.
    bool checkExhausted()
    {
        constexpr std::uint64_t reserve = std::uint64_t{96} << 20;
        constexpr unsigned callsPerReading = 16;
        if (m_calls++ % callsPerReading == 0 && session::memoryLeft().value_or(reserve) < reserve) {
            m_isFull = true;
        }
        return m_isFull;
    }

    [[nodiscard]] bool isExhausted() const { return m_isFull; }

    /// Translated with the other texts of experiments.
    static constexpr const char* errorText =
        "the runs do not fit into the memory that this process "
        "may use: try a shorter run or less load";

private:
    std::atomic<unsigned> m_calls = 0;
    std::atomic<bool> m_isFull = false;
};

} // namespace lightcone::pages::experiment
