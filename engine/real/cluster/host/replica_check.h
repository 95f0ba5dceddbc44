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

/// A hash of all keys and values after the entries up to an index.
struct Digest
{
    std::uint64_t index = 0;
    std::uint64_t history = 0; ///< node::Replicated::historyAt()
    std::uint64_t hash = 0;
    friend bool operator==(const Digest&, const Digest&) = default;
};
BOOST_DESCRIBE_STRUCT(Digest, (), (index, history, hash))

/// Follows a DataReport. Earlier releases neither send nor read it.
struct Digests
{
    std::uint32_t method = 1; ///< how the hashes are computed; a node ignores other methods
    std::vector<Digest> newest{};
};
BOOST_DESCRIBE_STRUCT(Digests, (), (method, newest))

/// Compares a node's store with those of its peers, by hashes at the same index of the log. The
/// README of this room says how the nodes choose the same indexes.
class ReplicaCheck
{
public:
    ReplicaCheck(const node::Protocol&, Log);

    void afterStep(const node::Node&);

    /// Called at regular intervals, once the node has booted.
    void tick(const node::Node&, Duration interval);

    /// The encoded Digests for the peers.
    [[nodiscard]] Bytes digests() const;

    /// A peer has connected. What it told before may be of other data.
    void onPeerConnected(NodeId peer, const node::Node&);

    /// Empty bytes come from an earlier release. The error: they are no Digests.
    Result<void> compareDigests(const node::Member& peer, BytesView digests);

    /// Says how the store differs from the one that a majority of the voters has. Empty if no
    /// such majority is known.
    [[nodiscard]] std::string whyOutvoted(const node::Node&) const;

    /// Adds the results for the peers that the status does not list as unreached or removed.
    void addTo(NodeStatus&, const node::Node&) const;

private:
    /// A copy of the store that follows the log as far as `m_target`, because one step can apply
    /// many entries.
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
        std::uint64_t from = 0; ///< this node's last entry when they met
        std::optional<std::uint64_t> equalAt{}; ///< not before `from`
        std::vector<Digest> differing{}; ///< the peer's, oldest first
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
    std::uint64_t m_applied = 0; ///< after the last step
    std::uint64_t m_appliedAtTick = 0;
    std::uint64_t m_perTick = 0; ///< the most entries of a recent interval
    std::uint64_t m_perStep = 1; ///< the most entries of a recent step
    std::uint64_t m_stride = 1; ///< a power of two
    std::uint64_t m_target = 1; ///< the next multiple of it
    std::optional<StoreCopy> m_copy;
    std::future<HashResult> m_hashing;
    Duration m_cost{}; ///< of the last digest
    Instant m_restsUntil{};
    Digests m_digests;
    std::map<NodeId, Peer> m_peers;
};

} // namespace lightcone::real::cluster
