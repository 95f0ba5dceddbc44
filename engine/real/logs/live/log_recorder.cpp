#include "engine/real/logs/live/log_recorder.h"

#include <utility>

namespace lightcone::real::logs {

LogRecorder::LogRecorder(const FollowOptions& options)
    : m_options(options.import)
    , m_newest(std::make_shared<LogRevision>(LogRevision::empty()))
    , m_folder(options.watch, "logs")
    , m_captures(m_folder.path(),
                 [this](const session::CaptureInterval& interval) { return writerOf(interval); })
{
    m_captures.setTrace(m_newest->run->trace);
    if (!m_folder.path().empty()) {
        handleFileWriteResult(m_folder.createAndLock());
    }
}

LogRecorder::~LogRecorder()
{
    m_captures.write();
    writePart();
}

void LogRecorder::addRevision(LogRevision revision)
{
    const auto& before = *m_newest->run;
    const auto& run = *revision.run;
    if (const auto query = m_captures.armedQuery(); query.empty()) {
        m_trigger.reset();
    } else if (!m_trigger || m_trigger->query() != query) {
        m_trigger.emplace(query, before, before.last());
    }
    m_captures.moveTo(run.trace, [&](EventId event) { return run.matchingEvent(before, event); });
    m_newest = std::make_shared<LogRevision>(std::move(revision));
    for (const auto& check : run.checks) {
        if (check.verdict.isViolated()
            && m_violatedRules.emplace(run.trace->about().card.title, check.card.name).second) {
            m_captures.captureAround(check.recorded, check.card.name + ": " + check.verdict.text);
        }
    }
    if (!m_trigger) {
        return;
    }
    if (const auto onsets = m_trigger->findNew(run); !onsets) {
        m_captures.onTriggered(onsets.error());
    } else {
        for (const auto event : *onsets) {
            m_captures.onTriggered(event);
        }
    }
}

std::optional<RetainedLines::Selection> LogRecorder::trimLines(const FollowedRun& shown)
{
    const auto max = m_folder.settings().maxEvents;
    if (m_newest->lines.weight() < (m_captures.hasPendingCapture() ? 4 * max : max)) {
        return std::nullopt;
    }
    m_captures.write();
    writePart();
    RetainedLines::Selection selection{max / 4};
    for (const auto& note : shown.trace->annotations().upTo(shown.last())) {
        selection.pinned.push_back(m_newest->run->matchingEvent(shown, note.event));
        selection.pinned.push_back(m_newest->run->matchingEvent(shown, note.to));
    }
    return selection;
}

session::CaptureManager::Writer
LogRecorder::writerOf(const session::CaptureInterval& interval) const
{
    return [whole = m_newest, options = m_options, interval](const std::filesystem::path& file) {
        const RetainedLines::Selection selection{whole->lines.weight(), interval.from};
        const auto run = whole->next(selection, {}, options).run;
        (void)run->copyNotesFrom(*whole->run);
        run->trace->annotations().put(
            trace::Annotation{run->matchingEvent(*whole->run, interval.trigger),
                              {},
                              "kept because: " + interval.why});
        return run->save(file.string());
    };
}

void LogRecorder::writePart()
{
    ++m_parts;
    if (m_folder.path().empty() || m_newest->run->logs.empty()) {
        return;
    }
    if (m_part.valid()) {
        handleFileWriteResult(m_part.get());
    }
    m_folder.removeOldest();
    if (const auto claimed = m_folder.createAndLock(); !claimed) {
        return handleFileWriteResult(claimed);
    }
    const auto file = m_folder.path() / session::flightPartName(m_parts);
    m_part = std::async(std::launch::async,
                        [run = m_newest->run, file] { return run->save(file.string()); });
}

void LogRecorder::handleFileWriteResult(const Result<void>& written)
{
    m_problem = written ? "" : "The flight recorder cannot write: " + written.error().text();
}

void LogRecorder::flush(Duration now)
{
    if (m_part.valid() && m_part.wait_for(Duration{}) == std::future_status::ready) {
        handleFileWriteResult(m_part.get());
    }
    m_captures.flush((*m_newest->run->trace)[m_newest->run->last()].at, now);
}

session::RecorderStatus LogRecorder::status() const
{
    auto status = m_captures.status();
    status.truncations = m_parts;
    status.problem = m_problem.empty() ? status.problem : m_problem;
    return status;
}

} // namespace lightcone::real::logs
