#include "engine/real/cluster/wire/messages.h"

#include "engine/core/hash.h"
#include "engine/describe/described.h"
#include "engine/real/cluster/wire/link.h"

#include <algorithm>
#include <array>
#include <iterator>

namespace lightcone::real::cluster {

namespace {

// These magic bytes distinguish a connection that speaks another protocol from a damaged Hello.
constexpr BytesView magic = "LIGHTCONE";

/// Nodes of release 0.1.0 announce a fingerprint that also covers private state and writes. This
/// build announces the same number while its messages, requests and replies are unchanged.
struct LegacyFingerprint
{
    std::uint64_t exchanged; ///< the fingerprint of messages, requests and replies
    std::uint64_t announced; ///< the fingerprint that release 0.1.0 announces for these types
};
constexpr LegacyFingerprint releasedShapes[] = {
    {0xF48D7352239E9FE6ULL, 0xDFB35C5455F3A4EDULL}, // load_balancer
    {0x81158AF0A73D97AEULL, 0x7D5E13318A8BFF2CULL}, // partitioning
    {0x26F87225B1C34B6BULL, 0xE06DB04C86B9399EULL}, // paxos
    {0xACEECDE8AAF40238ULL, 0x8A86646BFFA9B3A4ULL}, // raft
    {0x4127F99AB8C469D3ULL, 0xCB7EE28660D61DC2ULL}, // replication
    {0x46AC72DCA4D87A3BULL, 0x27015500261DAFA6ULL}, // saga
    {0x850BC3F72795F2ACULL, 0x28DF99D363941937ULL}, // two_phase_commit
};

/// Decodes the known fields, and ignores any fields that a newer build has appended.
template <class T>
Result<T> readOpenEnded(BytesView bytes, std::string_view what)
{
    ByteReader reader(bytes);
    auto value = describe::decode<T>(reader);
    if (!reader.ok()) {
        return fail("expected " + std::string(what)
                    + ", found bytes that are invalid from position "
                    + std::to_string(reader.position()));
    }
    return value;
}

/// Decodes a greeting and the SenderIdentity after it. Another build may send other data there, so
/// an invalid SenderIdentity is ignored.
template <class T>
Result<T> readGreeting(BytesView bytes, std::string_view what)
{
    ByteReader reader(bytes);
    auto value = describe::decode<T>(reader);
    if (!reader.ok()) {
        return readOpenEnded<T>(bytes, what);
    }
    ByteReader rest(bytes.substr(reader.position()));
    auto belongs = describe::decode<SenderIdentity>(rest);
    if (rest.ok()) {
        value.belongs = std::move(belongs);
    }
    if constexpr (requires { value.roundTrip; }) {
        const auto roundTrip = describe::decode<Duration>(rest);
        value.roundTrip = rest.ok() ? roundTrip : Duration();
        if (const auto presence = describe::decode<PeerStatus>(rest); rest.ok()) {
            value.presence = presence;
        }
    }
    if constexpr (std::is_same_v<T, Hello>) {
        if (const auto origin = describe::decode<Origin>(rest); rest.ok()) {
            value.origin = origin;
        }
        if (auto ancestry = describe::decode<Bytes>(rest); rest.ok()) {
            value.ancestry = std::move(ancestry);
        }
    }
    return value;
}

template <class Header>
Result<HeaderAndBody<Header>> readHeaded(BytesView body, std::string_view what,
                                         [[maybe_unused]] bool isTimed = false)
{
    ByteReader reader(body);
    HeaderAndBody<Header> read{describe::decode<Header>(reader), {}};
    if constexpr (requires { read.header.timeLeft; }) {
        if (isTimed) {
            read.header.timeLeft = Duration(reader.zigzag());
            if constexpr (requires { read.header.age; }) {
                read.header.age = Duration(reader.zigzag());
                read.header.sincePrevious = Duration(reader.zigzag());
            }
        }
    }
    if (!reader.ok()) {
        return fail("expected " + std::string(what)
                    + ", found bytes that are invalid from position "
                    + std::to_string(reader.position()));
    }
    read.rest = body.substr(reader.position());
    return read;
}

bool appendTimes(std::initializer_list<Duration> times, std::uint32_t wire, Bytes& out)
{
    if (wire < deadlineWire || std::ranges::count(times, Duration::zero()) == std::ssize(times)) {
        return false;
    }
    for (const auto time : times) {
        ByteWriter(out).zigzag(time.count());
    }
    return true;
}

template <class T>
Bytes withMagic(const T& value)
{
    Bytes out(magic);
    ByteWriter writer(out);
    describe::encode(value, writer);
    if (value.belongs != SenderIdentity{}) {
        describe::encode(value.belongs, writer);
        if constexpr (requires { value.roundTrip; }) {
            if (value.roundTrip != Duration::zero() || value.presence) {
                describe::encode(value.roundTrip, writer);
            }
            if (value.presence) {
                describe::encode(*value.presence, writer);
            }
        }
    }
    return out;
}

template <class T>
void appendTo(const T& value, Bytes& out)
{
    ByteWriter writer(out);
    describe::encode(value, writer);
}

} // namespace

std::uint64_t messageShapes(const node::Card& card)
{
    Hasher hasher;
    hasher.add(card.id);
    for (const auto& shape : {card.message, card.request, card.reply}) {
        hasher.add(describe::fingerprint(*shape));
    }
    return hasher.value();
}

std::uint64_t exchangedShapes(const node::Card& card)
{
    const auto* released =
        std::ranges::find(releasedShapes, messageShapes(card), &LegacyFingerprint::exchanged);
    return released == std::end(releasedShapes) ? watchedShapes(card) : released->announced;
}

std::uint64_t watchedShapes(const node::Card& card)
{
    Hasher hasher;
    hasher.add(card.id);
    for (const auto& shape : {card.state, card.message, card.request, card.reply, card.write}) {
        hasher.add(describe::fingerprint(*shape));
    }
    if (card.behaviour != node::Card{}.behaviour) {
        hasher.add(std::uint64_t{card.behaviour});
    }
    // 0 is reserved for "unknown".
    return hasher.value() == 0 ? 1 : hasher.value();
}

Bytes toBody(const Hello& hello)
{
    auto body = withMagic(hello);
    if (hello.origin && hello.belongs != SenderIdentity{}) {
        appendTo(*hello.origin, body);
        // Omit the ancestry if long names leave no room for it. The first report carries the
        // ancestry too.
        const auto ancestry = describe::toBytes(hello.ancestry);
        if (!hello.ancestry.empty()
            && frameHeadBytes + body.size() + ancestry.size() <= LinkSettings{}.maxGreetingBytes) {
            body += ancestry;
        }
    }
    return body;
}

Bytes toBody(const Welcome& welcome)
{
    return withMagic(welcome);
}

Bytes toBody(const Rejected& rejected)
{
    return describe::toBytes(rejected);
}

Result<Hello> readHello(BytesView body)
{
    if (!body.starts_with(magic)) {
        return fail("expected a Hello, which begins with LIGHTCONE");
    }
    return readGreeting<Hello>(body.substr(magic.size()), "a Hello");
}

Result<Welcome> readWelcome(BytesView body)
{
    if (!body.starts_with(magic)) {
        return fail("expected a Welcome, which begins with LIGHTCONE");
    }
    return readGreeting<Welcome>(body.substr(magic.size()), "a Welcome");
}

Result<Rejected> readRejected(BytesView body)
{
    return readOpenEnded<Rejected>(body, "a Rejected");
}

Result<HeaderAndBody<PeerReport>> readReport(BytesView body)
{
    return readHeaded<PeerReport>(body, "a report");
}

Result<Roster> readRoster(BytesView body)
{
    return readOpenEnded<Roster>(body, "a roster");
}

Result<HeaderAndBody<MessageHeader>> readMessage(BytesView body, FrameKind kind)
{
    return readHeaded<MessageHeader>(body, "a message", kind == FrameKind::TimedMessage);
}

Result<HeaderAndBody<RequestHeader>> readRequest(BytesView body, FrameKind kind)
{
    auto read = readHeaded<RequestHeader>(body, "a request", kind == FrameKind::TimedRequest);
    if (read && (!isClient(read->header.request.client) || read->header.request.sequence == 0)) {
        return fail("expected a request of a client with an id from " + std::to_string(firstClient)
                    + " on and a sequence from 1 on");
    }
    return read;
}

Result<HeaderAndBody<ReplyHeader>> readReply(BytesView body)
{
    return readHeaded<ReplyHeader>(body, "a reply");
}

FrameKind append(const MessageHeader& header, Bytes& out, std::uint32_t wire)
{
    appendTo(header, out);
    return appendTimes({header.timeLeft}, wire, out) ? FrameKind::TimedMessage : FrameKind::Message;
}

FrameKind append(const RequestHeader& header, Bytes& out, std::uint32_t wire)
{
    appendTo(header, out);
    return appendTimes({header.timeLeft, header.age, header.sincePrevious}, wire, out)
        ? FrameKind::TimedRequest
        : FrameKind::Request;
}

void append(const ReplyHeader& header, Bytes& out)
{
    appendTo(header, out);
}

constexpr std::array<std::string_view, 3> refusalPrefixes{
    "", "no disk space: ", "the answer is too large: "};

std::string refusalText(RefusalCause cause, std::string_view details)
{
    return std::string(refusalPrefixes.at(static_cast<std::size_t>(cause))).append(details);
}

RefusalCause causeOfRefusal(std::string_view text)
{
    for (const auto cause : {RefusalCause::DiskFull, RefusalCause::LargeAnswer}) {
        if (text.starts_with(refusalText(cause, {}))) {
            return cause;
        }
    }
    return RefusalCause::Other;
}

} // namespace lightcone::real::cluster
