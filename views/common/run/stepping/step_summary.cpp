#include "views/common/run/stepping/step_summary.h"

#include "engine/render/algorithm/rule_template.h"
#include "engine/render/drawing/label.h"
#include "views/common/run/event_formatter.h"
#include "views/common/theme/text.h"

#include <algorithm>
#include <utility>

namespace lightcone::common::run {
namespace {

using ExplanationSection = render::ExplanationText::Section;

EventHeadline headlineFrom(EventId step, const render::ExplanationText& text)
{
    const auto rule = std::ranges::find(text.lines, ExplanationSection::Rule,
                                        &render::ExplanationText::Line::part);
    const bool hasRule = rule != text.lines.end();
    return {step, q(text.title), hasRule ? q(rule->rule) : QString(),
            hasRule ? q(rule->head) : QString()};
}

/// Messages from one node with the same label share a line.
QStringList sendsOf(const session::Preview& preview, const render::Vocabulary& vocabulary)
{
    struct SimilarSends
    {
        NodeId from;
        std::string label;
        QStringList receivers;
    };
    const auto& trace = *preview.trace;
    const auto name = [&](NodeId node) {
        return q(render::displayNameOf(trace.about(), node, vocabulary));
    };
    std::vector<SimilarSends> groups;
    trace::forEach(trace, preview.first, EventId(trace.size()),
                   [&](EventId id, const trace::Event& event) {
                       if (event.kind != trace::Kind::Send) {
                           return;
                       }
                       auto label = render::labelOf(trace, id, vocabulary).text;
                       const auto same = std::ranges::find_if(groups, [&](const auto& each) {
                           return each.from == event.node && each.label == label;
                       });
                       if (same != groups.end()) {
                           same->receivers << name(event.peer);
                       } else {
                           groups.push_back({event.node, std::move(label), {name(event.peer)}});
                       }
                   });
    QStringList lines;
    for (const auto& [from, label, receivers] : groups) {
        lines << QStringLiteral("%1 → %2: %3")
                     .arg(name(from), receivers.join(QStringLiteral(", ")), q(label));
    }
    return lines;
}

void addFirstStep(PreviewSummary& summary, const render::ExplanationContext& context, EventId step)
{
    const auto text = explainStep(context, step);
    summary.headline = headlineFrom(step, text);
    for (const auto& line : text.lines) {
        if (line.part == ExplanationSection::Summary && summary.reason.isEmpty()) {
            summary.reason = q(line.text);
        } else if (line.part == ExplanationSection::Changed) {
            summary.changes << q(line.head + " " + line.text);
        }
    }
    for (const auto& line : text.lines) {
        if (line.part == ExplanationSection::Structures) {
            summary.changes << q(line.head + " " + line.text).trimmed();
        }
    }
}

} // namespace

EventHeadline headlineOf(const render::ExplanationContext& context, EventId event)
{
    return trace::isStep(context.trace[event]) ? headlineFrom(event, summarizeStep(context, event))
                                               : EventHeadline{event};
}

void completeHeadline(EventHeadline& headline, const trace::Trace& trace,
                      const render::Vocabulary& vocabulary)
{
    if (headline.event && headline.title.isEmpty()) {
        headline.title = EventFormatter::plainSentence(&vocabulary, trace, headline.event);
    }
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
        // An act with effects is told by its effects.
        if (!isEffect && (event.kind != Kind::Act || id == last)) {
            return id;
        }
    }
    return {};
}

PreviewSummary summaryOf(const session::Preview& preview, const render::Vocabulary& vocabulary)
{
    const auto& trace = *preview.trace;
    const EventId last(trace.size());
    const render::ExplanationContext context{trace, preview.states.get(), last, vocabulary};
    PreviewSummary summary;
    bool hasStep = false;
    trace::forEach(trace, preview.first, last, [&](EventId id, const trace::Event& event) {
        const auto& invariants = trace.about().card.invariants;
        if (trace::isStep(event) && std::exchange(hasStep, true)) {
            ++summary.furtherSteps;
        } else if (trace::isStep(event)) {
            addFirstStep(summary, context, id);
        } else if (event.kind == trace::Kind::Violation && event.tag < invariants.size()) {
            summary.violations << q(vocabulary.translate(invariants[event.tag].name));
        } else if (!hasStep && event.kind != trace::Kind::Act
                   && (!summary.headline.event || event.kind == trace::Kind::Reply)) {
            summary.headline.event = id;
        }
    });
    summary.sends = sendsOf(preview, vocabulary);
    return summary;
}

} // namespace lightcone::common::run
