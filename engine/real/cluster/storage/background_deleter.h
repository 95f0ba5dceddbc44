#pragma once

#include <condition_variable>
#include <deque>
#include <memory>
#include <mutex>
#include <thread>

namespace lightcone::real::cluster {

/// Frees large objects on a thread of its own, in small portions (see FreePacer).
class BackgroundDeleter
{
public:
    BackgroundDeleter() = default;
    BackgroundDeleter(const BackgroundDeleter&) = delete;
    BackgroundDeleter& operator=(const BackgroundDeleter&) = delete;

    /// Frees the remaining objects without pauses.
    ~BackgroundDeleter();

    /// Queues the object for deletion and returns at once. The first call starts the thread.
    void discard(std::shared_ptr<const void> object);

private:
    void run();
    void pause();

    std::mutex m_mutex;
    std::condition_variable m_changed;
    std::deque<std::shared_ptr<const void>> m_objects;
    bool m_stopping = false;
    std::thread m_thread;
};

} // namespace lightcone::real::cluster
