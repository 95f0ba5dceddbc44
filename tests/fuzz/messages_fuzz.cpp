// Arbitrary bodies of frames. Every body that can be read can be written, and reads back the same.
#include "engine/core/check.h"
#include "engine/describe/described.h"
#include "engine/node/catalog.h"
#include "engine/real/cluster/wire/messages.h"
#include "engine/real/cluster/wire/request_ages.h"

#include <cstddef>
#include <cstdint>

using namespace lightcone;
using namespace lightcone::real::cluster;

namespace {

struct IdleSocket
{
    [[nodiscard]] lightcone::Duration sinceLastArrival() const { return {}; }
    [[nodiscard]] std::size_t unreadBytes() const { return 0; }
};

template <class Read>
void greeting(BytesView body, Read read)
{
    const auto value = read(body);
    if (!value) {
        check(!value.error().message.empty(), "an error that says something");
        return;
    }
    const auto again = read(toBody(*value));
    check(again.has_value() && toBody(*again) == toBody(*value), "a greeting that comes back");
}

template <class Read>
void headed(BytesView body, Read read)
{
    const auto value = read(body);
    if (!value) {
        check(!value.error().message.empty(), "an error that says something");
        return;
    }
    Bytes out;
    append(value->header, out);
    out += value->rest;
    const auto again = read(out);
    check(again.has_value() && again->rest == value->rest, "a header that comes back");
    // Reads the rest like a node.
    for (const auto* protocol : node::catalog()) {
        for (const auto role :
             {node::PayloadRole::Message, node::PayloadRole::Request, node::PayloadRole::Reply}) {
            (void)protocol->payload(role, value->rest);
        }
    }
}

template <class Read>
void timed(BytesView body, Read read, FrameKind kind)
{
    if (const auto value = read(body, kind)) {
        Bytes out;
        const auto written = append(value->header, out);
        const auto again = read(out, written);
        check(again.has_value() && again->header.timeLeft == value->header.timeLeft,
              "a deadline that comes back");
        if constexpr (requires { value->header.age; }) {
            const Instant now(std::chrono::seconds(9));
            const IdleSocket socket;
            RequestAges ages(Instant{});
            check(again->header.age == value->header.age
                      && ages.timesOf(value->header, now, {{}, now}, socket).age
                          >= Duration::zero(),
                  "an age that comes back");
        }
    }
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const BytesView body(reinterpret_cast<const char*>(data), size);
    greeting(body, readHello);
    greeting(body, readWelcome);
    greeting(body, readRejected);
    headed(body, [](BytesView bytes) { return readMessage(bytes); });
    headed(body, [](BytesView bytes) { return readRequest(bytes); });
    timed(body, readMessage, FrameKind::TimedMessage);
    timed(body, readRequest, FrameKind::TimedRequest);
    headed(body, readReply);
    return 0;
}
