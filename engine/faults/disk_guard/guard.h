#pragma once

#include "engine/core/ids.h"
#include "engine/faults/disk_guard/ancestry.h"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::faults::disk_guard {

/// The latest known moment of each disk of each member, in the order of Ancestry::disk.
using KnownAncestries = std::map<NodeId, std::vector<Ancestry>>;

/// Whether a Guard can take it. Ask this of all that comes from a file or a peer.
bool isValid(const KnownAncestries&);

/// What one node knows of all disks, its own included. Its data depends on no other history of any
/// of them, because it hears only peers whose knowledge fits its own.
class AncestryGuard
{
public:
    explicit AncestryGuard(NodeId self, KnownAncestries stored = {});

    /// Begins a boot, which must be durable before a peer hears of it. A new `disk` begins a new
    /// ancestry. All functions below require one boot.
    void boot(std::int64_t disk, Boot, bool isReadmitted = false);

    [[nodiscard]] const KnownAncestries& knowledge() const { return m_known; }
    [[nodiscard]] const Ancestry& ownAncestry() const { return m_known.at(m_self).back(); }

    /// Why the peer must not take part on this disk; empty if it may.
    [[nodiscard]] std::string whyRefused(std::string_view name, NodeId peer, const Ancestry&) const;

    struct MergeResult
    {
        /// A member of whose disk the peer knows another history. Then nothing was learned, and no
        /// message of the peer may count.
        NodeId forked{};

        /// The knowledge must be stored before the peer's next message counts, and must reach the
        /// other peers before this node's next message.
        bool hasNewBoots = false;
    };
    MergeResult merge(const KnownAncestries&);

    /// This boot of a member has so many durable records. False if a later boot is known to lack
    /// some of them: no message of this boot may count any more.
    bool updateRecordCount(NodeId member, std::uint64_t boot, std::uint64_t records);

    /// Keeps only the node's present disk.
    void forgetOthers();

private:
    [[nodiscard]] bool contradicts(NodeId member, const Ancestry&) const;
    bool mergeAncestry(NodeId member, const Ancestry&);

    NodeId m_self;
    KnownAncestries m_known;
};

} // namespace lightcone::faults::disk_guard
