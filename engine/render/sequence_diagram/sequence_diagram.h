#pragma once

#include "engine/render/diagram/diagram.h"
#include "engine/render/drawing/drawing.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/trace/state_source.h"
#include "engine/trace/trace.h"

#include <string>
#include <vector>

/// A sequence diagram shows a few events of a run, such as those of one request. Long waits are
/// shortened, and repeated messages are folded.
namespace lightcone::render {

/// The events that a sequence diagram shows.
struct SequenceEvents
{
    /// An interval that is shaded and labelled with its length. Repeats are not folded across its
    /// ends.
    struct WaitInterval
    {
        Instant from{};
        Instant to{};
        ColorRole color = ColorRole::Muted;
        friend bool operator==(const WaitInterval&, const WaitInterval&) = default;
    };

    /// The events, in order. A Send, a Deliver or a Drop stands for its whole message. Faults,
    /// notes, and steps that change a role are drawn as notes. The diagram adds the crashes, pauses
    /// and cuts of its lanes.
    std::vector<EventId> events{};
    EventId last{}; ///< the trace is read up to this event
    /// In order; if empty, the long gaps between the events are used.
    std::vector<WaitInterval> waits{};
    std::vector<NodeId> nodes{}; ///< these get a lane even without an event
    /// The send events in `events` that are not drawn as arrows. A note shows their number instead.
    std::vector<EventId> idleTries{};
    friend bool operator==(const SequenceEvents&, const SequenceEvents&) = default;
};

/// The content of a sequence diagram, as rows for Mermaid and for text, and as a picture. All texts
/// are translated, and may contain user input.
struct SequenceDiagram
{
    struct Lane
    {
        NodeId node{};
        std::string name{};
    };

    struct Row
    {
        enum class Kind : std::uint8_t {
            Message, ///< from `node` to `peer`
            Note, ///< on the lane of `node`; across all lanes if `node` is none
            Wait, ///< `text` is the length of the wait
        };
        enum class DeliveryOutcome : std::uint8_t { Arrived, Lost, InFlight };

        Kind kind = Kind::Message;
        NodeId node{};
        NodeId peer{};
        std::string text{}; ///< without the count
        ColorRole color = ColorRole::Calm;
        DeliveryOutcome outcome = DeliveryOutcome::Arrived;
        std::uint64_t count = 1; ///< the number of repeats folded into this row
        EventId event{}; ///< the first of the repeats; for a wait, the event before the wait
        EventId end{}; ///< where that message arrived or was lost; for a wait, its last event
        bool isGuess = false; ///< true if the message or its cause is a guess
        EventId lastInside{}; ///< for a wait, the last event before the instant at which it ends
        /// Says that a message arrives after later rows, which a level arrow cannot show.
        std::string lateRemark{};
    };

    /// An interval in which a node was down, paused or cut off, or in which a client waited.
    struct StateBar
    {
        NodeId node{};
        std::string text{};
        ColorRole color = ColorRole::Bad;
        EventId from{};
        EventId to{}; ///< none: the bar lasts beyond the diagram
        std::string brief{}; ///< a shorter label for a cut, used if `text` does not fit
    };

    std::vector<Lane> lanes{}; ///< clients first
    std::vector<Row> rows{}; ///< in order; if there are very many, a note replaces the middle rows
    std::vector<StateBar> bars{};
    MessageDiagram picture{}; ///< empty until addPicture() fills it
};

SequenceDiagram sequenceDiagramOf(const trace::Trace&, const SequenceEvents&, const Vocabulary&);

/// Builds the picture of the rows and bars. It also has the other messages of each broadcast that a
/// row belongs to, and their replies. `states` may be nullptr; the boxes then name no log entries.
void addPicture(SequenceDiagram&, const trace::Trace&, EventId last,
                const trace::StateSource* states, const Vocabulary&);

/// Returns the row's text with its count: "room ×3".
std::string textOf(const SequenceDiagram::Row&);

/// Returns an event's label for a sequence diagram of a whole run, in English and in the words of
/// the pictures. The label is empty if the event's own text serves, as for a note or a log's line.
std::string sequenceLabelOf(const trace::Trace&, EventId);

/// Returns the title of a step or a sync in English, unless the event is routine. `states` may be
/// nullptr.
std::string sequenceTitleOf(const trace::Trace&, const trace::StateSource* states, EventId);

struct SequenceDrawOptions
{
    /// The drawing fills this size, and grows if its labels or lanes need more space.
    double width = 900;
    double height = 0;
    EventId cursor{}; ///< none: no cursor is drawn
};

/// Draws the picture in one row.
Drawing drawSequenceDiagram(const SequenceDiagram&, const SequenceDrawOptions&, const TextMeasure&);

/// Draws the picture in rows of the given width, as a text is wrapped into lines.
std::vector<Drawing> drawSequenceRows(const SequenceDiagram&, double width, const TextMeasure&);

} // namespace lightcone::render
