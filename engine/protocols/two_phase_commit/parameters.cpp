#include "engine/protocols/two_phase_commit/parameters.h"

#include "engine/protocols/two_phase_commit/placement.h"

#include <fmt/format.h>
#include <string_view>

namespace lightcone::protocols::two_phase_commit {
namespace {

Result<void> validateTimes(const Parameters& parameters)
{
    if (parameters.variant == Variant::ThreePhase && parameters.inquiry <= parameters.voteTimeout) {
        return fail(
            fmt::format("inquiry: expected more than voteTimeout ({}) with variant=threePhase, so "
                        "that participants do not suspect a healthy coordinator; found {}",
                        toText(parameters.voteTimeout), toText(parameters.inquiry)));
    }
    return {};
}

} // namespace

Result<void> validate(const Parameters& parameters)
{
    if (auto times = validateTimes(parameters); !times) {
        return times;
    }
    const auto placement = Placement::fromParameters(parameters);
    return placement ? Result<void>() : placement.error();
}

} // namespace lightcone::protocols::two_phase_commit
