#include "views/panels/logs/log_digest.h"

#include "engine/trace/capabilities.h"
#include "views/common/run/event_formatter.h"

#include <algorithm>
#include <utility>

namespace lightcone::panels::logs {
namespace {

void indexLinesOf(const real::logs::InputFile& input, LogFile& file)
{
    file.text = input.text;
    for (std::size_t at = 0; at < file.text.size();) {
        file.starts.push_back(static_cast<std::uint32_t>(at));
        at = std::min(file.text.find('\n', at), file.text.size()) + 1;
    }
}

void digestEvent(LogDigest& digest, EventId id, const trace::Event& event)
{
    if (event.kind == trace::Kind::Say) {
        // Only inferred Say events are summaries. An exported lesson also has Say events, which are
        // narration and not elections.
        if (const auto logged = trace::logSourceOf(event); logged && logged->inferred) {
            digest.summaries.push_back(id);
        }
        return;
    }
    if (const auto verdict = analysis::checkers::recordedVerdictOf(event)) {
        const auto culprit =
            event.cause ? trace::logSourceOf((*digest.trace)[event.cause]) : std::nullopt;
        if (culprit && verdict->status() >= analysis::checkers::VerdictStatus::Suspect) {
            auto& status = digest.files[culprit->file].violatingLines[culprit->line];
            status = std::max(status, verdict->status());
        }
        return;
    }
    const auto logged = trace::logSourceOf(event);
    // Both events of an inferred message are marked as inferred. Only the event that a log line
    // states has that line's text, so skip the other event.
    if (!logged || (logged->inferred && logged->text.empty()) || logged->line == 0) {
        return;
    }
    digest.firstLine = digest.firstLine ? digest.firstLine : id;
    auto& events = digest.files[logged->file].events;
    if (!events.empty() && events.back().first == logged->line) {
        return;
    }
    events.emplace_back(logged->line, id);
    if (!logged->topic.empty()) {
        ++digest.topics[logged->topic];
    }
}

} // namespace

LogDigester::LogDigester(common::run::RunView& run, QObject* parent)
    : QObject(parent)
    , m_run(run)
    , m_worker([this](const DigestJob& order) { return runJob(order); })
{
    connect(&run, &common::run::RunView::opened, this, &LogDigester::startDigest);
    connect(&run, &common::run::RunView::branchChanged, this, [this] {
        if (isFollowing()) {
            m_awaited = m_run.trace();
            m_worker.submit({m_awaited, nullptr});
        }
    });
}

bool LogDigester::isFollowing() const
{
    return m_run.isOpen() && m_run.trace() && m_run.session().liveWatch() != nullptr
        && trace::capabilitiesOf(m_run.trace()->about()).readsLines;
}

void LogDigester::setInputs(trace::TracePtr trace, InputsPtr inputs)
{
    m_expected = {std::move(trace), std::move(inputs)};
}

void LogDigester::startDigest()
{
    const auto& trace = m_run.trace();
    const auto expected = std::exchange(m_expected, {});
    m_digest->reset();
    m_awaited = trace && trace::capabilitiesOf(trace->about()).readsLines ? trace : nullptr;
    if (m_awaited) {
        m_worker.submit({trace, expected.trace == trace ? expected.inputs : nullptr});
    }
    emit changed();
}

bool LogDigester::runJob(const DigestJob& order)
{
    auto digest = std::make_shared<LogDigest>();
    digest->trace = order.trace;
    digest->inputs = order.inputs;
    digest->report = trace::importReportOf(*order.trace).value_or(trace::ImportReport{});
    for (EventId id(1); id.value <= order.trace->size(); ++id.value) {
        if (id.value % 4096 == 0 && m_worker.isSuperseded()) {
            return false;
        }
        digestEvent(*digest, id, (*order.trace)[id]);
    }
    for (const auto& line : digest->report.unread) {
        digest->files[line.file].unparsed[line.line] = line.text;
    }
    for (auto& each : digest->files) {
        std::ranges::sort(each.second.events);
    }
    for (std::size_t i = 0; order.inputs && i < order.inputs->size(); ++i) {
        const auto& input = (*order.inputs)[i];
        if (const auto file = digest->files.find(input.name); file != digest->files.end()) {
            indexLinesOf(input, file->second);
        }
    }
    QMetaObject::invokeMethod(
        this,
        [this, digest] {
            if (digest->trace == m_awaited) {
                m_awaited.reset();
                m_digest.setIfCurrent(digest->trace, digest);
                emit isFollowing() ? digestExtended() : changed();
            }
        },
        Qt::QueuedConnection);
    return false;
}

} // namespace lightcone::panels::logs
