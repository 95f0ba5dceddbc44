#include "engine/protocols/replication/parameters.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::protocols::replication {
namespace {

Result<void> validateTimes(const Parameters& parameters)
{
    if (parameters.suspectAfter <= parameters.heartbeat) {
        return fail(fmt::format(
            "suspectAfter: expected more than the heartbeat ({}), or healthy nodes are suspected",
            toText(parameters.heartbeat)));
    }
    if (parameters.lease <= parameters.heartbeat) {
        return fail(fmt::format("lease: expected more than the heartbeat ({}), or it runs out "
                                "before it is renewed",
                                toText(parameters.heartbeat)));
    }
    return {};
}

} // namespace

Result<void> validate(const Parameters& parameters)
{
    if (parameters.strategy == Strategy::Quorum && parameters.n > parameters.nodes) {
        return fail(fmt::format("n: expected a number from 1 to nodes ({}), found {}",
                                parameters.nodes, parameters.n));
    }
    return validateTimes(parameters);
}

std::uint32_t readQuorum(const Parameters& parameters)
{
    return parameters.mistake == Mistake::WeakQuorums
        ? std::max(1U, std::min(parameters.r, parameters.n - parameters.w))
        : parameters.r;
}

bool promisesLatest(const Parameters& parameters)
{
    return parameters.strategy == Strategy::Quorum && !parameters.sloppy
        && parameters.r + parameters.w > parameters.n;
}

} // namespace lightcone::protocols::replication
