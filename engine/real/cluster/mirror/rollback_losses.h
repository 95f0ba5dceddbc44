#pragma once

#include "engine/node/replicated.h"
#include "engine/real/cluster/mirror/cluster_mirror.h"
#include "engine/trace/trace.h"

#include <map>
#include <optional>
#include <vector>

namespace lightcone::real::cluster::mirror {

/// Finds the acknowledged writes that a replicated log has lost with restored or replaced disks.
/// The invariants cannot, because they assume that disks keep their data.
///
/// A *rollback* is a node that returns with a shorter log than it had applied. Each later leader
/// must have executed the writes that were acknowledged before the rollback, which the sessions in
/// its store show.
class RollbackLosses
{
public:
    explicit RollbackLosses(const scenario::parser::Plan&);

    /// Call this after each input, with the input's node.
    void observe(const ClusterMirror&, const trace::Trace&, NodeId);

    /// Forgets what was observed after the mirror's last event.
    void rewindTo(const ClusterMirror&);

    [[nodiscard]] const std::vector<node::Loss>& losses() const { return m_now.losses.list; }

private:
    struct Leadership
    {
        EventId since{};
        std::uint64_t epoch = 0;
        std::uint64_t inherited = 0; ///< the end of the log at `since`
        std::uint64_t applied = 0; ///< at `since`
        std::optional<kv::Store> store{}; ///< at `since`; none once the leader is checked
    };

    struct Findings
    {
        EventId rollback{}; ///< the latest one
        std::map<NodeId, std::uint64_t> applied{}; ///< when each node was last seen running
        std::map<NodeId, Leadership> leaders{};
        node::Losses losses{};
    };

    bool update(const ClusterMirror&, const trace::Trace&, NodeId, const node::Node&);
    void addRollback(const ClusterMirror&, NodeId);
    [[nodiscard]] bool isDeposed(const ClusterMirror&, std::uint64_t epoch) const;
    void checkLeader(const ClusterMirror&, const trace::Trace&, NodeId, const kv::Store&);

    const node::Rescue* m_rescue;
    const node::Replicated* m_replicated;
    Findings m_now;
    /// The findings after each change, except for the progress of running nodes.
    std::map<EventId, Findings> m_history;
};

} // namespace lightcone::real::cluster::mirror
