#pragma once

#include "engine/kv/store.h"
#include "engine/node/rescue.h"

#include <cstdint>
#include <type_traits>
#include <variant>
#include <vector>

namespace lightcone::node {

/// A client's write that a node removes from its log in favour of another node's data.
struct DiscardedWrite
{
    std::uint64_t index = 0; ///< the index of the write's log entry
    kv::Operation operation{};
};
using DiscardedWrites = std::vector<DiscardedWrite>;

/// Appends the log entry's `command` to `writes` if the command changes a key.
template <class Entry>
void addDiscarded(DiscardedWrites& writes, std::uint64_t index, const Entry& entry)
{
    std::visit(
        [&]<class Command>(const Command& command) {
            if constexpr (std::is_constructible_v<kv::Operation, Command>
                          && !std::is_same_v<Command, kv::Get>) {
                writes.push_back({index, command});
            }
        },
        entry.command);
}

/// Reports the client writes that a protocol removes from its log, so that drivers can keep a copy.
/// A protocol discards a write when it concludes that the write was never acknowledged. That
/// conclusion is wrong if other members were restored from older disks. To opt in, derive the
/// protocol's Rescue from this class too.
class Discarding
{
public:
    Discarding() = default;
    Discarding(const Discarding&) = delete;
    Discarding& operator=(const Discarding&) = delete;
    virtual ~Discarding() = default;

    /// Returns the client writes that the disk may lose by applying the record. Called for each
    /// record.
    [[nodiscard]] virtual DiscardedWrites discardedBy(const Disk&, const Payload& record) const = 0;
};

/// Returns the protocol's Discarding interface, or nullptr if the protocol discards no writes.
inline const Discarding* discardingOf(const Protocol& protocol)
{
    return dynamic_cast<const Discarding*>(&rescueOf(protocol));
}

} // namespace lightcone::node
