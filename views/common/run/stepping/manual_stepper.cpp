#include "views/common/run/stepping/manual_stepper.h"

#include "views/common/run/error_text.h"
#include "views/common/run/event_formatter.h"

#include <algorithm>
#include <utility>

namespace lightcone::common::run {
namespace {

/// Returns the entries that get a preview before they are selected, the first one last.
std::vector<std::size_t> eagerPreviewsOf(const std::vector<ChoiceEntry>& entries)
{
    constexpr std::size_t maxEager = 24;
    std::vector<std::size_t> indexes;
    for (auto index = std::min(entries.size(), maxEager); index > 0; --index) {
        indexes.push_back(index - 1);
    }
    return indexes;
}

} // namespace

ManualStepper::ManualStepper(RunView& run)
    : m_run(run)
{
    connect(&run, &RunView::changed, this, &ManualStepper::followRun);
    connect(&run, &RunView::stagingChanged, this, &ManualStepper::refreshTexts);
    connect(&run.cursor(), &theme::Cursor::changed, this, &ManualStepper::followRun);
}

session::Stepping ManualStepper::stepping() const
{
    using session::Stepping;
    return !m_isActive ? Stepping::Off
        : m_showsSyncs ? Stepping::ShowsSyncs
                       : Stepping::CompletesSyncs;
}

void ManualStepper::setActive(bool active)
{
    if (std::exchange(m_isActive, active) != active) {
        *m_list = {};
        applyMode();
    }
}

void ManualStepper::setShowsSyncs(bool shows)
{
    if (std::exchange(m_showsSyncs, shows) != shows) {
        applyMode();
    }
}

void ManualStepper::applyMode()
{
    m_waitingChoices = 0;
    if (m_run.isOpen()) {
        m_run.session().setStepping(stepping());
        m_run.pollSoon();
    }
    refreshTexts();
    emit modeChanged();
}

void ManualStepper::refreshTexts()
{
    m_requested->reset();
    followRun();
}

ManualStepper::Moment ManualStepper::momentAtCursor() const
{
    const EventId last(m_run.eventCount());
    const auto& cursor = m_run.cursor();
    // A cursor that follows the end hears of new events after this object.
    const auto event = cursor.followsEnd() ? last : std::min(cursor.event(), last);
    return {event, event == last ? m_run.now() : m_run.timeOf(event), event == last};
}

bool ManualStepper::isAtEnd() const
{
    return momentAtCursor().isAtEnd;
}

bool ManualStepper::hasCurrentList() const
{
    return m_isActive && m_list->entries && !isListing()
        && m_run.snapshot().commands >= m_run.session().commandsQueued();
}

bool ManualStepper::isListing() const
{
    return m_isActive && m_run.states() && (!m_list->entries || m_list->moment != momentAtCursor());
}

bool ManualStepper::isUpToDate() const
{
    return !m_isActive || !m_run.states()
        || (hasCurrentList() && (entries().empty() || m_list->previews.contains(selected())));
}

const std::vector<ChoiceEntry>& ManualStepper::entries() const
{
    static const std::vector<ChoiceEntry> none;
    return m_list->entries ? *m_list->entries : none;
}

const PreviewSummary* ManualStepper::previewOf(std::size_t index) const
{
    const auto found = m_list->previews.find(index);
    if (found == m_list->previews.end()) {
        return nullptr;
    }
    const auto& preview = found->second;
    return preview ? &*preview : nullptr;
}

ManualStepper::Job ManualStepper::makeJob() const
{
    const auto moment = momentAtCursor();
    Job job{{m_run.trace(), m_run.states(), moment.event, moment.now}, moment, stepping()};
    EventFormatter::translateVocabulary(job.vocabulary, m_run.trace()->about().card.id);
    job.vocabulary = job.vocabulary.withStaging(m_run.staging());
    return job;
}

void ManualStepper::followRun()
{
    if (!m_isActive || !m_run.states()) {
        return;
    }
    if (const auto moment = momentAtCursor(); std::exchange(*m_requested, moment) != moment) {
        if (!m_worker) {
            m_worker = std::make_unique<Worker<Job>>([this](Job& job) { return work(job); });
        }
        m_worker->submit(makeJob());
    }
    if (m_waitingChoices > 0) { // after all views have heard of the change
        QMetaObject::invokeMethod(this, &ManualStepper::chooseIfWaiting, Qt::QueuedConnection);
    }
}

/// Runs on the worker's thread. A new list arrives together with its first preview.
bool ManualStepper::work(Job& job)
{
    const auto& point = job.point;
    std::optional<EventHeadline> lastStep;
    if (!job.entries) {
        job.entries = std::make_shared<const std::vector<ChoiceEntry>>(
            ChoiceList::entriesOf(choicesAt(point), *point.trace, job.vocabulary));
        job.previews = eagerPreviewsOf(*job.entries);
        const auto last = latestNotableEvent(*point.trace, point.event);
        lastStep = last
            ? headlineOf({*point.trace, point.states.get(), point.event, job.vocabulary}, last)
            : EventHeadline();
    }
    std::size_t index = 0;
    std::optional<PreviewSummary> summary;
    trace::TracePtr previewed;
    if (!job.previews.empty()) {
        index = job.previews.back();
        job.previews.pop_back();
        if (const auto preview =
                session::previewOf(point, (*job.entries)[index].lines, job.stepping)) {
            summary = summaryOf(*preview, job.vocabulary);
            previewed = preview->trace;
        }
    }
    QMetaObject::invokeMethod(this, [this, job, lastStep, index, summary, previewed] {
        if (!m_isActive || job.point.trace != m_run.trace() || *m_requested != job.moment
            || (!lastStep && job.entries != m_list->entries)) {
            return;
        }
        if (lastStep) {
            *m_list = {job.moment, job.entries, *lastStep};
            completeHeadline(m_list->lastStep, *job.point.trace, job.vocabulary);
        }
        addPreview(index, summary, previewed, job.vocabulary);
        if (lastStep) {
            emit listChanged();
            chooseIfWaiting();
        } else {
            emit previewAdded();
        }
    });
    return !job.previews.empty();
}

void ManualStepper::addPreview(std::size_t index, std::optional<PreviewSummary> summary,
                               const trace::TracePtr& trace, const render::Vocabulary& vocabulary)
{
    if (summary) {
        completeHeadline(summary->headline, *trace, vocabulary);
    }
    m_list->previews[index] = std::move(summary);
}

void ManualStepper::select(std::size_t index)
{
    if (index >= entries().size() || std::exchange(m_list->selected, index) == index) {
        return;
    }
    if (!m_list->previews.contains(index) && m_list->moment == momentAtCursor()) {
        auto job = makeJob();
        job.entries = m_list->entries;
        job.previews = eagerPreviewsOf(entries());
        std::erase_if(job.previews, [&](std::size_t each) {
            return each == index || m_list->previews.contains(each);
        });
        job.previews.push_back(index);
        m_worker->submit(std::move(job));
    }
    emit listChanged();
}

void ManualStepper::selectMessage(EventId message)
{
    const auto found = std::ranges::find_if(entries(), [message](const ChoiceEntry& entry) {
        return entry.isSingleMessage() && entry.choice.message == message;
    });
    select(static_cast<std::size_t>(found - entries().begin()));
}

void ManualStepper::choose(std::size_t index)
{
    if (index < entries().size() && entries()[index].isPossible()) {
        act(entries()[index].lines);
    }
}

void ManualStepper::chooseSelected()
{
    constexpr int maxWaiting = 8; // a key that is held down must not run on after its release
    if (hasCurrentList()) {
        choose(selected());
    } else if (m_isActive) {
        m_waitingChoices = std::min(m_waitingChoices + 1, maxWaiting);
    }
}

void ManualStepper::chooseIfWaiting()
{
    if (m_waitingChoices > 0 && hasCurrentList()) {
        --m_waitingChoices;
        choose(0);
    }
}

std::vector<std::string> ManualStepper::deliverableLines() const
{
    std::vector<const session::Choice*> messages;
    for (const auto& entry : entries()) {
        if (entry.isSingleMessage() && entry.choice.blocker == session::Choice::Blocker::None) {
            messages.push_back(&entry.choice);
        }
    }
    std::ranges::stable_sort(messages, {}, &session::Choice::due);
    std::vector<std::string> lines;
    lines.reserve(messages.size());
    for (const auto* message : messages) {
        lines.push_back(message->line);
    }
    return lines;
}

void ManualStepper::deliverAll()
{
    act(deliverableLines());
}

void ManualStepper::act(const std::vector<std::string>& lines)
{
    if (lines.empty() || !hasCurrentList()) {
        return;
    }
    if (const auto done = m_run.session().actTogether(lines, m_list->moment.event); done) {
        emit m_run.actAccepted();
    } else {
        emit m_run.actFailed(errorMessage(done.error(), m_run.trace()->about().card.id));
    }
    m_run.pollSoon();
}

} // namespace lightcone::common::run
