#include "engine/protocols/saga/saga.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

// The forward direction: the orchestrator tells the services what to do, step by step (§4.2.2). It
// writes each decision to its saga log before it sends that decision. After a crash it repeats the
// steps that are missing from the log, which is safe because every step is idempotent.
namespace lightcone::protocols::saga {

void Saga::beginSaga(const Moment& moment, RequestId request, const SagaPlan& plan, Values values,
                     Out& out)
{
    m_newest = m_plan->numberAfter(m_newest, self());
    Run run;
    run.saga = m_newest;
    run.type = plan.name;
    run.request = request;
    run.values = std::move(values);
    for (const auto& step : plan.steps) {
        if (m_plan->isOrchestrated()) { // in a choreography, no node knows all steps' states
            run.steps.push_back({StepState::Ahead, step.name});
        }
    }
    addRun(m_runs, run);
    m_focus = m_newest;
    if (!hasBug(Mistake::NoSagaLog)) {
        out.applies("begins", run.saga);
        // Without this record, a crash would leave steps that no node completes or compensates, and
        // the client's retry would start a second saga.
        out.write(SagaBegins{run});
    }
    out.note("begins saga {}: {}", run.saga, run.type);
    markRun(run, out);
    if (!m_plan->isOrchestrated()) {
        beginSaga(moment, m_runs.back(), out);
        return;
    }
    if (plan.pointOfNoReturn == 0) {
        passPointOfNoReturn(moment, m_runs.back(), out);
    }
    runNextStep(moment, m_runs.back(), out);
}

/// Continues with the first step that is not complete.
void Saga::runNextStep(const Moment& moment, Run& run, Out& out)
{
    while (run.at < run.steps.size() && run.steps[run.at].state == StepState::Done) {
        ++run.at;
    }
    run.tries = 0;
    run.failedTry = 0;
    // A saga succeeds only with all of its steps (Garcia-Molina and Salem §1).
    const bool isComplete = run.at == run.steps.size();
    if (isComplete) {
        --run.at;
        finishSaga(run, SagaState::Completed, out);
        out.applies("completes", run.saga);
    } else {
        if (out.isMarking()) {
            out.applies("asksStep", run.saga, stepOf(run).number, m_plan->nodeOf(stepOf(run)));
        }
        ask(moment, run, out);
    }
}

void Saga::ask(const Moment& moment, Run& run, Out& out)
{
    const auto& step = stepOf(run);
    // Mark a new wait, unless this is a retry after a timeout, which continues the earlier wait.
    if (run.failedTry == run.tries) {
        out.waits(forwardOf(run.saga), step.kind == StepKind::Retriable ? "retriableStep" : "step",
                  m_plan->nodeOf(step));
    }
    ++run.tries;
    run.steps[run.at].state = StepState::Asked;
    out.send(m_plan->nodeOf(step),
             Execute{run.saga, step.name, run.type, run.tries, run.values, oldestUnfinished()});
    awaitResponse(moment, run, out);
}

/// Arms the response timer, and records in m_repeats that the current step's service was just sent
/// a request.
void Saga::awaitResponse(const Moment& moment, const Run& run, Out& out)
{
    const auto& step = stepOf(run);
    out.arm(Timer::Answer, m_plan->policyOf(step).timeout, run.saga);
    m_repeats.send(stepKey(run.saga), m_plan->nodeOf(step), moment.now, {unsettledRuns()},
                   run.tries > run.failedTry + 1);
}

std::uint64_t Saga::unsettledRuns() const
{
    return static_cast<std::uint64_t>(std::ranges::count(m_runs, false, &Run::settled));
}

/// Returns true if the current request should get more time instead of timing out. That is the case
/// while the service still responds to earlier requests, because it is busy, not down. If the
/// service does not respond at all, a step with limited attempts times out as usual, and other
/// requests are repeated with a back-off.
bool Saga::extendsTimeout(const Moment& moment, const Run& run)
{
    const auto& step = stepOf(run);
    const auto timeout = m_plan->policyOf(step).timeout;
    const bool canGiveUp =
        run.steps[run.at].state == StepState::Asked && step.kind != StepKind::Retriable;
    return m_repeats.isQueued(stepKey(run.saga), moment.now, timeout)
        || (!canGiveUp && !m_repeats.admit(stepKey(run.saga), moment.now, timeout));
}

void Saga::onMessage(const Moment& moment, NodeId from, const Done& message, Out& out)
{
    if (!m_plan->isOrchestrated()) {
        onEvent(moment, from, message, out);
        return;
    }
    auto* run = findRun(m_runs, message.saga);
    const bool waits =
        run != nullptr && run->state == SagaState::Running && stepOf(*run).name == message.step;
    if (!waits) {
        recordDuplicate(from, out);
        out.ignoresBecause("it no longer waits for this answer");
        return;
    }
    if (run->steps[run->at].state == StepState::Undoing) {
        out.note("saga {}: {} had run before it could be withdrawn", run->saga, message.step);
        out.ends(subjectOf(run->saga));
        out.continuesAs(subjectOf(run->saga), forwardOf(run->saga));
    }
    m_repeats.answer(stepKey(run->saga), from);
    completeStep(moment, *run, message.values, out);
}

void Saga::completeStep(const Moment& moment, Run& run, const Values& values, Out& out)
{
    out.disarm(Timer::Answer, run.saga);
    out.disarm(Timer::BackOff, run.saga);
    out.ends(forwardOf(run.saga));
    // A compensatable step must be on disk before the next step is requested, because a
    // compensation needs to know every step that may have run. Later steps are never compensated,
    // so they are logged lazily. If a crash loses such a log entry, the step is requested again.
    const bool maybeUndone = stepOf(run).kind == StepKind::Compensatable;
    if (!hasBug(Mistake::NoSagaLog)) {
        out.applies("logsStep", run.saga, stepOf(run).number);
    }
    appendToSagaLog(run, StepLogged{run.saga, run.at, StepState::Done, values},
                    maybeUndone ? node::Sync::Forced : node::Sync::Lazy, out);
    // The pivot has no compensation, so from here on the saga can only complete (§4.3.2).
    const bool passesPivot = run.at + 1 == planOf(run).pointOfNoReturn;
    if (passesPivot) { // Rule: passesPivot
        passPointOfNoReturn(moment, run, out);
        if (run.at + 1 < run.steps.size()) {
            out.applies("passesPivot", run.saga, stepOf(run).number);
        }
    }
    runNextStep(moment, run, out);
}

/// Sends Confirm to the services whose changes could be compensated until now. From here on the
/// saga only goes forward, so these changes are permanent.
void Saga::passPointOfNoReturn(const Moment& moment, Run& run, Out& out)
{
    const auto& plan = planOf(run);
    for (const auto& step : plan.steps) {
        if (step.kind == StepKind::Compensatable && step.action.changesData()) {
            run.unsettled.insert(m_plan->nodeOf(step));
        }
    }
    if (run.unsettled.empty()) {
        appendToSagaLog(run, SagaSettled{run.saga}, node::Sync::Lazy, out);
        return;
    }
    out.note("saga {} is past its point of no return", run.saga);
    out.beginsRound(confirmRoundOf(run.saga), run.unsettled, run.unsettled.size());
    sendConfirms(moment, run, out);
}

void Saga::sendConfirms(const Moment& moment, const Run& run, Out& out, bool isRepeat)
{
    if (isRepeat && !m_repeats.admit(confirmKey(run.saga), moment.now, parameters().timeout)) {
        out.applies("holdsRepeat");
        out.arm(Timer::Confirm, parameters().timeout, run.saga);
        return;
    }
    const kv::Repeats::Load load{unsettledRuns()};
    for (const auto service : run.unsettled) {
        m_repeats.send(confirmKey(run.saga), service, moment.now, load, isRepeat);
    }
    out.applies("announcesSettled", run.saga);
    out.broadcast(run.unsettled, Confirm{run.saga, oldestUnfinished(), 0});
    out.arm(Timer::Confirm, parameters().timeout, run.saga);
}

void Saga::onMessage(const Moment&, NodeId from, const Confirmed& message, Out& out)
{
    auto* run = findRun(m_runs, message.saga);
    if (run == nullptr || run->unsettled.erase(from) == 0) { // Rule: countsSettled
        recordDuplicate(from, out);
        out.ignoresBecause("it no longer waits for this answer");
        return;
    }
    m_repeats.answer(confirmKey(run->saga), from);
    out.applies("countsSettled", run->saga, run->unsettled.size());
    out.countsReply(confirmRoundOf(run->saga), from);
    if (!run->unsettled.empty()) {
        return;
    }
    out.winsRound(confirmRoundOf(run->saga));
    out.disarm(Timer::Confirm, run->saga);
    const auto focus = m_focus;
    appendToSagaLog(*run, SagaSettled{run->saga}, node::Sync::Lazy, out);
    m_focus = focus;
}

void Saga::onMessage(const Moment& moment, NodeId from, const Failed& message, Out& out)
{
    if (!m_plan->isOrchestrated()) {
        onEvent(moment, from, message, out);
        return;
    }
    auto* run = findRun(m_runs, message.saga);
    const bool waits =
        run != nullptr && run->state == SagaState::Running && stepOf(*run).name == message.step;
    if (!waits) {
        out.ignoresBecause("it no longer waits for this answer");
        return;
    }
    m_repeats.answer(stepKey(run->saga), from);
    const auto why = fmt::format("{}: {}", message.step, message.reason);
    // A refusal is final, so retrying cannot help (Garcia-Molina and Salem §1).
    const bool isDeclined = message.verdict == Verdict::Declined;
    if (isDeclined) { // Rule: turnsBack, turnsWithDeclined
        // If the step is already being withdrawn, the reason for the saga's failure was marked
        // earlier.
        if (run->steps[run->at].state == StepState::Asked) {
            markReportedFailure(out, run->saga);
        }
        run->steps[run->at].state = StepState::Refused;
        // With the injected bug, the declined step is compensated like the steps before it.
        const bool itself = hasBug(Mistake::CompensatesUnrun);
        out.applies(itself ? "turnsWithDeclined" : "turnsBack", run->saga, stepOf(*run).number);
        beginCompensation(moment, *run, run->at + (itself ? 1 : 0), itself, why, out);
    } else if (run->steps[run->at].state == StepState::Asked && message.tryNumber == run->tries
               && run->failedTry < run->tries) {
        // Record the failure, so that a duplicate of this message is ignored.
        run->failedTry = run->tries;
        markReportedFailure(out, run->saga);
        retryOrCompensate(moment, *run, why, out);
    } else {
        out.ignoresBecause("it answers an earlier attempt");
    }
}

void Saga::onResponseTimeout(const Moment& moment, Run& run, Out& out)
{
    const auto& step = stepOf(run);
    if (extendsTimeout(moment, run)) {
        out.applies("holdsRepeat");
        out.arm(Timer::Answer, m_plan->policyOf(step).timeout, run.saga);
        return;
    }
    out.note("saga {}: {} does not answer within {}", run.saga,
             m_plan->nameOf(m_plan->nodeOf(step)), toText(m_plan->policyOf(step).timeout));
    out.applies("timesOut", run.saga, m_plan->nodeOf(step));
    if (run.state == SagaState::Running && run.steps[run.at].state == StepState::Asked) {
        retryOrCompensate(moment, run, fmt::format("{}: no answer", step.name), out);
    } else if (run.state != SagaState::Parked) {
        // A compensation or withdrawal is repeated until it gets a response.
        startBackOff(moment, run, out);
    }
}

/// Retries the current step, or gives it up after too many attempts. A retriable step must not fail
/// permanently, so its attempts have no limit (§4.3.2).
void Saga::retryOrCompensate(const Moment& moment, Run& run, const std::string& reason, Out& out)
{
    const auto& step = stepOf(run);
    const bool retriable =
        step.kind == StepKind::Retriable && !hasBug(Mistake::CompensatesAfterPivot);
    const bool isAnswered = run.failedTry == run.tries;
    const bool retries =
        // After the pivot, the saga can only go forward (§4.3.2).
        retriable
        // Before the pivot, attempts are limited, so that the earlier steps do not stay open.
        || run.tries <= m_plan->policyOf(step).retries;
    if (retries) {
        if (isAnswered) {
            out.backsOff(forwardOf(run.saga), "again");
        }
        out.applies(retriable ? "insists" : "pausesStep", run.saga, step.number, run.tries);
        startBackOff(moment, run, out);
        return;
    }
    if (!isAnswered) {
        out.givesUp(forwardOf(run.saga));
    }
    if (step.kind == StepKind::Pivot) {
        out.applies("withdrawsPivot", run.saga, m_plan->nodeOf(step));
        withdrawPivot(moment, run, reason, out);
    } else {
        // Compensate the current step too, because it may have run without a response, or may still
        // run later.
        out.applies(step.kind == StepKind::Retriable ? "turnsAfterPivot" : "givesUpStep", run.saga,
                    step.number, run.tries);
        beginCompensation(moment, run, run.at + 1, true, reason, out);
    }
}

void Saga::startBackOff(const Moment& moment, const Run& run, Out& out)
{
    out.disarm(Timer::Answer, run.saga);
    out.arm(Timer::BackOff, backOffDelay(m_plan->policyOf(stepOf(run)), run.tries, moment.dice),
            run.saga);
}

void Saga::onBackOffExpired(const Moment& moment, Run& run, Out& out)
{
    if (run.state == SagaState::Compensating) {
        out.applies("asksUndoAgain", run.saga, m_plan->nodeOf(stepOf(run)));
        sendCompensate(moment, run, out);
    } else if (run.state == SagaState::Running && run.steps[run.at].state == StepState::Undoing) {
        out.applies("asksUndoAgain", run.saga, m_plan->nodeOf(stepOf(run)));
        withdrawPivot(moment, run, run.reason, out);
    } else if (run.state == SagaState::Running) {
        out.applies("asksAgain", run.saga, m_plan->nodeOf(stepOf(run)), run.tries + 1);
        ask(moment, run, out);
    }
}

/// Asks the pivot's service to withdraw the pivot, which cannot be compensated. Only that service
/// knows whether the pivot has run. If so, the service responds with Done; if not, it ensures that
/// the pivot never runs.
void Saga::withdrawPivot(const Moment& moment, Run& run, const std::string& reason, Out& out)
{
    const auto& step = stepOf(run);
    if (run.steps[run.at].state != StepState::Undoing) {
        out.note("saga {} gives up {}, unless it has run", run.saga, reason);
        run.steps[run.at].state = StepState::Undoing;
        run.reason = reason;
        out.infers(subjectOf(run.saga), "", forwardOf(run.saga));
        out.waits(subjectOf(run.saga), "withdraw", m_plan->nodeOf(step));
        run.tries = 0;
        run.failedTry = 0;
    }
    ++run.tries;
    out.send(m_plan->nodeOf(step),
             Withdraw{run.saga, step.name, run.type, run.values, oldestUnfinished(), 0});
    awaitResponse(moment, run, out);
}

void Saga::finishSaga(Run& run, SagaState state, Out& out)
{
    out.disarm(Timer::Answer, run.saga);
    out.disarm(Timer::BackOff, run.saga);
    m_repeats.forget(stepKey(run.saga));
    auto reason = state == SagaState::Completed ? std::string() : run.reason;
    appendToSagaLog(run, SagaEnds{run.saga, state, std::move(reason)}, node::Sync::Forced, out);
    if (state == SagaState::Compensated || !m_plan->isOrchestrated()) {
        appendToSagaLog(run, SagaSettled{run.saga}, node::Sync::Lazy, out);
    }
    out.note("saga {} is {}{}", run.saga, describe::nameOf(state),
             run.reason.empty() ? "" : " because of " + run.reason);
    out.ends(subjectOf(run.saga));
    replyToClient(run, out);
}

/// Writes SagaSettled for the ended sagas that lack it. This last log entry of a saga is written
/// lazily, so a crash may lose it. Without the entry, the services would keep their records of that
/// saga and of all later sagas.
void Saga::settleEndedSagas(Out& out)
{
    const auto focus = m_focus;
    for (auto& run : m_runs) {
        // Skip an orchestrator's completed sagas, which may still have to send Confirm to their
        // services.
        const bool tellsNobody = run.state == SagaState::Compensated || !m_plan->isOrchestrated();
        if (!run.isOpen() && !run.settled && tellsNobody) {
            appendToSagaLog(run, SagaSettled{run.saga}, node::Sync::Lazy, out);
        }
    }
    m_focus = focus;
}

/// Continues the sagas in the log, which shows how far each of them had come (Garcia-Molina and
/// Salem §4).
void Saga::resumeAfterCrash(const Moment& moment, Out& out)
{
    for (auto& run : m_runs) {
        if (!run.isOpen() && run.settled) {
            run.tries = 0;
            // Skip a finished saga before looking up its plan, which the script may no longer
            // contain.
            continue;
        }
        m_focus = run.isOpen() ? run.saga : m_focus;
        run.tries = run.state == SagaState::Parked ? run.tries : 0;
        if (run.isOpen()) {
            out.applies("resumesFromLog", run.saga);
            out.note("goes on with saga {} from its log: {}", run.saga,
                     describe::nameOf(run.state));
        }
        const auto& plan = planOf(run);
        const auto done = static_cast<std::size_t>(
            std::count_if(run.steps.begin(), run.steps.end(),
                          [](const StepMark& mark) { return mark.state == StepState::Done; }));
        const bool forward = run.state == SagaState::Running || run.state == SagaState::Completed;
        if (forward && !run.settled && done >= plan.pointOfNoReturn) {
            passPointOfNoReturn(moment, run, out);
        }
        if (run.state == SagaState::Running) {
            run.at = 0;
            runNextStep(moment, run, out);
        } else if (run.state == SagaState::Compensating) {
            compensateNextStep(moment, run, out);
        }
    }
}

} // namespace lightcone::protocols::saga
