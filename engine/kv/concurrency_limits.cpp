#include "engine/kv/concurrency_limits.h"

#include <algorithm>

namespace lightcone::kv {

void ConcurrencyLimits::recordTimeout(NodeId peer, std::uint64_t inFlight)
{
    if (inFlight > 1) {
        of[peer].hasTimedOut = true;
    }
}

void ConcurrencyLimits::recordLate(NodeId peer, std::uint32_t inRow)
{
    const auto found = of.find(peer);
    if (found == of.end() || !found->second.hasTimedOut) {
        return;
    }
    auto& limit = found->second;
    limit.hasTimedOut = false; // One delay can hold up many responses, but must count only once.
    if (limit.max != 0 || ++limit.responses >= inRow) {
        limit = {std::max<std::uint64_t>(limit.max / 2, 1), false, limit.quickest};
    }
}

void ConcurrencyLimits::recordResponse(NodeId peer, Duration took, Duration timeout,
                                       std::uint64_t inFlight)
{
    const auto found = of.find(peer);
    if (found == of.end() || took < Duration::zero()) {
        return;
    }
    if (took > timeout) {
        recordLate(peer);
        return;
    }
    auto& limit = found->second;
    if (limit.max == 0) {
        of.erase(found);
        return;
    }
    // At a limit of 1, this node builds no queue at the peer. A longer round trip then means that
    // the peer itself has become slower, so it replaces the fastest round trip.
    limit.quickest = limit.max == 1 ? took : std::min(took, limit.quickest.value_or(took));
    const auto waited = took - *limit.quickest;
    const auto slack = timeout - *limit.quickest;
    constexpr std::uint64_t burst = 16;
    if (waited > slack / 4 && ++limit.responses < burst) {
        return;
    }
    limit.responses = 0;
    if (++limit.max > 2 * inFlight + burst) {
        of.erase(found);
    }
}

std::optional<std::uint64_t> ConcurrencyLimits::limitOf(NodeId peer) const
{
    const auto found = of.find(peer);
    return found == of.end() || found->second.max == 0 ? std::nullopt
                                                       : std::optional(found->second.max);
}

} // namespace lightcone::kv
