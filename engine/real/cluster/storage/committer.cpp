#include "engine/real/cluster/storage/committer.h"

#include "engine/core/check.h"
#include "engine/real/cluster/storage/background_deleter.h"
#include "engine/real/cluster/transport/deferred_tasks.h"

#include <boost/asio/post.hpp>

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <iterator>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>
#include <vector>

namespace lightcone::real::cluster {

namespace {

using SteadyClock = std::chrono::steady_clock;

/// How long a lazy write waits for a forced write to share a commit with.
constexpr auto lazyWait = std::chrono::milliseconds(5);

/// The pause between two portions while a segment is prepared.
constexpr auto betweenPortions = std::chrono::milliseconds(5);

/// The delay before retrying a file for which the disk had no space.
constexpr auto betweenAttempts = std::chrono::seconds(1);

/// After this much idle time, a mark record confirms that the last commit is durable.
constexpr auto silenceBeforeMark = std::chrono::milliseconds(20);

} // namespace

/// State shared by the executor and two threads: one commits, the other prepares segments and
/// writes checkpoints. It lives until the last posted handler has run.
class Committer::Impl : public std::enable_shared_from_this<Impl>
{
public:
    Impl(std::unique_ptr<Storage> storage, boost::asio::any_io_executor executor, OnSynced onSynced,
         OnFailed onFailed, Duration quick)
        : m_storage(std::move(storage))
        , m_protocol(&m_storage->protocol())
        , m_executor(std::move(executor))
        , m_turn(DeferredTasks::forExecutor(m_executor))
        , m_quick(quick)
        , m_onSynced(std::move(onSynced))
        , m_onFailed(std::move(onFailed))
        , m_disk(m_storage->takeDisk())
        , m_durable(m_storage->durable())
    {
    }

    void start()
    {
        m_committing = std::thread([this] { commitUntilStopped(); });
        m_keeping = std::thread([this] { maintainUntilStopped(); });
    }

    void stop()
    {
        handOver();
        {
            const std::lock_guard guard(m_mutex);
            m_stopping = true;
        }
        m_queued.notify_all();
        m_needed.notify_all();
        m_committing.join();
        m_keeping.join();
        m_storage.reset(); // releases the directory lock
        m_over = true;
    }

    std::uint64_t write(node::PayloadPtr record, node::Sync sync)
    {
        const auto number = ++m_written;
        const bool forced = sync == node::Sync::Forced;
        if (forced) {
            m_forcedNumber = number;
        }
        m_gathered.push_back(std::move(record));
        m_gatheredForced = m_gatheredForced || forced;
        if (!std::exchange(m_gathering, true)) {
            // Deferred twice, so that the commit runs after this turn's sends, which other nodes
            // are waiting for.
            m_turn->defer(
                [self = shared_from_this()] { self->m_turn->defer([self] { self->endTurn(); }); });
        }
        return number;
    }

    /// Commits the writes of one executor turn together. One read from a socket can bring many
    /// requests, and each sync is expensive.
    void endTurn()
    {
        if (m_gatheredForced && takeQuickStorage()) {
            commitHere();
        } else {
            handOver();
        }
    }

    void handOver()
    {
        m_gathering = false;
        if (m_gathered.empty()) {
            return;
        }
        bool wake = false;
        {
            const std::lock_guard guard(m_mutex);
            if (m_queue.empty()) {
                m_queue.swap(m_gathered);
            } else {
                std::move(m_gathered.begin(), m_gathered.end(), std::back_inserter(m_queue));
                m_gathered.clear();
            }
            m_forced = m_forced || m_gatheredForced;
            m_gatheredForced = false;
            wake = m_waits;
        }
        if (wake) {
            m_queued.notify_one();
        }
    }

    void updateWitness()
    {
        if (!std::exchange(m_unwitnessed, false) || m_over) {
            return;
        }
        std::unique_lock lock(m_mutex);
        // If the committing thread is writing to the log, that thread updates the witness.
        const auto renewed = m_storageTaken ? Result<void>{} : m_storage->updateWitness();
        lock.unlock();
        if (!renewed) {
            failed(renewed.error());
        }
    }

    void setFault(const DiskFault& fault)
    {
        const std::lock_guard guard(m_mutex);
        m_fault = fault;
    }

    void watchDiskSpace(std::function<void(const std::string&)> onRoom)
    {
        m_onDiskSpace = std::move(onRoom);
    }

    [[nodiscard]] const node::Disk& disk()
    {
        applyDurableWrites();
        return *m_disk;
    }
    [[nodiscard]] std::uint64_t written() const { return m_written; }
    [[nodiscard]] std::uint64_t synced() const { return m_synced; }
    [[nodiscard]] std::uint64_t forced() const { return m_forcedNumber; }
    [[nodiscard]] std::uint64_t durable() const { return m_durable; }
    [[nodiscard]] std::uint64_t reservedBytes() const { return m_storage->reservedBytes(); }
    [[nodiscard]] std::uint64_t checkpointBytes() const { return m_storage->checkpointBytes(); }
    Result<void> checkFiles() { return m_storage->checkFiles(); }

private:
    using Batch = std::vector<node::PayloadPtr>;

    /// Records that became durable in one commit.
    struct CommittedBatch
    {
        Batch records;
        std::optional<CheckpointPlan> checkpoint; ///< a checkpoint of the disk after these records
        std::uint64_t durable = 0; ///< the log's number of the last durable record
    };

    struct Checkpoint
    {
        CheckpointPlan plan;
        std::unique_ptr<node::Disk> disk;
    };

    // Committing on the executor

    /// Takes the storage for a commit on the executor, and returns false if the committing thread
    /// must commit instead. On a fast disk, switching threads would take as long as the commit
    /// itself.
    bool takeQuickStorage()
    {
        const std::lock_guard guard(m_mutex);
        const bool disturbed =
            m_fault.full || m_fault.factor > 1 || m_fault.latency > Duration::zero();
        if (m_storageTaken || !m_queue.empty() || m_failed || disturbed || m_lastTook >= m_quick
            || m_storage->wantsCheckpoint() || m_storage->isOutOfSegments()) {
            return false;
        }
        m_storageTaken = true;
        return true;
    }

    void commitHere()
    {
        m_gathering = false;
        m_gatheredForced = false;
        auto done = commit(std::exchange(m_gathered, {}));
        {
            const std::lock_guard guard(m_mutex);
            m_storageTaken = false;
            if (done) {
                m_done.push_back(std::move(*done));
            }
        }
        if (done) {
            m_unwitnessed = true;
            finish();
        } else {
            failed(done.error());
        }
    }

    // The committing thread

    void commitUntilStopped()
    {
        while (auto batch = nextBatch()) {
            waitForSegment();
            auto done = commit(std::move(*batch));
            const auto witnessed = done ? m_storage->updateWitness() : done.error();
            if (!witnessed) {
                failed(witnessed.error());
                return;
            }
            reportCommitted(std::move(*done));
        }
        if (const auto closed = m_storage->close(); !closed) {
            failed(closed.error());
        }
    }

    /// Waits for a forced write, or until lazy writes have waited long enough, and returns all
    /// queued writes. Returns nullopt when the thread must stop.
    std::optional<Batch> nextBatch()
    {
        std::unique_lock lock(m_mutex);
        const auto ready = [this] {
            return !m_storageTaken && (m_forced || m_stopping || m_failed);
        };
        const auto hasWork = [&] { return ready() || !m_queue.empty(); };
        m_waits = true;
        while (!ready()) {
            if (!m_queue.empty()) {
                m_queued.wait_for(lock, lazyWait, ready);
                break;
            }
            if (m_marked) {
                m_queued.wait(lock, [&] { return hasWork() || !m_marked; });
            } else if (!m_queued.wait_for(lock, silenceBeforeMark, hasWork) && isIdle()) {
                writeIdleMark(lock);
            }
        }
        m_waits = false;
        m_storageTaken = true;
        if (m_failed || (m_stopping && m_queue.empty())) {
            return std::nullopt;
        }
        m_forced = false;
        return std::exchange(m_queue, takeSpareBatch());
    }

    /// Waits until the maintenance thread has prepared the next segment. Otherwise the current
    /// segment could grow until the disk is full, leaving no room for the checkpoint that frees
    /// space. If no segment fits on the disk, the wait ends, and the node refuses its clients'
    /// writes.
    void waitForSegment()
    {
        std::unique_lock lock(m_mutex);
        m_queued.wait(lock, [this] {
            return m_stopping || m_failed || m_maintenanceFailed || !m_storage->isOutOfSegments();
        });
    }

    [[nodiscard]] bool isIdle() const
    {
        return !m_storageTaken && SteadyClock::now() - m_lastCommit >= silenceBeforeMark;
    }

    void writeIdleMark(std::unique_lock<std::mutex>& lock)
    {
        m_marked = true;
        m_storageTaken = true;
        lock.unlock();
        const auto witnessed = m_storage->updateWitness();
        if (const auto marked = witnessed ? m_storage->writeMarkRecord() : witnessed; !marked) {
            failed(marked.error());
        }
        lock.lock();
        m_storageTaken = false;
    }

    // Called by whichever thread has taken the storage

    Result<CommittedBatch> commit(Batch batch)
    {
        const auto begin = SteadyClock::now();
        if (fault().full) {
            return fail("cannot write to " + m_storage->directory()
                        + ": the disk is full (an injected fault)");
        }
        if (const auto done = m_storage->commitUnwitnessed(batch); !done) {
            return done.error();
        }
        slowDown(SteadyClock::now() - begin);
        bool wasMarked = false;
        bool keeperWaits = false;
        {
            const std::lock_guard guard(m_mutex);
            m_lastCommit = SteadyClock::now();
            m_lastTook = m_lastCommit - begin;
            wasMarked = std::exchange(m_marked, false);
            keeperWaits = m_keeperWaits;
        }
        if (wasMarked) {
            m_queued.notify_one(); // the committing thread must write a new mark when idle
        }
        std::optional<CheckpointPlan> checkpoint;
        if (m_storage->wantsCheckpoint()) {
            const auto plan = m_storage->beginCheckpoint();
            if (!plan) {
                return plan.error();
            }
            checkpoint = *plan;
        }
        if (keeperWaits && m_storage->wantsSegment()) {
            m_needed.notify_one();
        }
        return CommittedBatch{std::move(batch), checkpoint, m_storage->durable()};
    }

    /// Sleeps for as long as the injected disk fault requires.
    void slowDown(Duration took)
    {
        std::unique_lock lock(m_mutex);
        const auto more = m_fault.latency
            + Duration(static_cast<std::int64_t>((std::max(m_fault.factor, 1.0) - 1)
                                                 * static_cast<double>(took.count())));
        if (more > Duration::zero()) {
            m_needed.wait_for(lock, more, [this] { return m_stopping; });
        }
    }

    DiskFault fault()
    {
        const std::lock_guard guard(m_mutex);
        return m_fault;
    }

    void reportCommitted(CommittedBatch done)
    {
        bool isFirst = false;
        {
            const std::lock_guard guard(m_mutex);
            isFirst = m_done.empty();
            m_done.push_back(std::move(done));
            m_storageTaken = false;
        }
        if (isFirst) {
            boost::asio::post(m_executor, [self = shared_from_this()] { self->finish(); });
        }
    }

    void failed(const Error& error)
    {
        {
            const std::lock_guard guard(m_mutex);
            if (m_failed) {
                return;
            }
            m_failed = true;
        }
        m_queued.notify_all();
        m_needed.notify_all();
        boost::asio::post(m_executor, [self = shared_from_this(), error] {
            if (!self->m_over) {
                self->m_onFailed(error);
            }
        });
    }

    // Called on the executor

    void finish()
    {
        std::vector<CommittedBatch> done;
        {
            const std::lock_guard guard(m_mutex);
            done.swap(m_done);
        }
        // A commit on the executor may already have reported these writes.
        if (m_over || done.empty()) {
            return;
        }
        for (auto& each : done) {
            m_synced += each.records.size();
            m_durable = each.durable;
            m_unfolded.push_back(std::move(each.records));
            if (each.checkpoint) {
                applyDurableWrites();
                queueCheckpoint({*each.checkpoint, m_disk->clone()});
            }
        }
        m_onSynced(m_synced);
        // Deferred, so that the messages which waited for this commit are sent first.
        m_turn->defer([self = shared_from_this()] {
            self->updateWitness();
            self->applyDurableWrites();
        });
    }

    void applyDurableWrites()
    {
        for (auto& records : std::exchange(m_unfolded, {})) {
            for (const auto& record : records) {
                apply(*record);
            }
            recycleBatch(std::move(records));
        }
    }

    /// Applies a record to m_disk. The data that a large compaction replaces is freed on another
    /// thread, because freeing it takes long.
    void apply(const node::Payload& record)
    {
        if (m_discarding != nullptr) {
            if (const auto writes = m_discarding->discardedBy(*m_disk, record); !writes.empty()) {
                m_storage->saveDiscarded(writes);
            }
        }
        auto before = m_protocol->isLargeCompaction(record) ? m_disk->clone() : nullptr;
        m_disk->apply(record);
        if (before) {
            m_discarder.discard(std::move(before));
        }
    }

    void queueCheckpoint(Checkpoint checkpoint)
    {
        {
            const std::lock_guard guard(m_mutex);
            m_checkpoint = std::move(checkpoint);
        }
        m_needed.notify_all();
    }

    /// Keeps the batch's memory for reuse.
    void recycleBatch(Batch batch)
    {
        batch.clear();
        const std::lock_guard guard(m_mutex);
        m_spareBatch = std::move(batch);
    }

    Batch takeSpareBatch() { return std::exchange(m_spareBatch, {}); }

    // The maintenance thread

    void maintainUntilStopped()
    {
        while (true) {
            std::optional<Checkpoint> checkpoint;
            {
                std::unique_lock lock(m_mutex);
                m_keeperWaits = true;
                m_needed.wait(lock, [this] {
                    return m_stopping || m_failed || m_checkpoint || m_storage->wantsSegment();
                });
                m_keeperWaits = false;
                if (m_stopping || m_failed) {
                    return;
                }
                checkpoint = std::exchange(m_checkpoint, std::nullopt);
            }
            if (!checkpoint && !m_storage->wantsSegment()) {
                continue;
            }
            const auto done = checkpoint
                ? m_storage->writeCheckpoint(checkpoint->plan, *checkpoint->disk)
                : m_storage->prepareSegment([this] { return pauseBetweenPortions(); });
            endMaintenance(done);
            if (!done || !m_storage->wantsSegment()) {
                reportDiskSpace(done ? std::string() : done.error().text());
            }
            if (!done && !waitForDiskSpace(std::move(checkpoint))) {
                return;
            }
        }
    }

    void endMaintenance(const Result<void>& done)
    {
        {
            const std::lock_guard guard(m_mutex);
            m_maintenanceFailed = !done;
        }
        m_queued.notify_all();
    }

    /// Waits before retrying a file for which the disk had no space. The node can keep running
    /// meanwhile, because the log holds all acknowledged writes. Returns false when the thread must
    /// stop.
    bool waitForDiskSpace(std::optional<Checkpoint> checkpoint)
    {
        std::unique_lock lock(m_mutex);
        if (!m_checkpoint) {
            m_checkpoint = std::move(checkpoint);
        }
        return !m_needed.wait_for(lock, betweenAttempts, [this] { return m_stopping || m_failed; });
    }

    void reportDiskSpace(const std::string& whyNone)
    {
        // Report only changes between full and not full. The error text differs at each attempt,
        // because it names a new file.
        if (std::exchange(m_whyNoSpace, whyNone).empty() != whyNone.empty()) {
            boost::asio::post(m_executor, [self = shared_from_this(), whyNone] {
                if (!self->m_over && self->m_onDiskSpace) {
                    self->m_onDiskSpace(whyNone);
                }
            });
        }
    }

    /// Pauses the preparation of a segment, to give commits priority. Returns false when the thread
    /// must stop.
    bool pauseBetweenPortions()
    {
        std::unique_lock lock(m_mutex);
        return !m_needed.wait_for(lock, betweenPortions, [this] { return m_stopping || m_failed; });
    }

    std::unique_ptr<Storage> m_storage;
    const node::Protocol* m_protocol;
    boost::asio::any_io_executor m_executor;
    std::shared_ptr<DeferredTasks> m_turn;
    const Duration m_quick; ///< commits faster than this run on the executor
    OnSynced m_onSynced;
    OnFailed m_onFailed;
    std::function<void(const std::string&)> m_onDiskSpace; ///< used by the executor only
    std::string m_whyNoSpace; ///< used by the maintenance thread only

    // Used by the executor only.
    std::unique_ptr<node::Disk> m_disk;
    const node::Discarding* m_discarding = node::discardingOf(*m_protocol);
    BackgroundDeleter m_discarder;
    std::uint64_t m_durable;
    std::uint64_t m_written = 0;
    std::uint64_t m_synced = 0;
    std::uint64_t m_forcedNumber = 0;
    std::vector<Batch> m_unfolded; ///< durable, but not yet applied to m_disk
    Batch m_gathered; ///< written in this turn
    bool m_gatheredForced = false;
    bool m_gathering = false;
    bool m_unwitnessed = false; ///< true if the witness file lacks the executor's last commit
    bool m_over = false;

    std::mutex m_mutex; ///< guards all members below
    std::condition_variable m_queued;
    std::condition_variable m_needed;
    Batch m_queue;
    Batch m_spareBatch;
    bool m_forced = false; ///< the queue contains a forced write
    bool m_waits = false; ///< the committing thread is idle
    bool m_keeperWaits = false; ///< the maintenance thread is idle
    bool m_maintenanceFailed = false; ///< the last segment or checkpoint could not be written
    bool m_storageTaken = false; ///< a thread is writing to the log
    bool m_marked = true; ///< true if a mark follows the last commit, or the log is new
    SteadyClock::time_point m_lastCommit{};
    /// The duration of the last commit, or Duration::max() before the first commit.
    Duration m_lastTook = Duration::max();
    std::vector<CommittedBatch> m_done;
    std::optional<Checkpoint> m_checkpoint;
    DiskFault m_fault;
    bool m_stopping = false;
    bool m_failed = false;

    std::thread m_committing;
    std::thread m_keeping;
};

Committer::Committer(std::unique_ptr<Storage> storage, boost::asio::any_io_executor executor,
                     OnSynced onSynced, OnFailed onFailed, Duration quick)
    : m_impl(std::make_shared<Impl>(std::move(storage), std::move(executor), std::move(onSynced),
                                    std::move(onFailed), quick))
{
    m_impl->start();
}

Committer::~Committer()
{
    m_impl->stop();
}

std::uint64_t Committer::write(node::PayloadPtr record, node::Sync sync)
{
    return m_impl->write(std::move(record), sync);
}

const node::Disk& Committer::disk() const
{
    return m_impl->disk();
}

std::uint64_t Committer::written() const
{
    return m_impl->written();
}

std::uint64_t Committer::synced() const
{
    return m_impl->synced();
}

std::uint64_t Committer::forced() const
{
    return m_impl->forced();
}

void Committer::watchDiskSpace(std::function<void(const std::string& whyNone)> onRoom)
{
    m_impl->watchDiskSpace(std::move(onRoom));
}

Result<void> Committer::checkFiles()
{
    return m_impl->checkFiles();
}

void Committer::updateWitness()
{
    m_impl->updateWitness();
}

void Committer::setFault(const DiskFault& fault)
{
    m_impl->setFault(fault);
}

std::uint64_t Committer::durable() const
{
    return m_impl->durable();
}

std::uint64_t Committer::checkpointBytes() const
{
    return m_impl->checkpointBytes();
}

std::uint64_t Committer::reservedBytes() const
{
    return m_impl->reservedBytes();
}

} // namespace lightcone::real::cluster
