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
    std::uint64_t index = 0; ///< of its entry
    kv::Operation operation{};
};
using DiscardedWrites = std::vector<DiscardedWrite>;

/// Adds the `command` of a log's entry, if it changes a key.
template <class Entry>
void addDiscarded(DiscardedWrites& writes, std::uint64_t index, const Entry& entry)
{
    std::visit(
        [&]<class Command>(const Command& command) {
            if constexpr (std::is_constructible_v<kv::Operation,
                                                  Command> && !std::is_same_v<Command, kv::Get>) {
                writes.push_back({index, command});
            }
        },
        entry.command);
}

/// A protocol discards a write because it was never acknowledged. That conclusion is wrong if other
/// members have returned from older disks, so drivers keep a copy. A protocol's Rescue derives from
/// this class too.
class Discarding
{
public:
    Discarding() = default;
    Discarding(const Discarding&) = delete;
    Discarding& operator=(const Discarding&) = delete;
    virtual ~Discarding() = default;

    /// The writes that the disk may lack once it has applied the record. Called for each record.
    [[nodiscard]] virtual DiscardedWrites discardedBy(const Disk&, const Payload& record) const = 0;
};

/// nullptr if the protocol discards no writes.
inline const Discarding* discardingOf(const Protocol& protocol)
{
    return dynamic_cast<const Discarding*>(&rescueOf(protocol));
}

} // namespace lightcone::node
