#pragma once

#include "engine/render/algorithm/bound_template.h"
#include "engine/trace/state_source.h"
#include "engine/trace/trace.h"

#include <functional>
#include <string>
#include <vector>

namespace lightcone::render {

/// The explanation of a step, a message or a node in the Details panel. All texts are plain and
/// translated.
struct ExplanationText
{
    /// The sections, in display order.
    enum class Section : std::uint8_t {
        Summary, ///< what the node did, or what the message means
        Rule,
        Trigger,
        Changed, ///< `head` is the name of a field
        Then,
        DeliveryOutcome,
        Sent,
        Role, ///< the step that gave the node its role
        Last,
        Earlier,
        Content, ///< all fields of the message
        Structures, ///< like Changed, but within maps, lists and records
    };

    enum class LinkKind : std::uint8_t { None, Event, Message, Rule };

    struct Line
    {
        Section part = Section::Summary;
        std::string head{}; ///< the part of the line that carries the link
        std::string text{};
        LinkKind link = LinkKind::None;
        EventId event{};
        std::string rule{};
    };

    std::string title{};
    std::vector<Line> lines{};
};

/// The fault that caused what a step believed or gave up, for example the crash behind a timeout.
struct StepRootCause
{
    std::string clause{}; ///< the cause as text; empty if no cause is known
    EventId evidence{};
    bool isPast = false; ///< true if one of the faults had already ended at that step
};

/// The input of an explanation. An explanation computes several states and may read all events, so
/// do not build one on the UI thread.
struct ExplanationContext
{
    const trace::Trace& trace;
    const trace::StateSource* states; ///< may be nullptr
    EventId last; ///< later events are not mentioned
    const Vocabulary& vocabulary;
    std::function<StepRootCause(EventId step)>
        rootCauseOf{}; ///< see explain::episodes::rootCauseOfStep()
};

/// Explains what the node did and by which rule, what triggered the step, what changed, and what
/// the node sent.
ExplanationText explainStep(const ExplanationContext&, EventId step);

/// Describes a step that follows no rule: its trigger, and its reason or else its first note.
Narration narrationOfTrigger(const ExplanationContext&, EventId step);

/// Explains a Send or Duplicate: what the message means, whether it arrived, and why it was sent.
ExplanationText explainMessage(const ExplanationContext&, EventId message);

/// Explains a node's state after the event `now`. Lists the step that gave the node its role, its
/// last step, and a few steps in which it followed unusual rules.
ExplanationText explainNode(const ExplanationContext&, NodeId, EventId lastStep, EventId now);

/// Returns the lines of Section::Changed and Section::Structures for two states of a node.
std::vector<ExplanationText::Line> changesBetween(const describe::Value& before,
                                                  const describe::Value& after,
                                                  const trace::RunInfo&, const Vocabulary&);

} // namespace lightcone::render
