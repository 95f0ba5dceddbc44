#include "views/common/run/stepping/manual_stepper.h"

#include "views/common/run/error_text.h"

#include <QMouseEvent>

#include <algorithm>
#include <utility>

namespace lightcone::common::run {

ManualStepper::Click ManualStepper::clickOf(const QMouseEvent& press)
{
    return press.deviceType() == QInputDevice::DeviceType::TouchScreen ? Click::Tap
        : press.type() == QEvent::MouseButtonDblClick                  ? Click::Repeated
                                                                       : Click::Single;
}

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
        : showsSyncs() ? Stepping::ShowsSyncs
                       : Stepping::CompletesSyncs;
}

void ManualStepper::setActive(bool active)
{
    if (std::exchange(m_isActive, active) != active) {
        *m_shown = {};
        m_allowed = active ? m_allowed : nullptr;
        applyMode();
    }
}

void ManualStepper::restrictTo(std::shared_ptr<const session::AllowedChoices> allowed)
{
    if (m_allowed == allowed) {
        return;
    }
    m_allowed = std::move(allowed);
    *m_shown = {};
    // With no restriction, or with stepping inactive, the mode is about to change anyway.
    if (m_allowed && m_isActive) {
        applyMode();
    }
}

void ManualStepper::setShowsSyncs(bool shows)
{
    if (!m_allowed && std::exchange(m_showsSyncs, shows) != shows) {
        applyMode();
    }
}

void ManualStepper::setOptions(const session::SteppingOptions& options)
{
    const auto before = std::exchange(m_options, options);
    if (before == options) {
        return;
    }
    m_shown->state.setOptions(options);
    if (before.hidesFuture != options.hidesFuture) {
        emit hidesFutureChanged();
    }
    showSelection();
}

void ManualStepper::setHidesFuture(bool hides)
{
    auto options = m_options;
    options.hidesFuture = hides;
    setOptions(options);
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
    // A cursor that follows the end is notified of new events later than this object, so its event
    // can be outdated.
    const auto event = cursor.followsEnd() ? last : std::min(cursor.event(), last);
    return {event, event == last ? m_run.now() : m_run.timeOf(event), event == last};
}

bool ManualStepper::isAtEnd() const
{
    return momentAtCursor().isAtEnd;
}

bool ManualStepper::hasCurrentList() const
{
    return m_isActive && m_shown->moment && !isListing()
        && m_run.snapshot().commands >= m_run.session().commandsQueued();
}

bool ManualStepper::isListing() const
{
    return m_isActive && m_run.states() && m_shown->moment != momentAtCursor();
}

bool ManualStepper::isUpToDate() const
{
    return !m_isActive || !m_run.states() || (hasCurrentList() && !state().awaitsPreview());
}

session::StopRules ManualStepper::stopRules() const
{
    return stopRulesOf(m_run.snapshot(), stepping());
}

ManualStepper::Job ManualStepper::makeJob() const
{
    const auto moment = momentAtCursor();
    return {{m_run.trace(), m_run.states(), moment.event, moment.now, m_allowed},
            moment,
            stopRules(),
            m_run.vocabulary()};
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
    // The call is queued, so that all views handle the change first.
    if (m_waitingChoices > 0) {
        QMetaObject::invokeMethod(this, &ManualStepper::chooseIfWaiting, Qt::QueuedConnection);
    }
}

/// Computes the list of choices, and one preview per call. Runs on the worker thread. A new list is
/// published together with its first preview.
bool ManualStepper::work(Job& job)
{
    const bool isNewList = !job.listed;
    if (isNewList) {
        job.listed = std::make_shared<const session::SteppingMoment>(
            steppingMomentAt(job.point, job.rules, job.vocabulary));
        job.previews = session::StepperState(job.listed).missingPreviews();
    }
    std::size_t index = 0;
    std::optional<session::PreviewSummary> summary;
    if (!job.previews.empty()) {
        index = job.previews.back();
        job.previews.pop_back();
        if (const auto preview =
                previewOf(job.point, job.listed->list.entries[index].lines, job.rules.stepping)) {
            summary = summaryOf(*preview, job.vocabulary);
        }
    }
    QMetaObject::invokeMethod(this,
                              [this, trace = job.point.trace, moment = job.moment,
                               listed = job.listed, isNewList, index, summary] {
                                  if (!m_isActive || trace != m_run.trace()
                                      || *m_requested != moment
                                      || (!isNewList && listed != state().moment())) {
                                      return;
                                  }
                                  if (isNewList) {
                                      *m_shown = {moment, session::StepperState(listed, m_options)};
                                  }
                                  m_shown->state.setPreview(index, summary);
                                  if (isNewList) {
                                      emit listChanged();
                                      chooseIfWaiting();
                                  } else {
                                      emit previewAdded();
                                  }
                              });
    return !job.previews.empty();
}

void ManualStepper::select(std::optional<std::size_t> index)
{
    if (index && m_shown->state.select(*index)) {
        showSelection();
    }
}

void ManualStepper::hover(std::optional<std::size_t> index)
{
    if (m_shown->state.hover(index)) {
        showSelection();
    }
}

void ManualStepper::click(std::size_t index, Click click)
{
    if (click == Click::Repeated || !hasCurrentList()) {
        return;
    }
    if (click == Click::Single || m_shown->state.tap(index)) {
        choose(index);
    } else {
        showSelection();
    }
}

/// Announces the selected entry, and computes its preview first if that is missing.
void ManualStepper::showSelection()
{
    if (state().awaitsPreview() && m_shown->moment == momentAtCursor()) {
        auto job = makeJob();
        job.listed = state().moment();
        job.previews = state().missingPreviews();
        m_worker->submit(std::move(job));
    }
    emit listChanged();
}

void ManualStepper::choose(std::size_t index)
{
    if (index < entries().size()) {
        select(index);
        execute(session::StepCommand::Take);
    }
}

void ManualStepper::execute(session::StepCommand command)
{
    if (command == session::StepCommand::Take && hasCurrentList()
        && state().list().recorded == state().selected()) {
        emit recordedChoiceTaken();
    } else {
        act(state().linesOf(command));
    }
}

void ManualStepper::chooseSelected()
{
    // Limits the queued choices, so that stepping stops soon after a held key is released.
    constexpr int maxWaiting = 8;
    if (hasCurrentList()) {
        execute(session::StepCommand::Take);
    } else if (m_isActive) {
        m_waitingChoices = std::min(m_waitingChoices + 1, maxWaiting);
    }
}

void ManualStepper::chooseIfWaiting()
{
    if (m_waitingChoices > 0 && hasCurrentList()) {
        --m_waitingChoices;
        execute(session::StepCommand::Take);
    }
}

void ManualStepper::act(const std::vector<std::string>& lines)
{
    if (lines.empty() || !hasCurrentList()) {
        return;
    }
    if (const auto done = m_run.actOnSession(lines, momentAtCursor().event); !done) {
        emit m_run.actFailed(errorMessage(done.error(), m_run.trace()->about().card.id));
    }
}

} // namespace lightcone::common::run
