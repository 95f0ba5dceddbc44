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

/// A node commits on its own thread as long as commits take less time than this.
constexpr Duration quickCommit = std::chrono::milliseconds(1);

/// Implements group commit (DeWitt et al. 1984): one sync makes all writes since the last sync
/// durable. While the disk is fast, the executor runs the sync at the end of its turn, because a
/// switch to another thread would cost as much. On a slow disk, a separate thread syncs while steps
/// continue. The executor calls write() and runs the callbacks; it must be a single thread or a
/// strand.
class Committer
{
public:
    /// Called when all writes up to number `upTo` are durable. Numbers start at 1.
    using OnSynced = std::function<void(std::uint64_t upTo)>;

    /// Called at most once, when the disk reports an error. No later write becomes durable, and
    /// messages that wait for such a write must never be sent.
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

    /// Returns the disk's content after all writes that OnSynced has reported.
    [[nodiscard]] const node::Disk& disk() const;

    [[nodiscard]] std::uint64_t written() const; ///< the number of the newest write
    [[nodiscard]] std::uint64_t synced() const; ///< the newest number that OnSynced has reported

    /// Returns the number of the newest forced write. Messages that depend on that write may be
    /// sent once synced() has reached its number.
    [[nodiscard]] std::uint64_t forced() const;

    /// Returns Storage::durable() as of the last write that OnSynced has reported.
    [[nodiscard]] std::uint64_t durable() const;

    /// See Storage::reservedBytes().
    [[nodiscard]] std::uint64_t reservedBytes() const;

    /// See Storage::checkpointBytes().
    [[nodiscard]] std::uint64_t checkpointBytes() const;

    /// See Storage::checkFiles().
    Result<void> checkFiles();

    /// Updates the witness file now if it does not cover the last commit. Without this call, the
    /// file is updated after this turn's messages have been sent.
    void updateWitness();

    void setFault(const DiskFault& fault);

    /// Sets a callback that receives the reason when a file for later writes cannot be created, and
    /// an empty string when a retry succeeds. Writes continue meanwhile, as long as the log has
    /// space.
    void watchDiskSpace(std::function<void(const std::string& whyNone)> onRoom);

private:
    class Impl;
    std::shared_ptr<Impl> m_impl;
};

} // namespace lightcone::real::cluster
