#pragma once

#include "engine/kv/store.h"

#include <cstddef>
#include <map>
#include <string>
#include <type_traits>
#include <variant>

namespace lightcone::kv {

/// Applies a log entry to the store, or returns false if `entry` is nullptr. An Entry has a
/// `request` and a variant `command`. Commands that are not store operations are skipped.
template <class Entry>
bool replay(const Entry* entry, Store& store)
{
    if (entry == nullptr) {
        return false;
    }
    std::visit(
        [&](const auto& command) {
            if constexpr (std::is_constructible_v<Operation, decltype(command)>) {
                store.apply(entry->request, Operation(command));
            }
        },
        entry->command);
    return true;
}

/// Returns the store's keys and values after applying the log's entries from position `first` on.
template <class Log>
std::map<std::string, std::string> contentsAfter(Store store, const Log& log, std::size_t first)
{
    for (auto i = first; i < log.size(); ++i) {
        replay(&log[i], store);
    }
    return {store.entries().begin(), store.entries().end()};
}

} // namespace lightcone::kv
