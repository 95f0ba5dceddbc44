#pragma once

#include "engine/session/event_loop.h"
#include "engine/session/sources/source.h"
#include "engine/session/watching/capture_manager.h"

#include <memory>
#include <mutex>
#include <utility>

namespace lightcone::session {

/// A source that watches a running cluster, with a flight recorder.
class WatchingSource : public Source
{
public:
    using Source::Source;

    virtual CaptureManager& captures() = 0;
    void setUserActivity(UserActivity attention) { m_userActivity = attention; }

    // See LiveWatch. Safe on any thread.
    virtual Result<void> endFaults(const std::vector<std::string>& /*lines*/) { return {}; }
    [[nodiscard]] virtual bool ownsNodes() const { return false; }

    // These functions return the values last passed to report(). Safe on any thread.
    [[nodiscard]] trace::TracePtr reportedTrace() const
    {
        const std::lock_guard lock(m_mutex);
        return m_trace;
    }
    [[nodiscard]] RecorderStatus recorderStatus() const
    {
        const std::lock_guard lock(m_mutex);
        return m_recorder;
    }
    [[nodiscard]] std::vector<InjectedFault> injected() const
    {
        const std::lock_guard lock(m_mutex);
        return m_injected;
    }

protected:
    [[nodiscard]] UserActivity userActivity() const { return m_userActivity; }

    /// Call this at least once for each view.
    void report(RecorderStatus status, trace::TracePtr trace)
    {
        const std::lock_guard lock(m_mutex);
        m_trace.swap(trace);
        m_recorder = std::move(status);
    }

    void report(std::vector<InjectedFault> injected)
    {
        const std::lock_guard lock(m_mutex);
        if (std::exchange(m_injected, injected) != injected) {
            invalidate();
        }
    }

private:
    UserActivity m_userActivity = UserActivity::Present;
    mutable std::mutex m_mutex;
    RecorderStatus m_recorder;
    trace::TracePtr m_trace;
    std::vector<InjectedFault> m_injected;
};

/// Returns a session whose first branch has this source. The session is also a LiveWatch.
std::unique_ptr<Session> watchingSession(std::unique_ptr<WatchingSource>,
                                         std::shared_ptr<EventLoop>);

} // namespace lightcone::session
