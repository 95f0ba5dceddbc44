#include "engine/session/stepping/choice_names.h"

#include "engine/faults/actions/stored_act.h"
#include "engine/faults/actions/verbs.h"
#include "engine/render/algorithm/rule_template.h"
#include "engine/render/drawing/label.h"

#include <boost/algorithm/string/replace.hpp>

#include <algorithm>

namespace lightcone::session {
namespace {

using faults::actions::MessageAction;
using faults::actions::TimerAction;
using faults::actions::Verb;
using render::fillNumbered;

constexpr std::string_view syncTimer = "disk";

template <class Form>
std::optional<Form> actOfForm(std::string_view line)
{
    const auto act = faults::actions::parseAct(line);
    const auto* form = act ? std::get_if<Form>(&*act) : nullptr;
    return form != nullptr ? std::optional(*form) : std::nullopt;
}

std::string displayNameOf(const trace::RunInfo& about, const faults::actions::NodeReference& node,
                          const render::Vocabulary& vocabulary)
{
    const auto id = about.names().find(node.source.text);
    return id ? render::displayNameOf(about, *id, vocabulary) : node.source.text;
}

std::string_view patternOfMessageAction(Verb verb)
{
    switch (verb) {
    case Verb::DropMessage:
        return "Drop “{1}” from {2} to {3}";
    case Verb::DuplicateMessage:
        return "Duplicate “{1}” from {2} to {3}";
    case Verb::DelayMessage:
        return "Delay “{1}” from {2} to {3}";
    case Verb::HoldMessage:
        return "Hold “{1}” from {2} to {3}";
    default:
        return "Deliver “{1}” from {2} to {3}";
    }
}

std::string nameOfMessageAction(const trace::Trace& trace, const MessageAction& action,
                                const render::Vocabulary& vocabulary)
{
    const auto& about = trace.about();
    const auto pattern = vocabulary.translate(patternOfMessageAction(action.verb));
    if (const auto& name = action.name) {
        return fillNumbered(pattern,
                            {name->type, displayNameOf(about, name->from, vocabulary),
                             displayNameOf(about, name->to, vocabulary)});
    }
    if (!action.message || action.message.value > trace.size()) {
        return {};
    }
    const auto& send = trace[action.message];
    if (send.kind != trace::Kind::Send && send.kind != trace::Kind::Duplicate) {
        return {};
    }
    return fillNumbered(pattern,
                        {labelOfMessage(trace, action.message, vocabulary),
                         render::displayNameOf(about, send.node, vocabulary),
                         render::displayNameOf(about, send.peer, vocabulary)});
}

std::string nameOfSingleAct(const trace::Trace& trace, const std::string& line,
                            const render::Vocabulary& vocabulary)
{
    const auto& about = trace.about();
    if (const auto action = actOfForm<MessageAction>(line)) {
        return nameOfMessageAction(trace, *action, vocabulary);
    }
    if (const auto timer = actOfForm<TimerAction>(line)) {
        return fillNumbered(vocabulary.translate(timer->timer == syncTimer ? "Finish the {1} of {2}"
                                                                           : "Fire the {1} of {2}"),
                            {labelOfTimer(timer->timer, vocabulary),
                             displayNameOf(about, timer->node, vocabulary)});
    }
    if (const auto request = actOfForm<faults::actions::Request>(line)) {
        return fillNumbered(vocabulary.translate(request->to ? "Send “{1}” to {2}" : "Send “{1}”"),
                            {request->body.text,
                             request->to ? displayNameOf(about, *request->to, vocabulary) : ""});
    }
    return {};
}

} // namespace

std::string labelOfMessage(const trace::Trace& trace, EventId message,
                           const render::Vocabulary& vocabulary)
{
    const auto label = render::labelOf(trace, message, vocabulary).text;
    const auto& payload = trace[message].payload;
    return label.empty() && payload ? std::string(payload->name()) : label;
}

std::string labelOfTimer(std::string_view timer, const render::Vocabulary& vocabulary)
{
    return timer == syncTimer
        ? vocabulary.translate("disk sync")
        : fillNumbered(vocabulary.translate("{1} timer"), {vocabulary.displayName(timer)});
}

bool finishesSync(std::string_view line)
{
    const auto timer = actOfForm<TimerAction>(line);
    return timer && timer->timer == syncTimer;
}

std::string nameOfChoice(const trace::Trace& trace, const std::vector<std::string>& lines,
                         const render::Vocabulary& vocabulary)
{
    auto chosen = lines;
    std::erase_if(chosen, [](const std::string& line) { return finishesSync(line); });
    if (chosen.size() <= 1) {
        return lines.empty() ? std::string() : nameOfSingleAct(trace, lines.front(), vocabulary);
    }
    const auto first = actOfForm<MessageAction>(chosen.front());
    if (!first) {
        return {};
    }
    return fillNumbered(vocabulary.translate(first->verb == Verb::DropMessage
                                                 ? "Drop {1} messages"
                                                 : "Deliver {1} messages"),
                        {std::to_string(chosen.size())});
}

std::string nameOfPuzzleChoice(const trace::Trace& trace, const std::string& line,
                               const render::Vocabulary& vocabulary)
{
    const auto life = actOfForm<faults::actions::NodeAction>(line);
    if (life && (life->verb == Verb::Crash || life->verb == Verb::Restart)) {
        return boost::replace_first_copy(
            vocabulary.translate(life->verb == Verb::Crash ? "Crash {node}" : "Restart {node}"),
            "{node}", displayNameOf(trace.about(), life->node, vocabulary));
    }
    const auto name = nameOfSingleAct(trace, line, vocabulary);
    return name.empty() ? line : name;
}

std::string choiceLineOf(const trace::Trace& trace, EventId act)
{
    const auto parsed = faults::actions::parseActEvent(trace[act]);
    if (!parsed) {
        return {};
    }
    auto own = *parsed;
    if (auto* timer = std::get_if<TimerAction>(&own)) {
        timer->picked = true;
    } else if (auto* action = std::get_if<MessageAction>(&own)) {
        action->verb = action->verb == Verb::DeliverMessage ? Verb::Pick : action->verb;
        const auto* effect = act.value < trace.size() ? &trace[EventId(act.value + 1)] : nullptr;
        if (effect != nullptr
            && (effect->kind == trace::Kind::Deliver || effect->kind == trace::Kind::Drop)
            && action->name) {
            action->message = effect->cause;
            action->name.reset();
        }
    }
    return toText(own);
}

} // namespace lightcone::session
