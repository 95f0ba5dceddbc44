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

/// Like readOpenEnded(), but also decodes the members that follow the described ones, in order.
/// Those that are missing or invalid keep their defaults.
template <class T, class... Members>
Result<T> readWithOptional(BytesView bytes, std::string_view what, Members T::*... members)
{
    ByteReader reader(bytes);
    auto value = describe::decode<T>(reader);
    if (!reader.ok()) {
        return readOpenEnded<T>(bytes, what);
    }
    const auto readMember = [&]<class Member>(Member& member) {
        if (auto read = describe::decode<Member>(reader); reader.ok()) {
            member = std::move(read);
        }
    };
    (readMember(value.*members), ...);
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

bool appendTimes(std::initializer_list<Duration> times, Bytes& out)
{
    if (std::ranges::count(times, Duration::zero()) == std::ssize(times)) {
        return false;
    }
    for (const auto time : times) {
        ByteWriter(out).zigzag(time.count());
    }
    return true;
}

template <class... T>
void appendTo(Bytes& out, const T&... values)
{
    ByteWriter writer(out);
    (describe::encode(values, writer), ...);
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

std::uint64_t watchedShapes(const node::Card& card)
{
    Hasher hasher;
    hasher.add(card.id);
    for (const auto& shape : {card.state, card.message, card.request, card.reply, card.write}) {
        hasher.add(describe::fingerprint(*shape));
    }
    for (const auto& parameter : card.parameters) {
        hasher.add(parameter.name);
        hasher.add(describe::fingerprint(*parameter.byDefault.shape()));
    }
    hasher.add(std::uint64_t{card.behaviour});
    return hasher.value();
}

Bytes toBody(const Hello& hello)
{
    Bytes body(magic);
    appendTo(body, hello);
    if (hello.belongs == SenderIdentity{}) {
        return body;
    }
    appendTo(body, hello.belongs);
    if (hello.purpose == Purpose::Peer) {
        appendTo(body, hello.origin);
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
    Bytes body(magic);
    appendTo(body, welcome, welcome.belongs, welcome.roundTrip, welcome.presence,
             welcome.tokenFile);
    return body;
}

Bytes toBody(const Rejected& rejected)
{
    Bytes body;
    appendTo(body, rejected, rejected.newest, rejected.tokenFile);
    return body;
}

Result<Hello> readHello(BytesView body)
{
    if (!body.starts_with(magic)) {
        return fail("expected a Hello, which begins with LIGHTCONE");
    }
    return readWithOptional<Hello>(body.substr(magic.size()), "a Hello", &Hello::belongs,
                                   &Hello::origin, &Hello::ancestry);
}

Result<Welcome> readWelcome(BytesView body)
{
    if (!body.starts_with(magic)) {
        return fail("expected a Welcome, which begins with LIGHTCONE");
    }
    return readWithOptional<Welcome>(body.substr(magic.size()), "a Welcome", &Welcome::belongs,
                                     &Welcome::roundTrip, &Welcome::presence, &Welcome::tokenFile);
}

Result<Rejected> readRejected(BytesView body)
{
    return readWithOptional<Rejected>(body, "a Rejected", &Rejected::newest, &Rejected::tokenFile);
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

FrameKind append(const MessageHeader& header, Bytes& out)
{
    appendTo(out, header);
    return appendTimes({header.timeLeft}, out) ? FrameKind::TimedMessage : FrameKind::Message;
}

FrameKind append(const RequestHeader& header, Bytes& out)
{
    appendTo(out, header);
    return appendTimes({header.timeLeft, header.age, header.sincePrevious}, out)
        ? FrameKind::TimedRequest
        : FrameKind::Request;
}

void append(const ReplyHeader& header, Bytes& out)
{
    appendTo(out, header);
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
