#pragma once

#include "engine/kv/store.h"
#include "engine/node/rescue.h"

#include <cstdint>

namespace lightcone::node {

/// One node's copy of the store, after applying the log up to the index `applied`.
struct Replica
{
    enum class Kind : std::uint8_t {
        None, ///< this node keeps no copy of the data
        Unordered, ///< the node keeps a copy, but no common log defines when copies must be equal
        Ordered,
    };
    Kind kind = Kind::None;
    std::uint64_t applied = 0;
    const kv::Store* store = nullptr; ///< only for Ordered; valid until the next step
};

/// Lets real nodes compare their stores. To opt in, derive the protocol's Rescue from this class
/// too.
class Replicated
{
public:
    Replicated() = default;
    Replicated(const Replicated&) = delete;
    Replicated& operator=(const Replicated&) = delete;
    virtual ~Replicated() = default;

    /// Returns the node's replica. Called after each step.
    [[nodiscard]] virtual Replica replicaOf(const Node&) const = 0;

    /// Applies the entry at `index` of the node's log to a copy of the node's store. Returns false
    /// if the log no longer has that entry.
    virtual bool applyAgain(const Node&, std::uint64_t index, kv::Store&) const = 0;

    /// Identifies the history that led to `index`. Stores with the same index and the same history
    /// must be equal. A protocol that may revert applied entries returns the epoch of the entry at
    /// `index`.
    [[nodiscard]] virtual std::uint64_t historyAt(const Node&, std::uint64_t /*index*/) const
    {
        return 0;
    }
};

/// Returns the protocol's Replicated interface, or nullptr if its stores cannot be compared.
inline const Replicated* replicatedOf(const Protocol& protocol)
{
    return dynamic_cast<const Replicated*>(&rescueOf(protocol));
}

} // namespace lightcone::node
