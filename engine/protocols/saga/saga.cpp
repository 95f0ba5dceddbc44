#include "engine/protocols/saga/saga.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::protocols::saga {

Saga::Saga(node::Seat<Saga> seat)
    : m_seat(std::move(seat))
    , m_plan(std::make_shared<const Plan>(m_seat.parameters()))
{
}

void Saga::onStart(const Moment& moment, const Durable& disk, Out& out)
{
    if (const auto* service = m_plan->serviceOf(self())) {
        m_data = service->data;
    }
    for (const auto& [key, value] : disk.data) {
        m_data[key] = value;
    }
    m_runs = disk.runs;
    m_newest = disk.newest;
    m_records = disk.records;
    m_entries = disk.entries;
    m_outbox = disk.outbox;
    m_posts = disk.posts;
    m_transactions = disk.transactions;
    m_below = disk.below;
    m_below.resize(m_plan->origins.size());
    out.applies("starts");
    settleEndedSagas(out);
    markRestart(out);
    if (isOrchestrator()) {
        resumeAfterCrash(moment, out);
    } else if (!m_plan->isOrchestrated()) {
        resumeChoreography(moment, out);
    }
    updateSummary();
}

void Saga::onMessage(const Moment& moment, NodeId from, const Message& message, Out& out)
{
    if ((isOrchestrator() || std::holds_alternative<Heard>(message))
        && m_repeats.to.contains(from)) {
        out.applies("notesBusy");
        m_repeats.hear(from, moment.now);
    }
    std::visit([&](const auto& held) { onMessage(moment, from, held, out); }, message);
    updateSummary();
}

void Saga::onTimer(const Moment& moment, Timer timer, std::uint64_t about, Out& out)
{
    auto* run = findRun(m_runs, about);
    switch (timer) {
    case Timer::Answer:
        if (run != nullptr && run->isOpen()) {
            onResponseTimeout(moment, *run, out);
        }
        break;
    case Timer::BackOff:
        if (run != nullptr && run->isOpen()) {
            onBackOffExpired(moment, *run, out);
        }
        break;
    case Timer::Confirm:
        if (run != nullptr && !run->unsettled.empty()) {
            sendConfirms(moment, *run, out, true);
        }
        break;
    case Timer::Retry:
        onRetry(moment, about, out);
        break;
    case Timer::Resend:
        onResend(moment, about, out);
        break;
    }
    updateSummary();
}

void Saga::onRequest(const Moment& moment, RequestId id, const Request& held, Out& out)
{
    std::visit([&](const auto& each) { handleRequest(moment, id, each, out); }, held);
    updateSummary();
}

SagaId Saga::finishedBelow(SagaId saga) const
{
    return m_below[m_plan->originIndex(saga)];
}

bool Saga::isOver(SagaId saga) const
{
    return saga == 0 || saga < finishedBelow(saga);
}

/// Returns the lowest number among the sagas that began here and have not ended on all nodes.
/// Returns the next saga's number if all have ended.
SagaId Saga::oldestUnfinished() const
{
    auto lowest = m_plan->numberAfter(m_newest, self());
    for (const auto& run : m_runs) {
        if (run.isOpen() || !run.settled) {
            lowest = std::min(lowest, run.saga);
        }
    }
    return lowest;
}

Duration Saga::backOffDelay(const RetryPolicy& policy, std::uint32_t count, Dice& dice)
{
    auto pause = policy.backOff;
    for (std::uint32_t i = 1; i < count && pause < policy.maxBackOff; ++i) {
        pause *= 2;
    }
    pause = std::min(pause, policy.maxBackOff);
    // Add jitter, so that two sagas that block each other do not keep retrying at the same time.
    return dice.between(pause / 2, pause);
}

/// Updates the summary that users see.
void Saga::updateSummary()
{
    m_alarm.clear();
    m_waitingFor.clear();
    m_pending.clear();
    m_role = Role::Idle;
    for (const auto& [key, record] : m_records) {
        if (!record.pending.empty()) {
            m_pending.insert(key);
            m_role = Role::Holding;
        }
    }
    if (!m_attempts.empty()) {
        m_role = Role::Retrying;
    }
    for (const auto& post : m_outbox) {
        m_waitingFor.insert(post.to);
    }
    m_waitingFor.erase(self());
    for (const auto& run : m_runs) {
        m_saga = std::max(m_saga, run.saga);
        if (!isOrchestrator() || (!run.isOpen() && run.unsettled.empty())) {
            continue;
        }
        m_waitingFor.insert(run.unsettled.begin(), run.unsettled.end());
        if (run.state == SagaState::Parked) {
            m_alarm = m_alarm.empty()
                ? fmt::format("saga {}: undo {}: {}", run.saga, stepOf(run).name, run.reason)
                : m_alarm;
        } else if (run.isOpen()) {
            m_waitingFor.insert(m_plan->nodeOf(stepOf(run)));
        }
        const auto role = run.state == SagaState::Parked ? Role::Parked
            : run.state == SagaState::Compensating       ? Role::Compensating
            : run.state == SagaState::Running            ? Role::Running
                                                         : Role::Idle;
        m_role = std::max(m_role, role);
    }
    for (const auto& entry : m_entries) {
        m_saga = std::max(m_saga, entry.saga);
        if (entry.state == EntryState::Parked) {
            m_role = Role::Parked;
            m_alarm = fmt::format("saga {}: undo {}: {}", entry.saga,
                                  m_plan->stepName(entry.type, entry.step), entry.reason);
        }
    }
    updateProgress();
}

void Saga::updateProgress()
{
    auto marks = stepStatesOf(m_focus);
    if (!marks.empty()) {
        m_progress = std::move(marks);
    }
}

/// Returns the steps of a saga that this node knows: all steps on an orchestrator, and only its own
/// steps on a service.
std::vector<StepMark> Saga::stepStatesOf(SagaId saga) const
{
    if (const auto* run = findRun(m_runs, saga); run != nullptr && isOrchestrator()) {
        return run->steps;
    }
    std::vector<StepMark> marks;
    const auto add = [&](const std::string& type, std::uint32_t step, StepState state) {
        marks.push_back({state, m_plan->stepName(type, step)});
    };
    for (const auto& entry : m_entries) {
        if (entry.saga != saga) {
            continue;
        }
        const auto trying =
            std::any_of(m_attempts.begin(), m_attempts.end(), [&](const auto& each) {
                return each.saga == saga && each.step == entry.step;
            });
        const auto state = trying               ? StepState::Undoing
            : entry.state == EntryState::Done   ? StepState::Done
            : entry.state == EntryState::Undone ? StepState::Undone
            : entry.state == EntryState::Parked ? StepState::Parked
                                                : StepState::Refused;
        add(entry.type, entry.step, state);
    }
    for (const auto& each : m_attempts) {
        if (each.saga == saga && !each.undo) {
            add(each.type, each.step, StepState::Asked);
        }
    }
    return marks;
}

} // namespace lightcone::protocols::saga
