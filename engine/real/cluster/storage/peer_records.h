#pragma once

#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/real/cluster/storage/filesystem.h"
#include "engine/real/cluster/wire/messages.h"

#include <boost/describe.hpp>

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::real::cluster {

/// Between the regular reports, a node sends its count of durable records to a peer, and the peer
/// stores that count, at most once per this interval. Doing both for each commit would cost a
/// single client a fifth of its throughput.
constexpr Duration betweenDurableUpdates = std::chrono::milliseconds(5);

/// What a peer last reported about its data directory.
struct PeerRecord
{
    NodeId peer{};
    std::uint64_t incarnation = 0;
    SenderIdentity data{};
};
BOOST_DESCRIBE_STRUCT(PeerRecord, (), (peer, incarnation, data))

/// Stores, for each peer, the last boot that this node has seen and the peer's count of durable
/// records. The count changes with each commit, so each peer has one disk sector that is
/// overwritten in place.
class PeerRecords
{
public:
    /// The directory must be locked.
    static Result<std::unique_ptr<PeerRecords>> open(Filesystem&, const std::string& directory);

    /// Returns why the counts in a peer's Hello conflict with the stored record, or an empty string
    /// if they do not. A peer whose build reports nothing about its data is always accepted.
    [[nodiscard]] std::string findConflict(const std::string& name, const Hello&) const;

    [[nodiscard]] std::vector<NodeId> peers() const;
    [[nodiscard]] const PeerRecord& recordOf(NodeId peer) const { return m_records.at(peer); }

    /// Updates the record of an accepted peer durably.
    Result<void> recordPeer(const Hello&);

    /// Stores the number of the peer's newest durable record, without a sync: after a power
    /// failure, an older number is still a valid lower bound. A number that arrives within
    /// betweenDurableUpdates of the last write is stored by a later call, at the latest by a call
    /// that brings no higher number.
    Result<void> setDurable(NodeId peer, std::uint64_t durable);

private:
    explicit PeerRecords(std::unique_ptr<File> file)
        : m_file(std::move(file))
    {
    }

    Result<void> write(const PeerRecord&);

    std::unique_ptr<File> m_file;
    std::map<NodeId, PeerRecord> m_records;

    struct Sector
    {
        Instant written{};
        bool isBehind = false;
    };
    std::map<NodeId, Sector> m_sectors;
};

} // namespace lightcone::real::cluster
