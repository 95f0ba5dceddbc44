#include "engine/kv/feed.h"

#include <utility>

namespace lightcone::kv {

namespace {

/// Records a late acknowledgement, and shrinks the window if several round trips in a row were
/// late. The best of those round trips decides the new size. A busy machine delays many
/// acknowledgements regardless of size, and a smaller window would then only slow the transfer. A
/// link with low bandwidth delays every acknowledgement.
void considerShrinking(Feed& feed, const FeedLimits& limits, const Unanswered& answered,
                       Instant now)
{
    constexpr std::uint32_t maxRounds = 6;
    constexpr int maxHeartbeats = 40;
    auto& late = feed.late ? *feed.late : feed.late.emplace(Lateness{1, answered.sentAt, now, 0});
    if (answered.sentAt >= late.counted) {
        ++late.rounds;
        late.counted = now;
    }
    const auto share = static_cast<double>((*feed.quickest + limits.heartbeat / 2).count())
        / static_cast<double>((now - answered.sentAt).count());
    late.fits =
        std::max(late.fits, static_cast<std::uint64_t>(share * static_cast<double>(answered.load)));
    if (late.rounds >= maxRounds || now - late.since > maxHeartbeats * limits.heartbeat) {
        feed.window = std::max(Feed::leastWindow, std::min(feed.window, late.fits));
        feed.late.reset();
    }
}

/// Adapts the window to the round-trip time of an acknowledged message.
void adaptWindow(Feed& feed, const FeedLimits& limits, const Unanswered& answered, Instant now)
{
    const auto took = now - answered.sentAt;
    feed.quickest = std::min(took, feed.quickest.value_or(took));
    const auto waited = took - *feed.quickest;
    const bool isMinWindow = feed.window == Feed::leastWindow && answered.load == answered.bytes;
    if (waited > limits.heartbeat && !isMinWindow) {
        considerShrinking(feed, limits, answered, now);
        return;
    }
    feed.late.reset();
    if (waited > limits.heartbeat) {
        // The window is minimal, so the feed did not cause the delay. The link itself has become
        // slower.
        feed.quickest = took;
    } else if (2 * waited <= limits.heartbeat) {
        // Grow to at most twice the bytes that were in flight, because a window that was never
        // filled has not been tested.
        const auto grown =
            std::min({feed.window + answered.bytes, 2 * answered.load, limits.window});
        feed.window = std::max(feed.window, grown);
    }
}

} // namespace

void Feed::hear(Instant now, const FeedLimits& limits, std::uint64_t firstNeeded)
{
    if (heardAt && !isAlive(now, limits)) {
        window = leastWindow; // After a long silence, the measurements of the link are out of date.
        quickest.reset();
        late.reset();
        repeats = 0;
    }
    heardAt = now;
    needs = firstNeeded;
}

void Feed::turnTo(std::optional<std::uint64_t> lastIndex)
{
    snapshot = lastIndex;
    unanswered.clear();
}

void Feed::send(Instant now, std::uint64_t end, std::uint64_t bytes, bool isLast)
{
    const bool isRepeat = std::exchange(repeatsNext, false);
    unanswered.push_back({end, bytes, load() + bytes, now, !isLast && !isRepeat});
}

void Feed::sendPiece(Instant now, std::uint64_t lastIndex, std::uint64_t offset,
                     std::uint64_t bytes, bool isLast)
{
    turnTo(lastIndex);
    send(now, offset + bytes, bytes, isLast);
}

void Feed::confirm(Instant now, const FeedLimits& limits, std::uint64_t position)
{
    auto next = unanswered.begin();
    for (; next != unanswered.end() && next->end <= position; ++next) {
        if (next->isTimed && next->sentAt <= now) {
            adaptWindow(*this, limits, *next, now);
            repeats = 0;
        }
    }
    unanswered.erase(unanswered.begin(), next);
}

bool Feed::admitQuestion(Instant now, const FeedLimits& limits)
{
    if (unanswered.empty()) {
        return true;
    }
    constexpr std::uint32_t maxDoublings = 3;
    const auto minimum = isBusy() ? limits.timeout : limits.heartbeat / 2;
    const auto timeout =
        std::max(minimum, 2 * quickest.value_or(Duration::zero())) * (std::int64_t{1} << repeats);
    const auto waited = now - unanswered.front().sentAt;
    if (waited >= Duration::zero() && waited < timeout) {
        return false;
    }
    repeats = std::min(repeats + 1, maxDoublings);
    repeatsNext = true;
    unanswered.clear();
    return true;
}

std::uint64_t Feed::load() const
{
    std::uint64_t bytes = 0;
    for (const auto& message : unanswered) {
        bytes += message.bytes;
    }
    return bytes;
}

/// Returns true if the peer was heard within the last 100 heartbeat intervals. The limit is long,
/// because a node can be silent for seconds while it installs a snapshot or restarts.
bool Feed::isAlive(Instant now, const FeedLimits& limits) const
{
    constexpr int maxHeartbeats = 100;
    return heardAt && now - *heardAt <= maxHeartbeats * limits.heartbeat;
}

std::uint64_t Feed::room(const FeedLimits& limits) const
{
    const auto maximum = std::min(window, limits.window);
    return maximum - std::min(maximum, load());
}

std::size_t pieceLength(const Feed* feed, const FeedLimits& limits, std::size_t most)
{
    return feed == nullptr ? most : std::min<std::uint64_t>({most, feed->window, limits.window});
}

Feed* Feeds::find(NodeId node)
{
    const auto found = to.find(node);
    return found == to.end() ? nullptr : &found->second;
}

Feed* Feeds::open(NodeId node, const FeedLimits& limits)
{
    return limits.window == 0 ? nullptr : &to[node];
}

bool Feeds::isNeeded(Instant now, const FeedLimits& limits, std::uint64_t index) const
{
    return std::ranges::any_of(to, [&](const auto& each) {
        const auto& feed = each.second;
        return feed.needs && *feed.needs <= index && feed.isAlive(now, limits);
    });
}

} // namespace lightcone::kv
