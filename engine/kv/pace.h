#pragma once

#include "engine/kv/feed.h"

#include <algorithm>
#include <optional>

namespace lightcone::kv {

/// Returns the total length of the keys and values in `count` entries, starting at `from`.
template <class Entry>
std::uint64_t contentBytes(const Log<Entry>& log, std::size_t from, std::size_t count)
{
    std::uint64_t bytes = 0;
    for (auto at = from; at < from + count; ++at) {
        bytes += bytesOf(log[at].command);
    }
    return bytes;
}

/// Limits the size of a leader's messages according to the measured throughput. A follower receives
/// nothing else while a message is on the link, so a batch is split into parts that each take at
/// most half a timeout. All parts are sent at once, so an estimate that is too low costs only extra
/// headers.
struct Pace
{
    std::uint64_t maxBytes = Feed::leastWindow;
    std::optional<Unanswered> timed{}; ///< the batch being timed; only one at a time

    /// Records that the entries before `end`, which no quorum has yet, were sent. Starts timing
    /// them if they are large enough and no other batch is being timed.
    void send(Instant now, std::uint64_t end, std::uint64_t bytes)
    {
        if (!timed && bytes > Feed::little) {
            timed = Unanswered{end, bytes, bytes, now};
        }
    }

    /// Records that a quorum has all entries before `index`. Updates maxBytes if this completes the
    /// timed batch.
    void confirm(Instant now, std::uint64_t index, Duration timeout)
    {
        if (!timed || index < timed->end) {
            return;
        }
        const auto took = std::max(now - timed->sentAt, Duration(1));
        const auto fits = static_cast<double>(timed->bytes) * static_cast<double>(timeout.count())
            / (2 * static_cast<double>(took.count()));
        maxBytes = static_cast<std::uint64_t>(
            std::clamp(fits, double{Feed::leastWindow}, double{Batch::mostBytes}));
        timed.reset();
    }

    /// Calls sendPart(offset, length) for each part of a batch, and returns contentBytes().
    template <class Entry, class SendPart>
    [[nodiscard]] std::uint64_t split(const Log<Entry>& log, std::size_t from, std::size_t count,
                                      SendPart sendPart) const
    {
        std::uint64_t total = 0;
        std::uint64_t inPart = 0;
        std::size_t begin = 0;
        for (std::size_t i = 0; i < count; ++i) {
            const auto bytes = bytesOf(log[from + i].command);
            if (inPart != 0 && inPart + bytes > maxBytes) {
                sendPart(begin, i - begin);
                begin = i;
                inPart = 0;
            }
            inPart += bytes;
            total += bytes;
        }
        sendPart(begin, count - begin);
        return total;
    }
};
BOOST_DESCRIBE_STRUCT(Pace, (), (maxBytes, timed))

} // namespace lightcone::kv
