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

    /// Whether to continue.
    bool step()
    {
        ++m_steps;
        m_exhausted =
            m_exhausted || m_steps > m_maxSteps || (m_steps % stepsPerStopCheck == 0 && m_stop());
        return !m_exhausted;
    }

    /// Whether steps or time are used up, so that no other search can begin.
    [[nodiscard]] bool exhausted() const { return m_exhausted; }
    [[nodiscard]] std::uint64_t steps() const { return m_steps; }

    /// The memory limit of one search in bytes.
    [[nodiscard]] std::size_t memoryLimit() const { return m_memory; }

    /// A search needed more.
    void setOutOfMemory() { m_outOfMemory = true; }

    /// Whether a search lacked memory since the last call.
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
