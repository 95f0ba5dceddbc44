#pragma once

#include "engine/render/drawing/drawing.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/trace/trace.h"

#include <string>
#include <vector>

/// A strand is a few events of a run as a figure of their own, such as those of one request. Long
/// waits are shortened, and repeats are folded.
namespace lightcone::render {

/// What a strand shows.
struct SequenceEvents
{
    /// A time that is shaded and measured. Nothing is folded across its ends.
    struct WaitInterval
    {
        Instant from{};
        Instant to{};
        ColorRole color = ColorRole::Muted;
        friend bool operator==(const WaitInterval&, const WaitInterval&) = default;
    };

    /// In order. A Send, a Deliver or a Drop stands for its whole message. Faults, notes, and steps
    /// that change a role become notes. The lanes' crashes, pauses and cuts are added.
    std::vector<EventId> events{};
    EventId last{}; ///< the trace is read up to here
    std::vector<WaitInterval> waits{}; ///< in order; without any, the long gaps between the events
    std::vector<NodeId> nodes{}; ///< that get a lane even without an event
    std::vector<EventId> idleTries{}; ///< of `events`: Sends that are only counted, in a note
    friend bool operator==(const SequenceEvents&, const SequenceEvents&) = default;
};

/// All its texts are translated, and may hold what people wrote.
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
            Note, ///< on the lane of `node`; without one, across all lanes
            Wait, ///< its text is its length
        };
        enum class DeliveryOutcome : std::uint8_t { Arrived, Lost, InFlight };

        Kind kind = Kind::Message;
        NodeId node{};
        NodeId peer{};
        std::string text{}; ///< without the count
        ColorRole color = ColorRole::Calm;
        DeliveryOutcome outcome = DeliveryOutcome::Arrived;
        std::uint64_t count = 1; ///< of folded repeats
        EventId event{}; ///< the first of them; for a wait, the event before it
        EventId end{}; ///< where that message arrived or was lost; a wait's last event
        bool isGuess = false; ///< the message or its cause
        bool followsGap = false; ///< much of a wait passes before it; of a wait, before its end
    };

    /// A time in which a node was down, paused or cut off, or in which a client waited.
    struct StateBar
    {
        NodeId node{};
        std::string text{};
        ColorRole color = ColorRole::Bad;
        EventId from{};
        EventId to{}; ///< none: it outlasts the strand
        std::string brief{}; ///< of a cut, where its text has no room
    };

    std::vector<Lane> lanes{}; ///< clients first
    std::vector<Row> rows{}; ///< in order; of very many, a note stands for the middle ones
    std::vector<StateBar> bars{};
};

SequenceDiagram sequenceDiagramOf(const trace::Trace&, const SequenceEvents&, const Vocabulary&);

/// "room ×3"
std::string textOf(const SequenceDiagram::Row&);

struct SequenceDrawOptions
{
    /// The drawing fills this size, and is larger if its words or lanes need that.
    double width = 900;
    double height = 0;
    EventId cursor{}; ///< none: it is not drawn
};

Drawing drawSequenceDiagram(const SequenceDiagram&, const SequenceDrawOptions&, const TextMeasure&);

} // namespace lightcone::render
