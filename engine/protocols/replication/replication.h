#pragma once

#include "engine/kv/concurrency_limits.h"
#include "engine/kv/image.h"
#include "engine/node/hosted.h"
#include "engine/protocols/replication/durable.h"
#include "engine/protocols/replication/follower_flow.h"
#include "engine/protocols/replication/merkle_trees.h"
#include "engine/protocols/replication/subjects.h"

#include <boost/describe/class.hpp>

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::protocols::replication {

/// The timers of a node.
enum class Timer : std::uint8_t {
    Heartbeat, ///< reports to the monitor, and sends followers the state of the log
    Lease, ///< the lease may have expired
    Watch, ///< the monitor checks which nodes are silent
    Hint, ///< a quorum operation asks a fallback node for each replica that has not responded
    GiveUp, ///< a quorum operation times out
    Handoff,
    AntiEntropy,
    PeerReplaced, ///< never armed: a driver fires it, see node::Rescue::forgetting()
};
BOOST_DESCRIBE_ENUM(Timer, Heartbeat, Lease, Watch, Hint, GiveUp, Handoff, AntiEntropy,
                    PeerReplaced)

/// A node of a replicated key-value store: a primary or backup, a node of a chain, a replica of a
/// quorum store, or the monitor that decides which nodes serve. This class holds the state, and
/// passes each input to a role: see RoleView.
class Replication
{
public:
    using Message = replication::Message;
    using Request = replication::Request;
    using Reply = replication::Reply;
    using Session = replication::Session;
    using Write = replication::Write;
    using Timer = replication::Timer;
    using Parameters = replication::Parameters;
    using Durable = replication::Durable;
    using Out = node::Out<Replication>;
    using Moment = node::Moment;

    explicit Replication(node::Seat<Replication> seat);

    static node::Card card();
    static Result<std::vector<node::Member>> members(const Parameters& parameters);
    static std::vector<std::unique_ptr<node::Invariant>> invariants(const node::SetupPtr& setup);

    void onStart(const Moment& moment, const Durable& disk, Out& out);
    void onMessage(const Moment& moment, NodeId from, const Message& message, Out& out);
    void onTimer(const Moment& moment, Timer timer, std::uint64_t about, Out& out);
    void onRequest(const Moment& moment, RequestId id, const Request& request, Out& out);

    [[nodiscard]] NodeId self() const { return m_seat.self; }
    [[nodiscard]] const Parameters& parameters() const { return m_seat.parameters(); }
    [[nodiscard]] Role role() const { return m_role; }
    [[nodiscard]] Epoch epoch() const { return m_epoch; }
    [[nodiscard]] View view() const { return {m_epoch, m_members}; }
    [[nodiscard]] bool isMonitor() const { return m_watch.has_value(); }
    [[nodiscard]] const std::optional<Watch>& monitorState() const { return m_watch; }
    [[nodiscard]] const Log& log() const { return m_log; }
    [[nodiscard]] Index logStart() const { return m_logStart; }
    [[nodiscard]] Index lastIndex() const { return m_logStart - 1 + m_log.size(); }
    [[nodiscard]] Index commitIndex() const { return m_commit; }
    [[nodiscard]] Index appliedIndex() const { return m_applied; }
    [[nodiscard]] const kv::Store& store() const { return m_store; }
    [[nodiscard]] const SnapshotPtr& snapshot() const { return m_snapshot; }
    [[nodiscard]] const PerNode<Follower>& followers() const { return m_followers; }
    [[nodiscard]] const NodeSet& admitting() const { return m_admitting; }
    [[nodiscard]] const LostRanges& lost() const { return m_lost; }
    [[nodiscard]] std::uint64_t lagEntries() const { return m_lagEntries; }
    [[nodiscard]] Duration lagTime() const { return m_lagTime; }
    [[nodiscard]] std::uint64_t staleReads() const { return m_staleReads; }
    [[nodiscard]] Duration worstStaleness() const { return m_worstStaleness; }
    [[nodiscard]] const std::vector<PastRead>& pastReads() const { return m_pastReads; }
    [[nodiscard]] bool confirmed() const { return m_confirmed; }
    [[nodiscard]] Epoch promised() const { return m_promised; }
    [[nodiscard]] const std::map<NodeId, PendingRead>& pendingReads() const { return m_reads; }
    [[nodiscard]] const std::optional<PendingRead>& answeredRead() const { return m_answered; }
    [[nodiscard]] const Versions& versions() const { return m_versions; }
    [[nodiscard]] const Hints& hints() const { return m_hints; }
    [[nodiscard]] std::uint64_t conflicts() const { return m_conflicts; }
    [[nodiscard]] const HashRing& ring() const { return m_ring; }
    [[nodiscard]] const std::map<std::uint64_t, Coordination>& operations() const
    {
        return m_operations;
    }

    /// Returns true if a write that is not yet acknowledged counts a copy on the peer's disk
    /// towards its quorum.
    [[nodiscard]] bool mustForget(NodeId peer) const;

    [[nodiscard]] std::uint64_t compared() const { return m_compared; }

    /// Returns true if this node's Merkle tree has the same hash at the compared position. Call it
    /// after the node has handled the message, when the hash is cached.
    [[nodiscard]] bool agreesWith(const Compare& compare) const
    {
        return MerkleTrees(m_trees).hashAt(m_versions, compare.range, compare.place)
            == compare.hash;
    }

    /// Returns the name that this node uses in the dots that it issues.
    [[nodiscard]] NodeId writer() const { return m_writer ? m_writer : self(); }

    /// Returns the node's own versions of the key, merged with those that it holds as hints.
    [[nodiscard]] Siblings versionsOf(const std::string& key) const;

    /// Returns true if this node has lost data, and asks the monitor to continue with the members
    /// of view() instead.
    [[nodiscard]] bool handsOver() const { return m_admitting.contains(monitorOf(parameters())); }

    /// Returns nullptr if the log has no entry at `index`, or has discarded it.
    [[nodiscard]] const Entry* entryAt(Index index) const;

    /// Returns the view of the entry at `index`, even if the entry was discarded; 0 if there is no
    /// such entry.
    [[nodiscard]] Epoch epochAt(Index index) const;

    /// Returns true if this log includes the write that the token names.
    [[nodiscard]] bool containsToken(const Token& token) const;

private:
    friend class RoleView;
    friend class LogRole;
    friend class Monitor;
    friend class Membership;
    friend class Primary;
    friend class Shipper;
    friend class Backup;
    friend class Committer;
    friend class Reader;
    friend class LogStorage;
    friend class StallDetector;
    friend class WaitMarks;
    friend class QuorumCoordinator;
    friend class QuorumReplica;
    friend class HintedHandoff;
    friend class AntiEntropy;
    friend class Pacer;

    node::Seat<Replication> m_seat;
    kv::ImageReader m_imageReader{};
    HashRing m_ring;
    MerkleTrees m_trees; ///< derived from m_versions

    Role m_role = Role::Joining;
    Epoch m_epoch = 1;
    std::vector<NodeId> m_members{}; ///< the primary or head comes first
    NodeSet m_waitsFor{}; ///< nodes that lack a write that a client waits for
    Log m_log{};
    Index m_commit = 0; ///< writes up to here are committed
    Index m_applied = 0;
    /// Known writes not yet applied; in a quorum store, undelivered hints.
    std::uint64_t m_lagEntries = 0;
    Duration m_lagTime{}; ///< time since the oldest unapplied write was accepted
    kv::Store m_store{};
    Index m_logStart = 1;
    ViewStarts m_starts{}; ///< the index at which each view's writes begin
    SnapshotPtr m_snapshot{};
    Epoch m_promised = 0; ///< the node rejects messages from views before this one
    std::optional<Instant> m_leaseUntil{};
    Index m_readyAt = 0; ///< a new primary serves reads when writes up to here are committed
    bool m_confirmed = false; ///< true once the chain predecessor, if any, has shipped in this view
    NodeSet m_admitting{}; ///< nodes that are being admitted
    PerNode<Follower> m_followers{};
    std::vector<PendingWrite> m_writes{};
    std::map<NodeId, PendingRead> m_reads{}; ///< by client
    std::optional<PartialSnapshot> m_receiving{};
    SnapshotImagePtr m_image{};
    NodeId m_feeder{}; ///< the sender of the last Ship
    Instant m_feederEcho{}; ///< the newest Ship::at that this node has received
    /// This node has applied all writes that were committed before this time on its own clock. The
    /// monitor uses the field differently: it has counted outages up to this time.
    Instant m_freshAsOf{};
    std::vector<PastRead> m_pastReads{};
    std::uint64_t m_staleReads = 0; ///< reads that missed an acknowledged write
    Duration m_worstStaleness{}; ///< the max staleness among the stale reads
    LostRanges m_lost{}; ///< client writes that were discarded here
    std::optional<Watch> m_watch{}; ///< only on the monitor

    std::uint64_t m_conflicts = 0; ///< keys with several versions
    Versions m_versions{};
    Hints m_hints{};
    IssuedNumbers m_issued{};
    std::map<std::uint64_t, Coordination> m_operations{};
    NodeSet m_suspects{}; ///< nodes that have not responded lately
    std::uint64_t m_compared = 0; ///< Merkle comparisons that this node has started
    std::uint64_t m_repaired = 0; ///< versions that this node has sent to repair other nodes

    Index m_agreed = 0; ///< the last index that this node has acknowledged in this view
    /// The index at which this node's snapshot diverges from the sender's log; 0: none.
    Index m_partsAt = 0;
    std::optional<PendingRead> m_answered{}; ///< the last read that this node has served
    kv::SharedMap<NodeId, Caller> m_callers{}; ///< quorum store: the known clients
    kv::Feeds m_feeds{}; ///< flow control for followers that are catching up
    Unacknowledged m_unacknowledged{}; ///< known only to a former primary or the monitor
    NodeId m_writer{}; ///< the writer name in dots; empty: the node's own id
    /// Monitor: since when each member that should serve has not served.
    PerNode<Instant> m_idleSince{};
    PerNode<Epoch> m_barredUntil{}; ///< monitor: the first view that may readmit each deaf node
    /// Views learned from replicas since the last message from the monitor.
    std::uint32_t m_untoldViews = 0;
    /// For each peer, the bytes that have timed out since its last timely response.
    PerNode<std::uint64_t> m_overdue{};
    PerNode<PacedPeer> m_paced{};
    std::optional<Instant>
        m_congestedAt{}; ///< set while all followers are paced: when a write last waited to be sent
    PerNode<FollowerFlow> m_flows{};
    /// In a chain: when the monitor's newest response arrived, if that was too late for a lease.
    std::optional<Instant> m_lateLeaseAt{};
    kv::ConcurrencyLimits m_messageLimits{}; ///< quorum store: only paced peers have a limit
    NodeSet m_readmitted{}; ///< monitor: the nodes that have left a view and returned

    // A list holds at most 52 names, so the fields fill two lists. Their access is not used.
    BOOST_DESCRIBE_CLASS(Replication, (), (),
                         (m_role, m_epoch, m_members, m_waitsFor, m_log, m_commit, m_applied,
                          m_lagEntries, m_lagTime, m_store, m_logStart, m_starts, m_snapshot,
                          m_promised, m_leaseUntil, m_readyAt, m_confirmed, m_admitting,
                          m_followers, m_writes, m_reads, m_receiving, m_image, m_feeder,
                          m_feederEcho, m_freshAsOf, m_pastReads, m_staleReads, m_worstStaleness,
                          m_lost, m_watch, m_conflicts, m_versions, m_hints, m_issued, m_operations,
                          m_suspects, m_compared, m_repaired, m_agreed, m_partsAt, m_answered,
                          m_callers, m_feeds, m_unacknowledged, m_writer, m_idleSince,
                          m_barredUntil, m_untoldViews, m_overdue, m_paced, m_congestedAt),
                         (m_flows, m_lateLeaseAt, m_messageLimits, m_readmitted))
};

constexpr auto facets(Tag<Replication>)
{
    return std::array{FieldFacet{"role", Facet::Role},
                      FieldFacet{"epoch", Facet::Epoch},
                      FieldFacet{"members", Facet::Order},
                      FieldFacet{"waitsFor", Facet::WaitingFor},
                      FieldFacet{"log", Facet::Log},
                      FieldFacet{"commit", Facet::Committed},
                      FieldFacet{"applied", Facet::Applied},
                      FieldFacet{"lagEntries", Facet::Level},
                      FieldFacet{"lagTime", Facet::Level},
                      FieldFacet{"logStart", Facet::LogStart},
                      FieldFacet{"starts", Facet::Detail},
                      FieldFacet{"snapshot", Facet::Detail},
                      FieldFacet{"promised", Facet::Detail},
                      FieldFacet{"leaseUntil", Facet::Detail},
                      FieldFacet{"readyAt", Facet::Detail},
                      FieldFacet{"confirmed", Facet::Detail},
                      FieldFacet{"followers", Facet::Detail},
                      FieldFacet{"receiving", Facet::Detail},
                      FieldFacet{"image", Facet::Detail},
                      FieldFacet{"feeder", Facet::Detail},
                      FieldFacet{"feederEcho", Facet::Detail},
                      FieldFacet{"freshAsOf", Facet::Detail},
                      FieldFacet{"pastReads", Facet::Detail},
                      FieldFacet{"staleReads", Facet::Level},
                      FieldFacet{"worstStaleness", Facet::Level},
                      FieldFacet{"versions", Facet::Level},
                      FieldFacet{"hints", Facet::Level},
                      FieldFacet{"conflicts", Facet::Badge},
                      FieldFacet{"issued", Facet::Detail},
                      FieldFacet{"operations", Facet::Detail},
                      FieldFacet{"compared", Facet::Detail},
                      FieldFacet{"agreed", Facet::Detail},
                      FieldFacet{"partsAt", Facet::Detail},
                      FieldFacet{"answered", Facet::Detail},
                      FieldFacet{"callers", Facet::Detail},
                      FieldFacet{"feeds", Facet::Detail},
                      FieldFacet{"unacknowledged", Facet::Detail},
                      FieldFacet{"writer", Facet::Detail},
                      FieldFacet{"idleSince", Facet::Detail},
                      FieldFacet{"barredUntil", Facet::Detail},
                      FieldFacet{"untoldViews", Facet::Detail},
                      FieldFacet{"overdue", Facet::Detail},
                      FieldFacet{"paced", Facet::Detail},
                      FieldFacet{"congestedAt", Facet::Detail},
                      FieldFacet{"flows", Facet::Detail},
                      FieldFacet{"lateLeaseAt", Facet::Detail},
                      FieldFacet{"messageLimits", Facet::Detail},
                      FieldFacet{"readmitted", Facet::Detail}};
}

} // namespace lightcone::protocols::replication

// Instantiated once, in protocol.cpp, because the code that follows from the field lists is large.
namespace lightcone::node {
extern template class TypedPayload<protocols::replication::Message>;
extern template class TypedPayload<protocols::replication::Request>;
extern template class TypedPayload<protocols::replication::Reply>;
extern template class TypedPayload<protocols::replication::Write>;
} // namespace lightcone::node
