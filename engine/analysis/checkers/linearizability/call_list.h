#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <utility>
#include <vector>

namespace lightcone::analysis::checkers {

/// A linked list of the calls and returns of the operations that are not yet linearized, sorted by
/// time. Operations are removed in constant time, and must be restored in reverse order (Lowe
/// 2017).
class CallList
{
public:
    /// Times of call and return.
    using Times = std::pair<std::uint64_t, std::uint64_t>;

    CallList() = default;

    template <class Operations, class TimesOf>
    CallList(const Operations& operations, TimesOf timesOf)
    {
        std::vector<std::pair<std::uint64_t, std::uint32_t>> nodes;
        nodes.reserve(2 * operations.size() + 1);
        for (std::uint32_t i = 0; i < operations.size(); ++i) {
            const Times times = timesOf(operations[i]);
            nodes.emplace_back(times.first, callOf(i));
            nodes.emplace_back(times.second, returnOf(i));
        }
        std::ranges::sort(nodes);
        const auto end = static_cast<std::uint32_t>(2 * operations.size() + 2);
        nodes.emplace_back(std::numeric_limits<std::uint64_t>::max(), end);
        m_next.resize(end + std::size_t{1});
        m_previous.resize(m_next.size());
        std::uint32_t last = 0;
        for (const auto& [time, node] : nodes) {
            m_next[last] = node;
            m_previous[node] = last;
            last = node;
        }
    }

    /// Returns the first node of the list, which is a call unless no operation is left. The
    /// sentinel at the end of the list is not a call.
    [[nodiscard]] std::uint32_t first() const { return m_next[0]; }
    [[nodiscard]] std::uint32_t after(std::uint32_t node) const { return m_next[node]; }
    [[nodiscard]] static bool isCall(std::uint32_t node) { return node % 2 != 0; }

    /// Returns the operation to which a call node or return node belongs.
    [[nodiscard]] static std::uint32_t operationOf(std::uint32_t node) { return (node - 1) / 2; }

    void remove(std::uint32_t operation)
    {
        for (const auto node : {callOf(operation), returnOf(operation)}) {
            m_next[m_previous[node]] = m_next[node];
            m_previous[m_next[node]] = m_previous[node];
        }
    }

    void restore(std::uint32_t operation)
    {
        for (const auto node : {returnOf(operation), callOf(operation)}) {
            m_next[m_previous[node]] = node;
            m_previous[m_next[node]] = node;
        }
    }

private:
    [[nodiscard]] static std::uint32_t callOf(std::uint32_t operation) { return 2 * operation + 1; }
    [[nodiscard]] static std::uint32_t returnOf(std::uint32_t operation)
    {
        return 2 * operation + 2;
    }

    std::vector<std::uint32_t> m_next{0, 0}; ///< 0 is the head of the list
    std::vector<std::uint32_t> m_previous;
};

} // namespace lightcone::analysis::checkers
