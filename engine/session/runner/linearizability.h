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
    bool applies = false; ///< the run shows requests about keys and values
    bool pending = false; ///< the first judgement has not ended

    /// Its events are the answer and the request of the first impossible operation.
    analysis::checkers::Verdict verdict{};
    std::uint64_t events = 0; ///< the number of events that were judged
    std::uint64_t operations = 0;

    std::shared_ptr<const render::Linearization>
        linearization{}; ///< nullptr while nothing is known
};
using LinearizabilityPtr = std::shared_ptr<const LinearizabilityResult>;

/// Judges the operations up to an event at once. The result is the same on every machine.
LinearizabilityResult linearizabilityOf(const trace::TracePtr&, EventId last,
                                        std::uint64_t maxSteps = 100'000'000);

/// Limits for one judgement.
struct LinearizabilityLimits
{
    std::chrono::milliseconds timeout = std::chrono::minutes(10); ///< gives up after this time
    std::chrono::milliseconds minPause{250}; ///< the shortest pause between two judgements
    int pauseFactor =
        30; ///< while the run grows: the pause as a multiple of the last judgement's duration
    std::chrono::milliseconds idleTimeout{
        2500}; ///< a run that has not grown for so long ends the pause
    std::size_t memory = std::size_t{512} << 20; ///< for the search of one key
};

/// Judges a run's client operations on a separate thread while the run grows. Pauses between
/// judgements limit the processor time.
class LinearizabilityChecker
{
public:
    explicit LinearizabilityChecker(LinearizabilityLimits limits = {});
    LinearizabilityChecker(const LinearizabilityChecker&) = delete;
    LinearizabilityChecker& operator=(const LinearizabilityChecker&) = delete;
    ~LinearizabilityChecker();

    /// Sets the run to judge and how much of it may be read. Another trace starts over; nullptr
    /// stops. Returns at once.
    void setTrace(const trace::TracePtr&, std::uint64_t events);

    /// The newest result for the current trace; never nullptr. Another pointer means a new result.
    [[nodiscard]] LinearizabilityPtr latestResult() const;

    /// Whether all events so far have been judged.
    [[nodiscard]] bool isUpToDate() const;

private:
    void run();

    LinearizabilityLimits m_limits;
    mutable std::mutex m_mutex;
    std::condition_variable m_wake;
    trace::TracePtr m_trace;
    std::uint64_t m_events = 0;
    std::uint64_t m_checkedEvents = 0; ///< part of m_events
    std::uint64_t m_version = 0; ///< changes with m_trace
    bool m_stop = false;
    LinearizabilityPtr m_newest;
    std::thread m_thread; ///< last, because it uses the members above
};

} // namespace lightcone::session
