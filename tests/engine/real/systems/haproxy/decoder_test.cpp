#include "engine/real/systems/haproxy/parts.h"
#include "engine/real/systems/haproxy/wire.h"

#include <gmock/gmock.h>

namespace lightcone::real::systems::haproxy {
namespace {

using namespace std::chrono_literals;

/// Gives the decoder one byte at a time. The last one must complete the only message.
Message messageOf(Decoder& decoder, StreamDirection direction, const std::string& bytes)
{
    std::vector<Frame> frames;
    for (const char& byte : bytes) {
        decoder.read(direction, {&byte, 1}, frames);
    }
    Bytes passed;
    for (const auto& frame : frames) {
        passed += frame.bytes;
        EXPECT_EQ(frame.message != nullptr, &frame == &frames.back());
    }
    EXPECT_EQ(passed, bytes);
    return node::payloadAs<Message>(*frames.back().message);
}

TEST(HaproxyDecoder, AResponseBelongsToTheRequestBeforeIt)
{
    const auto decoder = makeDecoder();
    const RequestId id{clientId(2), 7};
    const auto forward =
        std::get<Forward>(messageOf(*decoder, StreamDirection::FromDialler,
                                    "POST " + targetOf("a b") + " HTTP/1.1\r\n" + requestHeader(id)
                                        + "content-length: 2\r\n\r\n{}"));
    EXPECT_EQ(std::tie(forward.request, forward.key, forward.writes),
              std::tuple(id, "a%20b", true));
    const auto response = std::get<Response>(
        messageOf(*decoder, StreamDirection::ToDialler, responseText({{}, 200, 3, 12ms})));
    EXPECT_EQ(std::tie(response.request, response.value, response.waited),
              std::tuple(id, 3U, 12ms));

    messageOf(*decoder, StreamDirection::FromDialler, "OPTIONS / HTTP/1.0\r\n\r\n");
    EXPECT_FALSE(std::get<CheckAnswer>(
                     messageOf(*decoder, StreamDirection::ToDialler, responseText({{}, 503})))
                     .passed);
}

TEST(HaproxyDecoder, OtherBytesPassAsUnknown)
{
    std::vector<Frame> frames;
    makeDecoder()->read(StreamDirection::FromDialler, "\x16\x03hello", frames);
    ASSERT_EQ(frames.size(), 1U);
    EXPECT_FALSE(frames[0].understood);
    EXPECT_EQ(frames[0].bytes, "\x16\x03hello");
}

TEST(HaproxyDecoder, TheRoutingHasTheServerTheWaitAndTheRetries)
{
    const auto late = routingIn("\r\nx-balancer: b2 301 +2").value();
    EXPECT_EQ(std::tie(late.server, late.waited, late.retries), std::tuple("b2", 301ms, 2U));
    EXPECT_EQ(routingIn("\r\nx-balancer: <NOSRV> -1 0").value().waited, 0ms);
}

} // namespace
} // namespace lightcone::real::systems::haproxy
