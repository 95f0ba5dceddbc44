// Both directions of a connection between Redis' members. "<" and ">" in the input turn the
// direction, and "|" ends a piece. Every byte must pass unchanged and at once. The same bytes are
// also read as a foreign member's answers to a probe.
#include "engine/core/check.h"
#include "engine/real/systems/redis/status.h"
#include "tests/engine/real/systems/redis/sample.h"

#include <cstddef>
#include <cstdint>

using namespace lightcone;
using namespace lightcone::real::systems;

namespace {

void decode(BytesView bytes, const ClusterLayout& layout, NodeId listener)
{
    const auto decoder = redis::redisSystem().decoder(layout, NodeId(4), listener);
    auto way = StreamDirection::FromDialler;
    while (!bytes.empty()) {
        const auto piece = bytes.substr(0, bytes.find_first_of("<>|"));
        std::vector<Frame> frames;
        decoder->read(way, piece, frames);
        Bytes passed;
        for (const auto& frame : frames) {
            passed += frame.bytes;
            check(!frame.message || !describe::toText(frame.message->describe()).empty(),
                  "a message that can be shown");
        }
        check(passed == piece, "the same bytes");
        bytes.remove_prefix(piece.size());
        way = bytes.starts_with('<') ? StreamDirection::ToDialler
            : bytes.starts_with('>') ? StreamDirection::FromDialler
                                     : way;
        bytes.remove_prefix(bytes.empty() ? 0 : 1);
    }
}

void probe(BytesView bytes)
{
    const MemberResolver resolve = [](std::string_view identity) {
        return NodeId(static_cast<std::uint32_t>(identity.size() % 4));
    };
    std::vector<std::optional<redis::State>> states;
    std::vector<redis::RespValue> answers;
    redis::RespReader reader;
    while (auto answer = reader.read(bytes)) {
        auto state = redis::serverStatus(answer->text, NodeId(1), resolve).state;
        redis::completeFromPeers(state, NodeId(1), states);
        states.emplace_back(std::move(state));
        answers.push_back(std::move(*answer));
        if (answers.size() == 5) {
            (void)redis::groupIn(answers[0].text, resolve);
            (void)redis::sentinelStatus(answers[0].text, std::span(answers).subspan(1), resolve);
            break;
        }
    }
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    static const auto quiet = redis::sampleLayout();
    static const auto chatty = redis::sampleLayout({.chatter = true});
    const BytesView bytes(reinterpret_cast<const char*>(data), size);
    decode(bytes, quiet, NodeId(1));
    decode(bytes, chatty, NodeId(5));
    probe(bytes);
    return 0;
}
