// Both directions of a connection from HAProxy to a backend. "<" and ">" in the input turn the
// direction, and "|" ends a piece. What passes must be the beginning of what was sent. The same
// bytes are also read as the head of an answer to our client, as statistics ("|" ends a poll), and
// as addresses.
#include "engine/core/check.h"
#include "engine/describe/text.h"
#include "engine/real/systems/haproxy/parts.h"
#include "engine/real/systems/haproxy/statistics.h"
#include "engine/real/systems/haproxy/wire.h"
#include "engine/real/systems/watch/watch.h"

#include <array>
#include <cstddef>
#include <cstdint>

using namespace lightcone;
using namespace lightcone::real::systems;

namespace {

void decode(BytesView bytes)
{
    const auto decoder = haproxy::makeDecoder();
    std::array<Bytes, 2> held;
    auto way = StreamDirection::FromDialler;
    while (!bytes.empty()) {
        const auto piece = bytes.substr(0, bytes.find_first_of("<>|"));
        auto& waiting = held.at(way == StreamDirection::FromDialler ? 0 : 1);
        waiting += piece;
        std::vector<Frame> frames;
        decoder->read(way, piece, frames);
        for (const auto& frame : frames) {
            check(waiting.starts_with(frame.bytes), "the same bytes");
            waiting.erase(0, frame.bytes.size());
            check(!frame.message || !describe::toText(frame.message->describe()).empty(),
                  "a message that can be shown");
            check(!frame.message || waiting.size() < piece.size(), "no message that is held back");
        }
        bytes.remove_prefix(piece.size());
        way = bytes.starts_with('<') ? StreamDirection::ToDialler
            : bytes.starts_with('>') ? StreamDirection::FromDialler
                                     : way;
        bytes.remove_prefix(bytes.empty() ? 0 : 1);
    }
}

void poll(BytesView bytes)
{
    haproxy::RecentShares shares;
    haproxy::RecentFailures failures;
    Instant now;
    while (!bytes.empty()) {
        const auto csv = bytes.substr(0, bytes.find('|'));
        bytes.remove_prefix(std::min(csv.size() + 1, bytes.size()));
        auto read = haproxy::readStatistics(csv);
        if (!read) {
            continue;
        }
        (void)failures.find(read->responses, now += std::chrono::seconds(3));
        shares.updateShares(read->servers);
        for (const auto& server : read->servers) {
            check(server.metrics.share >= 0 && server.metrics.share <= 1, "a share");
            (void)describe::toValue(haproxy::serverState(server.identity(), {&server.metrics, 1}));
        }
    }
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const BytesView bytes(reinterpret_cast<const char*>(data), size);
    decode(bytes);
    (void)haproxy::routingIn(bytes);
    poll(bytes);
    for (const auto* system : allSystems()) {
        (void)readEndpoints(system->card().id, bytes);
    }
    return 0;
}
