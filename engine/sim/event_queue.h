#pragma once

#include "engine/core/time.h"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace lightcone::sim {

/// The kind of a queued event. Depending on the kind, QueueEntry::index is the slot of a member or
/// client, or the index of a message, timer or open loop.
enum class EntryKind : std::uint8_t { Boot, Message, Timer, Sync, Client, Arrival, Cpu };

/// An entry of the event queue. The entry is valid only while the message, timer or other object
/// that it refers to has the same order number. A rescheduled or cancelled event leaves a stale
/// entry behind, which is skipped.
struct QueueEntry
{
    Instant at{};
    std::uint64_t order = 0;
    std::uint32_t index = 0;
    EntryKind kind = EntryKind::Boot;
};

/// An event that is rescheduled far more often than it fires, such as an election timer or a
/// client's timeout. When an alarm is postponed, its queue entry stays in place, and is corrected
/// when it reaches the top. The result is the same as moving the entry at once.
struct Alarm
{
    Instant due{};
    std::uint64_t order = 0; ///< 0 if the alarm is not armed
    Instant entryAt{};
    std::uint64_t entryOrder = 0; ///< 0 if the alarm has no entry in the queue

    [[nodiscard]] bool armed() const { return order != 0; }
    void disarm() { order = 0; }
};

/// The scheduled events, ordered by time and then by insertion order. The queue is a 4-ary heap,
/// which is flatter than a binary heap, and whose siblings share one or two cache lines.
class EventQueue
{
public:
    [[nodiscard]] bool empty() const { return m_heap.empty(); }
    [[nodiscard]] const QueueEntry& top() const { return m_heap.front(); }

    void push(const QueueEntry& due)
    {
        auto place = m_heap.size();
        m_heap.push_back(due);
        while (place > 0) {
            const auto parent = (place - 1) / arity;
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
            siftDown(last);
        }
    }

    void setAlarm(Alarm& alarm, const QueueEntry& due)
    {
        alarm.due = due.at;
        alarm.order = due.order;
        if (alarm.entryOrder == 0 || due.at < alarm.entryAt) {
            alarm.entryAt = due.at;
            alarm.entryOrder = due.order;
            push(due);
        }
    }

    /// Returns true if the top entry, which must belong to this alarm, is valid. Otherwise removes
    /// the entry or moves it to the alarm's later time, and returns false.
    bool validateTop(Alarm& alarm)
    {
        auto line = top();
        if (alarm.entryOrder != line.order) {
            pop();
            return false;
        }
        if (!alarm.armed()) {
            alarm.entryOrder = 0;
            pop();
            return false;
        }
        if (alarm.order == line.order) {
            return true;
        }
        line.at = alarm.entryAt = alarm.due;
        line.order = alarm.entryOrder = alarm.order;
        siftDown(line);
        return false;
    }

private:
    static constexpr std::size_t arity = 4;

    static bool before(const QueueEntry& a, const QueueEntry& b)
    {
        return a.at != b.at ? a.at < b.at : a.order < b.order;
    }

    void siftDown(const QueueEntry& due)
    {
        const auto size = m_heap.size();
        std::size_t place = 0;
        while (true) {
            const auto first = place * arity + 1;
            if (first >= size) {
                break;
            }
            auto minimum = first;
            const auto end = first + arity < size ? first + arity : size;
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

    std::vector<QueueEntry> m_heap;
};

} // namespace lightcone::sim
