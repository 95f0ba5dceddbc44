#pragma once

#include "engine/trace/trace.h"

namespace lightcone::trace {

/// What the source of a run could see. Views and pictures ask this, and never which source it was.
/// The defaults are those of a simulation.
struct Capabilities
{
    bool seesTimes = true; ///< otherwise the instants only count steps
    bool seesStart = true; ///< otherwise the nodes ran, and had clients, before the first event
    bool seesRequests = true; ///< and messages; otherwise each Timer is a poll of a member

    /// Otherwise nobody knows why a member gives no answer. That is a Gap, and the member counts as
    /// crashed, without a state, until it answers again.
    bool seesCrashes = true;
    bool seesCauses = true; ///< otherwise the cause of a message is a guess, or missing
    bool seesEachState = true; ///< otherwise states are polled, and a log is known only in part
    bool readsLines = false; ///< events are lines of files, and a message may lack its end
    bool proxiesLinks = false; ///< messages are bytes in TCP connections, which faults hold or lose
    bool hasWorkload = false; ///< its card is one of Maelstrom's workloads
    bool othersMayWrite = false; ///< clients that are not in the trace can reach the nodes
};

Capabilities capabilitiesOf(const RunInfo&);

/// The detail of an Act that a test's nemesis has chosen at random, and no person or line.
constexpr std::uint8_t actOfNemesis = 1;

/// The detail of an Act that a real node reports, and that this explorer is not known to have sent.
constexpr std::uint8_t actOfOperator = 2;

/// A note that says what a poll of a member has found. Files keep only its text.
std::string pollNoteText(std::string_view found);
bool isPollNote(const RunInfo&, const Event&);

} // namespace lightcone::trace
