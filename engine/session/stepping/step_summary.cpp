#include "engine/session/stepping/step_summary.h"

#include "engine/analysis/rounds/round_messages.h"
#include "engine/core/ascii.h"
#include "engine/describe/utf8.h"
#include "engine/render/algorithm/step_facts.h"
#include "engine/render/diagram/round_labels.h"
#include "engine/render/drawing/label.h"
#include "engine/render/drawing/sentence.h"
#include "engine/render/timeline/timeline_frame.h"
#include "engine/session/stepping/choice_names.h"
#include "engine/trace/card_evaluator.h"
#include "engine/trace/event_text.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>

namespace lightcone::session {
namespace {

/// Names a fault or a repair of the network or of a node's hardware, with the words of the message
/// diagram. Returns an empty text for other events.
std::string titleOfFault(const trace::Trace& trace, EventId id,
                         const render::Vocabulary& vocabulary)
{
    const auto& event = trace[id];
    // One action can have many events. For example, a partition has an event for each link.
    const bool followsAct = event.cause && trace[event.cause].kind == trace::Kind::Act
        && trace[event.cause].at == event.at;
    const auto act = followsAct ? event.cause : id;
    std::size_t count = 0;
    for (auto each = act; each.value <= trace.size() && (each <= id || trace[each].cause == act);
         ++each.value) {
        count += trace[each].kind == event.kind ? 1 : 0;
    }
    auto title = render::landmarkLabel(trace.about(), event, count, vocabulary);
    if (!title.empty() && render::isOfOneNode(event)) {
        return render::displayNameOf(trace.about(), event.node, vocabulary) + " · " + title;
    }
    if (!title.empty()) {
        title.front() = ascii::toUpper(title.front());
    }
    // The title of a message rule also names the type of the affected messages.
    if (event.kind == trace::Kind::Rule && event.payload) {
        const auto rule = event.payload->describe();
        if (const trace::CardEvaluator fields(trace.about(), &rule); fields.holds("message")) {
            title += " (" + fields.textAt("message").value_or("") + ")";
        }
    }
    return title;
}

/// Returns the title of an event that is not a node's step.
std::string titleOfEvent(const trace::Trace& trace, EventId id,
                         const render::Vocabulary& vocabulary)
{
    using trace::Kind;
    const auto& event = trace[id];
    const auto name = [&](NodeId node) {
        return node ? render::displayNameOf(trace.about(), node, vocabulary) : std::string();
    };
    const auto sentence = [&](std::string_view pattern, bool namesMessage = false) {
        return render::fillNumbered(vocabulary.translate(pattern),
                                    {name(event.node), name(event.peer),
                                     namesMessage ? labelOfMessage(trace, id, vocabulary) : ""});
    };
    switch (event.kind) {
    case Kind::Crash:
        return render::fillPlaceholders(vocabulary.crashed, {name(event.node)});
    case Kind::Pause:
        return render::fillPlaceholders(vocabulary.paused, {name(event.node)});
    case Kind::Resume:
        return render::fillPlaceholders(vocabulary.resumed, {name(event.node)});
    case Kind::Sync:
        return sentence("{1} syncs its writes to disk");
    case Kind::Request:
        return sentence("{1} requests “{3}”", true);
    case Kind::Deliver:
    case Kind::Reply:
        return event.payload ? sentence("{1} receives “{3}”", true)
                             : sentence("{1} receives no response");
    case Kind::Send:
        return sentence("{1} sends “{3}” to {2}", true);
    case Kind::Drop:
        return sentence("“{3}” from {1} to {2} is lost", true);
    case Kind::Duplicate:
        return sentence("“{3}” from {1} to {2} is duplicated", true);
    case Kind::Note:
        return render::noteWithNodeName(trace.about(), event.node, textOf(event),
                                        vocabulary.translate(textOf(event)));
    default:
        break;
    }
    if (auto fault = titleOfFault(trace, id, vocabulary); !fault.empty()) {
        return fault;
    }
    const auto act = event.kind != Kind::Act && event.cause ? event.cause : id;
    const auto line = textOf(trace[act]);
    const auto choice = nameOfChoice(trace, {line}, vocabulary);
    return choice.empty() ? line : choice;
}

EventId latestNotableEvent(const trace::Trace& trace, EventId last)
{
    using trace::Kind;
    constexpr std::uint64_t maxSearched = 1000;
    for (auto id = last; id && last.value - id.value < maxSearched; --id.value) {
        const auto& event = trace[id];
        const bool isEffect = event.kind == Kind::Send || event.kind == Kind::Write
            || event.kind == Kind::Sync || event.kind == Kind::Violation
            || event.kind == Kind::Expect || event.kind == Kind::Say || event.kind == Kind::Ask
            || (event.kind == Kind::Note && !isClient(event.node));
        // An act is skipped unless it is the last event, because the events after it describe its
        // effects.
        if (!isEffect && (event.kind != Kind::Act || id == last)) {
            return id;
        }
    }
    return {};
}

/// Returns a sentence for each invariant that the events violate.
std::vector<std::string> violationsIn(const trace::Trace& trace, EventId first, EventId last,
                                      std::string_view pattern,
                                      const render::Vocabulary& vocabulary)
{
    std::vector<std::string> sentences;
    const auto& invariants = trace.about().card.invariants;
    trace::forEach(trace, first, last, [&](EventId, const trace::Event& event) {
        if (event.kind == trace::Kind::Violation && event.tag < invariants.size()) {
            sentences.push_back(render::fillNumbered(
                vocabulary.translate(pattern), {vocabulary.translate(invariants[event.tag].name)}));
        }
    });
    return sentences;
}

std::string openRoundAt(const trace::Trace& trace, EventId at, const render::Vocabulary& vocabulary)
{
    auto rounds = analysis::rounds::markedRoundsBetween(trace, at, at);
    std::erase_if(rounds, [at](const auto& round) {
        return round.outcomeAt(at) != analysis::rounds::RoundOutcome::Open;
    });
    if (rounds.empty()) {
        return {};
    }
    const std::array begin{rounds.back().begin};
    const analysis::rounds::RoundMessages messages(trace, begin, at, [](EventId) { return false; });
    for (auto i = messages.rounds().size(); i > 0; --i) {
        if (const auto& round = messages.rounds()[i - 1]; round.begin == begin.front()) {
            const auto title =
                render::roundTitleOf(trace, round, messages.firstRequestOf(i - 1), vocabulary);
            // `round` was read only up to its first event, so it lacks the replies.
            return (title.empty() ? "" : title + ": ")
                + render::roundResultOf(trace, rounds.back(), at, vocabulary);
        }
    }
    return {};
}

/// Names the running nodes whose role has a bad tone, such as "p1, p2: in doubt".
std::string alarmingStatesAt(const trace::Trace& trace, EventId at,
                             const render::Vocabulary& vocabulary)
{
    const auto& about = trace.about();
    std::map<NodeId, trace::LaneChange> newest;
    for (auto i = trace.lanes().firstIndexAfter(at); i > 0 && newest.size() < about.members.size();
         --i) {
        newest.try_emplace(trace.lanes()[i - 1].node, trace.lanes()[i - 1]);
    }
    std::map<std::string, std::vector<std::string>> namesByState;
    for (auto [node, lane] : newest) {
        lane.epoch = 0; // Nodes in one state share a label, whatever their epochs.
        if (lane.life == trace::Life::Up && lane.tone == describe::Tone::Bad) {
            namesByState[render::roleLabel(about, lane, vocabulary)].push_back(
                render::displayNameOf(about, node, vocabulary));
        }
    }
    namesByState.erase("");
    std::vector<std::string> groups;
    groups.reserve(namesByState.size());
    for (const auto& [state, names] : namesByState) {
        groups.push_back(fmt::format("{}: {}", fmt::join(names, ", "), state));
    }
    return fmt::to_string(fmt::join(groups, " · "));
}

/// Adds the first few items as one line of the summary.
void addItems(PreviewSummary& summary, std::string_view pattern, std::vector<std::string> items,
              const render::Vocabulary& vocabulary)
{
    constexpr std::size_t maxItems = 3;
    constexpr std::size_t maxLength = 90;
    if (items.size() > maxItems) {
        items[maxItems] = "+" + std::to_string(items.size() - maxItems);
        items.resize(maxItems + 1);
    }
    for (auto& item : items) {
        if (item.size() > maxLength) {
            item = std::string(describe::utf8Prefix(item, maxLength)) + "…";
        }
    }
    if (!items.empty()) {
        summary.details.push_back(render::fillNumbered(vocabulary.translate(pattern),
                                                       {fmt::to_string(fmt::join(items, "; "))}));
    }
}

/// Returns the last crash or response among the events, or none.
EventId crashOrResponseIn(const trace::Trace& trace, EventId first, EventId last)
{
    EventId found;
    trace::forEach(trace, first, last, [&](EventId id, const trace::Event& event) {
        found = event.kind == trace::Kind::Crash || event.kind == trace::Kind::Reply ? id : found;
    });
    return found;
}

struct NamedEvents
{
    StepHeadline headline{};
    std::string rest{}; ///< the sentences after the title
};

/// Names the events by their decisive facts, or else by a crash or a response, or else by their
/// highest rule. `otherwise` names them if they have none of these, or only routine.
NamedEvents nameEvents(const render::ExplanationContext& context, EventId first, EventId last,
                       EventId otherwise)
{
    const auto& trace = context.trace;
    const auto facts = render::mainFactsBetween(trace, first, last, context.vocabulary);
    const auto rank = facts.empty() ? node::Rank::Routine : facts.front().rule.rank;
    const auto outer =
        rank != node::Rank::Decisive ? crashOrResponseIn(trace, first, last) : EventId{};
    if (outer || facts.empty()
        || (rank == node::Rank::Routine && !trace::isStep(trace[otherwise]))) {
        const auto event = outer ? outer : otherwise;
        auto [title, rest] = trace::isStep(trace[event])
            ? render::narrationOfTrigger(context, event)
            : render::Narration{titleOfEvent(trace, event, context.vocabulary)};
        return {{event, std::move(title)}, std::move(rest)};
    }
    auto [title, rest] = render::narrationOfFacts(trace, context.states, facts, context.vocabulary);
    NamedEvents named{{facts.front().event, std::move(title)}, std::move(rest)};
    const auto withRule =
        std::ranges::find_if(facts, [](const auto& fact) { return fact.rule.row != nullptr; });
    if (withRule != facts.end()) {
        named.headline.rule = withRule->rule.row->name;
        named.headline.ruleText = context.vocabulary.translate(withRule->rule.row->text);
    }
    return named;
}

} // namespace

StepHeadline headlineOfStep(const render::ExplanationContext& context, EventId step)
{
    return trace::isStep(context.trace[step]) ? nameEvents(context, step, step, step).headline
                                              : StepHeadline{step};
}

StepHeadline latestHeadline(const render::ExplanationContext& context, EventId first)
{
    const auto& trace = context.trace;
    const auto event = latestNotableEvent(trace, context.last);
    if (!event) {
        return {};
    }
    first = first ? std::min(first, event) : event;
    auto headline = nameEvents(context, first, context.last, event).headline;
    const auto violations =
        violationsIn(trace, first, context.last, "This violates “{1}”.", context.vocabulary);
    headline.violation = violations.empty() ? std::string() : violations.front();
    headline.openRound = openRoundAt(trace, context.last, context.vocabulary);
    if (headline.openRound.empty()) {
        headline.alarmingStates = alarmingStatesAt(trace, context.last, context.vocabulary);
    }
    return headline;
}

std::vector<std::string> sentMessagesOf(const trace::Trace& trace, EventId first, EventId last,
                                        const render::Vocabulary& vocabulary)
{
    struct SimilarSends
    {
        NodeId from;
        std::string label;
        std::vector<std::string> receivers;
    };
    const auto name = [&](NodeId node) {
        return render::displayNameOf(trace.about(), node, vocabulary);
    };
    std::vector<SimilarSends> groups;
    trace::forEach(trace, first, last, [&](EventId id, const trace::Event& event) {
        if (event.kind != trace::Kind::Send) {
            return;
        }
        auto label = render::labelOf(trace, id, vocabulary).text;
        const auto same = std::ranges::find_if(groups, [&](const auto& each) {
            return each.from == event.node && each.label == label;
        });
        if (same != groups.end()) {
            same->receivers.push_back(name(event.peer));
        } else {
            groups.push_back({event.node, std::move(label), {name(event.peer)}});
        }
    });
    std::vector<std::string> lines;
    lines.reserve(groups.size());
    for (const auto& [from, label, receivers] : groups) {
        lines.push_back(fmt::format("{} → {}: {}", name(from), fmt::join(receivers, ", "), label));
    }
    return lines;
}

PreviewSummary summaryOf(const Preview& preview, const render::Vocabulary& vocabulary)
{
    const auto& trace = *preview.trace;
    const EventId last(trace.size());
    const render::ExplanationContext context{trace, preview.states.get(), last, vocabulary};
    // The title is the one that the choice will have. A sync alone has no title of its own there.
    auto notable = latestNotableEvent(trace, last);
    if (notable < preview.first || trace[notable].kind == trace::Kind::Act) {
        notable = preview.first;
        while (notable <= last && trace[notable].kind == trace::Kind::Act) {
            ++notable.value;
        }
    }
    PreviewSummary summary{.violations = violationsIn(trace, preview.first, last,
                                                      "This would violate “{1}”.", vocabulary)};
    const auto [headline, rest] =
        notable <= last ? nameEvents(context, preview.first, last, notable) : NamedEvents();
    const auto& title = headline.title;
    if (!rest.empty()) {
        summary.details.push_back(rest);
    }
    summary.outcome = title.empty()
        ? vocabulary.translate("Then: only time passes")
        : render::fillNumbered(vocabulary.translate("Then: {1}"), {title});
    addItems(summary, "Sends: {1}", sentMessagesOf(trace, preview.first, last, vocabulary),
             vocabulary);
    return summary;
}

} // namespace lightcone::session
