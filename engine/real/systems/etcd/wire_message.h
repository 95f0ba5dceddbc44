#pragma once

#include "engine/node/payload.h"
#include "engine/real/systems/etcd/messages.h"
#include "engine/real/systems/system.h"

#include <cstdint>

namespace lightcone::real::systems::etcd {

/// A message as the decoder has read it.
class WireMessage final : public node::Payload
{
public:
    WireMessage(Message message, std::uint64_t stream);

    [[nodiscard]] const Message& message() const { return m_message; }

    /// Messages of one stream were sent in the order in which they are read. Nothing is known of
    /// the order between streams. 0: it came in a request of its own.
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

/// nullptr for any other payload.
const WireMessage* wireMessageIn(const node::Payload*);

/// The writes in the entries that a message between members carries.
std::vector<LoggedWrite> writesInPayload(const node::Payload&);

/// See System::mayCause().
bool mayCauseMessage(const node::Payload& received, const node::Payload& sent, bool back);

} // namespace lightcone::real::systems::etcd
