#include "engine/render/drawing/label.h"

#include "engine/analysis/rounds/round_messages.h"
#include "engine/render/drawing/meaning.h"
#include "engine/render/drawing/staging.h"

#include <algorithm>

namespace lightcone::render {

using node::Voice;
using trace::Channel;
using trace::Kind;

namespace {

/// A payload loaded from a file has no C++ type, so the responses that all protocols share are
/// recognised by name.
constexpr std::string_view refusalName = "Refusal";
constexpr std::string_view redirectName = "Redirect";

bool hasCardLabel(const trace::RunInfo& about, const node::Payload& payload)
{
    const auto name = payload.name();
    return std::ranges::any_of(about.card.pictures.messages,
                               [&](const auto& card) { return card.name == name; });
}

Voice ownVoice(const trace::RunInfo& about, const node::Payload& payload)
{
    if (payload.name() == refusalName) {
        return Voice::Refusal;
    }
    if (!hasCardLabel(about, payload)) {
        return Voice::Plain;
    }
    const auto value = payload.describe();
    const auto* card =
        ValueFormatter(about, &value).firstMatching(about.card.pictures.messages, payload.name());
    return card != nullptr ? card->voice : Voice::Plain;
}

ColorRole typeColor(const node::Payload& payload, Channel channel)
{
    const auto& shape = *payload.shape();
    const bool isVariant =
        shape.kind == describe::ShapeKind::Variant && payload.tag() < shape.fields.size();
    const auto tone = isVariant ? shape.fields[payload.tag()].shape->tone : shape.tone;
    if (tone == describe::Tone::Neutral) {
        return channel == Channel::Message ? ColorRole::Calm : ColorRole::Busy;
    }
    return colorOf(tone);
}

/// Returns the Send event of the message that this event belongs to, or no event if it is not a
/// message event.
EventId sendBehind(const trace::Trace& trace, EventId id)
{
    while (id && trace[id].kind != Kind::Send) {
        const auto kind = trace[id].kind;
        const bool travels = kind == Kind::Deliver || kind == Kind::Drop || kind == Kind::Duplicate;
        id = travels ? trace[id].cause : EventId{};
    }
    return id;
}

/// Returns the event's own payload, or else the payload of its Send event.
const node::Payload* payloadAt(const trace::Trace& trace, EventId id)
{
    const auto send = trace[id].payload ? id : sendBehind(trace, id);
    return send ? trace[send].payload.get() : nullptr;
}

/// Adjusts the voice of a reply to its context. A reply is a refusal if its step recorded a
/// refusal, and it is routine if it answers a routine message such as a heartbeat.
Voice voiceInContext(const trace::Trace& trace, EventId id, Voice own)
{
    const auto send = sendBehind(trace, id);
    const auto step = send ? trace[send].cause : EventId{};
    if (own == Voice::Refusal || !step || trace[step].kind != Kind::Deliver
        || trace[step].peer != trace[send].peer) {
        return own;
    }
    if (const auto reason = trace.reasons().find(step);
        reason && reason->kind == node::Reason::Kind::Refuses) {
        return Voice::Refusal;
    }
    const auto* asked = payloadAt(trace, step);
    const bool answersRoutine =
        asked != nullptr && ownVoice(trace.about(), *asked) == Voice::Routine;
    return answersRoutine ? Voice::Routine : own;
}

/// Returns the step's first note as a reason for a refusal. The notes are among the step's effects,
/// which directly follow the step in the trace.
std::optional<node::Reason> firstNoteOf(const trace::Trace& trace, EventId step)
{
    for (auto id = step.value + 1; id <= trace.size() && trace[EventId(id)].cause == step; ++id) {
        const auto& event = trace[EventId(id)];
        if (event.kind == Kind::Note && event.payload) {
            const auto value = event.payload->describe();
            const auto* text = value.find("text");
            if (text != nullptr && text->kind() == describe::ShapeKind::Text) {
                return node::Reason{node::Reason::Kind::Refuses, text->asText()};
            }
        }
    }
    return std::nullopt;
}

bool isLabelled(const node::Payload& payload, Channel channel, const Vocabulary& vocabulary)
{
    const auto& labels = stagingOf(vocabulary).labels;
    return channel == Channel::Message ? labels.isVisible(payload.name())
                                       : !labels.except.contains(payload.name());
}

/// Returns the lesson's name for a message, or nullptr. Some message types serve several purposes.
/// For example, an append request can also be a heartbeat. Its heartbeats and refusals keep their
/// own labels, because the lesson's name is meant for the main purpose.
const std::string* newNameOf(const trace::RunInfo& about, const node::Payload& payload, Voice voice,
                             const Vocabulary& vocabulary)
{
    const auto& renames = stagingOf(vocabulary).messageNames;
    const auto renamed = renames.find(payload.name());
    if (renamed == renames.end()) {
        return nullptr;
    }
    const auto& cards = about.card.pictures.messages;
    const auto first =
        std::ranges::find_if(cards, [&](const auto& card) { return card.name == payload.name(); });
    const bool isOnlyUse = payload.name() == refusalName
        || (first != cards.end() && first->when.empty() && first->voice == voice);
    return isOnlyUse || (voice != Voice::Routine && voice != Voice::Refusal) ? &renamed->second
                                                                             : nullptr;
}

std::string refusalFor(const std::string& reason, const Vocabulary& vocabulary)
{
    return stagingOf(vocabulary).shows("reasons")
        ? fillPlaceholders(vocabulary.refused, {vocabulary.translate(reason)})
        : vocabulary.translate("refused");
}

/// Names the epoch of a log entry that a message of a later epoch carries: "x=1 of term 2". That
/// epoch decides whether the entry can be committed. Returns `text` for any other entry.
std::string withOlderEpoch(std::string text, const describe::Value& entry,
                           const describe::Value& message, const trace::RunInfo& about,
                           const Vocabulary& vocabulary)
{
    const auto epoch = entryEpoch(entry);
    const auto& state = about.card.state;
    const auto field = state ? state->fieldWith(describe::Facet::Epoch) : std::nullopt;
    if (epoch == 0 || epoch >= entryEpoch(message) || !field
        || !stagingOf(vocabulary).showsField(state->fields[*field].name)) {
        return text;
    }
    return fillNumbered(
        vocabulary.translate("{1} of {2} {3}"),
        {text, vocabulary.displayName(state->fields[*field].name), std::to_string(epoch)});
}

MessageLabel ownLabel(const trace::RunInfo& about, const node::Payload& payload, Channel channel,
                      const Vocabulary& vocabulary)
{
    const auto value = payload.describe();
    const ValueFormatter scope(about, &value);
    if (payload.name() == refusalName) {
        const auto* reason = scope.find("reason");
        const bool known = reason != nullptr && reason->kind() == describe::ShapeKind::Text;
        return {known ? refusalFor(reason->asText(), vocabulary) : vocabulary.translate("refused"),
                ColorRole::Bad, Voice::Refusal};
    }
    if (payload.name() == redirectName && channel == Channel::Reply) {
        // In a client's box, "ask n2" would read like the client's own request. A staged lesson has
        // not introduced redirects, and explains the words.
        const auto* named = vocabulary.staging ? "ask {to}" : "redirected to {to}";
        const auto* unnamed = vocabulary.staging ? "ask another" : "redirected";
        return {scope.fillTemplate(scope.holds("to") ? named : unnamed, vocabulary),
                ColorRole::Muted};
    }
    const auto* card = scope.firstMatching(about.card.pictures.messages, payload.name());
    MessageLabel label{card != nullptr && !card->words.empty()
                           ? scope.fillTemplate(card->words, vocabulary)
                           : vocabulary.payloadSummary(payload, about.names()),
                       typeColor(payload, channel), card != nullptr ? card->voice : Voice::Plain};
    for (const auto& round : about.card.pictures.rounds) {
        const bool carriesEntries = round.request == payload.name() && !round.entries.empty();
        if (const auto& entries = elementsOf(carriesEntries ? scope.find(round.entries) : nullptr);
            !entries.empty()) {
            label.text =
                withOlderEpoch(std::move(label.text), entries.back(), value, about, vocabulary);
            break;
        }
    }
    if (card == nullptr && channel == Channel::Reply && label.text == "done") {
        label.text = vocabulary.translate(label.text);
    }
    if (label.voice == Voice::Refusal) {
        label.text = card->words.empty() || !stagingOf(vocabulary).shows("reasons")
            ? vocabulary.translate("refused")
            : fillPlaceholders(vocabulary.refused, {label.text});
        label.color = ColorRole::Bad;
    } else if (label.voice == Voice::Routine) {
        label.color = ColorRole::Faint;
    } else {
        label.color = colorNamedBy(label.text)
                          .value_or(label.voice == Voice::Consent ? ColorRole::Good : label.color);
    }
    return label;
}

} // namespace

MessageLabel labelOf(const trace::RunInfo& about, const node::Payload& payload, Channel channel,
                     const Vocabulary& vocabulary)
{
    auto label = ownLabel(about, payload, channel, vocabulary);
    if (!vocabulary.staging) {
        return label;
    }
    if (const auto* name = newNameOf(about, payload, label.voice, vocabulary)) {
        const auto value = payload.describe();
        label.text = ValueFormatter(about, &value).fillTemplate(*name, vocabulary);
    }
    label.text = isLabelled(payload, channel, vocabulary)
        ? Vocabulary{.staging = vocabulary.staging, .onRenamable = vocabulary.onRenamable}
              .translate(label.text)
        : std::string();
    return label;
}

MessageLabel labelOf(const trace::Trace& trace, EventId id, const Vocabulary& vocabulary)
{
    const auto& event = trace[id];
    const auto* payload = payloadAt(trace, id);
    if (event.kind == Kind::Reply
        && event.detail == static_cast<std::uint8_t>(node::Answer::Unknown)
        && (payload == nullptr || payload->name() == refusalName)) {
        // The outcome is unknown: the request may still take effect.
        return {vocabulary.translate("timed out"), ColorRole::Muted};
    }
    if (payload == nullptr) {
        return {event.kind == Kind::Reply ? vocabulary.translate("unknown") : "?",
                ColorRole::Muted};
    }
    const auto send = sendBehind(trace, id);
    const auto channel = send       ? static_cast<Channel>(trace[send].detail)
        : event.kind == Kind::Reply ? Channel::Reply
                                    : Channel::Request;
    auto label = labelOf(trace.about(), *payload, channel, vocabulary);
    label.voice = voiceInContext(trace, id, label.voice);
    if (label.voice == Voice::Routine) {
        label.color = ColorRole::Faint;
    } else if (label.voice == Voice::Refusal && send && payload->name() != refusalName) {
        label.color = ColorRole::Bad;
        const auto reason = reasonOf(trace, send);
        const bool isRenamed =
            newNameOf(trace.about(), *payload, label.voice, vocabulary) != nullptr;
        label.text = reason && !isRenamed && isLabelled(*payload, channel, vocabulary)
            ? refusalFor(reason->text, vocabulary)
            : label.text;
    } else if (const auto color = roundColorOf(trace, id); color && label.voice != Voice::Refusal) {
        // In a lesson, a message about the value "green" is green.
        label.color = vocabulary.staging ? colorNamedBy(label.text).value_or(*color) : *color;
    }
    return label;
}

ColorRole colorOfMessageType(const trace::RunInfo& about, std::string_view type)
{
    for (std::size_t i = 0; about.card.message && i < about.card.message->fields.size(); ++i) {
        const auto& shape = about.card.message->fields[i].shape;
        if (shape && shape->name == type && shape->tone != describe::Tone::Neutral) {
            return colorOf(shape->tone);
        }
    }
    return ColorRole::Calm;
}

std::optional<ColorRole> roundColorOf(const trace::Trace& trace, EventId id)
{
    const auto& rounds = trace.about().card.pictures.rounds;
    const auto send = rounds.empty() ? EventId{} : sendBehind(trace, id);
    if (!send || isClient(trace[send].node) || isClient(trace[send].peer)) {
        return std::nullopt;
    }
    for (const auto message : {send, analysis::rounds::requestOfReply(trace, send)}) {
        const auto* payload = message ? trace[message].payload.get() : nullptr;
        if (payload != nullptr
            && std::ranges::contains(rounds, payload->name(), &node::RoundCard::request)) {
            return typeColor(*payload, Channel::Message);
        }
    }
    return std::nullopt;
}

Voice voiceOf(const trace::Trace& trace, EventId id)
{
    const auto* payload = payloadAt(trace, id);
    return payload != nullptr ? voiceInContext(trace, id, ownVoice(trace.about(), *payload))
                              : Voice::Plain;
}

std::optional<node::Reason> reasonOf(const trace::Trace& trace, EventId id)
{
    const auto& event = trace[id];
    if (event.kind != Kind::Send) {
        return trace.reasons().find(id);
    }
    if (!event.cause || voiceOf(trace, id) != Voice::Refusal) {
        return std::nullopt;
    }
    const auto reason = trace.reasons().find(event.cause);
    return reason ? reason : firstNoteOf(trace, event.cause);
}

std::string textOf(const node::Reason& reason, const Vocabulary& vocabulary)
{
    const bool refuses = reason.kind == node::Reason::Kind::Refuses;
    return fillPlaceholders(refuses ? vocabulary.refused : vocabulary.translate("ignored: {}"),
                            {vocabulary.translate(reason.text)});
}

bool isUnlabelledTimeout(const trace::Trace& trace, EventId reply)
{
    const auto& event = trace[reply];
    const auto isItsCard = [&](const auto& card) { return card.name == event.payload->name(); };
    return static_cast<node::Answer>(event.detail) == node::Answer::Unknown
        && (!event.payload || event.payload->name() == refusalName
            || std::ranges::none_of(trace.about().card.pictures.messages, isItsCard));
}

} // namespace lightcone::render
