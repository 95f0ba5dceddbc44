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

/// Returns how long a request can wait before it times out: the protocol's parameter `timeout`, or
/// else 250 ms.
Duration requestTimeoutOf(const trace::RunInfo&);

/// Returns the colour of a request that has waited that long. Longer waits get warmer colours.
ColorRole waitColor(Duration waited, Duration timeout);

/// The status of the request that a message belongs to.
struct RequestStatus
{
    enum class Kind : std::uint8_t { Waits, Served, Refused };
    Kind kind = Kind::Waits;
    ColorRole color = ColorRole::Calm; ///< see waitColor() for a request that waits
};

/// Finds the status of the request of each message in flight.
class RequestStatusFinder
{
public:
    /// The trace is used to find when requests began, and may be nullptr.
    RequestStatusFinder(const trace::RunInfo&, const trace::Trace*, EventId event, Instant now);

    /// Returns nullopt if the message belongs to no request.
    [[nodiscard]] std::optional<RequestStatus> statusOf(const trace::InFlightMessage&);

    /// Returns true if clients have recently sent too many requests for their labels to be
    /// readable.
    [[nodiscard]] bool isUnderLoad() const;

private:
    /// The indices of the fields that hold a message type's outcome and request.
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
