#pragma once

#include "engine/core/time.h"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace lightcone::sim {

/// The kind of a due event. `where` is the slot of its member or client, or the index of its
/// message, timer or open loop.
enum class DueKind : std::uint8_t { Boot, Message, Timer, Sync, Client, Arrival, Cpu };

/// An entry of the agenda. It is valid only while the thing itself has the same order number. Moved
/// or cancelled events leave their old entry behind, which is skipped.
struct Due
{
    Instant at{};
    std::uint64_t order = 0;
    std::uint32_t where = 0;
    DueKind kind = DueKind::Boot;
};

/// An event that is moved far more often than it fires, such as an election timer or a client's
/// time-out. When it moves to a later time, its agenda entry stays, and is corrected when it comes
/// up. The result is the same as moving it at once.
struct Alarm
{
    Instant due{};
    std::uint64_t order = 0; ///< 0: off
    Instant lineAt{};
    std::uint64_t lineOrder = 0; ///< 0: no entry on the agenda

    [[nodiscard]] bool armed() const { return order != 0; }
    void disarm() { order = 0; }
};

/// The due events, ordered by instant, then by insertion number. A heap with four children per
/// node: flatter than a binary heap, and the children share one or two cache lines.
class Agenda
{
public:
    [[nodiscard]] bool empty() const { return m_heap.empty(); }
    [[nodiscard]] const Due& top() const { return m_heap.front(); }

    void push(const Due& due)
    {
        auto place = m_heap.size();
        m_heap.push_back(due);
        while (place > 0) {
            const auto parent = (place - 1) / fan;
            if (!before(due, m_heap[parent])) {
                break;
            }
            m_heap[place] = m_heap[parent];
            place = parent;
        }
        m_heap[place] = due;
    }

    void pop()
    {
        const auto last = m_heap.back();
        m_heap.pop_back();
        if (!m_heap.empty()) {
            sink(last);
        }
    }

    void set(Alarm& alarm, const Due& due)
    {
        alarm.due = due.at;
        alarm.order = due.order;
        if (alarm.lineOrder == 0 || due.at < alarm.lineAt) {
            alarm.lineAt = due.at;
            alarm.lineOrder = due.order;
            push(due);
        }
    }

    /// Whether the top entry, which belongs to this alarm, is valid. If not, it was removed or
    /// moved to its later time.
    bool confirmTop(Alarm& alarm)
    {
        auto line = top();
        if (alarm.lineOrder != line.order) {
            pop();
            return false;
        }
        if (!alarm.armed()) {
            alarm.lineOrder = 0;
            pop();
            return false;
        }
        if (alarm.order == line.order) {
            return true;
        }
        line.at = alarm.lineAt = alarm.due;
        line.order = alarm.lineOrder = alarm.order;
        sink(line);
        return false;
    }

private:
    static constexpr std::size_t fan = 4;

    static bool before(const Due& a, const Due& b)
    {
        return a.at != b.at ? a.at < b.at : a.order < b.order;
    }

    void sink(const Due& due)
    {
        const auto size = m_heap.size();
        std::size_t place = 0;
        while (true) {
            const auto first = place * fan + 1;
            if (first >= size) {
                break;
            }
            auto minimum = first;
            const auto end = first + fan < size ? first + fan : size;
            for (auto child = first + 1; child < end; ++child) {
                minimum = before(m_heap[child], m_heap[minimum]) ? child : minimum;
            }
            if (!before(m_heap[minimum], due)) {
                break;
            }
            m_heap[place] = m_heap[minimum];
            place = minimum;
        }
        m_heap[place] = due;
    }

    std::vector<Due> m_heap;
};

} // namespace lightcone::sim
