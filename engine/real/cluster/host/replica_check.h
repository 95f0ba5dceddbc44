#pragma once

#include "engine/node/replicated.h"
#include "engine/real/cluster/host/status.h"
#include "engine/real/cluster/log.h"

#include <boost/describe/class.hpp>

#include <cstdint>
#include <future>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::real::cluster {

/// A hash of all keys and values after applying the log entries up to `index`.
struct Digest
{
    std::uint64_t index = 0;
    std::uint64_t history = 0; ///< node::Replicated::historyAt()
    std::uint64_t hash = 0;
    friend bool operator==(const Digest&, const Digest&) = default;
};
BOOST_DESCRIBE_STRUCT(Digest, (), (index, history, hash))

/// A node's newest digests. On the wire they follow a DataReport.
struct Digests
{
    std::uint32_t method = 1; ///< how the hashes are computed; a node ignores other methods
    std::vector<Digest> newest{};
};
BOOST_DESCRIBE_STRUCT(Digests, (), (method, newest))

/// Compares a node's store with the stores of its peers, using hashes taken at the same log index.
/// The README of this module explains how the nodes choose the same indexes.
class ReplicaCheck
{
public:
    ReplicaCheck(const node::Protocol&, Log);

    void afterStep(const node::Node&);

    /// Called at regular intervals, once the node has booted.
    void tick(const node::Node&, Duration interval);

    /// Returns the encoded Digests to send to the peers.
    [[nodiscard]] Bytes digests() const;

    /// Call this when a peer has connected. The peer's earlier digests may describe different data.
    void onPeerConnected(NodeId peer, const node::Node&);

    /// Compares a peer's encoded Digests with this node's. Ignores empty bytes, and fails if the
    /// bytes are not valid Digests.
    Result<void> compareDigests(const node::Member& peer, BytesView digests);

    /// Describes how this node's store differs from the store of a majority of the voters. Returns
    /// an empty string if no such majority is known.
    [[nodiscard]] std::string whyOutvoted(const node::Node&) const;

    /// Adds the comparison results to the status, except for peers that the status lists as
    /// unreached or removed.
    void addTo(NodeStatus&, const node::Node&) const;

private:
    /// A copy of the store to which log entries are applied up to `m_target`. The copy is needed
    /// because one step can apply many entries and skip past that index.
    struct StoreCopy
    {
        std::uint64_t index = 0;
        std::uint64_t history = 0;
        kv::Store store{};
        Duration took{};
    };

    struct HashResult
    {
        Digest digest{};
        Duration took{};
    };

    struct Peer
    {
        std::string name{};
        std::uint64_t from = 0; ///< this node's last log index when the peer connected
        std::optional<std::uint64_t> equalAt{}; ///< an index with equal hashes, not before `from`
        std::vector<Digest> differing{}; ///< the peer's digests that differ, oldest first
    };

    [[nodiscard]] StoreCopy copyOf(const node::Node&, const node::Replica&) const;
    [[nodiscard]] bool mayHash() const;
    [[nodiscard]] const Digest* findOwnDigest(std::uint64_t index, std::uint64_t history) const;
    bool advanceCopy(const node::Node&, std::uint64_t index);
    void beginHash(StoreCopy);
    void collectHash();
    void updateTargetIndex();

    const node::Protocol* m_protocol;
    const node::Replicated* m_replicated;
    Log m_log;
    std::uint64_t m_applied = 0; ///< the applied index after the last step
    std::uint64_t m_appliedAtTick = 0;
    std::uint64_t m_perTick = 0; ///< the max entries applied in a recent tick interval
    std::uint64_t m_perStep = 1; ///< the max entries applied in a recent step
    std::uint64_t m_stride = 1; ///< the distance between hashed indexes; a power of two
    std::uint64_t m_target = 1; ///< the next multiple of m_stride
    std::optional<StoreCopy> m_copy;
    std::future<HashResult> m_hashing;
    Duration m_cost{}; ///< the time that the last digest took
    Instant m_restsUntil{};
    Digests m_digests;
    std::map<NodeId, Peer> m_peers;
};

} // namespace lightcone::real::cluster
