#pragma once

#include "engine/analysis/checkers/verdict.h"
#include "engine/core/ids.h"
#include "engine/render/timeline/linearization.h"
#include "engine/trace/trace.h"

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <memory>
#include <mutex>
#include <string>
#include <thread>

namespace lightcone::session {

/// Whether a run's client operations are linearizable, as far as it is known.
struct LinearizabilityResult
{
    bool applies = false; ///< true if the run has key-value requests
    bool pending = false; ///< true until the first check has finished

    /// The verdict's events are the response and the request of the first impossible operation.
    analysis::checkers::Verdict verdict{};
    std::uint64_t events = 0; ///< the number of events that were checked
    std::uint64_t operations = 0;

    std::shared_ptr<const render::Linearization>
        linearization{}; ///< nullptr while nothing is known
};
using LinearizabilityPtr = std::shared_ptr<const LinearizabilityResult>;

/// Checks the operations up to an event synchronously. The result is the same on every machine.
LinearizabilityResult linearizabilityOf(const trace::TracePtr&, EventId last,
                                        std::uint64_t maxSteps = 100'000'000);

/// Limits for one linearizability check.
struct LinearizabilityLimits
{
    /// The check gives up after this time.
    std::chrono::milliseconds timeout = std::chrono::minutes(10);
    std::chrono::milliseconds minPause{250}; ///< the min pause between two checks
    int pauseFactor =
        30; ///< while the run grows, the pause is this multiple of the last check's duration
    std::chrono::milliseconds idleTimeout{
        2500}; ///< the pause ends if the run has not grown for this long
    std::size_t memory = std::size_t{512} << 20; ///< the max bytes for the search of one key
};

/// Checks a run's client operations on a separate thread while the run grows. Pauses between checks
/// limit the CPU time.
class LinearizabilityChecker
{
public:
    explicit LinearizabilityChecker(LinearizabilityLimits limits = {});
    LinearizabilityChecker(const LinearizabilityChecker&) = delete;
    LinearizabilityChecker& operator=(const LinearizabilityChecker&) = delete;
    ~LinearizabilityChecker();

    /// Sets the trace to check, and the number of events that may be read. A different trace
    /// restarts the check, and nullptr stops it. Returns immediately.
    void setTrace(const trace::TracePtr&, std::uint64_t events);

    /// Returns the latest result for the current trace; never nullptr. The pointer changes with
    /// each new result.
    [[nodiscard]] LinearizabilityPtr latestResult() const;

    /// Returns true if all events so far have been checked.
    [[nodiscard]] bool isUpToDate() const;

private:
    void run();

    LinearizabilityLimits m_limits;
    mutable std::mutex m_mutex;
    std::condition_variable m_wake;
    trace::TracePtr m_trace;
    std::uint64_t m_events = 0;
    std::uint64_t m_checkedEvents = 0; ///< how many of m_events have been checked
    std::uint64_t m_version = 0; ///< changes with m_trace
    bool m_stop = false;
    LinearizabilityPtr m_newest;
    std::thread m_thread; ///< declared last, because it uses the members above
};

} // namespace lightcone::session
