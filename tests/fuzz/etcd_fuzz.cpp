// A connection between two members of etcd. The first byte is the size of the pieces, and the
// second says which messages are lost. Then come a request, "\r\n\r\n", and what is read both as
// the rest of the requests and as the answers. While nothing is lost, requests pass unchanged. What
// a receiver gets has the messages that were not lost, and any messages are safe to judge and show.
#include "engine/core/check.h"
#include "engine/real/systems/etcd/etcd.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>

using namespace lightcone;
using namespace lightcone::real::systems;

namespace {

struct Passed
{
    Bytes out{};
    std::vector<node::PayloadPtr> messages{};
    bool understood = true;
};

Passed pass(Decoder& decoder, StreamDirection direction, BytesView bytes, std::size_t piece,
            unsigned losses)
{
    std::vector<Frame> frames;
    for (; !bytes.empty(); bytes.remove_prefix(std::min(piece, bytes.size()))) {
        decoder.read(direction, bytes.substr(0, piece), frames);
    }
    Passed passed;
    unsigned count = 0;
    for (auto& frame : frames) {
        const bool lost = frame.message && (losses >> (count++ % 8) & 1U) != 0;
        if (frame.message && !lost) {
            passed.messages.push_back(frame.message);
        }
        passed.understood = passed.understood && frame.understood;
        passed.out += decoder.write(direction, std::move(frame), lost).value_or("");
    }
    return passed;
}

void conclude(const ClusterLayout& layout, const std::vector<node::PayloadPtr>& messages)
{
    const auto& system = etcd::etcdSystem();
    const auto checker = system.checker(layout);
    const auto observer = system.observer(layout);
    std::uint64_t events = 0;
    for (const auto& message : messages) {
        for (std::uint32_t step = 0; step < 4; ++step) {
            const trace::Event event{.node = NodeId(step == 0 || step == 3 ? 1 : 2),
                                     .peer = NodeId(step == 0 || step == 3 ? 2 : 1),
                                     .kind =
                                         step % 2 == 0 ? trace::Kind::Send : trace::Kind::Deliver,
                                     .payload = message};
            checker->onEvent(EventId(++events), event);
            if (const auto changed = observer->onEvent(event)) {
                observer->onPoll(changed, observer->stateOf(changed), Instant::max());
            }
        }
        (void)system.mayCause(*messages.front(), *message, true);
    }
    check(checker->verdicts().size() == system.card().invariants.size(), "a finding for each rule");
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const BytesView all(reinterpret_cast<const char*>(data), size);
    const auto headEnd = all.find("\r\n\r\n", 2);
    if (headEnd == BytesView::npos) {
        return 0;
    }
    const ClusterLayout layout{{{{NodeId(1), "n1", ""}}, {{NodeId(2), "n2", ""}}}, {}};
    const auto decoder = [&] { return etcd::etcdSystem().decoder(layout, NodeId(1), NodeId(2)); };
    const std::size_t piece = data[0] + 1U;
    const auto requests = pass(*decoder(), StreamDirection::FromDialler, all.substr(2), piece, 0);
    check(all.substr(2).starts_with(requests.out), "requests that pass unchanged");
    conclude(layout, requests.messages);

    const auto answer = [&](BytesView bytes, unsigned losses) {
        const auto own = decoder();
        pass(*own, StreamDirection::FromDialler, all.substr(2, headEnd + 2), piece, 0);
        return pass(*own, StreamDirection::ToDialler, bytes, piece, losses);
    };
    const auto sent = answer(all.substr(headEnd + 4), data[1]);
    const auto same = [](const node::PayloadPtr& one, const node::PayloadPtr& other) {
        return one->describe() == other->describe();
    };
    check(!sent.understood || std::ranges::equal(sent.messages, answer(sent.out, 0).messages, same),
          "a receiver that gets the messages which were not lost");
    conclude(layout, sent.messages);
    return 0;
}
