#pragma once

#include "engine/node/marks.h"
#include "engine/protocols/saga/state.h"

/// The subjects of marks.
namespace lightcone::protocols::saga {

/// The whole saga, forward and backward.
constexpr node::Subject subjectOf(SagaId saga)
{
    return {"saga", saga};
}

/// Its way forward. The ground is why the saga has turned back, whatever holds up its undoing.
constexpr node::Subject forwardOf(SagaId saga)
{
    return {"forward", saga};
}

/// The number with which a client tells a service to fail its next step. No saga has it.
constexpr SagaId nextSaga = 0;

/// It cannot go forward, for the same reason as on the sender of this step's message.
inline void markReportedFailure(node::Marker& out, SagaId saga, std::string_view what = {})
{
    out.ends(forwardOf(saga));
    out.learns(forwardOf(saga), what);
}

} // namespace lightcone::protocols::saga
