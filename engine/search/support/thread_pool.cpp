#include "engine/search/support/thread_pool.h"

#include "engine/core/processors.h"

#include <algorithm>

namespace lightcone::search::support {

ThreadPool::ThreadPool(unsigned size)
    : m_size(size != 0 ? size : processorCount())
{
}

ThreadPool::~ThreadPool()
{
    const std::lock_guard guard(m_mutex);
    m_stopping = true;
    m_begun.notify_all();
}

void ThreadPool::run(std::size_t jobs, const Work& work)
{
    m_next = 0;
    if (jobs > 1 && m_size > 1) {
        const std::lock_guard guard(m_mutex);
        while (m_threads.size() + 1 < std::min<std::size_t>(m_size, jobs)) {
            const auto thread = static_cast<unsigned>(m_threads.size() + 1);
            m_threads.emplace_back([this, thread] { workerLoop(thread); });
        }
        m_work = &work;
        m_jobs = jobs;
        ++m_batch;
        m_begun.notify_all();
    }
    try {
        takeJobs(work, jobs, 0);
    } catch (...) {
        endBatch();
        throw;
    }
    endBatch();
}

void ThreadPool::takeJobs(const Work& work, std::size_t jobs, unsigned thread)
{
    for (auto job = m_next++; job < jobs; job = m_next++) {
        work(job, thread);
    }
}

void ThreadPool::endBatch()
{
    std::unique_lock lock(m_mutex);
    m_work = nullptr;
    m_idle.wait(lock, [this] { return m_busy == 0; });
}

void ThreadPool::workerLoop(unsigned thread)
{
    std::unique_lock lock(m_mutex);
    for (std::uint64_t served = 0;;) {
        m_begun.wait(lock, [&] { return m_stopping || (m_work != nullptr && m_batch != served); });
        if (m_stopping) {
            return;
        }
        served = m_batch;
        const auto& work = *m_work;
        const auto jobs = m_jobs;
        ++m_busy;
        lock.unlock();
        takeJobs(work, jobs, thread);
        lock.lock();
        --m_busy;
        m_idle.notify_one();
    }
}

} // namespace lightcone::search::support
