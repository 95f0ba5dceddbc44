#pragma once

#include "engine/trace/capabilities.h"
#include "engine/trace/event_text.h"
#include "engine/trace/parsed_number.h"

#include <optional>
#include <string>
#include <string_view>

/// The events that record the explorer's loss of contact with a node. Files store only the texts of
/// these events, so this header both formats and parses the texts.
namespace lightcone::trace {

/// A real node is recorded as silent after this long without data. A closed connection counts only
/// after the same delay, because it may also be the first sign of a process that has ended.
constexpr Duration silentAfter = std::chrono::seconds(2);

/// The state of the explorer's contact with a real node. Without contact, the node keeps its last
/// state and lane.
enum class ContactState : std::uint8_t { Connected, Closed, Silent };

/// The reason for a change of contact in which no connection opens or closes.
constexpr std::string_view silenceReason = "it sends nothing";
constexpr std::string_view connectedAgainNote = "the explorer is connected again";
constexpr std::string_view heardAgainNote = "the explorer hears it again";
constexpr std::string_view silentNote = "the explorer hears nothing from it";
constexpr std::string_view lostConnectionPrefix = "the explorer lost the connection: ";
/// A node gives this reason to make its explorers reconnect. The reconnection does not count as a
/// loss of contact.
constexpr std::string_view newMemberReason = "the cluster has a new member: connect again";
/// The prefix of a Note which says that the node's events, up to the next note about contact,
/// arrived late but complete.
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

/// Returns the contact state that the event reports, or nullopt if the event is not a note about
/// contact.
inline std::optional<ContactState> contactOf(const RunInfo& about, const Event& event)
{
    // A node's own notes have a step as their cause.
    if (event.kind != Kind::Note || !event.node || event.cause || capabilitiesOf(about).seesStart) {
        return std::nullopt;
    }
    const auto text = textOf(event);
    if (text.starts_with(lostConnectionPrefix)) { // Release 0.3 notes only the link's timeout.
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

/// Returns the lane that the timeline draws from a change of contact on. Without contact, the node
/// looks like a polled member that does not respond; with contact, it gets its previous lane back.
/// Returns nullopt for other events, and for a crashed node.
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

/// Returns true if the node's absence that starts at `begin` is a loss of contact with an unknown
/// reason, rather than a known crash.
inline bool isSilence(const Trace& trace, EventId begin)
{
    return !capabilitiesOf(trace.about()).seesCrashes || contactOf(trace.about(), trace[begin]);
}

constexpr std::string_view crashIntervalPrefix = "its process ended here or within the next ";

/// Returns the text of the Note that precedes a real node's Crash if the time of the crash is only
/// known to lie within an interval.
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

/// The prefix of the Note in which a real node reports why it stops.
constexpr std::string_view stoppingPrefix = "is about to stop: ";

/// The reason why a member of a watched system is never polled.
constexpr std::string_view noAddressReason = "its address was not given";

/// Returns the text of the Gap event for a polled member.
inline std::string pollGapText(std::string_view why)
{
    return std::string(why == noAddressReason ? "is not asked: " : "gives no answer: ").append(why);
}

inline bool isUnpolledGap(const Event& event)
{
    return event.kind == Kind::Gap && textOf(event).ends_with(noAddressReason);
}

/// An address that the user asked to watch, but at which no member has been identified.
struct SilentAddress
{
    std::string address;
    std::string why{}; ///< empty if the member has now been identified
};

constexpr std::string_view silentAddressPrefix = "no member answers at ";
constexpr std::string_view knownAddressPrefix = "a member is known at ";

inline std::string addressNoteText(const SilentAddress& silent)
{
    return silent.why.empty()
        ? std::string(knownAddressPrefix) + silent.address
        : std::string(silentAddressPrefix) + silent.address + ": " + silent.why;
}

/// Parses a Note made by addressNoteText(). Returns nullopt for other events.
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
