#include "views/panels/events/event_search.h"

#include <QDeadlineTimer>

#include <chrono>
#include <utility>

namespace lightcone::panels::events {
namespace {

// Results are published this often, so that stopping is quick and progress is smooth.
constexpr std::chrono::milliseconds searchSlice(10);

} // namespace

EventSearch::EventSearch(QObject* parent)
    : QObject(parent)
{
}

EventSearch::~EventSearch()
{
    stop();
}

void EventSearch::start(const analysis::query::Query& question, const trace::TracePtr& trace,
                        std::uint64_t events)
{
    stop();
    m_targetCount = events;
    m_thread = std::thread([this, question, trace] { work(question, trace); });
}

void EventSearch::setEventCount(std::uint64_t events)
{
    {
        const std::scoped_lock lock(m_mutex);
        m_targetCount = events;
    }
    m_wake.notify_one();
}

void EventSearch::stop()
{
    if (!m_thread.joinable()) {
        return;
    }
    {
        const std::scoped_lock lock(m_mutex);
        m_stop = true;
    }
    m_wake.notify_one();
    m_thread.join();
    m_thread = {};
    m_stop = false;
    m_progressQueued = false;
    m_found.clear();
    m_targetCount = 0;
    m_checkedCount = 0;
    m_problem.clear();
}

std::uint64_t EventSearch::takeMatches(std::vector<std::uint64_t>& found)
{
    const std::scoped_lock lock(m_mutex);
    found.insert(found.end(), m_found.begin(), m_found.end());
    m_found.clear();
    m_progressQueued = false;
    return m_checkedCount;
}

std::string EventSearch::queryError() const
{
    const std::scoped_lock lock(m_mutex);
    return m_problem;
}

std::uint64_t EventSearch::targetCount() const
{
    const std::scoped_lock lock(m_mutex);
    return m_targetCount;
}

void EventSearch::work(analysis::query::Query question, trace::TracePtr trace)
{
    analysis::query::EventFilter filter(std::move(question), std::move(trace));
    std::vector<std::uint64_t> found;
    while (true) {
        std::uint64_t until = 0;
        {
            std::unique_lock lock(m_mutex);
            m_wake.wait(lock, [&] { return m_stop || filter.processedCount() < m_targetCount; });
            if (m_stop) {
                return;
            }
            until = m_targetCount;
        }
        const QDeadlineTimer slice(searchSlice);
        while (filter.processedCount() < until && !slice.hasExpired()) {
            if (filter.matchNext()) {
                found.push_back(filter.processedCount());
            }
        }
        const std::scoped_lock lock(m_mutex);
        m_found.insert(m_found.end(), found.begin(), found.end());
        found.clear();
        m_checkedCount = filter.processedCount();
        m_problem = filter.problem() ? filter.problem()->message : std::string();
        if (!m_progressQueued) {
            m_progressQueued = true;
            QMetaObject::invokeMethod(this, &EventSearch::progressed, Qt::QueuedConnection);
        }
    }
}

} // namespace lightcone::panels::events
