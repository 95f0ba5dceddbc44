#pragma once

#include "engine/trace/event.h"

#include <string_view>

namespace lightcone::trace {

/// The note of a real node whose record begins later than that of its peers.
constexpr std::string_view lateRecordNote =
    "its record begins here: earlier messages to it may have arrived";

/// The detail of the Drop that ends such a message, and its word in exports and queries. It is no
/// DropReason, because those are part of the wire.
constexpr std::uint8_t unknownDelivery = 255;
constexpr std::string_view unknownDeliveryWord = "unknown";

constexpr bool isDeliveryUnknown(const Event& event)
{
    return event.kind == Kind::Drop && event.detail == unknownDelivery;
}

/// Whether the event ends a message that is known not to have arrived.
constexpr bool isLostMessage(const Event& event)
{
    return event.kind == Kind::Drop && event.detail != unknownDelivery;
}

/// In a run of real nodes: whether it is a message that only its receiver has reported. Its sender
/// runs, but its record has not begun.
constexpr bool isOfUnrecordedNode(const Event& event)
{
    return event.kind == Kind::Send && !event.cause && !isClient(event.node)
        && !isClient(event.peer);
}

} // namespace lightcone::trace
