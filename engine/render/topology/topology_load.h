#pragma once

#include "engine/core/time.h"
#include "engine/render/drawing/drawing.h"
#include "engine/trace/state.h"
#include "engine/trace/trace.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>

namespace lightcone::render {

/// How long a request can wait before somebody gives up: the protocol's parameter `timeout`, or a
/// quarter of a second.
Duration requestTimeoutOf(const trace::RunInfo&);

/// The colour of a request that has waited that long: the longer, the warmer.
ColorRole waitColor(Duration waited, Duration timeout);

/// The status of the request that a message belongs to.
struct RequestStatus
{
    enum class Kind : std::uint8_t { Waits, Served, Refused };
    Kind kind = Kind::Waits;
    ColorRole color = ColorRole::Calm; ///< while it waits: the longer, the warmer
};

/// Finds the status of the request of each message in flight.
class RequestStatusFinder
{
public:
    /// trace: finds out when requests began; may be nullptr.
    RequestStatusFinder(const trace::RunInfo&, const trace::Trace*, EventId event, Instant now);

    /// Nothing for messages that belong to no request.
    [[nodiscard]] std::optional<RequestStatus> statusOf(const trace::InFlightMessage&);

    /// Whether clients have sent so many requests lately that nobody can read their names.
    [[nodiscard]] bool isUnderLoad() const;

private:
    /// The fields of a kind of message that name its outcome and its request.
    struct FieldIndices
    {
        std::optional<std::size_t> outcome{};
        std::optional<std::size_t> request{};
    };
    const FieldIndices& fieldsOf(const node::Payload&);

    [[nodiscard]] RequestId requestIn(const node::PayloadPtr&);
    [[nodiscard]] RequestId requestOfMessage(EventId message);
    void findStartTimes();

    const trace::Trace* m_trace;
    EventId m_event;
    Instant m_now;
    Duration m_timeout;
    bool m_searched = false;
    std::map<RequestId, Instant> m_begun{};
    std::map<std::pair<const describe::Shape*, std::uint16_t>, FieldIndices> m_fields{};
};

} // namespace lightcone::render
