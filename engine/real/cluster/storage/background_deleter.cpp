#include "engine/real/cluster/storage/background_deleter.h"

#include "engine/core/free_pacer.h"

#include <chrono>
#include <utility>

namespace lightcone::real::cluster {

BackgroundDeleter::~BackgroundDeleter()
{
    {
        const std::lock_guard guard(m_mutex);
        m_stopping = true;
    }
    m_changed.notify_one();
    if (m_thread.joinable()) {
        m_thread.join();
    }
}

void BackgroundDeleter::discard(std::shared_ptr<const void> object)
{
    const std::lock_guard guard(m_mutex);
    m_objects.push_back(std::move(object));
    if (!m_thread.joinable()) {
        m_thread = std::thread([this] { run(); });
    }
    m_changed.notify_one();
}

void BackgroundDeleter::run()
{
    while (true) {
        std::unique_lock lock(m_mutex);
        m_changed.wait(lock, [this] { return m_stopping || !m_objects.empty(); });
        if (m_objects.empty()) {
            return;
        }
        auto object = std::move(m_objects.front());
        m_objects.pop_front();
        lock.unlock();
        const FreePacer pacer([this] { pause(); });
        object.reset();
    }
}

/// Pauses between two portions of freeing. The pause is skipped if more objects are queued, because
/// otherwise the queue could grow without limit.
void BackgroundDeleter::pause()
{
    constexpr auto betweenFrees = std::chrono::milliseconds(1);
    std::unique_lock lock(m_mutex);
    m_changed.wait_for(lock, betweenFrees, [this] { return m_stopping || !m_objects.empty(); });
}

} // namespace lightcone::real::cluster
