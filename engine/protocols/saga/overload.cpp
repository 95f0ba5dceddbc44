#include "engine/kv/feed.h"
#include "engine/protocols/saga/saga.h"

// Overload handling: messages to a slow service are not repeated, and the number of open sagas is
// bounded. The cited literature on sagas does not cover overload.
namespace lightcone::protocols::saga {

/// Records a duplicate response, which shows that a message was repeated needlessly. If other
/// messages are still waiting, the service has a backlog. m_repeats then delays the repetition of
/// these messages, even of small ones.
void Saga::recordDuplicate(NodeId service, Out& out)
{
    const auto waiting = m_plan->isOrchestrated() ? unsettledRuns() : m_outbox.size();
    if (waiting > 2) {
        if (!m_repeats.to.contains(service)) {
            out.applies("notesBusy");
        }
        m_repeats.hearDuplicate(service, kv::Feed::leastWindow);
    }
}

/// Returns true if the client's new saga must not start yet: many sagas are open, and the client
/// has given up on an open saga of the same type. A saga that has begun cannot be dropped, so
/// without this check each client timeout would add a saga to the backlog.
bool Saga::waitsForAbandoned(RequestId id, const SagaPlan& plan, Out& out) const
{
    constexpr std::uint64_t fewSagas = 16;
    for (const auto& run : m_runs) {
        if (run.request.client == id.client && run.isOpen() && run.state != SagaState::Parked
            && run.type == plan.name && unsettledRuns() > fewSagas) {
            out.ignoresBecause("saga {} is still under way", run.saga);
            out.continuesAs(id, subjectOf(run.saga));
            return true;
        }
    }
    return false;
}

} // namespace lightcone::protocols::saga
