#pragma once

#include "engine/trace/event.h"

#include <string_view>

namespace lightcone::trace {

/// The text of the Note for a real node whose recording begins later than the recordings of its
/// peers.
constexpr std::string_view lateRecordNote =
    "its record begins here: earlier messages to it may have arrived";

/// The detail of a Drop that ends a message which may have arrived before its receiver's recording
/// began, and the word for this detail in exports and queries. The value is not a DropReason,
/// because that enum is part of the wire protocol.
constexpr std::uint8_t unknownDelivery = 255;
constexpr std::string_view unknownDeliveryWord = "unknown";

constexpr bool isDeliveryUnknown(const Event& event)
{
    return event.kind == Kind::Drop && event.detail == unknownDelivery;
}

/// Returns true if the event ends a message that is known not to have arrived.
constexpr bool isLostMessage(const Event& event)
{
    return event.kind == Kind::Drop && event.detail != unknownDelivery;
}

/// For runs of real nodes: returns true if the event is a Send that only the receiver has reported.
/// The sender is running, but its recording has not begun.
constexpr bool isOfUnrecordedNode(const Event& event)
{
    return event.kind == Kind::Send && !event.cause && !isClient(event.node)
        && !isClient(event.peer);
}

} // namespace lightcone::trace
