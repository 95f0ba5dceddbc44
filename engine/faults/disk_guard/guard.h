#pragma once

#include "engine/core/ids.h"
#include "engine/faults/disk_guard/ancestry.h"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::faults::disk_guard {

/// For each member, the latest known Ancestry of each of its disks, ordered by Ancestry::disk.
using KnownAncestries = std::map<NodeId, std::vector<Ancestry>>;

/// Returns true if an AncestryGuard can accept the data. Check everything that comes from a file or
/// a peer.
bool isValid(const KnownAncestries&);

/// Tracks what one node knows about all disks, including its own. The node accepts messages only
/// from peers whose knowledge is consistent with its own, so its data never depends on a
/// conflicting history of any disk.
class AncestryGuard
{
public:
    explicit AncestryGuard(NodeId self, KnownAncestries stored = {});

    /// Records a new boot, which must be durable before any peer learns of it. A new `disk` number
    /// starts a new ancestry. All functions below require at least one boot.
    void boot(std::int64_t disk, Boot, bool isReadmitted = false);

    [[nodiscard]] const KnownAncestries& knowledge() const { return m_known; }
    [[nodiscard]] const Ancestry& ownAncestry() const { return m_known.at(m_self).back(); }

    /// Returns why the peer must not participate with this disk, or an empty string if it may.
    [[nodiscard]] std::string whyRefused(std::string_view name, NodeId peer, const Ancestry&) const;

    struct MergeResult
    {
        /// A member for whose disk the peer knows a conflicting history. If set, nothing was
        /// merged, and the peer's messages must be ignored.
        NodeId forked{};

        /// True if the peer knew of new boots. The node must then store its knowledge before
        /// accepting the peer's next message, and send the knowledge to the other peers ahead of
        /// its own next message.
        bool hasNewBoots = false;
    };
    MergeResult merge(const KnownAncestries&);

    /// Records that this boot of a member has `records` durable records. Returns false if a later
    /// boot is known to lack some of those records. All further messages from this boot must then
    /// be ignored.
    bool updateRecordCount(NodeId member, std::uint64_t boot, std::uint64_t records);

    /// Forgets everything except the node's own current disk.
    void forgetOthers();

private:
    [[nodiscard]] bool contradicts(NodeId member, const Ancestry&) const;
    bool mergeAncestry(NodeId member, const Ancestry&);

    NodeId m_self;
    KnownAncestries m_known;
};

} // namespace lightcone::faults::disk_guard
