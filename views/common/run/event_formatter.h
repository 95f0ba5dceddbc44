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

/// Texts for events, states and messages in the window's language. What a protocol says is
/// translated by its Glossary. Messages, requests and lines of scenarios stay as people write them.
class EventFormatter
{
    Q_DECLARE_TR_FUNCTIONS(lightcone::common::run::EventFormatter)

public:
    /// Translates the words of pictures, and what that protocol says in them.
    static void translateVocabulary(render::Vocabulary& vocabulary,
                                    const std::string& protocol = {});

    /// A text or a name of the protocol: a note, an invariant, a reason, a role, a timer.
    static QString protocolText(const trace::RunInfo& about, const std::string& text);

    /// The same for the text of a say. That of a found run begins with a sentence for each node
    /// that has come to lead, or whose role has changed.
    static QString narration(const trace::RunInfo& about, const std::string& text);

    /// What the session does, for the status bar.
    static QString statusText(const session::Snapshot& snapshot);

    static QString kindName(trace::Kind kind);
    static QString lifeText(trace::Life life);
    static QString lifeText(const trace::Trace& trace, const trace::NodeState& node, EventId now);
    static QString dropReason(const trace::Event& drop);

    /// A short description of an event's payload: "RequestVote 3", "put x=7", or a note's text.
    static QString payloadText(const trace::RunInfo& about, const trace::Event& event);

    /// What pictures write on a message, with the reason if its receiver refused or ignored it:
    /// "asks for votes · refused: its log is longer". For another step only such a reason.
    static QString messageLabel(const trace::Trace& trace, EventId id);

    /// A complete sentence: "n4 becomes leader of term 3", "n1 → n3: AppendEntries".
    /// `plain`: a message has the words of the pictures in place of its type and fields.
    static QString sentence(const trace::Trace& trace, EventId id, bool plain = false);

    /// The plain sentence in the words of a picture, with a lesson's names. nullptr: not plain.
    static QString plainSentence(const render::Vocabulary* vocabulary, const trace::Trace& trace,
                                 EventId id);

    /// The reason of a step, a crash or a pause: "Vote{term 3, granted} from n5", "the election
    /// timer ran out".
    static QString causeText(const trace::Trace& trace, EventId step);

    static QString instantText(Instant instant) { return QString::fromStdString(toText(instant)); }
    static QString durationText(Duration time)
    {
        return QString::fromStdString(trace::durationText(time));
    }

    /// "1,284", formatted for the window's language.
    static QString countText(std::uint64_t number);

    /// The tone of the message's type.
    static describe::Tone toneOf(const node::PayloadPtr& payload);
};

} // namespace lightcone::common::run
