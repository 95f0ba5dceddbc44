#pragma once

#include <atomic>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <mutex>
#include <thread>
#include <vector>

namespace lightcone::search::support {

/// The threads of a search or an experiment. The threads persist across batches, because memory
/// that outlives its thread is slow to free and to reuse.
class ThreadPool
{
public:
    using Work = std::function<void(std::size_t job, unsigned thread)>;

    /// The caller of run() counts as thread 0. A size of 0 means one thread for each CPU.
    explicit ThreadPool(unsigned size);
    ThreadPool(const ThreadPool&) = delete;
    ThreadPool& operator=(const ThreadPool&) = delete;
    ~ThreadPool();

    [[nodiscard]] unsigned size() const { return m_size; }

    /// Runs a batch of jobs, and returns when all are done. Each thread takes its jobs in ascending
    /// order.
    void run(std::size_t jobs, const Work&);

private:
    void workerLoop(unsigned thread);
    void takeJobs(const Work&, std::size_t jobs, unsigned thread);
    void endBatch();

    unsigned m_size;
    std::atomic<std::size_t> m_next{0};

    std::mutex m_mutex; ///< guards the members below
    std::condition_variable m_begun;
    std::condition_variable m_idle;
    const Work* m_work = nullptr; ///< nullptr once no further thread may join the batch
    std::size_t m_jobs = 0;
    std::uint64_t m_batch = 0;
    unsigned m_busy = 0;
    bool m_stopping = false;
    std::vector<std::jthread> m_threads; ///< started when a batch has jobs for them
};

} // namespace lightcone::search::support
