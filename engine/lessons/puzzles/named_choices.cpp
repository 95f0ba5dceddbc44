#include "engine/lessons/puzzles/named_choices.h"

#include "engine/session/stepping/choice_names.h"
#include "engine/trace/event_text.h"

#include <algorithm>

namespace lightcone::lessons {
namespace {

using faults::actions::MessageAction;
using faults::actions::MessageName;

bool hasNameOf(const MessageName& name, const trace::Trace& trace, EventId message)
{
    const auto& send = trace[message];
    return send.payload && send.payload->name() == name.type
        && trace.about().nameOf(send.node) == name.from.source.text
        && trace.about().nameOf(send.peer) == name.to.source.text;
}

/// Returns the messages that are in flight after `last` and match the type, sender and receiver in
/// `name`, oldest first.
std::vector<EventId> messagesNamed(const MessageName& name, const trace::Trace& trace, EventId last)
{
    using trace::Kind;
    std::vector<EventId> messages;
    trace::forEach(trace, EventId(1), last, [&](EventId id, const trace::Event& event) {
        if (event.kind == Kind::Deliver || event.kind == Kind::Drop) {
            std::erase(messages, event.cause);
        } else if ((event.kind == Kind::Send || event.kind == Kind::Duplicate)
                   && hasNameOf(name, trace, id)) {
            messages.push_back(id);
        }
    });
    return messages;
}

/// Returns the action as text, with `pick` replaced by the equivalent `deliver` or `fire`.
std::string spellingOfChoice(faults::actions::Act act)
{
    using faults::actions::Verb;
    if (auto* timer = std::get_if<faults::actions::TimerAction>(&act)) {
        timer->picked = false;
    } else if (auto* action = std::get_if<MessageAction>(&act);
               action != nullptr && action->verb == Verb::Pick) {
        action->verb = Verb::DeliverMessage;
    }
    return toText(act);
}

std::string namedChoiceAt(const trace::Trace& trace, EventId event)
{
    auto line = textOf(trace[event]);
    auto act = faults::actions::parseAct(line);
    if (!act) {
        return line;
    }
    if (auto* action = std::get_if<MessageAction>(&*act);
        action != nullptr && action->message && action->message < event) {
        const auto& send = trace[action->message];
        MessageName name{std::string(send.payload ? send.payload->name() : ""),
                         {{trace.about().nameOf(send.node)}},
                         {{trace.about().nameOf(send.peer)}}};
        const auto similar = messagesNamed(name, trace, event);
        name.number += static_cast<std::uint32_t>(std::ranges::find(similar, action->message)
                                                  - similar.begin());
        action->name = std::move(name);
        action->message = {};
    }
    return spellingOfChoice(*act);
}

} // namespace

std::vector<std::string> namedChoicesIn(const trace::Trace& trace,
                                        const session::AllowedChoices& allowed, EventId last)
{
    std::vector<std::string> choices;
    for (const auto act : allowed.choiceActsIn(trace, last)) {
        choices.push_back(namedChoiceAt(trace, act));
    }
    return choices;
}

std::vector<std::string> namedChoicesOf(const std::vector<std::string>& solution,
                                        const session::AllowedChoices& allowed)
{
    std::vector<std::string> choices;
    for (const auto& line : solution) {
        if (allowed.stepping() == session::Stepping::ShowsSyncs || !session::finishesSync(line)) {
            const auto act = faults::actions::parseAct(line);
            choices.push_back(act ? spellingOfChoice(*act) : line);
        }
    }
    return choices;
}

std::optional<std::string> lineOfNamedChoice(const std::string& choice, const trace::Trace& trace,
                                             const session::AllowedChoices& allowed, EventId last)
{
    auto act = faults::actions::parseAct(choice);
    if (!act) {
        return std::nullopt;
    }
    if (auto* action = std::get_if<MessageAction>(&*act); action != nullptr && action->name) {
        const auto similar = messagesNamed(*action->name, trace, last);
        if (action->name->number == 0 || action->name->number > similar.size()) {
            return std::nullopt;
        }
        action->message = similar[action->name->number - 1];
        action->name.reset();
    }
    return allowed.listedLineOf(toText(*act));
}

} // namespace lightcone::lessons
