#include "engine/session/stepping/allowed_choices.h"

#include "engine/faults/actions/verbs.h"
#include "engine/render/topology/offers.h"
#include "engine/scenario/parser/suggestion.h"
#include "engine/session/replay/past_act_reader.h"
#include "engine/session/stepping/choice_names.h"
#include "engine/session/stepping/stops.h"
#include "engine/trace/event_text.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::session {
namespace {

Error unknownChoiceWord(std::string_view expected, const std::string& word,
                        const std::vector<std::string>& known)
{
    return fail(fmt::format("expected {}, found '{}'; {}", expected, word,
                            scenario::parser::suggestion(word, known)));
}

std::vector<std::string> namesOfAllMembers(const trace::RunInfo& about)
{
    std::vector<std::string> names;
    std::ranges::transform(about.members, std::back_inserter(names), &node::Member::name);
    return names;
}

} // namespace

Result<AllowedChoices> AllowedChoices::parse(const std::vector<std::string>& items,
                                             const trace::RunInfo& about, EventId start)
{
    AllowedChoices allowed;
    allowed.m_start = start;
    for (const auto& item : items) {
        if (const auto added = allowed.addItem(item, about); !added) {
            return added.error();
        }
    }
    return allowed;
}

Result<void> AllowedChoices::addItem(const std::string& item, const trace::RunInfo& about)
{
    using faults::actions::Verb;
    const auto [verb, arguments] = faults::actions::splitVerb(item);
    if (verb == "fire") {
        return addTimers(scenario::parser::splitOutsideQuotes(arguments, ' '), about);
    }
    if (verb == "crash") {
        return addCrashes(scenario::parser::splitOutsideQuotes(arguments, ' '), about);
    }
    const auto act = faults::actions::parseAct(item);
    if (const auto* request = act ? std::get_if<faults::actions::Request>(&*act) : nullptr) {
        m_requests.push_back(*request);
    } else if (item == "sync") {
        m_hasSyncs = true;
    } else if (item == "deliver") {
        m_messageVerbs.push_back(Verb::Pick);
    } else if (item == "drop" || item == "duplicate") {
        m_messageVerbs.push_back(item == "drop" ? Verb::DropMessage : Verb::DuplicateMessage);
    } else {
        return unknownChoiceWord(
            "a kind of choice", item,
            {"deliver", "drop", "duplicate", "fire", "sync", "crash", "request"});
    }
    return {};
}

Result<void> AllowedChoices::addTimers(const std::vector<std::string>& words,
                                       const trace::RunInfo& about)
{
    auto known = about.card.timers;
    known.emplace_back("retry"); // a client's timeout
    auto& filter = m_timers.emplace_back();
    for (const auto& word : words) {
        if (std::ranges::contains(known, word)) {
            filter.timers.push_back(word);
        } else if (about.names().find(word)) {
            filter.nodes.push_back(word);
        } else {
            return unknownChoiceWord("a node or a timer", word, known);
        }
    }
    return {};
}

Result<void> AllowedChoices::addCrashes(const std::vector<std::string>& words,
                                        const trace::RunInfo& about)
{
    const auto known = namesOfAllMembers(about);
    for (const auto& word : words.empty() ? known : words) {
        if (!std::ranges::contains(known, word)) {
            return unknownChoiceWord("a node's name", word, known);
        }
        m_crashableNodes.push_back(word);
    }
    return {};
}

Stepping AllowedChoices::stepping() const
{
    return m_hasSyncs ? Stepping::ShowsSyncs : Stepping::CompletesSyncs;
}

bool AllowedChoices::allowsTimer(const faults::actions::TimerAction& action) const
{
    const auto matches = [](const std::vector<std::string>& names, const std::string& name) {
        return names.empty() || std::ranges::contains(names, name);
    };
    return std::ranges::any_of(m_timers, [&](const TimerFilter& filter) {
        return matches(filter.nodes, action.node.source.text)
            && matches(filter.timers, action.timer);
    });
}

std::optional<std::string> AllowedChoices::listedLineOf(std::string_view line) const
{
    using namespace faults::actions;
    auto act = parseAct(line);
    if (!act) {
        return std::nullopt;
    }
    bool isAllowed = false;
    if (auto* message = std::get_if<MessageAction>(&*act)) {
        if (message->verb == Verb::DeliverMessage && !message->name) {
            message->verb = Verb::Pick;
        }
        isAllowed = std::ranges::contains(m_messageVerbs, message->verb);
    } else if (auto* timer = std::get_if<TimerAction>(&*act)) {
        timer->picked = true;
        isAllowed = finishesSync(line) || allowsTimer(*timer);
    } else if (const auto* life = std::get_if<NodeAction>(&*act)) {
        isAllowed = (life->verb == Verb::Crash || life->verb == Verb::Restart)
            && std::ranges::contains(m_crashableNodes, life->node.source.text);
    } else if (const auto* request = std::get_if<Request>(&*act)) {
        isAllowed = std::ranges::contains(m_requests, *request);
    }
    return isAllowed ? std::optional(toText(*act)) : std::nullopt;
}

bool AllowedChoices::allows(std::string_view line) const
{
    return listedLineOf(line) == line;
}

void AllowedChoices::applyTo(std::vector<Choice>& choices, const trace::RunInfo& about,
                             const trace::ClusterState& state) const
{
    std::erase_if(choices, [this](const Choice& choice) {
        return choice.message ? m_messageVerbs.empty() : !allows(choice.line);
    });
    const auto stateOf = [&](const std::string& name) {
        return state.node(about.names().find(name).value_or(NodeId()));
    };
    for (const auto& request : m_requests) {
        const auto* client =
            request.from ? stateOf(request.from->source.text) : state.node(clientId(1));
        if (client != nullptr && render::isFreeClient(about, *client)) {
            choices.push_back(
                {.kind = Choice::Kind::Request,
                 .node = client->id,
                 .due = state.now,
                 .line = toText(faults::actions::Act(request)),
                 .name = request.body.text + (request.to ? " → " + request.to->source.text : "")});
        }
    }
    for (const auto& name : m_crashableNodes) {
        const auto node = about.names().find(name).value_or(NodeId());
        if (auto choice = crashOrRestartOf(about, state, node)) {
            choices.push_back(std::move(*choice));
        }
    }
}

std::vector<EventId> AllowedChoices::choiceActsIn(const trace::Trace& trace, EventId last) const
{
    auto acts = last > m_start ? actEventsIn(trace, m_start, last) : std::vector<EventId>();
    std::erase_if(acts,
                  [&](EventId act) { return !m_hasSyncs && finishesSync(textOf(trace[act])); });
    return acts;
}

bool AllowedChoices::wasPlayed(const trace::Trace& trace, EventId id) const
{
    using trace::Kind;
    const auto kind = trace[id].kind;
    if (id <= m_start || id.value == 1 || kind == Kind::Act
        || trace[EventId(id.value - 1)].kind == Kind::Act) {
        return false;
    }
    // An overdue event happens without time passing, so followsStop() finds no stop before it.
    // Deliveries, timers and syncs are therefore recognized by their kind.
    return kind == Kind::Deliver || kind == Kind::Timer || (kind == Kind::Sync && m_hasSyncs)
        || followsStop(trace, id, {stepping()});
}

} // namespace lightcone::session
