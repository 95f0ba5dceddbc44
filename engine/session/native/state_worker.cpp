#include "engine/session/native/state_worker.h"

#include <utility>

namespace lightcone::session {

StateWorker::StateWorker()
    : m_thread([this] { threadMain(); })
{
}

StateWorker::~StateWorker()
{
    {
        const std::lock_guard lock(m_mutex);
        m_stop = true;
        ++m_newest;
    }
    m_wake.notify_all();
    m_thread.join();
}

void StateWorker::submit(Finder find, Callback answer)
{
    {
        const std::lock_guard lock(m_mutex);
        m_waiting.push_back({std::move(find), std::move(answer), ++m_newest});
    }
    m_wake.notify_all();
}

bool StateWorker::isStale(std::uint64_t number) const
{
    const std::lock_guard lock(m_mutex);
    return number != m_newest;
}

void StateWorker::threadMain()
{
    while (true) {
        std::vector<StateRequest> questions;
        {
            std::unique_lock lock(m_mutex);
            m_wake.wait(lock, [this] { return m_stop || !m_waiting.empty(); });
            questions.swap(m_waiting);
            if (m_stop && questions.empty()) {
                return;
            }
        }
        for (const auto& question : questions) {
            const auto stale = [this, &question] { return isStale(question.number); };
            question.callback(stale() ? nullptr : question.find(stale));
        }
    }
}

} // namespace lightcone::session
