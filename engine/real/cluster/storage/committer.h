#pragma once

#include "engine/core/error.h"
#include "engine/core/time.h"
#include "engine/node/effects.h"
#include "engine/node/node.h"
#include "engine/real/cluster/storage/storage.h"

#include <boost/asio/any_io_executor.hpp>

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>

namespace lightcone::real::cluster {

/// An injected disk fault. A sync takes `factor` times as long, plus `latency`. On a full disk the
/// next sync fails and the node stops.
struct DiskFault
{
    double factor = 1;
    Duration latency{};
    bool full = false;
};

/// A node waits on its own thread for commits that are quicker than this.
constexpr Duration quickCommit = std::chrono::milliseconds(1);

/// Group commit (DeWitt et al. 1984): one sync makes all writes since the last sync durable. While
/// the disk is quick, the executor runs the sync at the end of its turn, because a hand-over to
/// another thread would cost as much. On a slow disk a separate thread syncs while steps continue.
/// The executor must be a single thread or a strand; it calls write() and runs the callbacks.
class Committer
{
public:
    /// All writes up to this number are durable. Numbers start at 1.
    using OnSynced = std::function<void(std::uint64_t upTo)>;

    /// The disk reported an error. Called at most once. No later write becomes durable, and
    /// messages that wait for one must never leave.
    using OnFailed = std::function<void(const Error&)>;

    Committer(std::unique_ptr<Storage> storage, boost::asio::any_io_executor executor,
              OnSynced onSynced, OnFailed onFailed, Duration quick = quickCommit);

    Committer(const Committer&) = delete;
    Committer& operator=(const Committer&) = delete;

    /// Commits the queued writes and closes the storage. No callback follows.
    ~Committer();

    /// Queues a record and returns its number. A lazy record is written with the next forced one,
    /// or when the disk is idle.
    std::uint64_t write(node::PayloadPtr record, node::Sync sync);

    /// The disk's content after all writes that OnSynced has reported.
    [[nodiscard]] const node::Disk& disk() const;

    [[nodiscard]] std::uint64_t written() const; ///< the number of the newest write
    [[nodiscard]] std::uint64_t synced() const; ///< the newest number that OnSynced has reported

    /// The newest forced write. Messages that depend on it may leave once synced() has reached it.
    [[nodiscard]] std::uint64_t forced() const;

    /// Storage::durable() after the writes that OnSynced has reported.
    [[nodiscard]] std::uint64_t durable() const;

    /// Storage::reserve().
    [[nodiscard]] std::uint64_t reservedBytes() const;

    /// Storage::checkpointBytes().
    [[nodiscard]] std::uint64_t checkpointBytes() const;

    /// Storage::checkFiles().
    Result<void> checkFiles();

    /// Updates the witness file now if it lacks the last commit. Without this call, the update
    /// follows after this turn's messages have been sent.
    void updateWitness();

    void setFault(const DiskFault& fault);

    /// The callback gets the reason when a file for later writes cannot be created. It gets an
    /// empty text when a retry succeeds. Writes continue meanwhile, as long as the log has space.
    void watchDiskSpace(std::function<void(const std::string& whyNone)> onRoom);

private:
    class Impl;
    std::shared_ptr<Impl> m_impl;
};

} // namespace lightcone::real::cluster
