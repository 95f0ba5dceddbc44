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
        Redirected, ///< by the only node that the request was meant for
        TimedOut, ///< no response arrived in time
        Pending, ///< no response had arrived when the run ended
        Queued, ///< the client was busy with an older request when the run ended
        Failed, ///< the response reported a failure
    };
    Outcome outcome = Outcome::Refused;
    std::size_t line = 0; ///< the line number in the scenario's text
    std::string text{}; ///< the line's text: "request put x 1"
    EventId event{}; ///< the first response, request or act that shows the outcome
    std::string responder{}; ///< the node that responded; empty if none did
    std::string why{}; ///< the reason, as text for the user
    std::uint64_t operations = 1;
    std::string failure{}; ///< for Failed: the failure's name on the card, such as "aborted"
};

/// Returns the unserved requests of a finished run, in event order. Load operations that began just
/// before the end do not count.
std::vector<UnservedRequest> unservedRequestsOf(const ScenarioRunner&, const trace::Trace&);

} // namespace lightcone::session
