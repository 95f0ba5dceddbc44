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

/// A number of durable records is confirmed to a peer, and stored there, at most this often ahead
/// of the regular reports. Doing both for each commit costs a single client a fifth of its speed.
constexpr Duration betweenDurableUpdates = std::chrono::milliseconds(5);

/// What a peer last said about its data.
struct PeerRecord
{
    NodeId peer{};
    std::uint64_t incarnation = 0;
    SenderIdentity data{};
};
BOOST_DESCRIBE_STRUCT(PeerRecord, (), (peer, incarnation, data))

/// The boot of each peer that a node has met last, and its number of durable records. That number
/// changes with each commit, so each peer has a sector that is overwritten.
class PeerRecords
{
public:
    /// The directory must be locked.
    static Result<std::unique_ptr<PeerRecords>> open(Filesystem&, const std::string& directory);

    /// Why a peer's counts conflict with its record; empty if it does not. A build that reports
    /// nothing about its data is always accepted.
    [[nodiscard]] std::string findConflict(const std::string& name, const Hello&) const;

    [[nodiscard]] std::vector<NodeId> peers() const;
    [[nodiscard]] const PeerRecord& recordOf(NodeId peer) const { return m_records.at(peer); }

    /// Updates the record of an accepted peer durably.
    Result<void> recordPeer(const Hello&);

    /// Stores that the peer has made its records durable up to this one, without a sync. After a
    /// power failure, an older number is still a valid lower bound. A number that follows another
    /// within betweenDurableUpdates is stored by a later call, at the latest by one without news.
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
