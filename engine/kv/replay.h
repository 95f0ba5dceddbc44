#pragma once

#include "engine/kv/store.h"

#include <cstddef>
#include <map>
#include <string>
#include <type_traits>
#include <variant>

namespace lightcone::kv {

/// An entry has a `request`, and a variant `command`; commands that are no operations of the store
/// are skipped. Returns false if there is no entry.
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

/// The keys and values after a log's entries from `first` on.
template <class Log>
std::map<std::string, std::string> contentsAfter(Store store, const Log& log, std::size_t first)
{
    for (auto i = first; i < log.size(); ++i) {
        replay(&log[i], store);
    }
    return {store.entries().begin(), store.entries().end()};
}

} // namespace lightcone::kv
