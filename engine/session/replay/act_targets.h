#pragma once

#include "engine/scenario/parser/binding.h"
#include "engine/session/saving/session_metadata.h"

#include <optional>
#include <span>

/// Which node did an act hit, and which message?
namespace lightcone::session {

/// Returns true if the act selects a node by a role or a query.
bool selectsByState(faults::actions::Act, const trace::RunInfo&);

/// Returns the act with each role and query replaced by the name of the node that it selects in the
/// context: `crash leader` becomes `crash n3`. A region keeps its name, and a reference that
/// selects no node stays as it is.
faults::actions::Act withNodeNames(faults::actions::Act, const scenario::parser::BindingContext&);

/// Returns the name by which a line refers to a message in flight, such as the second Vote from n2
/// to n1. Returns nullopt if the message is not in flight.
std::optional<faults::actions::MessageName> messageNameOf(EventId message, const sim::Simulation&);

/// Returns true if the act refers to a message by its event number.
bool needsMessageName(const faults::actions::Act&);

/// Returns the act with its message's name instead of the event number, which is valid only in one
/// run. Returns the act unchanged unless needsMessageName() and the message is in flight.
faults::actions::Act withMessageName(faults::actions::Act, const sim::Simulation&);

/// Returns the message that the action affects; unset for an action on anything else.
EventId messageHitBy(const sim::Action&);

/// Returns the candidate that has the anchor's signature and is nearest to it in time. Of two such
/// candidates, returns the first. The result is unset if no candidate has the signature.
EventId nearestEventLike(const EventAnchor&, std::span<const EventId> candidates,
                         const trace::Trace&);

/// Finds a message of another run among the messages in flight, with nearestEventLike(). A replay
/// that can see the run prefers this to a name, because other messages of the same type may be in
/// flight too.
EventId messageLike(const EventAnchor& sent, const sim::Simulation&, const trace::Trace&);

} // namespace lightcone::session
