#pragma once

#include "engine/session/session.h"
#include "engine/session/sources/source.h"

#include <condition_variable>
#include <cstdint>
#include <functional>
#include <mutex>
#include <thread>
#include <vector>

namespace lightcone::session {

/// Computes states on a separate thread, so that neither the window nor a playing run waits. Only
/// the newest request is served; the callbacks of older requests get nullptr.
class StateWorker
{
public:
    using Callback = std::function<void(StatePtr)>;

    /// Called on the worker thread, one call at a time.
    using Finder = std::function<StatePtr(const IsStale&)>;

    StateWorker();
    ~StateWorker();
    StateWorker(const StateWorker&) = delete;
    StateWorker& operator=(const StateWorker&) = delete;

    void submit(Finder, Callback);

private:
    struct StateRequest
    {
        Finder find;
        Callback callback;
        std::uint64_t number = 0;
    };

    void threadMain();
    [[nodiscard]] bool isStale(std::uint64_t number) const;

    mutable std::mutex m_mutex;
    std::condition_variable m_wake;
    std::vector<StateRequest> m_waiting;
    std::uint64_t m_newest = 0;
    bool m_stop = false;
    std::thread m_thread; ///< declared last, because it uses the members above
};

} // namespace lightcone::session
