#pragma once

#include "engine/analysis/query/query.h"
#include "engine/core/error.h"
#include "engine/trace/trace.h"

#include <QObject>

#include <condition_variable>
#include <cstdint>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

namespace lightcone::panels::events {

/// Evaluates a query for every event of a trace on a separate thread, and continues as the trace
/// grows. The window fetches the results.
class EventSearch final : public QObject
{
    Q_OBJECT

public:
    explicit EventSearch(QObject* parent = nullptr);
    ~EventSearch() override;

    /// Starts a new search. `events` is the number of events that may be read.
    void start(const analysis::query::Query& question, const trace::TracePtr& trace,
               std::uint64_t events);

    /// Raises the number of events that may be read.
    void setEventCount(std::uint64_t events);

    void stop();

    /// Appends new results to `found`. Returns how many events were evaluated.
    std::uint64_t takeMatches(std::vector<std::uint64_t>& found);

    /// The error from evaluating the query for an event; empty if there is none.
    [[nodiscard]] std::string queryError() const;

    /// The number of events that should be evaluated.
    [[nodiscard]] std::uint64_t targetCount() const;
    [[nodiscard]] bool isRunning() const { return m_thread.joinable(); }

signals:
    /// There are new results, or the search has reached the end.
    void progressed();

private:
    void work(analysis::query::Query question, trace::TracePtr trace);

    std::thread m_thread;
    mutable std::mutex m_mutex;
    std::condition_variable m_wake;
    std::vector<std::uint64_t> m_found;
    std::uint64_t m_targetCount = 0;
    std::uint64_t m_checkedCount = 0;
    std::string m_problem;
    bool m_stop = false;
    bool m_progressQueued = false; ///< true while progressed() is queued
};

} // namespace lightcone::panels::events
