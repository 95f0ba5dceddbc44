#pragma once

#include "engine/node/payload.h"
#include "engine/real/systems/etcd/messages.h"
#include "engine/real/systems/system.h"

#include <cstdint>

namespace lightcone::real::systems::etcd {

/// A decoded message, with the stream that it arrived on.
class WireMessage final : public node::Payload
{
public:
    WireMessage(Message message, std::uint64_t stream);

    [[nodiscard]] const Message& message() const { return m_message; }

    /// Returns the number of the message's stream, or 0 if the message came in an HTTP request of
    /// its own. Messages of one stream are read in the order in which they were sent. The order
    /// between streams is unknown.
    [[nodiscard]] std::uint64_t stream() const { return m_stream; }

    [[nodiscard]] const describe::ShapePtr& shape() const override;
    [[nodiscard]] std::string_view name() const override;
    [[nodiscard]] std::uint16_t tag() const override;
    [[nodiscard]] describe::Value describe() const override;
    void encode(Bytes& out) const override;

private:
    Message m_message;
    std::uint64_t m_stream;
};

node::PayloadPtr wireMessage(Message, std::uint64_t stream);

/// Returns nullptr if the payload is not a WireMessage.
const WireMessage* wireMessageIn(const node::Payload*);

/// Returns the writes in the log entries that a message between members carries.
std::vector<LoggedWrite> writesInPayload(const node::Payload&);

/// See System::mayCause().
bool mayCauseMessage(const node::Payload& received, const node::Payload& sent, bool back);

} // namespace lightcone::real::systems::etcd
