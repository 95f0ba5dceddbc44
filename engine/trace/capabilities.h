#pragma once

#include "engine/trace/trace.h"

namespace lightcone::trace {

/// What the source of a run could observe. Views and pictures test these flags instead of the kind
/// of source. The defaults describe a simulation.
struct Capabilities
{
    bool seesTimes = true; ///< false if instants only count steps
    bool seesStart = true; ///< false if the nodes ran, and had clients, before the first event
    /// True if requests and messages are recorded; otherwise each Timer event is a poll of a
    /// member.
    bool seesRequests = true;

    /// False if the source cannot tell why a member does not respond. The trace then records a Gap,
    /// and the member counts as crashed, without a state, until it responds again.
    bool seesCrashes = true;
    /// False if a node that goes down can fail to report the last messages that it received.
    bool seesLastDeliveries = true;
    bool seesCauses = true; ///< false if the cause of a message is guessed or missing
    /// False if states are polled, so that a node's log is only partly known.
    bool seesEachState = true;
    /// True if events are lines of imported files; a message may then lack its Deliver or Drop.
    bool readsLines = false;
    /// True if messages are bytes in proxied TCP connections, which faults hold back or drop.
    bool proxiesLinks = false;
    bool hasWorkload = false; ///< true if the run's card is one of Maelstrom's workloads
    bool othersMayWrite = false; ///< true if clients that are not in the trace can reach the nodes
};

Capabilities capabilitiesOf(const RunInfo&);

/// Event::detail of an Act that a test's nemesis chose at random, rather than a user or a scenario
/// line.
constexpr std::uint8_t actOfNemesis = 1;

/// Event::detail of an Act that a real node reports, and that this explorer is not known to have
/// sent.
constexpr std::uint8_t actOfOperator = 2;

/// Returns the text of a Note that reports the result of polling a member. Files store only this
/// text.
std::string pollNoteText(std::string_view found);
bool isPollNote(const RunInfo&, const Event&);

} // namespace lightcone::trace
