#include "engine/real/systems/haproxy/parts.h"
#include "engine/real/systems/haproxy/wire.h"
#include "engine/real/systems/http/http_framer.h"

#include <array>

namespace lightcone::real::systems::haproxy {

namespace {

/// Decodes a connection from HAProxy to a backend. The connection carries one request at a time, so
/// a response belongs to the latest request. A message is attached to the frame that contains its
/// last byte.
class ExchangeDecoder final : public Decoder
{
public:
    void read(StreamDirection direction, BytesView bytes, std::vector<Frame>& frames) override
    {
        using Part = HttpFramer::Part;
        auto& side = m_sides.at(direction == StreamDirection::FromDialler ? 0 : 1);
        Bytes passed;
        side.framer.read(bytes, [&](Part part, BytesView piece) {
            if (part == Part::Unknown) {
                if (!passed.empty()) {
                    frames.push_back({std::exchange(passed, {})});
                }
                frames.push_back({Bytes(piece), nullptr, false});
                return;
            }
            passed += piece;
            if (part == Part::Head) {
                side.message =
                    direction == StreamDirection::FromDialler ? requestIn(piece) : answerIn(piece);
            } else if (part == Part::End) {
                frames.push_back(
                    {std::exchange(passed, {}), node::makePayloadOf<Message>(side.message)});
            }
        });
        if (!passed.empty()) {
            frames.push_back({std::move(passed)});
        }
    }

private:
    struct Side
    {
        HttpFramer framer{};
        Message message{}; ///< decoded from this side's latest HTTP head
    };

    [[nodiscard]] Message answerIn(std::string_view head) const
    {
        auto response = responseIn(head);
        const auto* asked = std::get_if<Forward>(&m_sides[0].message);
        if (asked == nullptr) {
            return CheckAnswer{response.status == 200};
        }
        response.request = asked->request;
        return response;
    }

    std::array<Side, 2> m_sides{};
};

} // namespace

std::unique_ptr<Decoder> makeDecoder()
{
    return std::make_unique<ExchangeDecoder>();
}

} // namespace lightcone::real::systems::haproxy
