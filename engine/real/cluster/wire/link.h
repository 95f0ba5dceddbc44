#pragma once

#include "engine/core/bytes.h"
#include "engine/core/dice.h"
#include "engine/core/error.h"
#include "engine/core/time.h"
#include "engine/real/cluster/wire/frame.h"
#include "engine/real/cluster/wire/messages.h"

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <variant>

/// The life of a connection as a state machine without a socket. The caller reports received bytes,
/// written bytes and the time; the machine says what to write and what happened.
namespace lightcone::real::cluster {

struct LinkSettings
{
    std::size_t maxGreetingBytes = 1024; ///< the largest frame before the greeting
    std::size_t maxWelcomeBytes = std::size_t{64} << 10; ///< the largest answer to a Hello
    std::size_t maxFrameBytes = std::size_t{32} << 20; ///< the largest frame afterwards
    std::size_t maxQueuedBytes = std::size_t{64}
        << 20; ///< the most bytes that may wait to be written
    Duration greetingTimeout = std::chrono::seconds(5); ///< time for the greeting
    Duration pingInterval = std::chrono::seconds(2); ///< idle time before it sends a Ping
    Duration idleTimeout = std::chrono::seconds(8); ///< idle time before it gives up
    Duration closeTimeout = std::chrono::seconds(1); ///< time to write the last frames
};

/// A client or peer connected and sent its Hello. Answer with welcome() or reject().
struct HelloReceived
{
    Hello hello{};
};

/// The other side accepted our Hello: the link is open.
struct WelcomeReceived
{
    Welcome welcome{};
};

struct FrameReceived
{
    Frame frame{};
};

/// The last event.
struct LinkEnded
{
    std::string why{}; ///< one sentence
    std::optional<Rejection> rejected{}; ///< set when one side rejected the other
    bool untrusted = false; ///< TLS refused a certificate or a version, on either side
    bool closedByPeer = false; ///< in good order
};

using LinkEvent = std::variant<HelloReceived, WelcomeReceived, FrameReceived, LinkEnded>;

class LinkStateMachine
{
public:
    enum class Phase : std::uint8_t {
        Greeting,
        HelloReceived, ///< a Hello arrived and needs an answer
        Open,
        Closing, ///< writing the last frames
        Ended,
    };

    /// Call these when bytes can flow; with TLS, after the handshake.
    static LinkStateMachine dialed(const LinkSettings&, Instant now, const Hello&);
    static LinkStateMachine accepted(const LinkSettings&, Instant now);

    // Input

    /// The buffer for the next received bytes.
    std::span<char> receiveBuffer() { return m_reader.receiveBuffer(); }
    void onBytesReceived(Instant now, std::size_t count);

    /// The next event; nothing when there are no more. A FrameReceived is valid until the next call
    /// of space() or next().
    std::optional<LinkEvent> next();

    /// The socket failed.
    void onSocketError(std::string why);

    /// While reading is suspended, idle time does not count. The link cannot see Pings then, so it
    /// sends Pongs unasked, and the other side keeps the connection.
    void setReading(Instant now, bool reading);

    // Output

    /// The bytes to write next; may be empty. They stay valid until written().
    BytesView toWrite();

    /// Returns true when the queue has become empty.
    bool onBytesWritten(Instant now, std::size_t count);

    [[nodiscard]] std::size_t queued() const { return m_filling.size() + m_writing.size() - m_at; }

    /// Returns false, without any effect, when the link is not open or the queue is full.
    bool send(FrameKind, BytesView head, BytesView rest);

    void welcome(Instant now, Welcome);
    void reject(Instant now, const Rejected&);

    /// Sends the reason, and ends when it is written or after a time-out.
    void close(Instant now, const std::string& why);

    // Time

    /// When tick() must be called at the latest; nothing after the end.
    [[nodiscard]] std::optional<Instant> due() const;
    void tick(Instant now);

    [[nodiscard]] Phase phase() const { return m_phase; }
    [[nodiscard]] std::uint32_t version() const { return m_version; }

    /// The shortest of the last round trips, so that a full queue or a busy moment does not count.
    /// The side that dials measures its greeting, and both measure their Pings. 0: not known.
    [[nodiscard]] Duration roundTrip() const;

private:
    LinkStateMachine(const LinkSettings&, Instant now, bool dialed);

    std::optional<LinkEvent> onFrame(const Frame&);
    std::optional<LinkEvent> onGreeting(const Frame&);
    std::optional<LinkEvent> onHello(const Frame&);
    void push(FrameKind, BytesView head, BytesView rest = {});
    void open(Instant now);
    void recordRoundTrip();
    void beginClose(Instant now, std::string why);
    void end(std::string why, std::optional<Rejection> rejected = std::nullopt);

    LinkSettings m_settings;
    bool m_dialed;
    Phase m_phase = Phase::Greeting;
    FrameReader m_reader;
    Bytes m_filling;
    Bytes m_writing;
    std::size_t m_at = 0; ///< how much of m_writing has been written
    Instant m_now;
    Instant m_phaseSince;
    Instant m_heard;
    Instant m_keptAlive{}; ///< when it last sent a Pong unasked
    std::optional<Instant> m_pinged;
    std::optional<Instant> m_asked; ///< when the Hello or the Ping that has no answer yet was sent
    std::array<Duration, 3> m_roundTrips{}; ///< the newest first; 0: none
    bool m_reading = true;
    std::uint32_t m_version = 0;
    std::optional<LinkEnded> m_ended; ///< the reason for the end, until it has been reported
};

/// When to reconnect after a failure: quickly at first, then with growing, randomised pauses, and
/// with a long pause after a rejection.
class RedialBackoff
{
public:
    struct Settings
    {
        Duration initialDelay = std::chrono::milliseconds(20);
        Duration maxDelay = std::chrono::seconds(1);
        Duration rejectedDelay = std::chrono::seconds(5); ///< after a rejection
    };

    RedialBackoff() = default;
    explicit RedialBackoff(const Settings& settings)
        : m_settings(settings)
    {
    }

    /// How long to wait before the next attempt.
    Duration nextDelay(Dice&, bool wasRejected);
    void reset() { m_failures = 0; }

private:
    Settings m_settings{};
    std::uint32_t m_failures = 0;
};

} // namespace lightcone::real::cluster
