#pragma once

#include <condition_variable>
#include <functional>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>

namespace lightcone::common::run {

/// A thread that executes the newest job. A newer job replaces one that has not started. A job with
/// remaining work continues until a newer one arrives.
template <class Order>
class Worker
{
public:
    /// Executes part of a job on the worker's thread. Returns true if work remains.
    using Work = std::function<bool(Order&)>;

    explicit Worker(Work work)
        : m_work(std::move(work))
        , m_thread([this] { run(); })
    {
    }

    ~Worker()
    {
        {
            const std::scoped_lock lock(m_mutex);
            m_stop = true;
        }
        m_wake.notify_one();
        m_thread.join();
    }

    Worker(const Worker&) = delete;
    Worker& operator=(const Worker&) = delete;
    Worker(Worker&&) = delete;
    Worker& operator=(Worker&&) = delete;

    void submit(Order order)
    {
        {
            const std::scoped_lock lock(m_mutex);
            m_next = std::move(order);
        }
        m_wake.notify_one();
    }

    /// Whether no job is waiting or in progress.
    [[nodiscard]] bool idle() const
    {
        const std::scoped_lock lock(m_mutex);
        return !m_busy && !m_next;
    }

    /// Whether a newer job is waiting or the worker is being destroyed. A long job should then
    /// stop.
    [[nodiscard]] bool isSuperseded() const
    {
        const std::scoped_lock lock(m_mutex);
        return m_stop || m_next;
    }

private:
    void run()
    {
        std::optional<Order> again;
        while (auto order = waitForJob(std::exchange(again, std::nullopt))) {
            if (m_work(*order)) {
                again = std::move(order);
            }
        }
    }

    /// Waits for the next job. Returns nullopt when the worker is being destroyed.
    std::optional<Order> waitForJob(std::optional<Order> again)
    {
        std::unique_lock lock(m_mutex);
        m_busy = again.has_value();
        m_wake.wait(lock, [&] { return m_stop || m_next || again; });
        if (m_stop) {
            return std::nullopt;
        }
        m_busy = true;
        return m_next ? std::exchange(m_next, std::nullopt) : std::move(again);
    }

    Work m_work;
    mutable std::mutex m_mutex; ///< guards the following members
    std::condition_variable m_wake;
    std::optional<Order> m_next;
    bool m_busy = false;
    bool m_stop = false;
    std::thread m_thread; ///< last, because it uses the members above
};

} // namespace lightcone::common::run
