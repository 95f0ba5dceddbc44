#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <utility>

namespace lightcone::analysis::checkers {

/// Counts the steps of searches and ends them at the limit.
class SearchBudget
{
public:
    SearchBudget(std::uint64_t steps, std::size_t memory, std::function<bool()> stop)
        : m_maxSteps(steps)
        , m_memory(memory)
        , m_stop(std::move(stop))
    {
    }

    /// Counts one step. Returns false if the search must stop.
    bool step()
    {
        ++m_steps;
        m_exhausted =
            m_exhausted || m_steps > m_maxSteps || (m_steps % stepsPerStopCheck == 0 && m_stop());
        return !m_exhausted;
    }

    /// Returns true if the steps or the time are used up, so that no further search can begin.
    [[nodiscard]] bool exhausted() const { return m_exhausted; }
    [[nodiscard]] std::uint64_t steps() const { return m_steps; }

    /// The memory limit of one search in bytes.
    [[nodiscard]] std::size_t memoryLimit() const { return m_memory; }

    /// Records that a search exceeded the memory limit.
    void setOutOfMemory() { m_outOfMemory = true; }

    /// Returns true if a search has run out of memory since the previous call.
    bool takeOutOfMemory() { return std::exchange(m_outOfMemory, false); }

private:
    static constexpr std::uint64_t stepsPerStopCheck = 1024;

    std::uint64_t m_maxSteps;
    std::size_t m_memory;
    std::function<bool()> m_stop;
    std::uint64_t m_steps = 0;
    bool m_exhausted = false;
    bool m_outOfMemory = false;
};

enum class SearchOutcome : std::uint8_t { Order, None, LimitReached };

} // namespace lightcone::analysis::checkers
