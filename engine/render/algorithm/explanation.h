#pragma once

#include "engine/render/drawing/vocabulary.h"
#include "engine/trace/state_source.h"
#include "engine/trace/trace.h"

#include <functional>
#include <string>
#include <vector>

namespace lightcone::render {

/// What Details tells of a step, a message or a node. All texts are plain and translated.
struct ExplanationText
{
    /// In the order in which they are told.
    enum class Section : std::uint8_t {
        Summary, ///< what the node did, or what the message means
        Rule,
        Trigger,
        Changed, ///< `head` is a field
        Then,
        DeliveryOutcome,
        Sent,
        Role, ///< the step that gave the node its role
        Last,
        Earlier,
        Content, ///< all fields of the message
        Structures, ///< like Changed, within maps, lists and records
    };

    enum class LinkKind : std::uint8_t { None, Event, Message, Rule };

    struct Line
    {
        Section part = Section::Summary;
        std::string head{}; ///< it carries the link
        std::string text{};
        LinkKind link = LinkKind::None;
        EventId event{};
        std::string rule{};
    };

    std::string title{};
    std::vector<Line> lines{};
};

/// The fault behind what a step believed or gave up.
struct StepRootCause
{
    std::string clause{}; ///< empty if none is known
    EventId evidence{};
    bool isPast = false; ///< one of its faults was over at that step
};

/// An account asks for some states, and may read all events, so it is no work for a window's
/// thread.
struct ExplanationContext
{
    const trace::Trace& trace;
    const trace::StateSource* states; ///< may be nullptr
    EventId last; ///< later events are not told
    const Vocabulary& vocabulary;
    std::function<StepRootCause(EventId step)>
        rootCauseOf{}; ///< see explain::episodes::rootCauseOfStep()
};

/// What the node did and by which rule, what led to it, what changed, and what it sent.
ExplanationText explainStep(const ExplanationContext&, EventId step);

/// What a Send or Duplicate means, what became of it, and why it was sent.
ExplanationText explainMessage(const ExplanationContext&, EventId message);

/// Why a node is as it is after the event `now`: the step that gave it its role, its last step, and
/// the few in which it followed unusual rules.
ExplanationText explainNode(const ExplanationContext&, NodeId, EventId lastStep, EventId now);

/// The lines of Part::Changed and Part::Structures for two states of a node.
std::vector<ExplanationText::Line> changesBetween(const describe::Value& before,
                                                  const describe::Value& after,
                                                  const trace::RunInfo&, const Vocabulary&);

} // namespace lightcone::render
