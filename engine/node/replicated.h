#pragma once

#include "engine/kv/store.h"
#include "engine/node/rescue.h"

#include <cstdint>

namespace lightcone::node {

/// The store of one node, after the entries of the log up to an index.
struct Replica
{
    enum class Kind : std::uint8_t {
        None, ///< this node keeps no copy of the data
        Unordered, ///< it keeps one, but no common log says when two copies must be equal
        Ordered,
    };
    Kind kind = Kind::None;
    std::uint64_t applied = 0;
    const kv::Store* store = nullptr; ///< if Ordered; valid until the next step
};

/// Lets real nodes compare their stores. A protocol's Rescue derives from this class too.
class Replicated
{
public:
    Replicated() = default;
    Replicated(const Replicated&) = delete;
    Replicated& operator=(const Replicated&) = delete;
    virtual ~Replicated() = default;

    /// Called after each step.
    [[nodiscard]] virtual Replica replicaOf(const Node&) const = 0;

    /// Applies an entry of the node's log to a copy of its store. Returns false if the log no
    /// longer has that entry.
    virtual bool applyAgain(const Node&, std::uint64_t index, kv::Store&) const = 0;

    /// Stores with the same index and the same history must be equal. A protocol that may revert
    /// applied entries returns the epoch of that entry.
    [[nodiscard]] virtual std::uint64_t historyAt(const Node&, std::uint64_t /*index*/) const
    {
        return 0;
    }
};

/// nullptr if the protocol's stores cannot be compared.
inline const Replicated* replicatedOf(const Protocol& protocol)
{
    return dynamic_cast<const Replicated*>(&rescueOf(protocol));
}

} // namespace lightcone::node
