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

/// The life cycle of a connection, as a state machine without a socket. The caller reports received
/// bytes, written bytes and the time. The state machine returns the bytes to write and the events
/// that occurred.
namespace lightcone::real::cluster {

struct LinkSettings
{
    std::size_t maxGreetingBytes = 1024; ///< the max frame size before the greeting
    std::size_t maxWelcomeBytes = std::size_t{64} << 10; ///< the max size of a Welcome
    std::size_t maxFrameBytes = std::size_t{32} << 20; ///< the max frame size after the greeting
    std::size_t maxQueuedBytes = std::size_t{64} << 20; ///< the max size of the send queue
    Duration greetingTimeout = std::chrono::seconds(5);
    Duration pingInterval = std::chrono::seconds(2); ///< idle time before a Ping is sent
    Duration idleTimeout = std::chrono::seconds(8); ///< idle time before the link is closed
    Duration closeTimeout = std::chrono::seconds(1); ///< time to write the last frames
};

/// A client or peer has connected and sent its Hello. Respond with welcome() or reject().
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

/// The last event of a link.
struct LinkEnded
{
    std::string why{}; ///< one sentence
    std::optional<Rejection> rejected{}; ///< set when one side rejected the other
    bool untrusted = false; ///< true if TLS on either side refused a certificate or a version
    bool closedByPeer = false; ///< true if the other side closed the connection without an error
    std::string tokenFile{}; ///< Rejected::tokenFile of the other side
};

using LinkEvent = std::variant<HelloReceived, WelcomeReceived, FrameReceived, LinkEnded>;

class LinkStateMachine
{
public:
    enum class Phase : std::uint8_t {
        Greeting,
        HelloReceived, ///< a Hello has arrived and awaits a response
        Open,
        Closing, ///< writing the last frames
        Ended,
    };

    /// Create the state machine once bytes can flow, which with TLS is after the handshake.
    static LinkStateMachine dialed(const LinkSettings&, Instant now, const Hello&);
    static LinkStateMachine accepted(const LinkSettings&, Instant now);

    // Input

    /// Returns the buffer to receive the next bytes into.
    std::span<char> receiveBuffer() { return m_reader.receiveBuffer(); }
    void onBytesReceived(Instant now, std::size_t count);

    /// Returns the next event, or nullopt if there is none. A FrameReceived is valid until the next
    /// call of receiveBuffer() or next().
    std::optional<LinkEvent> next();

    /// Call this when the socket has failed.
    void onSocketError(std::string why);

    /// Suspends or resumes reading. While reading is suspended, the idle timeout does not run. The
    /// link cannot see Pings during that time, so it sends unsolicited Pongs to keep the other side
    /// from closing the connection.
    void setReading(Instant now, bool reading);

    // Output

    /// Returns the bytes to write next, which may be empty. The bytes stay valid until
    /// onBytesWritten().
    BytesView toWrite();

    /// Call this after writing `count` bytes of toWrite(). Returns true if the queue has become
    /// empty.
    bool onBytesWritten(Instant now, std::size_t count);

    [[nodiscard]] std::size_t queued() const { return m_filling.size() + m_writing.size() - m_at; }

    /// Queues a frame. Returns false, without any effect, if the link is not open or the queue is
    /// full.
    bool send(FrameKind, BytesView head, BytesView rest);

    void welcome(Instant now, const Welcome&);
    void reject(Instant now, const Rejected&);

    /// Sends the reason to the other side. The link ends once the reason is written, or after a
    /// timeout.
    void close(Instant now, const std::string& why);

    /// Sends a Ping to find out whether the other process still lives. Other frames do not prove
    /// that, because they may have waited in a queue since before the process ended. Pongs answer
    /// Pings in order, so the other side must be one that never suspends reading.
    void challenge();

    /// Returns true if the Pong to the newest challenge() has arrived.
    [[nodiscard]] bool isChallengeAnswered() const { return m_pongsUntilAnswer == 0U; }

    // Time

    /// Returns the latest time at which tick() must be called, or nullopt once the link has ended.
    [[nodiscard]] std::optional<Instant> due() const;
    void tick(Instant now);

    [[nodiscard]] Phase phase() const { return m_phase; }

    /// Returns the shortest of the recent round trips, so that a full queue or a busy moment does
    /// not distort the result. The dialing side measures the greeting, and both sides measure their
    /// Pings. Returns 0 if unknown.
    [[nodiscard]] Duration roundTrip() const;

private:
    LinkStateMachine(const LinkSettings&, Instant now, bool dialed);

    std::optional<LinkEvent> onFrame(const Frame&);
    std::optional<LinkEvent> onGreeting(const Frame&);
    std::optional<LinkEvent> onHello(const Frame&);
    void onRejected(const Frame&);
    void push(FrameKind, BytesView head, BytesView rest = {});
    void ping();
    void onPong();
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
    Instant m_keptAlive{}; ///< when the last unsolicited Pong was sent
    std::optional<Instant> m_pinged;
    std::optional<Instant> m_asked; ///< when the pending Hello or Ping was sent
    std::array<Duration, 3> m_roundTrips{}; ///< newest first; 0 for an unused slot
    std::uint64_t m_unansweredPings = 0;
    std::optional<std::uint64_t> m_pongsUntilAnswer; ///< nullopt without a challenge
    bool m_reading = true;
    std::optional<LinkEnded> m_ended; ///< the reason for the end, until it has been reported
};

/// Computes the delay before reconnecting after a failure. Delays start short, then grow and are
/// randomised. A rejection causes a long delay.
class RedialBackoff
{
public:
    struct Settings
    {
        Duration initialDelay = std::chrono::milliseconds(20);
        Duration maxDelay = std::chrono::seconds(1);
        Duration rejectedDelay = std::chrono::seconds(5);
    };

    RedialBackoff() = default;
    explicit RedialBackoff(const Settings& settings)
        : m_settings(settings)
    {
    }

    /// Returns how long to wait before the next attempt.
    Duration nextDelay(Dice&, bool wasRejected);
    void reset() { m_failures = 0; }

private:
    Settings m_settings{};
    std::uint32_t m_failures = 0;
};

} // namespace lightcone::real::cluster
