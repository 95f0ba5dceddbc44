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
        Leader, ///< another node takes a leading role
        Response, ///< the same request is done in both, with different results
        Outcome, ///< it is done in one, and refused, unknown or left waiting in the other
        FailedCheck, ///< an invariant or an expectation fails in only one
    };
    Kind kind = Kind::Leader;
    std::array<EventId, 2> events{}; ///< in the left and the right run; none: it does not happen
    Instant at{}; ///< of the earlier one
    std::string role{}; ///< for Leader: "leader", "primary"
};

/// A what-if does not judge the later expectations of its scenario, so they tell nothing.
enum class Expectations : std::uint8_t { Compared, Ignored };

/// The first difference of each kind, earliest first. Times and messages do not count. Runs of
/// different protocols are compared by outcome only.
std::vector<Divergence> divergencesOf(const trace::Trace& left, const trace::Trace& right,
                                      Expectations = Expectations::Compared);

} // namespace lightcone::analysis::metrics
