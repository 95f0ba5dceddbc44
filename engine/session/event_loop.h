#pragma once

#include "engine/core/time.h"

#include <condition_variable>
#include <mutex>

namespace lightcone::session {

/// Lets a session's thread sleep until it is woken. A source with sockets provides a subclass that
/// serves the sockets during the sleep.
class EventLoop
{
public:
    EventLoop() = default;
    EventLoop(const EventLoop&) = delete;
    EventLoop& operator=(const EventLoop&) = delete;
    virtual ~EventLoop() = default;

    virtual void sleep(Duration maximum)
    {
        std::unique_lock lock(m_mutex);
        if (maximum > Duration{}) {
            m_signal.wait_for(lock, maximum, [this] { return m_woken; });
        }
        m_woken = false;
    }

    /// Ends the current sleep, or else the next sleep. Safe on any thread.
    virtual void wake()
    {
        const std::lock_guard lock(m_mutex);
        m_woken = true;
        m_signal.notify_one();
    }

private:
    std::mutex m_mutex;
    std::condition_variable m_signal;
    bool m_woken = false;
};

} // namespace lightcone::session
