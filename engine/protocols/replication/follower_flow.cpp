#include "engine/protocols/replication/follower_flow.h"

#include <algorithm>

namespace lightcone::protocols::replication {
namespace {

kv::FeedLimits batchingLimits(const Parameters& parameters)
{
    return {kv::FeedLimits::usualWindow, 0, parameters.heartbeat, parameters.suspectAfter};
}

/// Returns true unless the primary is asynchronous. Such a primary acknowledges writes before it
/// ships them. Batching would delay the shipping and increase the backups' lag, so a failover would
/// lose more writes.
bool allowsBatching(const Parameters& parameters)
{
    return parameters.strategy == Strategy::Chain || parameters.acknowledge != Acknowledge::Async;
}

bool isCalmSince(Instant since, Instant now, const Parameters& parameters)
{
    return std::chrono::abs(now - since) > calmHeartbeats * parameters.heartbeat;
}

/// Records a response from the follower. Returns true if the follower was silent for so long that a
/// member would have been removed. In a chain the limit can be shorter, because a joining node
/// becomes the tail and must renew its lease in time.
bool hearFollower(FollowerFlow& flow, Instant now, const Parameters& parameters)
{
    const auto renewalTime =
        std::max(parameters.lease - parameters.heartbeat, 2 * parameters.heartbeat);
    const auto timeout = parameters.strategy == Strategy::Chain
        ? std::min(parameters.suspectAfter, renewalTime)
        : parameters.suspectAfter;
    const bool wasSilent = flow.heardAt && now - *flow.heardAt > timeout;
    flow.heardAt = now;
    return wasSilent;
}

bool isRoundTripStalled(const FollowerFlow& flow, Instant now, const Parameters& parameters)
{
    const bool dropsSilent = parameters.dropAfter != Duration::zero();
    return flow.timed
        && (flow.fellSilent || (dropsSilent && now - flow.timed->sentAt > stallTime(parameters)));
}

void endRoundTrip(FollowerFlow& flow, Instant now, const Parameters& parameters)
{
    if (isRoundTripStalled(flow, now, parameters)) {
        ++flow.stalls;
        flow.stalledAt = now;
    } else {
        flow.stalls = 0;
    }
    if (const auto took = now - flow.timed->sentAt;
        flow.timed->isTimed && took >= Duration::zero()) {
        flow.quickest = std::min(took, flow.quickest.value_or(took));
    }
    flow.timed.reset();
}

} // namespace

Instant Batching::undelayedArrival(Instant now, Instant sentAt, Instant receivedAt)
{
    // Measure the return time again if the estimated arrival is in the future, or before `sentAt`.
    // An estimate before `sentAt` shows that a clock has drifted, or was set.
    if (!quickestReturn || receivedAt + *quickestReturn > now
        || receivedAt + *quickestReturn < sentAt) {
        quickestReturn = now - receivedAt;
    }
    return receivedAt + *quickestReturn;
}

void FollowerFlow::send(Instant now, Index end)
{
    if (!timed) {
        timed = kv::Unanswered{.end = end, .sentAt = now};
        fellSilent = false;
    }
}

void FollowerFlow::countMessage(Instant now, const Parameters& parameters, Index end)
{
    batching->messages.send(now, end, kv::Feed::leastWindow);
    if (!hasWindowSpace(parameters)) {
        batching->fullAt = now;
    }
}

void FollowerFlow::confirm(Instant now, const Parameters& parameters, Index match, Index next)
{
    fellSilent |= hearFollower(*this, now, parameters);
    const bool isLate = timed && timed->isTimed && quickest
        && now - timed->sentAt > *quickest + parameters.heartbeat;
    if (timed && match + 1 >= timed->end) {
        endRoundTrip(*this, now, parameters);
    }
    if (batching) {
        batching->messages.confirm(now, batchingLimits(parameters), match + 1);
        batching->pace.confirm(now, match + 1, parameters.suspectAfter);
        if (hasWindowSpace(parameters) && isCalmSince(batching->fullAt, now, parameters)) {
            quickest = batching->messages.quickest;
            batching.reset();
        }
    } else if (const auto inFlight = next - 1 - match;
               isLate && inFlight > 1 && allowsBatching(parameters)) {
        // Treat the window as full until the follower has acknowledged the messages that are
        // already in flight.
        batching = Batching{.messages = {.quickest = quickest}, .fullAt = now};
        batching->messages.send(now, next, kv::Feed::leastWindow, /*isLast=*/true);
    }
}

void FollowerFlow::recordGap(Instant now, const Parameters& parameters)
{
    if (hearFollower(*this, now, parameters)) {
        // Discard the round-trip measurement. The follower was down or unreachable, so the delay
        // says nothing about its speed.
        timed.reset();
    } else if (timed) {
        timed->isTimed = false;
    }
    forgetMessages();
}

void FollowerFlow::forgetMessages()
{
    if (batching) {
        batching->messages.turnTo(std::nullopt);
        batching->pace.timed.reset();
    }
}

bool FollowerFlow::hasWindowSpace(const Parameters& parameters) const
{
    return !batching
        || batching->messages.room(batchingLimits(parameters)) >= kv::Feed::leastWindow;
}

bool FollowerFlow::hasStalled(Instant now, const Parameters& parameters) const
{
    return stalls > 0 || isRoundTripStalled(*this, now, parameters);
}

bool FollowerFlow::keepsStalling(Instant now, const Parameters& parameters) const
{
    return stalls > 1 && !isCalmSince(stalledAt, now, parameters);
}

} // namespace lightcone::protocols::replication
