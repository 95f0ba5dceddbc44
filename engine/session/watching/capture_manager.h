#pragma once

#include "engine/analysis/query/cluster.h"
#include "engine/session/live_watch.h"
#include "engine/session/playback/breakpoint.h"
#include "engine/trace/time_of_day.h"

#include <deque>
#include <filesystem>
#include <functional>
#include <future>
#include <optional>
#include <string>

namespace lightcone::session {

/// An interval of a live run that is saved in a file of its own.
struct CaptureInterval
{
    std::string why;
    EventId trigger;
    Instant from;
    Instant until;
};

/// Evaluates the capture trigger of a live run, and writes the interval around each trigger to a
/// file on another thread. The manager reads no clock. Use it on one thread.
class CaptureManager
{
public:
    /// Runs on another thread.
    using Writer = std::function<Result<void>(const std::filesystem::path&)>;

    /// An empty `folder` disables captures. `writerOf` copies what its Writer needs from the
    /// current run.
    CaptureManager(std::filesystem::path folder,
                   std::function<Writer(const CaptureInterval&)> writerOf);

    /// Switches to another trace, whose existing events do not trigger. Call write() first if the
    /// new trace numbers its events differently.
    void setTrace(trace::TracePtr);

    /// Switches to a trace in which the end of the run is being rebuilt. New events are checked,
    /// but until finishRebuild(), an earlier trigger does not fire again.
    void rewind(trace::TracePtr);
    void finishRebuild();

    /// `query` is the trigger's query, parsed.
    void setTrigger(CaptureTrigger, std::optional<analysis::query::Query> query);

    /// Call this after each step. `states` may be nullptr unless needsStates().
    void checkTrigger(const analysis::query::ClusterView* states);
    [[nodiscard]] bool needsStates() const { return m_trigger && m_trigger->needsStates(); }

    void captureAround(EventId, std::string why);

    // For a run that evaluates the trigger itself, instead of calling setTrace() and
    // checkTrigger().
    [[nodiscard]] std::string armedQuery() const { return m_query ? m_query->text() : ""; }
    void onTriggered(const Result<EventId>&); ///< an error says why the query cannot be evaluated
    void moveTo(trace::TracePtr, const std::function<EventId(EventId)>& sameEvent);

    /// Returns true if a capture is waiting for the end of its interval.
    [[nodiscard]] bool hasPendingCapture() const { return m_capture.has_value(); }

    /// Writes a capture whose interval has ended. `now` comes from any clock that also advances
    /// while the nodes are idle.
    void flush(Instant ofRun, Duration now);

    /// Starts writing the pending capture with the events so far.
    void write();

    /// Saves an additional file with the given writer.
    void writeLater(const std::string& why, Writer);

    [[nodiscard]] RecorderStatus status() const;

    /// The max number of captures until the trigger is set again.
    static constexpr unsigned maxCaptures = 20;

private:
    /// An interval in which the reason `why` has already had its chance to trigger.
    struct CheckedInterval
    {
        std::string why;
        trace::TimeOfDay from;
        trace::TimeOfDay until;
    };

    bool isNew(EventId, const std::string& why);
    void extendCapture(EventId, std::string why);
    [[nodiscard]] trace::TimeOfDay timeOf(EventId) const;
    void arm();
    void waitForWriter();
    [[nodiscard]] EventId last() const { return EventId(m_trace->size()); }

    std::filesystem::path m_folder;
    std::function<Writer(const CaptureInterval&)> m_writerOf;
    trace::TracePtr m_trace;
    RecorderStatus m_status;
    std::optional<analysis::query::Query> m_query;
    std::optional<Breakpoint> m_trigger;
    bool m_held = false; ///< true if the query held after the last step
    unsigned m_triggered = 0;
    std::optional<CaptureInterval> m_capture;
    std::optional<Duration> m_deadline; ///< when m_capture is written at the latest
    std::deque<CheckedInterval> m_checkedIntervals;
    trace::TracePtr m_replaced; ///< the previous trace, while the run is rebuilt
    std::optional<CaptureInterval> m_waited; ///< the capture that was pending in m_replaced
    std::filesystem::path m_file; ///< the file that m_writing writes
    std::future<Result<void>> m_writing; ///< its destructor waits for the file
};

} // namespace lightcone::session
