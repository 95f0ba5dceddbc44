#pragma once

#include "engine/trace/capabilities.h"
#include "engine/trace/event_text.h"
#include "engine/trace/parsed_number.h"

#include <optional>
#include <string>
#include <string_view>

/// The events that say from whom the explorer hears nothing. Files keep only their texts, so these
/// are written and read here.
namespace lightcone::trace {

/// A real node's trace says that it is silent after this long. A closed connection counts as a
/// silence only after the same time, because the end of a process also begins so.
constexpr Duration silentAfter = std::chrono::seconds(2);

/// The explorer's contact with a real node. Without it, the node keeps its last state and lane.
enum class ContactState : std::uint8_t { Connected, Closed, Silent };

/// The reason of a change of contact in which no connection opens or closes.
constexpr std::string_view silenceReason = "it sends nothing";
constexpr std::string_view connectedAgainNote = "the explorer is connected again";
constexpr std::string_view heardAgainNote = "the explorer hears it again";
constexpr std::string_view silentNote = "the explorer hears nothing from it";
constexpr std::string_view lostConnectionPrefix = "the explorer lost the connection: ";
/// With this reason a node asks its explorers to greet it again. That is no loss of contact.
constexpr std::string_view newMemberReason = "the cluster has a new member: connect again";
/// From here to the next note about contact, the node's record has come late, but whole.
constexpr std::string_view heardLatePrefix = "the explorer heard it only later: ";

inline std::string contactNoteText(bool isHeard, std::string_view why)
{
    if (isHeard && why.starts_with(heardLatePrefix)) {
        return std::string(why);
    }
    if (why == silenceReason) {
        return std::string(isHeard ? heardAgainNote : silentNote);
    }
    return isHeard ? std::string(connectedAgainNote)
                   : std::string(lostConnectionPrefix).append(why);
}

/// Nothing for other events.
inline std::optional<ContactState> contactOf(const RunInfo& about, const Event& event)
{
    // A node's own notes have a step as their cause.
    if (event.kind != Kind::Note || !event.node || event.cause || capabilitiesOf(about).seesStart) {
        return std::nullopt;
    }
    const auto text = textOf(event);
    if (text.starts_with(lostConnectionPrefix)) { // Release 0.3 notes only the link's time-out.
        const auto why = std::string_view(text).substr(lostConnectionPrefix.size());
        if (why.ends_with(newMemberReason)) {
            return std::nullopt;
        }
        return why.starts_with("silent for") ? ContactState::Silent : ContactState::Closed;
    }
    if (text == connectedAgainNote || text == heardAgainNote || text.starts_with(heardLatePrefix)) {
        return ContactState::Connected;
    }
    return text == silentNote ? std::optional(ContactState::Silent) : std::nullopt;
}

/// How a timeline draws the node from a change of contact on: as a polled member without an answer,
/// or as it was before. Nothing for other events, and for a node that has crashed.
inline std::optional<LaneChange> laneAtContact(const Trace& trace, EventId id)
{
    const auto contact = contactOf(trace.about(), trace[id]);
    if (!contact) {
        return std::nullopt;
    }
    const auto& lanes = trace.lanes();
    auto count = lanes.firstIndexAfter(id);
    while (count > 0 && lanes[count - 1].node != trace[id].node) {
        --count;
    }
    auto lane = count > 0 ? lanes[count - 1] : LaneChange{.node = trace[id].node};
    if (lane.life == Life::Crashed) {
        return std::nullopt;
    }
    lane.event = id;
    lane.life = contact == ContactState::Connected ? lane.life : Life::Crashed;
    return lane;
}

/// Whether an absence that begins at this event is a silence, of which nobody knows the reason.
inline bool isSilence(const Trace& trace, EventId begin)
{
    return !capabilitiesOf(trace.about()).seesCrashes || contactOf(trace.about(), trace[begin]);
}

constexpr std::string_view crashIntervalPrefix = "its process ended here or within the next ";

/// The note before the Crash of a real node, if only a time is known in which that happened.
inline std::string crashIntervalNote(Duration length)
{
    return std::string(crashIntervalPrefix)
        + std::to_string(std::chrono::ceil<std::chrono::milliseconds>(length).count()) + " ms";
}

inline std::optional<Duration> crashIntervalIn(std::string_view note)
{
    if (!note.starts_with(crashIntervalPrefix)) {
        return std::nullopt;
    }
    note.remove_prefix(crashIntervalPrefix.size());
    const auto count = parsedNumber<std::uint32_t>(note.substr(0, note.find(' ')));
    return count ? std::optional<Duration>(std::chrono::milliseconds(*count)) : std::nullopt;
}

/// How the note begins in which a real node says why it ends.
constexpr std::string_view stoppingPrefix = "is about to stop: ";

/// Why a member of a watched system is never polled.
constexpr std::string_view noAddressReason = "its address was not given";

/// The text of a polled member's Gap.
inline std::string pollGapText(std::string_view why)
{
    return std::string(why == noAddressReason ? "is not asked: " : "gives no answer: ").append(why);
}

inline bool isUnpolledGap(const Event& event)
{
    return event.kind == Kind::Gap && textOf(event).ends_with(noAddressReason);
}

/// An address that was given to a watch, and whose member is not known.
struct SilentAddress
{
    std::string address;
    std::string why{}; ///< empty: its member is known now
};

constexpr std::string_view silentAddressPrefix = "no member answers at ";
constexpr std::string_view knownAddressPrefix = "a member is known at ";

inline std::string addressNoteText(const SilentAddress& silent)
{
    return silent.why.empty()
        ? std::string(knownAddressPrefix) + silent.address
        : std::string(silentAddressPrefix) + silent.address + ": " + silent.why;
}

/// Nothing for other events.
inline std::optional<SilentAddress> silentAddressOf(const RunInfo& about, const Event& event)
{
    if (event.kind != Kind::Note || event.node || capabilitiesOf(about).seesRequests) {
        return std::nullopt;
    }
    auto text = textOf(event);
    if (text.starts_with(knownAddressPrefix)) {
        return SilentAddress{text.substr(knownAddressPrefix.size())};
    }
    const auto colon = text.find(": ");
    if (!text.starts_with(silentAddressPrefix) || colon == std::string::npos) {
        return std::nullopt;
    }
    auto why = text.substr(colon + 2);
    return SilentAddress{text.erase(colon).substr(silentAddressPrefix.size()), std::move(why)};
}

} // namespace lightcone::trace
