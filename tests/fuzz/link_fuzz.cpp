// Arbitrary input to a port, in pieces: the first byte is the size of the first piece, and so on.
// The link must not crash or use more memory than the input, and its own output must be valid
// frames.
#include "engine/core/check.h"
#include "engine/real/cluster/wire/link.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstring>

using namespace lightcone;
using namespace lightcone::real::cluster;

namespace {

/// Handles events like a node. Returns true when there are no more.
bool events(LinkStateMachine& link, Instant now)
{
    while (auto event = link.next()) {
        if (const auto* hello = std::get_if<HelloReceived>(&*event)) {
            if (hello->hello.purpose == Purpose::Control) {
                link.reject(now, {Rejection::Purpose, hello->hello.cluster});
            } else {
                link.welcome(now, Welcome{});
            }
        } else if (const auto* frame = std::get_if<FrameReceived>(&*event)) {
            (void)link.send(FrameKind::Reply, frame->frame.body, {});
        } else if (std::holds_alternative<LinkEnded>(*event)) {
            check(!link.next().has_value(), "nothing after the end");
            return true;
        }
    }
    return false;
}

/// The link's output is valid frames.
void drain(LinkStateMachine& link, FrameReader& reader, Instant now)
{
    for (auto bytes = link.toWrite(); !bytes.empty(); bytes = link.toWrite()) {
        const auto space = reader.receiveBuffer();
        const auto count = std::min(space.size(), bytes.size());
        std::memcpy(space.data(), bytes.data(), count);
        reader.onBytesReceived(count);
        link.onBytesWritten(now, count);
        for (auto frame = reader.next();; frame = reader.next()) {
            check(frame.has_value(), "frames that can be read");
            if (!*frame) {
                break;
            }
        }
    }
}

void run(BytesView bytes, LinkStateMachine link)
{
    LinkSettings settings;
    FrameReader reader(settings.maxFrameBytes);
    Instant now{};
    while (!bytes.empty()) {
        const auto size = std::max<std::size_t>(1, static_cast<unsigned char>(bytes.front()));
        bytes.remove_prefix(1);
        const auto space = link.receiveBuffer();
        check(!space.empty() && space.size() < (std::size_t{1} << 20), "room, and not too much");
        const auto count = std::min({size, bytes.size(), space.size()});
        std::memcpy(space.data(), bytes.data(), count);
        bytes.remove_prefix(count);
        now += std::chrono::milliseconds(count);
        link.onBytesReceived(now, count);
        if (events(link, now)) {
            return;
        }
        drain(link, reader, now);
        link.tick(now);
        if (events(link, now)) {
            return;
        }
    }
    link.onSocketError("it closed the connection");
    check(events(link, now), "an end");
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const BytesView bytes(reinterpret_cast<const char*>(data), size);
    run(bytes, LinkStateMachine::accepted({}, {}));
    run(bytes, LinkStateMachine::dialed({}, {}, Hello{}));
    return 0;
}
