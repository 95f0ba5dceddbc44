#include "engine/real/cluster/wire/link.h"

#include "engine/core/check.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::real::cluster {

namespace {

// Limits the reason's length, so that its frame does not become too long.
constexpr std::size_t longestReason = 512;

std::string shortened(std::string_view text)
{
    std::string out(text.substr(0, longestReason));
    // The text appears in logs: remove control characters.
    std::replace_if(
        out.begin(), out.end(),
        [](char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7F; }, ' ');
    return out;
}

std::string whyNoCommonVersion(const Hello& hello)
{
    const auto* program = hello.purpose == Purpose::Peer ? "peer" : "client";
    const auto* advice = hello.newest >= wireVersion ? "upgrade the node"
        : hello.purpose == Purpose::Peer             ? "stop all nodes, and upgrade them"
                                                     : "upgrade the client";
    return fmt::format("the {} is too {} for this node, because it speaks versions {} to {} of the "
                       "wire instead of {}: {}",
                       program, hello.newest < wireVersion ? "old" : "new", hello.oldest,
                       hello.newest, wireVersion, advice);
}

} // namespace

LinkStateMachine::LinkStateMachine(const LinkSettings& settings, Instant now, bool dialed)
    : m_settings(settings)
    , m_dialed(dialed)
    , m_reader(dialed ? settings.maxWelcomeBytes : settings.maxGreetingBytes)
    , m_now(now)
    , m_phaseSince(now)
    , m_heard(now)
{
}

LinkStateMachine LinkStateMachine::dialed(const LinkSettings& settings, Instant now,
                                          const Hello& hello)
{
    LinkStateMachine link(settings, now, true);
    link.push(FrameKind::Hello, toBody(hello));
    link.m_asked = now;
    return link;
}

LinkStateMachine LinkStateMachine::accepted(const LinkSettings& settings, Instant now)
{
    return {settings, now, false};
}

void LinkStateMachine::onBytesReceived(Instant now, std::size_t count)
{
    m_now = now;
    m_heard = now;
    m_pinged.reset();
    m_reader.onBytesReceived(count);
}

std::optional<LinkEvent> LinkStateMachine::next()
{
    while (m_phase == Phase::Greeting || m_phase == Phase::Open) {
        auto frame = m_reader.next();
        if (!frame) {
            if (m_phase == Phase::Greeting && !m_dialed) {
                reject(m_now, {Rejection::Malformed, frame.error().message});
            } else {
                beginClose(m_now, frame.error().message);
            }
            break;
        }
        if (!*frame) {
            break;
        }
        if (auto event = onFrame(**frame)) {
            return event;
        }
    }
    if (m_phase == Phase::Ended && m_ended) {
        return *std::exchange(m_ended, std::nullopt);
    }
    return std::nullopt;
}

std::optional<LinkEvent> LinkStateMachine::onFrame(const Frame& frame)
{
    if (m_phase == Phase::Greeting) {
        return onGreeting(frame);
    }
    switch (frame.kind) {
    case FrameKind::Ping:
        // Skip the Pong if the queue is full. A sender that pings faster than it reads needs only
        // one.
        if (queued() <= m_settings.maxQueuedBytes) {
            push(FrameKind::Pong, {});
        }
        return std::nullopt;
    case FrameKind::Pong:
        onPong();
        return std::nullopt;
    case FrameKind::Goodbye:
        end("it said: " + shortened(frame.body));
        return std::nullopt;
    case FrameKind::Hello:
    case FrameKind::Welcome:
    case FrameKind::Rejected:
        beginClose(m_now, "expected no second greeting");
        return std::nullopt;
    default:
        return FrameReceived{frame};
    }
}

std::optional<LinkEvent> LinkStateMachine::onGreeting(const Frame& frame)
{
    if (!m_dialed) {
        return onHello(frame);
    }
    if (frame.kind == FrameKind::Rejected) {
        onRejected(frame);
        return std::nullopt;
    }
    if (frame.kind == FrameKind::Goodbye) {
        end("it said: " + shortened(frame.body));
        return std::nullopt;
    }
    auto welcome = frame.kind == FrameKind::Welcome
        ? readWelcome(frame.body)
        : Result<Welcome>(fail("expected a Welcome, found a frame of another kind"));
    if (!welcome) {
        beginClose(m_now, welcome.error().message);
        return std::nullopt;
    }
    if (welcome->version != wireVersion) {
        beginClose(m_now,
                   "expected a version of the wire that was offered, found "
                       + std::to_string(welcome->version));
        return std::nullopt;
    }
    recordRoundTrip();
    open(m_now);
    return WelcomeReceived{std::move(*welcome)};
}

void LinkStateMachine::onRejected(const Frame& frame)
{
    auto rejected = readRejected(frame.body);
    if (!rejected) {
        end("it rejected the connection, and its reason cannot be read: "
                + rejected.error().message,
            Rejection::Malformed);
        return;
    }
    const bool isTooOld = rejected->code == Rejection::Version && rejected->newest < wireVersion;
    end(isTooOld ? fmt::format("it is too old for this program, which needs version {} of the "
                               "wire: stop all nodes of its cluster, and upgrade them",
                               wireVersion)
                 : "it refused: " + shortened(rejected->reason),
        rejected->code);
    m_ended->tokenFile = std::move(rejected->tokenFile);
}

std::optional<LinkEvent> LinkStateMachine::onHello(const Frame& frame)
{
    auto hello = frame.kind == FrameKind::Hello
        ? readHello(frame.body)
        : Result<Hello>(fail("expected a Hello, found a frame of another kind"));
    if (!hello) {
        reject(m_now, {Rejection::Malformed, hello.error().message});
        return std::nullopt;
    }
    if (hello->newest < wireVersion || hello->oldest > wireVersion) {
        reject(m_now, {Rejection::Version, whyNoCommonVersion(*hello), wireVersion});
        return std::nullopt;
    }
    m_phase = Phase::HelloReceived;
    return HelloReceived{std::move(*hello)};
}

void LinkStateMachine::onSocketError(std::string why)
{
    if (m_phase == Phase::Closing) {
        // Keep the reason for closing, which is more informative than the socket error.
        end(m_ended->why, m_ended->rejected);
    } else if (m_phase != Phase::Ended) {
        end(std::move(why));
    }
}

void LinkStateMachine::setReading(Instant now, bool reading)
{
    m_now = now;
    if (reading && !m_reading) {
        m_heard = now;
        m_pinged.reset();
        m_asked.reset(); // the Pong waited unread, so it would overstate the round trip
    }
    m_reading = reading;
}

BytesView LinkStateMachine::toWrite()
{
    if (m_phase == Phase::Ended) {
        return {};
    }
    if (m_writing.empty()) {
        m_writing.swap(m_filling);
        m_at = 0;
    }
    return BytesView(m_writing).substr(m_at);
}

bool LinkStateMachine::onBytesWritten(Instant now, std::size_t count)
{
    m_now = now;
    check(count <= m_writing.size() - m_at, "no more written than there was");
    m_at += count;
    if (m_at < m_writing.size()) {
        return false;
    }
    // Keep the buffer unless a burst made it large.
    constexpr std::size_t keptBytes = std::size_t{1} << 20;
    if (m_writing.capacity() > keptBytes) {
        m_writing = Bytes();
    }
    m_writing.clear();
    m_at = 0;
    if (!m_filling.empty()) {
        return false;
    }
    if (m_phase == Phase::Closing) {
        end(m_ended->why, m_ended->rejected);
    }
    return true;
}

bool LinkStateMachine::send(FrameKind kind, BytesView head, BytesView rest)
{
    const auto size = frameHeadBytes + head.size() + rest.size();
    if (m_phase != Phase::Open || size > m_settings.maxFrameBytes
        || queued() + size > m_settings.maxQueuedBytes) {
        return false;
    }
    push(kind, head, rest);
    return true;
}

void LinkStateMachine::welcome(Instant now, const Welcome& welcome)
{
    check(m_phase == Phase::HelloReceived, "somebody to welcome");
    push(FrameKind::Welcome, toBody(welcome));
    open(now);
}

void LinkStateMachine::reject(Instant now, const Rejected& rejected)
{
    check(!m_dialed && (m_phase == Phase::HelloReceived || m_phase == Phase::Greeting),
          "somebody to reject");
    Rejected reported = rejected;
    reported.reason = shortened(reported.reason);
    push(FrameKind::Rejected, toBody(reported));
    m_phase = Phase::Closing;
    m_phaseSince = now;
    m_ended = LinkEnded{"refused: " + reported.reason, reported.code};
}

void LinkStateMachine::close(Instant now, const std::string& why)
{
    if (m_phase == Phase::Open) {
        beginClose(now, shortened(why));
    } else if (m_phase == Phase::Greeting || m_phase == Phase::HelloReceived) {
        end(shortened(why));
    }
}

std::optional<Instant> LinkStateMachine::due() const
{
    switch (m_phase) {
    case Phase::Greeting:
    case Phase::HelloReceived:
        return m_phaseSince + m_settings.greetingTimeout;
    case Phase::Closing:
        return m_phaseSince + m_settings.closeTimeout;
    case Phase::Open:
        if (!m_reading) {
            return m_keptAlive + m_settings.pingInterval / 2;
        }
        return m_heard + (m_pinged ? m_settings.idleTimeout : m_settings.pingInterval);
    case Phase::Ended:
        return std::nullopt;
    }
    return std::nullopt;
}

void LinkStateMachine::tick(Instant now)
{
    m_now = now;
    const auto at = due();
    if (!at || now < *at) {
        return;
    }
    if (m_phase == Phase::Greeting || m_phase == Phase::HelloReceived) {
        end("no greeting within " + toText(m_settings.greetingTimeout));
    } else if (m_phase == Phase::Closing) {
        end(m_ended->why, m_ended->rejected);
    } else if (!m_reading) {
        if (queued() == 0) {
            push(FrameKind::Pong, {});
        }
        m_keptAlive = now;
    } else if (m_pinged) {
        end("silent for " + toText(m_settings.idleTimeout));
    } else {
        ping();
        m_pinged = now;
        m_asked = m_asked.value_or(now);
    }
}

void LinkStateMachine::challenge()
{
    m_pongsUntilAnswer.reset();
    if (m_phase == Phase::Open) {
        ping();
        m_pongsUntilAnswer = m_unansweredPings;
    }
}

void LinkStateMachine::ping()
{
    push(FrameKind::Ping, {});
    ++m_unansweredPings;
}

void LinkStateMachine::onPong()
{
    recordRoundTrip();
    if (m_unansweredPings > 0) {
        --m_unansweredPings;
    }
    if (m_pongsUntilAnswer && *m_pongsUntilAnswer > 0) {
        --*m_pongsUntilAnswer;
    }
}

void LinkStateMachine::recordRoundTrip()
{
    if (const auto asked = std::exchange(m_asked, std::nullopt)) {
        m_roundTrips = {m_now - *asked, m_roundTrips[0], m_roundTrips[1]};
    }
}

Duration LinkStateMachine::roundTrip() const
{
    return std::ranges::min(m_roundTrips, {}, [](Duration each) {
        return each > Duration::zero() ? each : Duration::max();
    });
}

void LinkStateMachine::push(FrameKind kind, BytesView head, BytesView rest)
{
    appendFrame(kind, head, rest, m_filling);
}

void LinkStateMachine::open(Instant now)
{
    m_phase = Phase::Open;
    m_phaseSince = now;
    m_heard = now;
    m_reader.setMaxFrameBytes(m_settings.maxFrameBytes);
}

/// Queues a Goodbye frame. The link ends once the queued frames are written.
void LinkStateMachine::beginClose(Instant now, std::string why)
{
    push(FrameKind::Goodbye, why);
    m_phase = Phase::Closing;
    m_phaseSince = now;
    m_ended = LinkEnded{std::move(why), {}};
}

void LinkStateMachine::end(std::string why, std::optional<Rejection> rejected)
{
    m_phase = Phase::Ended;
    m_ended = LinkEnded{std::move(why), rejected};
    m_filling.clear();
}

Duration RedialBackoff::nextDelay(Dice& dice, bool wasRejected)
{
    constexpr std::uint32_t maxDoublings = 20;
    auto wait = m_settings.rejectedDelay;
    if (!wasRejected) {
        wait = std::min(m_settings.initialDelay * (std::int64_t{1} << m_failures),
                        m_settings.maxDelay);
        m_failures = std::min(m_failures + 1, maxDoublings);
    }
    return dice.between(wait / 2, wait);
}

} // namespace lightcone::real::cluster
