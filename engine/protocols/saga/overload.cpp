#include "engine/kv/feed.h"
#include "engine/node/releases.h"
#include "engine/protocols/saga/saga.h"

// Overload handling: a slow service gets each message once, and the number of open sagas is
// bounded. The sources do not cover this.
namespace lightcone::protocols::saga {

/// Records a response to a message that was needlessly repeated. If other messages still wait, the
/// service has a queue, and m_repeats holds their repeats back, however small they are.
void Saga::recordDuplicate(NodeId service, Out& out)
{
    const auto waiting = m_plan->isOrchestrated() ? unsettledRuns() : m_outbox.size();
    if (waiting > 2 && node::toleratesSlowNodes(parameters().release)) {
        if (!m_repeats.to.contains(service)) {
            out.applies("notesBusy");
        }
        m_repeats.hearDuplicate(service, kv::Feed::leastWindow);
    }
}

/// Returns true if a new saga must wait, because many sagas are open and the client has abandoned
/// one of the same type. A saga cannot be dropped, so each timeout would add one to the backlog.
bool Saga::waitsForAbandoned(RequestId id, const SagaPlan& plan, Out& out) const
{
    constexpr std::uint64_t fewSagas = 16;
    for (const auto& run : m_runs) {
        if (run.request.client == id.client && run.isOpen() && run.state != SagaState::Parked
            && run.type == plan.name && unsettledRuns() > fewSagas
            && node::toleratesSlowNodes(parameters().release)) {
            out.ignoresBecause("saga {} is still under way", run.saga);
            out.continuesAs(id, subjectOf(run.saga));
            return true;
        }
    }
    return false;
}

} // namespace lightcone::protocols::saga
