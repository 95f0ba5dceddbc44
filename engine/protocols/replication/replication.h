#pragma once

#include "engine/kv/image.h"
#include "engine/node/hosted.h"
#include "engine/protocols/replication/durable.h"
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

/// Which of a node's timers.
enum class Timer : std::uint8_t {
    Heartbeat, ///< reports to the monitor, and sends followers the state of the log
    Lease, ///< the lease may have run out
    Watch, ///< the monitor checks which nodes are silent
    Hint, ///< a quorum operation: a stand-in for each node that has not answered
    GiveUp, ///< a quorum operation
    Handoff,
    AntiEntropy,
    PeerReplaced, ///< never armed: a driver fires it, see node::Rescue::forgetting()
};
BOOST_DESCRIBE_ENUM(Timer, Heartbeat, Lease, Watch, Hint, GiveUp, Handoff, AntiEntropy,
                    PeerReplaced)

/// A node of a replicated key-value store: a primary or backup, a link of a chain, a replica of a
/// quorum store, or the monitor that decides who serves. One source file for each part of the
/// protocol.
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
    [[nodiscard]] const std::optional<Watch>& watch() const { return m_watch; }
    [[nodiscard]] const Log& log() const { return m_log; }
    [[nodiscard]] Index logStart() const { return m_logStart; }
    [[nodiscard]] Index last() const { return m_logStart - 1 + m_log.size(); }
    [[nodiscard]] Index commit() const { return m_commit; }
    [[nodiscard]] Index applied() const { return m_applied; }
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

    /// Whether a write that is not acknowledged yet counts a copy on this peer's disk.
    [[nodiscard]] bool mustForget(NodeId peer) const;

    [[nodiscard]] std::uint64_t compared() const { return m_compared; }

    /// The name in the dots that it issues.
    [[nodiscard]] NodeId writer() const { return m_writer ? m_writer : self(); }

    /// The node's own versions, and those that it holds for others.
    [[nodiscard]] Siblings versionsOf(const std::string& key) const;

    /// Whether it has lost data, and asks the monitor to go on with the members of view().
    [[nodiscard]] bool handsOver() const { return m_admitting.contains(monitor()); }

    /// nullptr if there is none, or it was discarded.
    [[nodiscard]] const Entry* entryAt(Index index) const;

    /// The view of the entry there, also if it was discarded; 0: no entry.
    [[nodiscard]] Epoch epochAt(Index index) const;

    /// Whether this log has the writes that a session has seen.
    [[nodiscard]] bool holds(const Token& token) const;

private:
    // monitor.cpp
    void onMessage(const Moment&, NodeId, const Alive&, Out&);
    void onMessage(const Moment&, NodeId, const Admit&, Out&);
    void onMessage(const Moment&, NodeId, const Sealed&, Out&);
    void startMonitor(const Moment&, Out&);
    void look(const Moment&, Out&);
    void beginSealing(const Moment&, const NodeSet& candidates, Out&);
    void continueSealing(const Moment&, Out&);
    void finishSealing(const Moment&, Out&);
    void learnUnacknowledged(const Token& longest, std::size_t answers);
    void decide(const Moment&, View, Out&);
    void measureService(const Moment&, NodeId from, const Alive&, Out&);
    void countOutage(Instant until);
    [[nodiscard]] bool isGone(const Moment&, NodeId) const;
    [[nodiscard]] bool isReporting(const Moment&, NodeId) const;
    [[nodiscard]] bool isHandOver(NodeId from, const View& wanted) const;
    void admitHeirs(const Moment&, NodeId from, const View& wanted, Out&);
    [[nodiscard]] Epoch nextEpoch() const;

    // deafness.cpp
    void trackIdleness(const Moment&, NodeId from, const Alive&);
    void dropDeafMember(const Moment&, Out&);
    [[nodiscard]] bool hasSuccessor(const Moment&, NodeId member) const;
    [[nodiscard]] bool isBarred(NodeId) const;
    [[nodiscard]] bool staysOutOfChain() const;
    [[nodiscard]] bool dropsDeaf() const;

    // stalls.cpp
    [[nodiscard]] std::optional<View> viewAfterStall(const Moment&) const;
    [[nodiscard]] NodeSet silentMembers(const Moment&) const;
    [[nodiscard]] bool hasWaitedLong(const Moment&) const;
    [[nodiscard]] bool mayStepDown() const;
    void hearOfStall(const Moment&, NodeId from, const View& wanted, Out&);
    [[nodiscard]] bool finishParting(const Moment&, Out&);

    // membership.cpp
    void onMessage(const Moment&, NodeId, const Lease&, Out&);
    void onMessage(const Moment&, NodeId, const Seal&, Out&);
    void onMessage(const Moment&, NodeId, const Outdated&, Out&);
    void takeView(const Moment&, const View&, Out&);
    void takeOver(const Moment&, Out&);
    void updateRole(const Moment&, Out&);
    void noteRole(Out&) const;
    void beginShipping(const Moment&);
    void heartbeat(const Moment&, Out&);
    void forgetPendingWrites(Out&);
    void admitWhoCaughtUp(const Moment&, Out&);
    [[nodiscard]] bool isAlmostCaughtUp(const Moment&, NodeId, const Follower&) const;
    [[nodiscard]] bool isHeard(const Moment&, const Follower&) const;
    [[nodiscard]] Role roleNow(const Moment&) const;
    [[nodiscard]] bool mayServe(const Moment&) const;
    [[nodiscard]] bool serves(const Moment&) const;

    // shipping.cpp
    void onMessage(const Moment&, NodeId, const Ship&, Out&);
    void onMessage(const Moment&, NodeId, const Ack&, Out&);
    void onMessage(const Moment&, NodeId, const Missing&, Out&);
    void ship(const Moment&, NodeId to, Follower&, Out&);
    void shipToAll(const Moment&, Out&);
    void shipNews(const Moment&, NodeId to, Follower&, Out&);
    void shipNewsToAll(const Moment&, Out&);
    void hearOfFeed(const Moment&, NodeId from, const Follower&);
    [[nodiscard]] kv::Portion nextPortion(NodeId to, Follower&);
    [[nodiscard]] bool isAnswered(const Moment&, NodeId from, const Missing&, Index gap,
                                  bool needsSnapshot);
    [[nodiscard]] bool accepts(NodeId from, const View&, Out&);
    [[nodiscard]] bool followsOn(const Moment&, NodeId from, const Ship&, Out&);
    void askFor(const Moment&, NodeId from, Index index, Out&);
    [[nodiscard]] bool take(const Moment&, NodeId from, const Ship&, Out&);
    [[nodiscard]] Index surplusFrom(const Ship&, Index end) const;
    void append(Index first, const Log& entries, node::Sync, Out&);
    void discardFrom(Index first, Out&);
    [[nodiscard]] LostRanges lostFrom(Index first) const;
    void learnLag(const Moment&, const Ship&, Out&);
    void judgePastReads(Index index, const Entry&, Out&);

    // snapshot.cpp
    void onMessage(const Moment&, NodeId, const Piece&, Out&);
    void takeSnapshot(Out&);
    void considerSnapshot(const Moment&, Out&);
    [[nodiscard]] Index lastToDiscard() const;
    void sendPiece(const Moment&, NodeId to, const Missing&, Out&);
    [[nodiscard]] bool needs(Index last, const ViewStarts& starts) const;
    void rebuildFrom(const PartialSnapshot&, Out&);
    void rollBackTo(Index index);

    // commit.cpp
    void accept(const Moment&, RequestId, Command, Out&);
    void advance(const Moment&, Out&);
    void commitUpTo(const Moment&, Index, Out&);
    void answer(const Moment&, RequestId, kv::Result, Out&);
    [[nodiscard]] Index safeIndex() const;
    [[nodiscard]] NodeSet awaitedJoiners(const Moment&) const;
    [[nodiscard]] bool needsEachMember() const;
    [[nodiscard]] NodeSet requiredBackups() const;
    [[nodiscard]] bool lacksBackups() const;
    [[nodiscard]] bool waitsForMembers() const { return lacksBackups() && !parameters().fallBack; }
    [[nodiscard]] NodeId predecessor() const;
    [[nodiscard]] NodeId successor() const;
    [[nodiscard]] NodeSet followersNow() const;

    // reads.cpp
    void read(const Moment&, RequestId, const std::string& key, const GetAfter* session, Out&);
    void readAtBackup(const Moment&, RequestId, const std::string& key, const GetAfter*, Out&);
    void readAtLink(const Moment&, RequestId, const std::string& key, Out&);
    void answerRead(const Moment&, RequestId, const std::string& key, const GetAfter*, Out&);
    void onMessage(const Moment&, NodeId, const AskTail&, Out&);
    void onMessage(const Moment&, NodeId, const TailSays&, Out&);
    [[nodiscard]] bool isDirty(const std::string& key) const;

    // requests.cpp
    void write(const Moment&, RequestId, Command, Out&);
    void request(const Moment&, RequestId, const kv::Put&, Out&);
    void request(const Moment&, RequestId, const kv::Get&, Out&);
    void request(const Moment&, RequestId, const kv::Delete&, Out&);
    void request(const Moment&, RequestId, const kv::Cas&, Out&);
    void request(const Moment&, RequestId, const GetAfter&, Out&);
    void request(const Moment&, RequestId, const PutOver&, Out&);
    void request(const Moment&, RequestId, const DeleteOver&, Out&);

    // coordinator.cpp: quorums
    void coordinate(const Moment&, Coordination, Out&);
    void begin(const Moment&, std::uint64_t number, Coordination&, Out&);
    void ask(std::uint64_t number, Coordination&, NodeId, NodeId owner, Out&);
    void answerMyself(const Moment&, std::uint64_t number, NodeId owner, Out&);
    void standIn(const Moment&, std::uint64_t number, Out&);
    void giveUp(std::uint64_t number, Out&);
    void end(std::uint64_t number, Out&);
    void onMessage(const Moment&, NodeId, const StoreVersions&, Out&);
    void onMessage(const Moment&, NodeId, const Stored&, Out&);
    void onMessage(const Moment&, NodeId, const Fetch&, Out&);
    void onMessage(const Moment&, NodeId, const Fetched&, Out&);
    void gathered(const Moment&, std::uint64_t number, NodeId from, const Siblings&, Out&);
    void beginWriting(const Moment&, std::uint64_t number, Coordination&, Out&);
    [[nodiscard]] Version newVersion(const Coordination&, Out&);
    void hearOf(const Siblings& versions);
    void forgetCallers();
    void written(std::uint64_t number, NodeId from, Out&);
    void forgetCopies(NodeId peer, Out&);
    bool keep(const std::string& key, const Siblings& versions, Out&);

    // repair.cpp: quorums
    void repair(const Coordination&, Out&);
    void hold(const HintKey& hint, const Siblings& versions, Out&);
    void holdFor(const HintKey& hint, const Siblings& versions, Out&);
    void handOff(Out&);
    [[nodiscard]] std::pair<Hints::const_iterator, Hints::const_iterator> dueHints(NodeId) const;
    void compareNext(Out&);
    static void sendInParts(NodeId to, Exchange, Out&);
    void onMessage(const Moment&, NodeId, const HandOff&, Out&);
    void onMessage(const Moment&, NodeId, const HandedOff&, Out&);
    void onMessage(const Moment&, NodeId, const Compare&, Out&);
    void onMessage(const Moment&, NodeId, const Exchange&, Out&);

    // marks.cpp
    [[nodiscard]] bool needsAnyBackups() const;
    void markWait(const Moment&, node::Subject waiter, Index, Out&) const;
    void markFollowers(const Moment&, node::Subject waiter, Index, Out&) const;
    void markPassing(const Moment&, Index after, Out&) const;
    void markWaits(const Moment&, Out&) const;
    void markStored(NodeId follower, Index before, Index match, Out&) const;
    void markNoLease(Out&) const;
    void markUnserved(const Moment&, RequestId, Out&) const;
    void markRedirect(const Moment&, RequestId, Out&) const;
    void markStart(Out&) const;
    void markViewTaken(Out&) const;
    void markStall(const Moment&, const View& wanted, Out&) const;
    void markSilent(NodeId, Out&) const;
    void markGone(const Moment&, Out&) const;
    void markDecision(const View& next, Out&) const;
    void markQuorum(std::uint64_t number, const Coordination&, Out&) const;
    void markOverdue(const Moment&, std::uint64_t number, const Coordination&, Out&) const;

    [[nodiscard]] bool makes(Mistake mistake) const { return parameters().mistake == mistake; }
    [[nodiscard]] bool isChain() const { return parameters().strategy == Strategy::Chain; }
    [[nodiscard]] bool isQuorum() const { return parameters().strategy == Strategy::Quorum; }
    [[nodiscard]] NodeId monitor() const { return NodeId(parameters().nodes + 1); }
    [[nodiscard]] kv::FeedLimits feedLimits() const
    {
        const auto& set = parameters();
        return {set.catchUpWindow, set.catchUpLog, set.heartbeat, set.suspectAfter};
    }
    [[nodiscard]] std::vector<NodeId> allReplicas() const;
    [[nodiscard]] bool isMember(NodeId node) const
    {
        return std::ranges::find(m_members, node) != m_members.end();
    }
    [[nodiscard]] NodeId front() const { return m_members.empty() ? NodeId{} : m_members.front(); }
    [[nodiscard]] NodeId back() const { return m_members.empty() ? NodeId{} : m_members.back(); }
    [[nodiscard]] LogPlace place() { return {m_log, m_logStart}; }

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
    std::uint64_t m_lagEntries = 0; ///< known writes that are not applied here; or waiting hints
    Duration m_lagTime{}; ///< the time since the oldest of them was accepted
    kv::Store m_store{};
    Index m_logStart = 1;
    ViewStarts m_starts{}; ///< the index at which each view's writes begin
    SnapshotPtr m_snapshot{};
    Epoch m_promised = 0; ///< rejects everything from earlier views
    std::optional<Instant> m_leaseUntil{};
    Index m_readyAt = 0; ///< a new primary serves reads when writes up to here are committed
    bool m_confirmed = false; ///< a tail: its predecessor is in this view too
    NodeSet m_admitting{}; ///< nodes that are being admitted
    PerNode<Follower> m_followers{};
    std::vector<PendingWrite> m_writes{};
    std::map<NodeId, PendingRead> m_reads{}; ///< by client
    std::optional<PartialSnapshot> m_receiving{};
    SnapshotImagePtr m_image{};
    NodeId m_feeder{}; ///< the node that shipped last
    Instant m_feederEcho{}; ///< the newest time of this node that it returned
    /// All writes committed by then, on this clock, are applied. On the monitor: outages are
    /// counted up to then.
    Instant m_freshAsOf{};
    std::vector<PastRead> m_pastReads{};
    std::uint64_t m_staleReads = 0; ///< reads that missed an acknowledged write
    Duration m_worstStaleness{}; ///< the worst of them
    LostRanges m_lost{}; ///< client writes that were discarded here
    std::optional<Watch> m_watch{}; ///< only on the monitor

    std::uint64_t m_conflicts = 0; ///< keys with several versions
    Versions m_versions{};
    Hints m_hints{};
    std::map<std::string, std::uint64_t> m_issued{}; ///< this coordinator's newest number, by key
    std::map<std::uint64_t, Coordination> m_operations{};
    NodeSet m_suspects{}; ///< nodes that have not answered lately
    std::uint64_t m_compared = 0; ///< the number of comparisons that it has begun
    std::uint64_t m_repaired = 0; ///< versions that it has sent to others to repair them

    Index m_agreed = 0; ///< the last entry that it has acknowledged in this view
    Index m_partsAt = 0; ///< the index at which its snapshot differs from the sender's log; 0:
                         ///< nowhere
    std::optional<PendingRead> m_answered{}; ///< the newest read that it has answered
    std::map<NodeId, Caller> m_callers{}; ///< the clients of a quorum store that it knows
    kv::Feeds m_feeds{}; ///< the followers that catch up
    Unacknowledged m_unacknowledged{}; ///< as a former primary or the monitor knows
    NodeId m_writer{}; ///< none: its own name
    PerNode<Instant> m_idleSince{}; ///< the monitor: members that should serve, and do not
    PerNode<Epoch> m_barredUntil{}; ///< the monitor: the first view that may admit a deaf node
    std::uint32_t m_untoldViews = 0; ///< learned from replicas since it last heard the monitor

    BOOST_DESCRIBE_CLASS(Replication, (), (), (),
                         (m_role, m_epoch, m_members, m_waitsFor, m_log, m_commit, m_applied,
                          m_lagEntries, m_lagTime, m_store, m_logStart, m_starts, m_snapshot,
                          m_promised, m_leaseUntil, m_readyAt, m_confirmed, m_admitting,
                          m_followers, m_writes, m_reads, m_receiving, m_image, m_feeder,
                          m_feederEcho, m_freshAsOf, m_pastReads, m_staleReads, m_worstStaleness,
                          m_lost, m_watch, m_conflicts, m_versions, m_hints, m_issued, m_operations,
                          m_suspects, m_compared, m_repaired, m_agreed, m_partsAt, m_answered,
                          m_callers, m_feeds, m_unacknowledged, m_writer, m_idleSince,
                          m_barredUntil, m_untoldViews))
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
                      FieldFacet{"untoldViews", Facet::Detail}};
}

} // namespace lightcone::protocols::replication

// Instantiated once, in protocol.cpp, because the code that follows from the field lists is large.
namespace lightcone::node {
extern template class TypedPayload<protocols::replication::Message>;
extern template class TypedPayload<protocols::replication::Request>;
extern template class TypedPayload<protocols::replication::Reply>;
extern template class TypedPayload<protocols::replication::Write>;
} // namespace lightcone::node
