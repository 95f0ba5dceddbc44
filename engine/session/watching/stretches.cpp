#include "engine/session/watching/stretches.h"

#include "engine/trace/counterpart.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::session {

Stretches::Stretches(std::filesystem::path folder, std::function<Writer(const Stretch&)> writerOf)
    : m_folder(std::move(folder))
    , m_writerOf(std::move(writerOf))
{
}

void Stretches::follow(trace::TracePtr trace)
{
    m_trace = std::move(trace);
    arm();
}

void Stretches::rewind(trace::TracePtr trace)
{
    if (!m_replaced) {
        m_replaced = m_trace;
        m_waited = std::exchange(m_stretch, std::nullopt);
    } else if (m_stretch) {
        m_stretch->trigger = std::min(m_stretch->trigger, EventId(trace->size()));
    }
    follow(std::move(trace));
    m_held = m_query && !m_query->asksEvents(); // a state that lasts does not begin here
}

void Stretches::finishRebuild()
{
    if (auto waited = std::exchange(m_waited, std::nullopt)) {
        const auto shift = trace::shiftBetween(*m_replaced, *m_trace);
        waited->trigger = trace::counterpartOf(*m_replaced, waited->trigger, *m_trace);
        waited->from = std::min(waited->from + shift, m_stretch ? m_stretch->from : Instant::max());
        waited->until = std::max(waited->until + shift, m_stretch ? m_stretch->until : Instant{});
        m_stretch = std::move(waited);
    }
    m_replaced.reset();
}

trace::TimeOfDay Stretches::timeOf(EventId event) const
{
    return trace::beginningOf(*m_trace).value_or(trace::TimeOfDay{})
        + (event ? (*m_trace)[event].at.time_since_epoch() : Duration{});
}

/// Remembers that the reason holds at the event. False if a rebuilt run only repeats that.
bool Stretches::isNew(EventId event, const std::string& why)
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

void Stretches::setTrigger(Trigger trigger, std::optional<analysis::query::Query> query)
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

void Stretches::arm()
{
    m_trigger.reset();
    if (m_query) {
        m_trigger.emplace(*m_query, m_trace).pass(last(), nullptr);
    }
}

void Stretches::checkTrigger(const analysis::query::Cluster* states)
{
    if (!m_trigger) {
        return;
    }
    const auto holds = m_trigger->reached(last(), states);
    const auto why = !holds ? std::optional(holds.error().message)
        : *holds            ? std::optional(m_query->text())
                            : std::nullopt;
    if (std::exchange(m_held, why.has_value()) || !why || !isNew(last(), *why) || m_stretch) {
        return;
    }
    fire(holds ? Result<EventId>(last()) : holds.error());
}

void Stretches::fire(const Result<EventId>& event)
{
    if (!m_query || m_stretch) {
        return;
    }
    if (!event) {
        m_status.problem = "The trigger is off: " + event.error().message;
    } else {
        cover(*event, m_query->text());
        if (++m_triggered < maxCaptures) {
            return;
        }
        m_status.problem = fmt::format(
            "The trigger is off after {} files: set it again to save more", maxCaptures);
    }
    m_query.reset();
    arm();
}

void Stretches::keep(EventId event, std::string why)
{
    event = std::min(event, last());
    if (isNew(event, why)) {
        cover(event, std::move(why));
    }
}

void Stretches::cover(EventId event, std::string why)
{
    if (m_folder.empty() || !event) {
        return;
    }
    const auto at = (*m_trace)[event].at;
    if (!m_stretch) {
        m_stretch = Stretch{std::move(why), event, at, at};
    }
    m_stretch->from = std::min(m_stretch->from, at - m_status.trigger.before);
    m_stretch->until = std::max(m_stretch->until, at + m_status.trigger.after);
    m_deadline.reset();
}

void Stretches::moveTo(trace::TracePtr trace, const std::function<EventId(EventId)>& sameEvent)
{
    if (const auto event = m_stretch ? sameEvent(m_stretch->trigger) : EventId()) {
        const auto shift = (*trace)[event].at - (*m_trace)[m_stretch->trigger].at;
        m_stretch = {m_stretch->why, event, m_stretch->from + shift, m_stretch->until + shift};
    } else {
        write();
    }
    m_trace = std::move(trace);
    m_trigger.reset();
}

void Stretches::flush(Instant ofRun, Duration now)
{
    if (m_writing.valid() && m_writing.wait_for(Duration{}) != std::future_status::ready) {
        return;
    }
    collect();
    if (!m_stretch) {
        return;
    }
    constexpr Duration underWay = std::chrono::seconds(1);
    const auto deadline = m_deadline.value_or(now + m_status.trigger.after + underWay);
    m_deadline = deadline;
    if (ofRun > m_stretch->until || now >= deadline) {
        write();
    }
}

void Stretches::write()
{
    if (m_stretch) {
        writeLater(m_stretch->why, m_writerOf(*m_stretch));
        m_stretch.reset();
    }
}

void Stretches::writeLater(const std::string& why, Writer writer)
{
    if (m_folder.empty()) {
        return;
    }
    collect();
    m_status.keeping = why;
    m_file = m_folder / fmt::format("kept-{}.lightcone", m_status.kept.size() + 1);
    m_writing = std::async(std::launch::async, std::move(writer), m_file);
}

/// Waits for the file that is being written.
void Stretches::collect()
{
    if (!m_writing.valid()) {
        return;
    }
    if (const auto written = m_writing.get()) {
        m_status.kept.push_back(m_file);
    } else {
        m_status.problem =
            "The events around the trigger cannot be saved: " + written.error().text();
    }
    m_status.keeping.clear();
}

RecorderStatus Stretches::status() const
{
    auto status = m_status;
    if (const auto& stretch = m_waited ? m_waited : m_stretch) {
        status.keeping = stretch->why;
    }
    return status;
}

} // namespace lightcone::session
