#pragma once

#include "engine/kv/log.h"
#include "engine/kv/operation.h"

#include <concepts>
#include <cstddef>
#include <variant>

namespace lightcone::kv {

/// Limits the number of items and bytes in one message. Real nodes have a maximum message size, and
/// a large message delays the heartbeats behind it.
class Batch
{
public:
    static constexpr std::size_t mostBytes = std::size_t{1} << 20;

    explicit Batch(std::size_t mostItems)
        : m_mostItems(mostItems)
    {
    }

    /// Counts the item and returns true if it fits. The first item may have any size.
    bool add(std::size_t bytes)
    {
        if (m_items == m_mostItems || (m_items != 0 && m_bytes + bytes > mostBytes)) {
            return false;
        }
        ++m_items;
        m_bytes += bytes;
        return true;
    }

    [[nodiscard]] std::size_t size() const { return m_items; }

private:
    std::size_t m_mostItems;
    std::size_t m_items = 0;
    std::size_t m_bytes = 0;
};

/// Returns the total length of a command's key and values.
template <class... Commands>
std::size_t bytesOf(const std::variant<Commands...>& command)
{
    return std::visit(
        []<class Held>(const Held& held) -> std::size_t {
            if constexpr (std::same_as<Held, Put>) {
                return held.key.size() + held.value.size();
            } else if constexpr (std::same_as<Held, Cas>) {
                return held.key.size() + (held.expected ? held.expected->size() : 0)
                    + held.desired.size();
            } else if constexpr (std::same_as<Held, Get> || std::same_as<Held, Delete>) {
                return held.key.size();
            } else {
                return 0;
            }
        },
        command);
}

/// Returns how many entries, starting at position `from`, fit into one message.
template <class Entry>
std::size_t batchLength(const Log<Entry>& log, std::size_t from, std::size_t mostEntries)
{
    Batch batch(mostEntries);
    for (auto at = from; at < log.size() && batch.add(bytesOf(log[at].command)); ++at) { }
    return batch.size();
}

} // namespace lightcone::kv
