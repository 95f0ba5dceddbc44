#include "engine/protocols/saga/saga.h"

#include <algorithm>

// Marks record what a node waits for and why, so that delays and failures can be explained. This
// file has the helpers for marks that need several lines of code.
namespace lightcone::protocols::saga {
namespace {

/// Returns the subject for a saga's semantic locks on this service.
constexpr node::Subject locksOf(SagaId saga)
{
    return {"locks", saga};
}

/// Returns the subject for the release of a saga's locks on `service`, in a choreography. The
/// release waits first for the saga itself, and then for the Confirm to that service.
constexpr node::Subject releaseOf(SagaId saga, NodeId service)
{
    return {"release", saga * maxServices + service.value};
}

/// In a choreography, undoingOf() and withdrawalOf() return the subjects that wait for the
/// acknowledgement of a compensation event and of a Withdraw. These waits continue even if the saga
/// has moved on to another service.
constexpr node::Subject undoingOf(SagaId saga)
{
    return {"undoing", saga};
}

constexpr node::Subject withdrawalOf(SagaId saga)
{
    return {"withdrawal", saga};
}

/// A subject that never waits, which stands for the receiver of an event. The receiver handles an
/// event at once, so its other waits must not be reported as the cause of a delay.
constexpr node::Subject receipt{"receipt", 0};

SagaId sagaOf(const Post& post)
{
    return std::visit([](const auto& event) { return event.saga; }, post.event);
}

template <class... Events>
bool tells(const Post& post)
{
    return (std::holds_alternative<Events>(post.event) || ...);
}

} // namespace

void Saga::markStep(const StepCall& call, const Outcome& outcome, Out& out) const
{
    using Kind = Outcome::Kind;
    if (!out.isMarking()) {
        return;
    }
    const auto forward = forwardOf(call.saga);
    if (call.tryNumber > 1) {
        out.ends(forward);
        out.ends(subjectOf(call.saga));
    }
    if (outcome.kind == Kind::Busy) {
        out.infers(
            forward, "lock",
            locksOf(lockHolderOf(call.stepPlan().action, *call.values, m_records, call.saga)));
    } else if (outcome.isOnRequest) {
        out.infers(forward, "", forwardOf(nextSaga));
    } else if (outcome.kind != Kind::Done) {
        out.infers(forward, outcome.kind == Kind::Failed ? "failed" : "declined");
    } else if (parameters().semanticLock && outcome.commit
               && call.stepPlan().kind == StepKind::Compensatable) {
        markLocks(call.saga, out);
        if (!m_plan->isOrchestrated()) {
            out.follows(releaseOf(call.saga, self()), subjectOf(call.saga));
        }
    }
}

void Saga::markLocks(SagaId saga, Out& out) const
{
    if (m_plan->isOrchestrated()) {
        out.waits(locksOf(saga), "holds", Plan::orchestrator, subjectOf(saga));
    } else {
        out.follows(locksOf(saga), releaseOf(saga, self()));
    }
}

void Saga::markRestart(Out& out) const
{
    if (!out.isMarking()) {
        return;
    }
    for (const auto& run : m_runs) {
        if (run.isOpen()) {
            markRun(run, out);
        }
    }
    if (parameters().semanticLock) {
        for (const auto& [key, record] : m_records) {
            for (const auto saga : record.pending) {
                out.learns(locksOf(saga), "");
                markLocks(saga, out);
            }
        }
    }
}

void Saga::markRun(const Run& run, Out& out) const
{
    if (!isOrchestrator()) {
        out.follows(run.request, subjectOf(run.saga));
        return;
    }
    out.continuesAs(run.request, subjectOf(run.saga));
    if (run.state == SagaState::Running) {
        out.continuesAs(subjectOf(run.saga), forwardOf(run.saga));
    } else if (run.state == SagaState::Parked) {
        out.sleeps(subjectOf(run.saga), "parked");
    }
}

/// Marks that the saga now waits for the event's receiver. A repeated event is not marked, because
/// only the acknowledgement may have been lost, and the saga may be far ahead. A Withdraw does not
/// start a new wait of the saga either, unless a crash has ended the wait for the preceding Done.
void Saga::markPost(const Post& post, bool isRestart, Out& out) const
{
    if (!out.isMarking() || post.tries > 0) {
        return;
    }
    const auto saga = sagaOf(post);
    if (tells<Failed, Undone>(post)) {
        out.infers(subjectOf(saga), "", forwardOf(saga));
        out.waits(subjectOf(saga), "handBack", post.to, receipt);
        out.waits(undoingOf(saga), "undoHeard", post.to, receipt);
    } else if (tells<Over>(post)) {
        out.waits(subjectOf(saga), "over", post.to, receipt);
    } else if (tells<Done>(post) || (tells<Withdraw>(post) && isRestart)) {
        out.waits(subjectOf(saga), "handOn", post.to, receipt);
    } else if (tells<Confirm>(post) && parameters().semanticLock) {
        out.waits(releaseOf(saga, post.to), "confirm", post.to, receipt);
    }
    if (tells<Withdraw>(post)) {
        out.waits(withdrawalOf(saga), "withdraw", post.to, receipt);
    }
}

/// Ends the waits for an event that was acknowledged. The saga's own wait is not ended if the saga
/// has returned to this service before the acknowledgement arrived, for example to compensate a
/// step.
void Saga::markHeard(const Post& post, Out& out) const
{
    if (!out.isMarking() || tells<Confirm>(post)) {
        return;
    }
    const auto saga = sagaOf(post);
    const bool isNewest = std::ranges::none_of(m_outbox, [&](const Post& each) {
        return each.number > post.number && sagaOf(each) == saga && !tells<Confirm, Withdraw>(each);
    });
    if (tells<Failed, Undone>(post) && isNewest) {
        out.ends(undoingOf(saga));
    } else if (tells<Withdraw>(post)) {
        out.ends(withdrawalOf(saga));
    }
    if (isNewest && parkedEntry(saga) == nullptr
        && !std::ranges::contains(m_attempts, saga, &Attempt::saga)) {
        out.ends(subjectOf(saga));
    }
}

} // namespace lightcone::protocols::saga
