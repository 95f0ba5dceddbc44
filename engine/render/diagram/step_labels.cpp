#include "engine/render/diagram/step_labels.h"

#include "engine/render/drawing/fitting.h"
#include "engine/render/drawing/meaning.h"
#include "engine/render/timeline/timeline_frame.h"
#include "engine/trace/logged.h"

#include <algorithm>

namespace lightcone::render {
namespace {

using trace::Kind;

StepLabel plainLabel(const trace::Trace& trace, EventId id, std::string text,
                     std::optional<ColorRole> color)
{
    if (text.empty()) {
        return {};
    }
    return {{{std::move(text), {HitTarget::Kind::Event, id, trace[id].node, trace[id].peer}}},
            color};
}

/// The role of a node after an event, and before it. `after` is nullptr if nothing has changed.
struct RoleChange
{
    const trace::LaneChange* after = nullptr;
    const trace::LaneChange* before = nullptr;
};

RoleChange roleChangeAt(const trace::Trace& trace, EventId id)
{
    const auto& changes = trace.lanes();
    RoleChange found;
    for (auto i = changes.firstIndexAfter(id); i > 0 && found.before == nullptr; --i) {
        const auto& change = changes[i - 1];
        if (change.event != id && found.after == nullptr) {
            break;
        }
        if (change.node == trace[id].node && change.event != id) {
            found.before = &change;
        } else if (change.node == trace[id].node && found.after == nullptr) {
            found.after = &change;
        }
    }
    return found;
}

StepLabel roleLabelOf(const trace::Trace& trace, EventId step, const StepContext& context,
                      const Vocabulary& vocabulary)
{
    using describe::Tone;
    const auto [now, before] = roleChangeAt(trace, step);
    // An alarming initial role is normal for a node that has just started, so it gets no label.
    if (now == nullptr || now->life != trace::Life::Up
        || (trace[step].kind == Kind::Start && now->tone == Tone::Bad)) {
        return {};
    }
    const bool changesRole =
        before != nullptr && before->life == trace::Life::Up && before->role != now->role;
    const bool stepsDown = changesRole && before->tone == Tone::Strong && now->epoch > 0;
    const bool keepsEpoch = now->epoch == (before != nullptr ? before->epoch : 0);
    if ((!isNotableRole(*now) && !stepsDown) || (context.isBackground && keepsEpoch)) {
        return {};
    }
    // The card may give several roles the same name. A change between such roles gets no label.
    const auto nameOf = [&](trace::LaneChange change) {
        change.epoch = 0;
        return roleLabel(trace.about(), change, vocabulary);
    };
    if (changesRole
        && (nameOf(*before) == nameOf(*now)
            || (before->tone == Tone::Bad && now->tone != Tone::Strong))) {
        return {};
    }
    const bool isBrief = (context.isAtRound && !stepsDown)
        || (now->tone != Tone::Strong && before != nullptr && keepsEpoch);
    return plainLabel(
        trace, step, isBrief ? nameOf(*now) : roleLabel(trace.about(), *now, vocabulary),
        context.isAtRound ? colorOf(now->tone) : roleColor(trace.about(), *now, vocabulary));
}

StepLabel milestoneLabelOf(const trace::Trace& trace, EventId step,
                           std::span<const Milestone> milestones,
                           std::span<const LogChange> changes, const Vocabulary& vocabulary)
{
    StepLabel label;
    const auto add = [&](std::string text, bool isStruck) {
        label.texts.push_back(
            {.text = std::move(text),
             .hitTarget = {HitTarget::Kind::Event, step, trace[step].node, trace[step].peer},
             .kind = StepText::Kind::Quote,
             .isStruck = isStruck});
    };
    for (const auto& milestone : milestones) {
        const auto text = labelTextOf(milestone.text, trace.about(), vocabulary);
        if (text.empty() || std::ranges::contains(label.texts, text, &StepText::text)) {
            continue;
        }
        const bool isLoss = milestone.rule.decision == node::Decision::Loss;
        if (!label.texts.empty()) {
            label.texts.back().text += ",";
        } else if (const auto named = colorNamedBy(text); named && !isLoss) {
            label.color = named;
        } else if (isLoss || milestone.voice == node::Voice::Refusal) {
            label.color = ColorRole::Bad;
        } else if (milestone.voice == node::Voice::Consent) {
            label.color = ColorRole::Good;
        }
        add(text, false);
        // A milestone without values does not say what is lost.
        if (isLoss && milestone.text.values.empty() && !changes.empty()
            && changes.front().kind == LogChange::Kind::Overwritten) {
            add(valueDisplayText(changes.front().entry, trace.about(), vocabulary), true);
        }
    }
    return label;
}

/// Builds a step's label from its log changes. The entry's index is not shown, because on the
/// boards a number next to an entry means its epoch.
StepLabel logLabelOf(const trace::Trace& trace, EventId step, std::span<const LogChange> changes,
                     const Vocabulary& vocabulary)
{
    StepLabel label;
    const auto add = [&](const LogChange& change) {
        auto text = valueDisplayText(change.entry, trace.about(), vocabulary);
        label.color = colorNamedBy(text).value_or(termColor(entryEpoch(change.entry)));
        label.outline = change.isCommitted ? Dash::Solid : Dash::Dashed;
        if (change.kind == LogChange::Kind::Committed) {
            text = fillRuleTemplate("commits {entry}", trace, step, {}, {.entry = &change.entry},
                                    vocabulary)
                       .text;
            label.color = ColorRole::Good;
        }
        if (change.last > change.first) {
            text += " (+" + withThousandsSeparators(change.last - change.first) + ")";
        }
        label.texts.push_back({.text = std::move(text),
                               .hitTarget = {HitTarget::Kind::Event, step, trace[step].node},
                               .kind = StepText::Kind::Quote,
                               .isStruck = change.kind == LogChange::Kind::Overwritten});
    };
    if (!changes.empty() && changes.front().kind == LogChange::Kind::Overwritten) {
        add(changes.front());
    }
    // Prefer an appended entry to a commit, because the arrow into this box carries that entry.
    const auto appended = std::find_if(changes.rbegin(), changes.rend(), [](const auto& change) {
        return change.kind == LogChange::Kind::Appended;
    });
    if (const auto* main = appended != changes.rend() ? &*appended : mainChangeOf(changes)) {
        add(*main);
    }
    return label;
}

StepLabel reasonLabelOf(const trace::Trace& trace, EventId step, const Vocabulary& vocabulary)
{
    const auto reason = trace.reasons().find(step);
    if (!reason || !stagingOf(vocabulary).shows("reasons")) {
        return {};
    }
    return plainLabel(trace, step, textOf(*reason, vocabulary),
                      reason->kind == node::Reason::Kind::Refuses ? ColorRole::Bad
                                                                  : ColorRole::Muted);
}

/// Returns the source log line of an imported event. Returns an empty string if the card has a
/// label for the message, or if the event's cause already shows the same line.
std::string lineOf(const trace::Trace& trace, EventId id)
{
    const auto& event = trace[id];
    const auto logged = trace::logSourceOf(event);
    const bool hasCardLabel = event.payload
        && std::ranges::contains(trace.about().card.pictures.messages, event.payload->name(),
                                 &node::WordsCard::name);
    if (!logged || logged->inferred || hasCardLabel) {
        return {};
    }
    if (event.cause && trace[event.cause].node == event.node) {
        const auto before = trace::logSourceOf(trace[event.cause]);
        if (before && !before->inferred && before->line == logged->line
            && before->text == logged->text) {
            return {};
        }
    }
    return logged->text.substr(0, std::min<std::size_t>(logged->text.find('\n'), 400));
}

} // namespace

StepLabel labelOfStep(const trace::Trace& trace, EventId step, const StepContext& context,
                      const Vocabulary& vocabulary)
{
    const bool isStaged = stagingOf(vocabulary) != Staging{};
    const auto* known = context.changes != nullptr ? context.changes->find(step) : nullptr;
    const auto changes = known != nullptr ? std::span(known->log) : std::span<const LogChange>();
    auto milestones = isStaged                  ? std::vector<Milestone>()
        : known != nullptr && known->milestones ? *known->milestones
                                                : milestonesOf(trace, step, {});
    std::erase_if(milestones, [&](const Milestone& each) {
        return context.isBackground && each.rule.decision == node::Decision::Usual;
    });
    auto label = roleLabelOf(trace, step, context, vocabulary);
    auto ofRules = milestoneLabelOf(trace, step, milestones, changes, vocabulary);
    if (!ofRules.texts.empty() && milestones.front().isMain) {
        ofRules.color = ofRules.color ? ofRules.color : label.color;
        return ofRules;
    }
    if (label.texts.empty() && !isStaged && !context.isBackground) {
        label = logLabelOf(trace, step, changes, vocabulary);
    }
    if (label.texts.empty()) {
        label = std::move(ofRules);
    }
    if (label.texts.empty() && !context.isBackground && !context.isLateReply) {
        label = reasonLabelOf(trace, step, vocabulary);
    }
    return label;
}

StepLabel labelOfLogLine(const trace::Trace& trace, EventId id, const Vocabulary& vocabulary)
{
    if (auto reason = reasonLabelOf(trace, id, vocabulary); !reason.texts.empty()) {
        return reason;
    }
    const auto [now, before] = roleChangeAt(trace, id);
    const bool hasNewRole = now != nullptr && now->life == trace::Life::Up && now->role != 0
        && (before == nullptr || before->role != now->role || before->epoch != now->epoch);
    auto label = hasNewRole ? plainLabel(trace, id, roleLabel(trace.about(), *now, vocabulary),
                                         roleColor(trace.about(), *now, vocabulary))
                            : plainLabel(trace, id, lineOf(trace, id), ColorRole::Muted);
    for (auto& text : label.texts) {
        text.kind = StepText::Kind::Quote;
    }
    return label;
}

} // namespace lightcone::render
