#include "engine/describe/text.h"
#include "engine/node/effects.h"
#include "engine/render/drawing/absence.h"
#include "engine/render/drawing/fitting.h"
#include "engine/render/drawing/meaning.h"
#include "engine/render/drawing/sentence.h"
#include "engine/render/timeline/timeline_frame.h"
#include "engine/trace/node_conditions.h"
#include "engine/trace/silence.h"

#include <algorithm>

/// Labels and icons that the time axis and the "Steps" axis share.
namespace lightcone::render {

using trace::Kind;

LandmarkStyle landmarkStyleOf(const trace::Event& event)
{
    switch (event.kind) {
    case Kind::Violation:
        return {IconKind::Violation, ColorRole::Bad, 9};
    case Kind::Crash:
        return {IconKind::Crash, ColorRole::Bad, 8};
    case Kind::Expect:
        if (event.detail == trace::notCheckedDetail) {
            return {IconKind::Ask, ColorRole::Muted, 3};
        }
        return event.detail != 0 ? LandmarkStyle{IconKind::Held, ColorRole::Good, 3}
                                 : LandmarkStyle{IconKind::Failed, ColorRole::Bad, 8};
    case Kind::Cut:
        return {IconKind::Cut, ColorRole::Bad, 7};
    case Kind::Gap:
        return trace::isUnpolledGap(event) ? LandmarkStyle{IconKind::Gap, ColorRole::Muted, 3}
                                           : LandmarkStyle{IconKind::Gap, ColorRole::Bad, 7};
    case Kind::Restart:
        return {IconKind::Restart, ColorRole::Good, 6};
    case Kind::Heal:
        return {IconKind::Heal, ColorRole::Good, 6};
    case Kind::Pause:
        return {IconKind::Pause, ColorRole::Strong, 5};
    case Kind::Resume:
        return {IconKind::Resume, ColorRole::Good, 5};
    case Kind::Ask:
        return {IconKind::Ask, ColorRole::Strong, 5};
    case Kind::Rule:
        return {IconKind::Rule, ColorRole::Strong, 4};
    case Kind::Link:
        return {IconKind::Link, ColorRole::Strong, 4};
    case Kind::Disk:
        return {IconKind::Disk, ColorRole::Strong, 4};
    case Kind::Say:
        return {IconKind::Say, ColorRole::Calm, 2};
    default:
        return trace::setsNodeCondition(event.kind)
            ? LandmarkStyle{IconKind::Clock, ColorRole::Strong, 4}
            : LandmarkStyle{IconKind::Act, ColorRole::Muted, 1};
    }
}

bool isOfOneNode(const trace::Event& event)
{
    return event.node && (trace::isNodeFaultOrRepair(event.kind) || event.kind == Kind::Gap);
}

namespace {

/// Describes the event's message rule and the affected link, as in "messages are lost: n1→n2".
std::string ruleLabel(const trace::RunInfo& about, const trace::Event& event,
                      const Vocabulary& vocabulary)
{
    if (event.detail == 0) {
        return vocabulary.translate("message rule removed");
    }
    const auto rule = event.payload ? event.payload->describe() : describe::Value{};
    const ValueFormatter scope(about, &rule);
    if (!scope.holds("action=drop|hold|delay|duplicate")) {
        return vocabulary.translate("some messages are affected");
    }
    const bool some = scope.holds("message") || scope.holds("chance!=1") || scope.holds("limit");
    const auto* outcome = scope.holds("action=drop") ? "lost"
        : scope.holds("action=hold")                 ? "held back"
        : scope.holds("action=delay")                ? "delayed"
                                                     : "duplicated";
    const auto text =
        vocabulary.translate(std::string(some ? "some " : "") + "messages are " + outcome);
    const auto end = [&](const char* path) {
        return scope.holds(path) ? scope.formatPath(path, vocabulary) : vocabulary.translate("any");
    };
    return scope.holds("from") || scope.holds("to") ? text + ": " + end("from") + "→" + end("to")
                                                    : text;
}

bool makesDiskForgetful(const trace::RunInfo& about, const trace::Event& event)
{
    const auto disk = event.payload ? event.payload->describe() : describe::Value{};
    return event.kind == Kind::Disk && ValueFormatter(about, &disk).holds("kind=forgetful");
}

} // namespace

std::string landmarkLabel(const trace::RunInfo& about, const trace::Event& event, std::size_t count,
                          const Vocabulary& vocabulary)
{
    if (const auto* condition = trace::findNodeCondition(event.kind)) {
        return makesDiskForgetful(about, event)
            ? vocabulary.translate("disk loses writes in a crash")
            : vocabulary.translate(condition->noun) + ": " + trace::conditionText(event);
    }
    const auto link = about.nameOf(event.node)
        + (event.detail == static_cast<std::uint8_t>(trace::Direction::OneWay) ? "→" : "–")
        + about.nameOf(event.peer);
    switch (event.kind) {
    case Kind::Crash:
        return downNodeLabels(about, event, vocabulary).verb;
    case Kind::Restart:
        return vocabulary.translate("restarts");
    case Kind::Pause:
        return vocabulary.translate("pauses");
    case Kind::Resume:
        return vocabulary.translate("resumes");
    case Kind::Cut:
        return count > 1 ? fillPlaceholders(vocabulary.translate("{} links are cut"),
                                            {withThousandsSeparators(count)})
                         : fillPlaceholders(vocabulary.translate("the link {} is cut"), {link});
    case Kind::Heal:
        return count > 1 ? fillPlaceholders(vocabulary.translate("{} links are healed"),
                                            {withThousandsSeparators(count)})
                         : fillPlaceholders(vocabulary.translate("the link {} is healed"), {link});
    case Kind::Rule:
        return ruleLabel(about, event, vocabulary);
    case Kind::Link:
        return vocabulary.translate("network") + ": " + trace::conditionText(event);
    case Kind::Gap:
        return vocabulary.translate(trace::isUnpolledGap(event) ? "not polled"
                                                                : "events are missing");
    case Kind::Violation:
        return event.tag < about.card.invariants.size()
            ? fillPlaceholders(vocabulary.translate("violated: {}"),
                               {vocabulary.translate(about.card.invariants[event.tag].name)})
            : vocabulary.translate("invariant violated");
    default:
        return {};
    }
}

std::optional<node::Reason> reasonAt(const TimelineIndex& index, EventId step, EventId known)
{
    const auto& trace = index.trace();
    if (!trace::isStep(trace[step])) {
        return std::nullopt;
    }
    if (auto reason = trace.reasons().find(step)) {
        return reason;
    }
    const auto effects = index.index().effectsOf(step);
    if (std::ranges::none_of(effects, [&](EventId id) { return trace[id].kind == Kind::Note; })) {
        return std::nullopt;
    }
    for (const auto id : effects) {
        if (auto reason =
                id <= known && trace[id].kind == Kind::Send ? reasonOf(trace, id) : std::nullopt) {
            return reason;
        }
    }
    return std::nullopt;
}

bool isNotableRole(const trace::LaneChange& look)
{
    return (look.life == trace::Life::Up || look.life == trace::Life::Paused)
        && look.tone != describe::Tone::Neutral && look.tone != describe::Tone::Calm;
}

ColorRole roleColor(const trace::RunInfo& about, const trace::LaneChange& look,
                    const Vocabulary& vocabulary)
{
    if (!isNotableRole(look)) {
        return ColorRole::Muted;
    }
    if (look.tone == describe::Tone::Bad
        && isTransientRole(about, roleEnumerator(about, look.role))) {
        return warningColor(vocabulary);
    }
    return look.epoch > 0 && look.tone != describe::Tone::Bad ? termColor(look.epoch)
                                                              : colorOf(look.tone);
}

namespace {

/// Returns true if a card's label depends on no node state. The timeline loads no states, so it can
/// use only such labels.
bool needsNoState(const node::WordsCard& card)
{
    constexpr std::string_view joint = " and ";
    for (std::string_view terms = card.when; !terms.empty();) {
        terms.remove_prefix(terms.starts_with('!') ? 1 : 0);
        if (!terms.starts_with("member=") && !terms.starts_with("member!=")
            && !terms.starts_with("parameters.")) {
            return false;
        }
        const auto next = terms.find(joint);
        terms.remove_prefix(next == std::string_view::npos ? terms.size() : next + joint.size());
    }
    return !card.words.contains('{');
}

const node::WordsCard* statelessCard(const std::vector<node::WordsCard>& cards,
                                     const std::string& name, const ValueFormatter& scope)
{
    const auto card = std::ranges::find_if(cards, [&](const node::WordsCard& each) {
        return (each.name.empty() || each.name == name) && needsNoState(each)
            && scope.holds(each.when);
    });
    return card != cards.end() ? &*card : nullptr;
}

std::string nameOnCard(const std::vector<node::WordsCard>& cards, const std::string& name,
                       const ValueFormatter& scope, const Vocabulary& vocabulary)
{
    const auto* card = statelessCard(cards, name, scope);
    return card != nullptr ? scope.fillTemplate(card->words, vocabulary)
                           : vocabulary.displayName(name);
}

/// Returns the key by which a lesson hides or renames the lane's role; see Staging::roleKey(). An
/// alarming state keeps its own key, instead of the key of the node's configured role.
std::string roleKeyOfLane(const trace::RunInfo& about, const trace::LaneChange& look,
                          const Staging& staging)
{
    const auto own = roleEnumerator(about, look.role);
    const auto* card =
        statelessCard(about.card.pictures.roles, own, ValueFormatter(about, nullptr, look.node));
    return card == nullptr || look.tone == describe::Tone::Bad ? own
                                                               : staging.roleKey(own, card->words);
}

} // namespace

bool showsRole(const trace::RunInfo& about, const trace::LaneChange& look,
               const Vocabulary& vocabulary)
{
    if (!vocabulary.staging) {
        return true;
    }
    const auto key = roleKeyOfLane(about, look, *vocabulary.staging);
    return vocabulary.staging->roles.isVisible(key) || vocabulary.staging->roleNames.contains(key);
}

std::string roleEnumerator(const trace::RunInfo& about, std::uint16_t role)
{
    const auto& state = about.card.state;
    const auto field = state ? state->fieldWith(describe::Facet::Role) : std::nullopt;
    const auto shape = field ? state->fields[*field].shape : nullptr;
    return shape && role < shape->enumerators.size() ? shape->enumerators[role].name
                                                     : std::string();
}

std::string roleLabel(const trace::RunInfo& about, const trace::LaneChange& look,
                      const Vocabulary& vocabulary)
{
    const auto own = roleEnumerator(about, look.role);
    if (own.empty() || !showsRole(about, look, vocabulary)) {
        return {};
    }
    const auto& state = about.card.state;
    const ValueFormatter scope(about, nullptr, look.node);
    const auto& pictures = about.card.pictures;

    auto text = nameOnCard(pictures.roles, own, scope, vocabulary);
    // Show an alarming state by its own name, such as "in doubt" instead of "participant".
    if (look.tone == describe::Tone::Bad
        && text == nameOnCard(pictures.roles, {}, scope, vocabulary)) {
        text = vocabulary.displayName(own);
        if (text == hyphenatedName(own)) {
            std::ranges::replace(text, '-', ' ');
        }
    }
    const auto& staging = stagingOf(vocabulary);
    if (const auto renamed = staging.roleNames.find(roleKeyOfLane(about, look, staging));
        renamed != staging.roleNames.end()) {
        text = renamed->second;
    }
    const auto epoch = state->fieldWith(describe::Facet::Epoch);
    if (!text.empty() && epoch && look.epoch > 0
        && staging.showsField(state->fields[*epoch].name)) {
        const auto& field = state->fields[*epoch].name;
        const auto renamed = staging.fieldNames.find(field);
        const auto name = renamed != staging.fieldNames.end()
            ? renamed->second
            : nameOnCard(pictures.fields, field, scope, vocabulary);
        text += name.empty() ? "" : ", " + name + " " + std::to_string(look.epoch);
    }
    return text;
}

std::string operationLabel(const TimelineFrame& frame, EventId request)
{
    const auto& words = frame.options.vocabulary;
    const auto reply = frame.index.replyOf(request);
    const auto asked = labelOf(frame.trace, request, words).text;
    return reply && reply <= frame.lastKnown
        ? asked + " → " + labelOf(frame.trace, reply, words).text
        : asked;
}

std::string labelWithinWidth(const TextMeasure& measure, const MessageLabel& label,
                             std::string_view type, double size, double width)
{
    if (label.text.empty()) {
        return {};
    }
    // Drop clauses from the end until the text fits.
    for (auto text = label.text; !text.empty();) {
        if (!text.contains("…") && measure.width(text, Typeface::UiBold, size) <= width) {
            return text;
        }
        std::size_t end = 0;
        for (const std::string_view mark : {", ", ": ", "; ", "，", "：", "；"}) {
            const auto found = text.rfind(mark);
            end = found == std::string::npos ? end : std::max(end, found);
        }
        text.resize(end);
    }
    const auto name = hyphenatedName(type);
    return measure.width(name, Typeface::UiBold, size) <= width ? name : std::string();
}

} // namespace lightcone::render
