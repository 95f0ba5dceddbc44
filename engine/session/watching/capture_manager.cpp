#include "engine/session/watching/capture_manager.h"

#include "engine/trace/counterpart.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::session {

CaptureManager::CaptureManager(std::filesystem::path folder,
                               std::function<Writer(const CaptureInterval&)> writerOf)
    : m_folder(std::move(folder))
    , m_writerOf(std::move(writerOf))
{
}

void CaptureManager::setTrace(trace::TracePtr trace)
{
    m_trace = std::move(trace);
    arm();
}

void CaptureManager::rewind(trace::TracePtr trace)
{
    if (!m_replaced) {
        m_replaced = m_trace;
        m_waited = std::exchange(m_capture, std::nullopt);
    } else if (m_capture) {
        m_capture->trigger = std::min(m_capture->trigger, EventId(trace->size()));
    }
    setTrace(std::move(trace));
    // Assume that a state query already held, so that a lasting state does not trigger a new
    // capture.
    m_held = m_query && !m_query->usesEvents();
}

void CaptureManager::finishRebuild()
{
    if (auto waited = std::exchange(m_waited, std::nullopt)) {
        const auto shift = trace::shiftBetween(*m_replaced, *m_trace);
        waited->trigger = trace::counterpartOf(*m_replaced, waited->trigger, *m_trace);
        waited->from = std::min(waited->from + shift, m_capture ? m_capture->from : Instant::max());
        waited->until = std::max(waited->until + shift, m_capture ? m_capture->until : Instant{});
        m_capture = std::move(waited);
    }
    m_replaced.reset();
}

trace::TimeOfDay CaptureManager::timeOf(EventId event) const
{
    return trace::startTimeOf(*m_trace).value_or(trace::TimeOfDay{})
        + (event ? (*m_trace)[event].at.time_since_epoch() : Duration{});
}

/// Records that the capture reason `why` holds at the event. Returns false if the run is being
/// rebuilt and the same reason was already recorded for that time.
bool CaptureManager::isNew(EventId event, const std::string& why)
{
    constexpr std::size_t maxChecked = 4096;
    const auto at = timeOf(event);
    const auto covers = [&](const CheckedInterval& each) {
        return each.why == why && each.from <= at && at <= each.until;
    };
    if (m_replaced && std::ranges::any_of(m_checkedIntervals, covers)) {
        return false;
    }
    if (m_checkedIntervals.empty() || !covers(m_checkedIntervals.back())) {
        m_checkedIntervals.push_back({why, at - trace::minClockError, at});
    }
    m_checkedIntervals.back().until = at + trace::minClockError;
    if (m_checkedIntervals.size() > maxChecked) {
        m_checkedIntervals.pop_front();
    }
    return true;
}

void CaptureManager::setTrigger(CaptureTrigger trigger, std::optional<analysis::query::Query> query)
{
    m_status.trigger = std::move(trigger);
    m_status.problem.clear();
    m_query = std::move(query);
    m_held = false;
    m_triggered = 0;
    if (m_query) {
        m_checkedIntervals.push_back({m_query->text(), trace::TimeOfDay::min(), timeOf(last())});
    }
    arm();
}

void CaptureManager::arm()
{
    m_trigger.reset();
    if (m_query) {
        m_trigger.emplace(*m_query, m_trace).skipTo(last(), nullptr);
    }
}

void CaptureManager::checkTrigger(const analysis::query::ClusterView* states)
{
    if (!m_trigger) {
        return;
    }
    const auto holds = m_trigger->reached(last(), states);
    const auto why = !holds ? std::optional(holds.error().message)
        : *holds            ? std::optional(m_query->text())
                            : std::nullopt;
    if (std::exchange(m_held, why.has_value()) || !why || !isNew(last(), *why) || m_capture) {
        return;
    }
    onTriggered(holds ? Result<EventId>(last()) : holds.error());
}

void CaptureManager::onTriggered(const Result<EventId>& event)
{
    if (!m_query || m_capture) {
        return;
    }
    if (!event) {
        m_status.problem = "The trigger is off: " + event.error().message;
    } else {
        extendCapture(*event, m_query->text());
        if (++m_triggered < maxCaptures) {
            return;
        }
        m_status.problem = fmt::format(
            "The trigger is off after {} files: set it again to save more", maxCaptures);
    }
    m_query.reset();
    arm();
}

void CaptureManager::captureAround(EventId event, std::string why)
{
    event = std::min(event, last());
    if (isNew(event, why)) {
        extendCapture(event, std::move(why));
    }
}

void CaptureManager::extendCapture(EventId event, std::string why)
{
    if (m_folder.empty() || !event) {
        return;
    }
    const auto at = (*m_trace)[event].at;
    if (!m_capture) {
        m_capture = CaptureInterval{std::move(why), event, at, at};
    }
    m_capture->from = std::min(m_capture->from, at - m_status.trigger.before);
    m_capture->until = std::max(m_capture->until, at + m_status.trigger.after);
    m_deadline.reset();
}

void CaptureManager::moveTo(trace::TracePtr trace, const std::function<EventId(EventId)>& sameEvent)
{
    if (const auto event = m_capture ? sameEvent(m_capture->trigger) : EventId()) {
        const auto shift = (*trace)[event].at - (*m_trace)[m_capture->trigger].at;
        m_capture = {m_capture->why, event, m_capture->from + shift, m_capture->until + shift};
    } else {
        write();
    }
    m_trace = std::move(trace);
    m_trigger.reset();
}

void CaptureManager::flush(Instant ofRun, Duration now)
{
    if (m_writing.valid() && m_writing.wait_for(Duration{}) != std::future_status::ready) {
        return;
    }
    waitForWriter();
    if (!m_capture) {
        return;
    }
    constexpr Duration underWay = std::chrono::seconds(1);
    const auto deadline = m_deadline.value_or(now + m_status.trigger.after + underWay);
    m_deadline = deadline;
    if (ofRun > m_capture->until || now >= deadline) {
        write();
    }
}

void CaptureManager::write()
{
    if (m_capture) {
        writeLater(m_capture->why, m_writerOf(*m_capture));
        m_capture.reset();
    }
}

void CaptureManager::writeLater(const std::string& why, Writer writer)
{
    if (m_folder.empty()) {
        return;
    }
    waitForWriter();
    m_status.captureReason = why;
    m_file = m_folder / fmt::format("kept-{}.lightcone", m_status.capturedFiles.size() + 1);
    m_writing = std::async(std::launch::async, std::move(writer), m_file);
}

/// Waits for the file that is being written.
void CaptureManager::waitForWriter()
{
    if (!m_writing.valid()) {
        return;
    }
    if (const auto written = m_writing.get()) {
        m_status.capturedFiles.push_back(m_file);
    } else {
        m_status.problem =
            "The events around the trigger cannot be saved: " + written.error().text();
    }
    m_status.captureReason.clear();
}

RecorderStatus CaptureManager::status() const
{
    auto status = m_status;
    if (const auto& interval = m_waited ? m_waited : m_capture) {
        status.captureReason = interval->why;
    }
    return status;
}

} // namespace lightcone::session
