#pragma once

#include "engine/trace/trace.h"

#include <array>
#include <cstdint>
#include <string>
#include <vector>

namespace lightcone::analysis::metrics {

/// A difference between two runs that their users would notice.
struct Divergence
{
    enum class Kind : std::uint8_t {
        Leader, ///< a different node takes a leading role
        Response, ///< a request completes in both runs, with different results
        /// A request completes in one run, but is refused, times out or stays pending in the other.
        Outcome,
        FailedCheck, ///< an invariant or an expectation fails in only one run
    };
    Kind kind = Kind::Leader;
    /// In the left and the right run; none if that run has no such event.
    std::array<EventId, 2> events{};
    Instant at{}; ///< the time of the earlier event
    std::string role{}; ///< for Leader: "leader", "primary"
};

/// Whether to compare expectations. A what-if run does not check the later expectations of its
/// scenario, so comparing them would be meaningless.
enum class ExpectationMode : std::uint8_t { Compared, Ignored };

/// Returns the first difference of each kind, earliest first. Differences in timing and messages
/// are ignored. Runs of different protocols are compared by outcome only.
std::vector<Divergence> divergencesOf(const trace::Trace& left, const trace::Trace& right,
                                      ExpectationMode = ExpectationMode::Compared);

} // namespace lightcone::analysis::metrics
