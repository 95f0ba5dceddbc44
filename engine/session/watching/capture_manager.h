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

/// A part of a live run that gets a file of its own.
struct CaptureInterval
{
    std::string why;
    EventId trigger;
    Instant from;
    Instant until;
};

/// Judges the trigger of a live run, and has the stretches around it written on another thread. It
/// reads no clock. For one thread.
class CaptureManager
{
public:
    /// Runs on another thread.
    using Writer = std::function<Result<void>(const std::filesystem::path&)>;

    /// folder: empty if nothing is kept. writerOf: takes what it needs of the run as it is now.
    CaptureManager(std::filesystem::path folder,
                   std::function<Writer(const CaptureInterval&)> writerOf);

    /// The run has this trace from now on, whose events so far do not trigger. Call write() first
    /// if its events have other numbers.
    void setTrace(trace::TracePtr);

    /// The end of the run is made again in this trace. Its new events are judged, but until
    /// finishRebuild(), what has triggered before does not trigger again.
    void rewind(trace::TracePtr);
    void finishRebuild();

    /// query: the trigger's, parsed.
    void setTrigger(CaptureTrigger, std::optional<analysis::query::Query> query);

    /// Call this after each step. `states` may be nullptr unless asksStates().
    void checkTrigger(const analysis::query::ClusterView* states);
    [[nodiscard]] bool needsStates() const { return m_trigger && m_trigger->needsStates(); }

    void captureAround(EventId, std::string why);

    // For a run that judges the trigger by itself, in place of follow() and judge().
    [[nodiscard]] std::string armedQuery() const { return m_query ? m_query->text() : ""; }
    void onTriggered(const Result<EventId>&); ///< the error says why the query cannot be judged
    void moveTo(trace::TracePtr, const std::function<EventId(EventId)>& sameEvent);

    /// Whether a stretch waits for its end.
    [[nodiscard]] bool hasPendingCapture() const { return m_capture.has_value(); }

    /// Writes a stretch that has ended. now: any clock that goes on when the nodes do nothing.
    void flush(Instant ofRun, Duration now);

    /// Begins to write the stretch that waits, as far as it has come.
    void write();

    /// Keeps another file.
    void writeLater(const std::string& why, Writer);

    [[nodiscard]] RecorderStatus status() const;

    /// So many stretches are kept until the trigger is set again.
    static constexpr unsigned maxCaptures = 20;

private:
    /// A time in which a reason has had its chance to trigger.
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
    bool m_held = false; ///< the query held after the last step
    unsigned m_triggered = 0;
    std::optional<CaptureInterval> m_capture;
    std::optional<Duration> m_deadline; ///< of m_stretch
    std::deque<CheckedInterval> m_checkedIntervals;
    trace::TracePtr m_replaced; ///< while the run is rebuilt
    std::optional<CaptureInterval> m_waited; ///< in m_replaced
    std::filesystem::path m_file; ///< that m_writing writes
    std::future<Result<void>> m_writing; ///< its destructor waits for the file
};

} // namespace lightcone::session
