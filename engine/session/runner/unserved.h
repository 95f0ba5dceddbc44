#pragma once

#include "engine/core/ids.h"
#include "engine/session/runner/runner.h"
#include "engine/trace/trace.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace lightcone::session {

/// A client request that did not succeed. Operations of one load with the same outcome share an
/// entry.
struct UnservedRequest
{
    enum class Outcome : std::uint8_t {
        Refused,
        Redirected, ///< by the one node that it was meant for
        TimedOut, ///< nobody answered in time
        Pending, ///< nobody had answered when the run ended
        Queued, ///< its client was busy with an older request when the run ended
        Failed, ///< it was answered with a failure
    };
    Outcome outcome = Outcome::Refused;
    std::size_t line = 0; ///< of the scenario's text
    std::string text{}; ///< that line: "request put x 1"
    EventId event{}; ///< the first answer, request or act that shows it
    std::string responder{}; ///< who answered; empty: nobody
    std::string why{}; ///< in words
    std::uint64_t operations = 1;
    std::string failure{}; ///< for Failed, the card's word: "aborted"
};

/// The unserved requests of a finished run, in event order. Operations of a load that began just
/// before the end do not count.
std::vector<UnservedRequest> unservedRequestsOf(const ScenarioRunner&, const trace::Trace&);

} // namespace lightcone::session
