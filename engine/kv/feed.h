#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/kv/batch.h"
#include "engine/kv/log.h"

#include <boost/container/flat_map.hpp>
#include <boost/describe/class.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

/// Flow control for catching up. A *feed* is the transfer of log entries or of a snapshot to a peer
/// that lags behind. This header decides how fast the sender transmits, and how long the sender
/// keeps the entries that the peer needs.
namespace lightcone::kv {

/// The limits for all feeds of a node, taken from the protocol's parameters.
struct FeedLimits
{
    static constexpr std::uint32_t usualWindow = 4 << 20;
    static constexpr std::uint32_t usualLog = 64 << 20;

    std::uint64_t window = 0; ///< max unacknowledged bytes; 0 disables feeds
    std::uint64_t log = 0; ///< max bytes of log entries to keep while a snapshot is postponed
    Duration heartbeat{};
    Duration timeout{}; ///< a node that is silent for this long is suspected
};

/// A number of consecutive log entries, and their approximate encoded size.
struct Portion
{
    std::size_t count = 0;
    std::uint64_t bytes = 0;
};

/// Returns the entries, starting at position `from`, that fit within both limits. The result may be
/// empty.
template <class Entry>
Portion portionOf(const Log<Entry>& log, std::size_t from, std::size_t mostEntries,
                  std::uint64_t mostBytes)
{
    constexpr std::uint64_t aroundCommand = 8;
    Portion portion;
    while (portion.count < mostEntries && from + portion.count < log.size()) {
        const auto bytes = aroundCommand + bytesOf(log[from + portion.count].command);
        if (portion.bytes + bytes > mostBytes) {
            break;
        }
        portion = {portion.count + 1, portion.bytes + bytes};
    }
    return portion;
}

/// A message that was sent and is not acknowledged yet.
struct Unanswered
{
    std::uint64_t end = 0; ///< the log index or snapshot offset just past the message's content
    std::uint64_t bytes = 0;
    std::uint64_t load = 0; ///< unacknowledged bytes when the message was sent, including its own
    Instant sentAt{};
    bool isTimed = true; ///< true if the message's round-trip time is a valid sample of the link
};
BOOST_DESCRIBE_STRUCT(Unanswered, (), (end, bytes, load, sentAt, isTimed))

/// A series of consecutive round trips whose acknowledgements were late.
struct Lateness
{
    std::uint32_t rounds = 0;
    Instant since{}; ///< when the first late message was sent
    Instant counted{}; ///< when the last counted round trip ended
    /// The largest window that one of these round trips suggests is fast enough.
    std::uint64_t fits = 0;
};
BOOST_DESCRIBE_STRUCT(Lateness, (), (rounds, since, counted, fits))

/// The transfer of log entries or of a snapshot to one peer that lags behind.
///
/// A link delivers in order, so a heartbeat waits for all bytes ahead of it. The window therefore
/// starts small and adapts to the queueing delay, which is the round-trip time minus the fastest
/// round trip. While that delay is below half a heartbeat interval, the window doubles in each
/// round trip. If the delay stays above one heartbeat interval, the window shrinks.
struct Feed
{
    static constexpr std::uint64_t leastWindow = 1024;

    /// A message of up to this many bytes costs about as much as a heartbeat, and may be
    /// retransmitted as freely.
    static constexpr std::uint64_t little = 512;

    /// The last index of the snapshot that is being sent; nullopt while entries are sent.
    std::optional<std::uint64_t> snapshot{};
    std::vector<Unanswered> unanswered{}; ///< oldest first
    std::uint64_t window = leastWindow;
    std::optional<Duration> quickest{};
    std::optional<Lateness> late{};
    std::uint32_t repeats = 0; ///< retransmissions since the last round-trip sample
    bool repeatsNext = false; ///< true if the next message is a retransmission, so it is not timed
    /// The heartbeat round in which the feed last sent, for protocols that acknowledge rounds.
    std::uint64_t round = 0;
    std::optional<Instant> heardAt{};
    std::optional<std::uint64_t> needs{}; ///< the first log entry that the peer still needs

    /// Records that a response or a request has arrived from the peer, which needs the log from
    /// `firstNeeded` on.
    void hear(Instant now, const FeedLimits&, std::uint64_t firstNeeded);

    /// Forgets the unacknowledged messages, and switches to sending the snapshot that ends at
    /// `lastIndex`, or to sending entries if `lastIndex` is nullopt.
    void turnTo(std::optional<std::uint64_t> lastIndex);

    /// Records a sent message. Set `isLast` if the peer needs nothing after this message, and may
    /// therefore acknowledge it late or never.
    void send(Instant now, std::uint64_t end, std::uint64_t bytes, bool isLast = false);

    /// Records a sent piece of a snapshot. Only one piece is in flight at a time, so this piece
    /// replaces all unacknowledged messages.
    void sendPiece(Instant now, std::uint64_t lastIndex, std::uint64_t offset, std::uint64_t bytes,
                   bool isLast);

    /// Records that the peer has everything before `position`, a log index or a snapshot offset,
    /// and adapts the window.
    void confirm(Instant now, const FeedLimits&, std::uint64_t position);

    /// Returns true if the sender should serve the peer's request for data: either no message is in
    /// flight, or the messages in flight are overdue. Overdue messages are forgotten.
    bool admitQuestion(Instant now, const FeedLimits&);

    [[nodiscard]] std::uint64_t load() const;
    [[nodiscard]] bool isBusy() const { return load() > little; }
    [[nodiscard]] bool isAlive(Instant now, const FeedLimits&) const;

    /// Returns how many more bytes fit into the window.
    [[nodiscard]] std::uint64_t room(const FeedLimits&) const;

    /// Returns the entries for the next message. An entry that is larger than the window is sent
    /// alone.
    template <class Entry>
    [[nodiscard]] Portion portion(const Log<Entry>& log, std::size_t from, std::size_t mostEntries,
                                  const FeedLimits& limits) const
    {
        const auto fits = portionOf(log, from, mostEntries,
                                    std::min<std::uint64_t>(room(limits), Batch::mostBytes));
        return fits.count == 0 && unanswered.empty()
            ? portionOf(log, from, std::min<std::size_t>(mostEntries, 1), UINT64_MAX)
            : fits;
    }
};
BOOST_DESCRIBE_STRUCT(Feed, (),
                      (snapshot, unanswered, window, quickest, late, repeats, repeatsNext, round,
                       heardAt, needs))

/// Returns the length of the next piece of a snapshot: `most`, limited by the feed's window. The
/// feed may be nullptr.
std::size_t pieceLength(const Feed*, const FeedLimits&, std::size_t most);

/// The feeds from one node to its peers.
struct Feeds
{
    boost::container::flat_map<NodeId, Feed> to{};
    std::uint64_t heldUpTo = 0; ///< the last entry counted in heldBytes; 0 if none is held
    std::uint64_t heldBytes = 0;

    /// Returns the feed to the peer, or nullptr if there is none.
    [[nodiscard]] Feed* find(NodeId);

    /// Returns the feed to the peer, and creates it if necessary. Returns nullptr if the limits
    /// disable feeds.
    Feed* open(NodeId, const FeedLimits&);

    /// A snapshot that is due.
    struct Compaction
    {
        std::uint64_t logStart = 0;
        std::uint64_t applied = 0;
        std::uint64_t keepAfter = 0; ///< the snapshot would discard the entries up to this index
        std::uint64_t storeBytes = 0;
    };

    /// Returns true if the snapshot must wait, because a peer that is catching up still needs the
    /// previous snapshot or the entries after it. The snapshot waits until the entries applied
    /// since it became due exceed `limits.log` bytes, or twice the store's size if that is more: a
    /// larger store takes longer to send.
    template <class Entry>
    bool postpone(Instant now, const FeedLimits& limits, const Log<Entry>& log,
                  const Compaction& due)
    {
        if (limits.log != 0 && isNeeded(now, limits, due.keepAfter)) {
            const auto first = std::max(heldUpTo == 0 ? due.applied : heldUpTo + 1, due.logStart);
            for (auto index = first; index <= due.applied; ++index) {
                heldBytes += bytesInMemory + bytesOf(log[index - due.logStart].command);
            }
            heldUpTo = due.applied;
            if (heldBytes <= std::max(limits.log, 2 * due.storeBytes)) {
                return true;
            }
        }
        heldUpTo = heldBytes = 0;
        return false;
    }

private:
    /// The approximate memory of an entry besides its key and values. This is a constant because
    /// sizeof differs between machines.
    static constexpr std::uint64_t bytesInMemory = 128;

    [[nodiscard]] bool isNeeded(Instant now, const FeedLimits&, std::uint64_t index) const;
};
BOOST_DESCRIBE_STRUCT(Feeds, (), (to, heldUpTo, heldBytes))

} // namespace lightcone::kv
