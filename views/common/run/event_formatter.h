#pragma once

#include "engine/describe/facet.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/session/session.h"
#include "engine/trace/duration_text.h"
#include "engine/trace/event_text.h"
#include "engine/trace/state.h"
#include "engine/trace/trace.h"

#include <QCoreApplication>
#include <QString>

namespace lightcone::common::run {

/// Formats events, states and messages in the window's language. A protocol's own texts are
/// translated by ProtocolTranslations. Messages, requests and scenario lines keep the syntax in
/// which users write them.
class EventFormatter
{
    Q_DECLARE_TR_FUNCTIONS(lightcone::common::run::EventFormatter)

public:
    /// Translates the labels that drawings use, including the texts of the given protocol.
    static void translateVocabulary(render::Vocabulary& vocabulary,
                                    const std::string& protocol = {});

    /// Translates a text or a name of the protocol: a note, an invariant, a reason, a role, a
    /// timer.
    static QString protocolText(const trace::RunInfo& about, const std::string& text);

    /// Translates the text of a scenario's `say` line. In a run that a search has found, the text
    /// begins with one sentence for each node that has become leader or changed its role.
    static QString narration(const trace::RunInfo& about, const std::string& text);

    /// Returns what the session is doing, for the status bar.
    static QString statusText(const session::Snapshot& snapshot);

    static QString kindName(trace::Kind kind);
    static QString lifeText(trace::Life life);
    static QString lifeText(const trace::Trace& trace, const trace::NodeState& node, EventId now);
    static QString dropReason(const trace::Event& drop);

    /// A short description of an event's payload: "RequestVote 3", "put x=7", or a note's text.
    static QString payloadText(const trace::RunInfo& about, const trace::Event& event);

    /// Returns the label that drawings put on a message, with the reason if the receiver refused or
    /// ignored the message: "asks for votes · refused: its log is longer". For a step without a
    /// message, returns only such a reason.
    static QString messageLabel(const trace::Trace& trace, EventId id);

    /// Describes an event in a sentence: "n4 becomes leader of term 3", "n1 → n3: AppendEntries".
    /// If `plain` is true, a message is named by its label in the drawings instead of its type and
    /// fields.
    static QString sentence(const trace::Trace& trace, EventId id, bool plain = false);

    /// Describes an event with the message labels of `vocabulary` and a lesson's node names. If
    /// `vocabulary` is nullptr, a message is named by its type and fields.
    static QString plainSentence(const render::Vocabulary* vocabulary, const trace::Trace& trace,
                                 EventId id);

    /// Returns the cause of a step, a crash or a pause: "Vote{term 3, granted} from n5", "the
    /// election timer ran out".
    static QString causeText(const trace::Trace& trace, EventId step);

    static QString instantText(Instant instant) { return QString::fromStdString(toText(instant)); }
    static QString durationText(Duration time)
    {
        return QString::fromStdString(trace::durationText(time));
    }

    /// Formats a number for the window's language: "1,284".
    static QString countText(std::uint64_t number);

    /// Returns the tone of the message's type, which selects its colour.
    static describe::Tone toneOf(const node::PayloadPtr& payload);
};

} // namespace lightcone::common::run
