#pragma once

#include "engine/session/native/memory_limit.h"

#include <atomic>

namespace lightcone::pages::experiment {

/// Tells runs to stop before they take the memory that the window needs. No allocation fails at
/// the limit of a control group: the kernel would end the program, with its unsaved work.
class MemoryWatch
{
public:
    /// For Progress::cancelled, on any thread. Once true, it stays true.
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

    /// The words of experiments translate it.
    static constexpr const char* errorText =
        "the runs do not fit into the memory that this process "
        "may use: try a shorter run or less load";

private:
    std::atomic<unsigned> m_calls = 0;
    std::atomic<bool> m_isFull = false;
};

} // namespace lightcone::pages::experiment
