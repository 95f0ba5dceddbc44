#include "views/common/run/event_formatter.h"

#include "engine/describe/text.h"
#include "engine/render/drawing/absence.h"
#include "engine/render/drawing/label.h"
#include "engine/render/drawing/sentence.h"
#include "engine/render/drawing/staging.h"
#include "engine/scenario/pacing/announcements.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/late_record.h"
#include "engine/trace/node_conditions.h"
#include "engine/trace/queues.h"
#include "views/common/run/protocol_translations.h"
#include "views/common/theme/text.h"

#include <QLocale>

namespace lightcone::common::run {

using trace::Kind;

namespace {

QString name(const trace::RunInfo& about, NodeId node)
{
    return node ? q(about.nameOf(node)) : QString();
}

/// Returns true if events of this kind contain natural language. In contrast, the text of an act or
/// an expectation is scenario code.
bool hasProtocolText(Kind kind)
{
    return kind == Kind::Note || kind == Kind::Violation || kind == Kind::Ask || kind == Kind::Gap;
}

bool isMessage(Kind kind)
{
    return kind == Kind::Send || kind == Kind::Deliver || kind == Kind::Drop
        || kind == Kind::Duplicate || kind == Kind::Request || kind == Kind::Reply;
}

} // namespace

QString EventFormatter::countText(std::uint64_t number)
{
    return QLocale().toString(static_cast<qulonglong>(number));
}

QString EventFormatter::kindName(Kind kind)
{
    switch (kind) {
    case Kind::Start:
        return tr("start");
    case Kind::Crash:
        return tr("crash");
    case Kind::Restart:
        return tr("restart");
    case Kind::Pause:
        return tr("pause");
    case Kind::Resume:
        return tr("resume");
    case Kind::Send:
        return tr("send");
    case Kind::Deliver:
        return tr("deliver");
    case Kind::Drop:
        return tr("drop");
    case Kind::Duplicate:
        return tr("duplicate");
    case Kind::Timer:
        return tr("timer");
    case Kind::Write:
        return tr("write");
    case Kind::Sync:
        return tr("sync");
    case Kind::Request:
        return tr("request");
    case Kind::Reply:
        return tr("reply");
    case Kind::Note:
        return tr("note");
    case Kind::Cut:
        return tr("cut");
    case Kind::Heal:
        return tr("heal");
    case Kind::Rule:
        return tr("message rule");
    case Kind::Link:
        return tr("link");
    case Kind::Act:
        return tr("action");
    case Kind::Say:
        return tr("say");
    case Kind::Ask:
        return tr("ask");
    case Kind::Expect:
        return tr("expect");
    case Kind::Violation:
        return tr("violation");
    case Kind::Gap:
        return tr("gap");
    default:
        const auto* condition = trace::findNodeCondition(kind);
        return condition != nullptr ? ProtocolTranslations::text({}, std::string(condition->noun))
                                    : QString();
    }
}

QString EventFormatter::protocolText(const trace::RunInfo& about, const std::string& text)
{
    return ProtocolTranslations::text(about.card.id, text);
}

QString EventFormatter::narration(const trace::RunInfo& about, const std::string& text)
{
    if (!ProtocolTranslations::forProtocol(about.card.id)) {
        return q(text);
    }
    QString reported;
    for (const auto part : scenario::pacing::splitAnnouncements(text)) {
        reported += protocolText(about, std::string(part));
    }
    return reported;
}

void EventFormatter::translateVocabulary(render::Vocabulary& vocabulary,
                                         const std::string& protocol)
{
    vocabulary = render::Vocabulary::forLanguage(ProtocolTranslations::forProtocol(protocol));
}

QString EventFormatter::lifeText(const trace::Trace& trace, const trace::NodeState& node,
                                 EventId now)
{
    if (node.life == trace::Life::Up || node.life == trace::Life::Paused) {
        return lifeText(node.life);
    }
    render::Vocabulary vocabulary;
    translateVocabulary(vocabulary);
    return QString::fromStdString(
        node.life == trace::Life::NotStarted
            ? unstartedLabel(trace.about(), &trace, node.id, now, vocabulary)
            : downNodeLabels(trace.about(), &trace, node.id, now, vocabulary).state);
}

QString EventFormatter::lifeText(trace::Life life)
{
    switch (life) {
    case trace::Life::NotStarted:
        return tr("not started");
    case trace::Life::Up:
        return tr("up");
    case trace::Life::Paused:
        return tr("paused");
    case trace::Life::Crashed:
        return tr("crashed");
    }
    return {};
}

QString EventFormatter::dropReason(const trace::Event& drop)
{
    if (trace::isDeliveryUnknown(drop)) {
        return tr("delivery unknown");
    }
    if (drop.detail == trace::droppedUnsent) {
        return tr("the sender crashed before transmitting it");
    }
    if (drop.detail == trace::droppedByOverflow) {
        return tr("the receiver's queue is full");
    }
    if (drop.detail == trace::droppedByAdmission) {
        return tr("shed by the receiver's admission control");
    }
    switch (static_cast<trace::DropReason>(drop.detail)) {
    case trace::DropReason::Loss:
        return tr("packet loss");
    case trace::DropReason::Cut:
        return tr("the link is cut");
    case trace::DropReason::Down:
        return tr("the receiver is down");
    case trace::DropReason::Rule:
        return tr("dropped by a message rule");
    case trace::DropReason::Hand:
        return tr("dropped manually");
    }
    return {};
}

QString EventFormatter::payloadText(const trace::RunInfo& about, const trace::Event& event)
{
    if (event.kind == Kind::Timer) {
        return event.tag < about.card.timers.size()
            ? protocolText(about, about.card.timers[event.tag])
            : QString::number(event.tag);
    }
    if (event.kind == Kind::Violation && event.tag < about.card.invariants.size()) {
        return protocolText(about, about.card.invariants[event.tag].name);
    }
    if (!event.payload) {
        return {};
    }
    if (auto text = textOf(event); !text.empty()) {
        return event.kind == Kind::Say    ? narration(about, text)
            : hasProtocolText(event.kind) ? protocolText(about, text)
                                          : q(text);
    }
    if (auto condition = trace::conditionText(event); !condition.empty()) {
        return q(condition);
    }
    render::Vocabulary vocabulary;
    vocabulary.refused = tr("refused: {}").toStdString();
    vocabulary.phrases = ProtocolTranslations::forProtocol(about.card.id);
    return q(vocabulary.payloadSummary(*event.payload, about.names()));
}

QString EventFormatter::messageLabel(const trace::Trace& trace, EventId id)
{
    render::Vocabulary vocabulary;
    translateVocabulary(vocabulary, trace.about().card.id);
    const auto kind = trace[id].kind;
    QStringList parts;
    if (isMessage(kind)) {
        parts << q(render::labelOf(trace, id, vocabulary).text);
    }
    // The label of a sent refusal already includes the reason, so Send events are skipped.
    if (const auto reason = kind == Kind::Send ? std::nullopt : render::reasonOf(trace, id)) {
        parts << q(render::textOf(*reason, vocabulary));
    }
    return parts.join(QStringLiteral(" · "));
}

QString EventFormatter::sentence(const trace::Trace& trace, EventId id, bool plain)
{
    if (!plain) {
        return plainSentence(nullptr, trace, id);
    }
    render::Vocabulary vocabulary;
    translateVocabulary(vocabulary, trace.about().card.id);
    return plainSentence(&vocabulary, trace, id);
}

QString EventFormatter::plainSentence(const render::Vocabulary* vocabulary,
                                      const trace::Trace& trace, EventId id)
{
    const auto& event = trace[id];
    const auto renamed = vocabulary != nullptr && vocabulary->staging
        ? render::withDisplayNames(trace.about(), *vocabulary)
        : std::nullopt;
    const auto& about = renamed ? *renamed : trace.about();
    const auto node = name(about, event.node);
    const auto peer = name(about, event.peer);
    auto what = payloadText(about, event);
    if (vocabulary != nullptr && event.payload && isMessage(event.kind)) {
        const auto label = render::labelOf(trace, id, *vocabulary).text;
        what = label.empty() ? tr("a message") : QStringLiteral("“%1”").arg(q(label));
    } else if (vocabulary != nullptr && vocabulary->staging && event.kind == Kind::Note) {
        what = q(vocabulary->translate(textOf(event)));
    }
    switch (event.kind) {
    case Kind::Start:
        return tr("%1 starts").arg(node);
    case Kind::Crash:
        return tr("%1 crashes").arg(node);
    case Kind::Restart:
        return tr("%1 restarts from disk").arg(node);
    case Kind::Pause:
        return tr("%1 is paused").arg(node);
    case Kind::Resume:
        return tr("%1 resumes").arg(node);
    case Kind::Send:
        return tr("%1 sends %2 to %3").arg(node, what, peer);
    case Kind::Deliver:
        return tr("%1 receives %2 from %3").arg(node, what, peer);
    case Kind::Drop:
        return trace::isDeliveryUnknown(event)
            ? tr("%1 from %2 to %3 may have arrived").arg(what, node, peer)
            : tr("%1 from %2 to %3 is lost: %4").arg(what, node, peer, dropReason(event));
    case Kind::Duplicate:
        return tr("%1 from %2 to %3 is duplicated").arg(what, node, peer);
    case Kind::Timer:
        return !trace::capabilitiesOf(about).seesRequests
            ? tr("%1 is polled for its status").arg(node)
            : tr("%1: the %2 timer fires").arg(node, what);
    case Kind::Write:
        return tr("%1 writes %2").arg(node, what);
    case Kind::Sync:
        return tr("%1 syncs its writes to disk").arg(node);
    case Kind::Request:
        return tr("%1 sends a request to %2: %3").arg(node, peer, what);
    case Kind::Reply:
        return what.isEmpty() ? tr("%1 receives no response").arg(node)
                              : tr("%1 receives a response: %2").arg(node, what);
    case Kind::Cut:
        return tr("the link from %1 to %2 is cut").arg(node, peer);
    case Kind::Heal:
        return tr("the link from %1 to %2 is healed").arg(node, peer);
    case Kind::Violation:
        return tr("%1 is violated: %2").arg(what, protocolText(about, textOf(event)));
    case Kind::Note:
        if (trace::isNotChecked(event) && event.tag < about.card.invariants.size()) {
            return tr("%1 is no longer checked: %2")
                .arg(protocolText(about, about.card.invariants[event.tag].name), what);
        }
        return q(render::noteWithNodeName(about, event.node, textOf(event), what.toStdString()));
    case Kind::Link:
        return node.isEmpty() ? tr("all links: %1").arg(what)
                              : tr("the link from %1 to %2: %3").arg(node, peer, what);
    default:
        if (const auto* condition = trace::findNodeCondition(event.kind)) {
            const auto pattern = protocolText(about, std::string(condition->sentence));
            return q(render::fillPlaceholders(pattern.toStdString(),
                                              {node.toStdString(), what.toStdString()}));
        }
        return node.isEmpty() ? what : node + QStringLiteral(": ") + what;
    }
}

QString EventFormatter::causeText(const trace::Trace& trace, EventId step)
{
    const auto& about = trace.about();
    const auto& event = trace[step];
    switch (event.kind) {
    case Kind::Deliver: {
        const auto names = about.names();
        const auto what =
            event.payload ? q(describe::toText(event.payload->describe(), names)) : QString();
        return tr("%1 from %2").arg(what, name(about, event.peer));
    }
    case Kind::Timer:
        return !trace::capabilitiesOf(about).seesRequests
            ? tr("the node was polled for its status")
            : tr("the %1 timer fired").arg(payloadText(about, event));
    case Kind::Start:
        return tr("the node started");
    case Kind::Restart:
        return tr("the node restarted from disk");
    case Kind::Gap:
        return sentence(trace, step);
    default:
        if (event.kind == Kind::Crash
            && event.detail == static_cast<std::uint8_t>(trace::CrashReason::DiskFull)) {
            return tr("the disk is full");
        }
        if (event.cause && trace[event.cause].kind == Kind::Act) {
            return tr("the action “%1” ran").arg(payloadText(about, trace[event.cause]));
        }
        return event.cause ? sentence(trace, event.cause) : QString();
    }
}

describe::Tone EventFormatter::toneOf(const node::PayloadPtr& payload)
{
    if (!payload) {
        return describe::Tone::Neutral;
    }
    const auto& shape = *payload->shape();
    if (shape.kind == describe::ShapeKind::Variant && payload->tag() < shape.fields.size()) {
        return shape.fields[payload->tag()].shape->tone;
    }
    return shape.tone;
}

} // namespace lightcone::common::run
