#include "engine/scenario/pacing/focus.h"

#include "engine/node/effects.h"
#include "engine/node/payload.h"
#include "engine/trace/node_conditions.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace lightcone::scenario::pacing {
namespace {

using trace::Kind;

template <class T>
void addOnce(std::vector<T>& all, T one)
{
    if (std::ranges::find(all, one) == all.end()) {
        all.push_back(one);
    }
}

/// Returns the message that an event sends, delivers or drops, or an unset id for other events.
EventId messageOf(const trace::Trace& trace, EventId id)
{
    switch (trace[id].kind) {
    case Kind::Send:
    case Kind::Duplicate:
        return id;
    case Kind::Deliver:
    case Kind::Drop:
        return trace[id].cause;
    default:
        return {};
    }
}

/// Replaces each focused message that is no longer in flight by its link.
void land(Focus& focus, const trace::Trace& trace, EventId now)
{
    if (focus.messages.empty()) {
        return;
    }
    const auto first = std::ranges::min(focus.messages);
    trace::forEach(trace, first, now, [&](EventId, const trace::Event& event) {
        if (event.kind != Kind::Deliver && event.kind != Kind::Drop) {
            return;
        }
        if (std::erase(focus.messages, event.cause) != 0) {
            const auto& sent = trace[event.cause];
            addOnce(focus.links, std::pair(sent.node, sent.peer));
        }
    });
}

bool isWordCharacter(char c)
{
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
}

char lower(char c)
{
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}

enum class Case : std::uint8_t { Any, Same };

/// Returns true if the text contains the name as a whole word, possibly with a plural "s".
bool mentions(std::string_view text, std::string_view name, Case letters = Case::Any)
{
    if (name.empty()) {
        return false;
    }
    const auto same = [letters](char a, char b) {
        return a == b || (letters == Case::Any && lower(a) == lower(b));
    };
    for (std::size_t from = 0; from + name.size() <= text.size();) {
        const auto rest = text.substr(from);
        const auto found =
            std::search(rest.begin(), rest.end(), name.begin(), name.end(), same) - rest.begin();
        const auto begin = from + static_cast<std::size_t>(found);
        if (begin + name.size() > text.size()) {
            return false;
        }
        auto end = begin + name.size();
        end += end < text.size() && text[end] == 's' ? 1 : 0;
        const bool begins = begin == 0 || !isWordCharacter(text[begin - 1]);
        if (begins && (end == text.size() || !isWordCharacter(text[end]))) {
            return true;
        }
        from = begin + 1;
    }
    return false;
}

std::string wordsOf(const trace::Event& event)
{
    if (!event.payload) {
        return {};
    }
    if (const auto* text = node::payloadIf<node::Text>(event.payload.get())) {
        return text->text;
    }
    const auto value = event.payload->describe();
    const auto* text = value.find("text");
    return text != nullptr && text->kind() == describe::ShapeKind::Text ? text->asText()
                                                                        : std::string();
}

/// Returns the newest messages whose type the text names. The match is case-sensitive: "Vote" names
/// a message type, but "a vote" does not.
std::vector<EventId> namedMessages(const trace::Trace& trace, EventId after, EventId text,
                                   std::string_view words)
{
    std::vector<std::string_view> types;
    const auto& card = trace.about().card;
    if (card.message && card.message->kind == describe::ShapeKind::Variant) {
        for (const auto& type : card.message->fields) {
            if (mentions(words, type.name, Case::Same)) {
                types.push_back(type.name);
            }
        }
    }
    std::vector<EventId> found;
    for (auto number = text.value - 1;
         !types.empty() && number > after.value && found.size() < maxFocusEvents; --number) {
        const auto& event = trace[EventId(number)];
        if (event.kind == Kind::Send && event.payload
            && std::ranges::find(types, event.payload->name()) != types.end()) {
            found.emplace_back(number);
        }
    }
    return found;
}

/// Returns the running nodes whose role the text names.
std::vector<NodeId> nodesInRole(const trace::Trace& trace, EventId text, std::string_view words)
{
    const auto& about = trace.about();
    const auto role =
        about.card.state ? about.card.state->fieldWith(describe::Facet::Role) : std::nullopt;
    std::map<NodeId, trace::LaneChange> looks;
    const auto changes = trace.lanes().firstIndexAfter(text);
    for (std::uint64_t i = 0; i < changes; ++i) {
        looks[trace.lanes()[i].node] = trace.lanes()[i];
    }
    std::vector<NodeId> found;
    for (const auto& member : about.members) {
        bool fits = mentions(words, member.role);
        const auto look = looks.find(member.id);
        if (role && look != looks.end() && look->second.life == trace::Life::Up) {
            const auto& names = about.card.state->fields[*role].shape->enumerators;
            const auto index = look->second.role;
            fits = fits || (index < names.size() && mentions(words, names[index].name));
        }
        if (fits) {
            found.push_back(member.id);
        }
    }
    return found;
}

constexpr int dramatic = 4;

/// Returns the importance of an event, for comparison with other events at the same instant.
int weightOf(const trace::Event& event)
{
    switch (event.kind) {
    case Kind::Crash:
    case Kind::Restart:
    case Kind::Pause:
    case Kind::Resume:
    case Kind::Cut:
    case Kind::Heal:
    case Kind::Violation:
        return dramatic;
    case Kind::Note:
    case Kind::Reply:
        return event.node ? 3 : 0;
    case Kind::Send:
    case Kind::Drop:
    case Kind::Request:
        return 2;
    case Kind::Start:
    case Kind::Deliver:
    case Kind::Timer:
        return 1;
    default:
        return trace::setsNodeCondition(event.kind) ? 1 : 0;
    }
}

/// Returns the most important events of the last instant at which anything happened. Ignores events
/// whose importance is below `weight`.
std::vector<EventId> newest(const trace::Trace& trace, EventId after, EventId text, int weight)
{
    std::vector<EventId> found;
    std::optional<Instant> moment;
    for (auto number = text.value - 1; number > after.value; --number) {
        const auto& event = trace[EventId(number)];
        const int its = weightOf(event);
        if (moment && event.at != *moment) {
            break;
        }
        moment = its > 0 ? event.at : moment;
        if (its < weight) {
            continue;
        }
        if (its > weight) {
            weight = its;
            found.clear();
        }
        if (found.size() < maxFocusEvents) {
            found.emplace_back(number);
        }
    }
    return found;
}

} // namespace

void Focus::add(const Focus& more)
{
    for (const auto node : more.nodes) {
        addOnce(nodes, node);
    }
    for (const auto& link : more.links) {
        addOnce(links, link);
    }
    for (const auto message : more.messages) {
        addOnce(messages, message);
    }
}

Focus focusOn(const trace::Trace& trace, std::span<const EventId> events, EventId now)
{
    Focus focus;
    for (const auto id : events) {
        const auto& event = trace[id];
        if (const auto message = messageOf(trace, id)) {
            addOnce(focus.messages, message);
        } else if ((event.kind == Kind::Cut || event.kind == Kind::Heal || event.kind == Kind::Link)
                   && event.node && event.peer) {
            addOnce(focus.links, std::pair(event.node, event.peer));
        } else if (event.node) {
            addOnce(focus.nodes, event.node);
        }
    }
    land(focus, trace, now);
    std::ranges::sort(focus.messages);
    return focus;
}

Focus focusOf(const trace::Trace& trace, EventId after, EventId text)
{
    if (!text) {
        return {};
    }
    const auto words = wordsOf(trace[text]);
    const auto named = namedMessages(trace, after, text, words);
    auto focus = focusOn(trace, named, text);
    for (const auto& member : trace.about().members) {
        if (mentions(words, member.name)) {
            addOnce(focus.nodes, member.id);
        }
    }
    for (std::uint32_t i = 0; i < trace.about().clients.size(); ++i) {
        if (mentions(words, trace.about().clients[i])) {
            addOnce(focus.nodes, clientId(i + 1));
        }
    }
    if (focus.empty()) {
        focus = focusOn(trace, newest(trace, after, text, dramatic), text);
    }
    if (focus.empty()) {
        focus.nodes = nodesInRole(trace, text, words);
    }
    return focus.empty() ? focusOn(trace, newest(trace, after, text, 1), text) : focus;
}

} // namespace lightcone::scenario::pacing
