#include "engine/render/drawing/staging.h"

#include "engine/render/drawing/label.h"
#include "engine/render/drawing/names.h"

#include <algorithm>
#include <array>

namespace lightcone::render {

namespace {

constexpr std::array switchedParts{
    // All pictures
    StagePart{"clients", true},
    StagePart{"heartbeats", true},
    StagePart{"reasons", true},
    StagePart{"faults", true},
    StagePart{"violations", true},
    // The nodes
    StagePart{"timers", true},
    StagePart{"facts", true},
    StagePart{"links", true},
    // The timeline
    StagePart{"notes", true},
    StagePart{"rounds", true},
    StagePart{"lamport", false},
    StagePart{"vectors", false},
    StagePart{"cone", false},
    StagePart{"order", false},
    StagePart{"time", false},
    StagePart{"clocks", false},
};

} // namespace

bool Staging::hasSinglePicture() const
{
    return std::ranges::count(std::array{nodesPicture, boardPicture, timelinePicture}, true) == 1;
}

bool Staging::shows(std::string_view part) const
{
    if (const auto switched = parts.find(part); switched != parts.end()) {
        return switched->second;
    }
    const auto known = std::ranges::find(switchedParts, part, &StagePart::name);
    return known == switchedParts.end() || known->shown;
}

bool Staging::showsField(std::string_view path) const
{
    return fields.isVisible(path.substr(0, path.find('.')));
}

std::string Staging::roleKey(const std::string& state, const std::string& drawn) const
{
    const auto isNamed = [this](const std::string& role) {
        return roleNames.contains(role) || roles.except.contains(role);
    };
    return isNamed(state) || !isNamed(drawn) ? state : drawn;
}

bool Staging::showsMessage(const trace::Trace& trace, EventId id) const
{
    using trace::Kind;
    while (trace[id].cause
           && (trace[id].kind == Kind::Deliver || trace[id].kind == Kind::Drop
               || trace[id].kind == Kind::Duplicate)) {
        id = trace[id].cause;
    }
    const auto& event = trace[id];
    if (event.kind != Kind::Send && event.kind != Kind::Request && event.kind != Kind::Reply) {
        return shows(event.node);
    }
    const bool ofClient = isClient(event.node) || isClient(event.peer);
    if (!shows(event.node) || !shows(event.peer) || (ofClient && !shows("clients"))) {
        return false;
    }
    if (!event.payload) {
        return true;
    }
    if (ofClient) {
        return !messages.except.contains(event.payload->name());
    }
    return messages.isVisible(event.payload->name())
        && (shows("heartbeats") || voiceOf(trace, id) != node::Voice::Routine);
}

const Staging& stagingOf(const Vocabulary& vocabulary)
{
    static const Staging everything;
    return vocabulary.staging ? *vocabulary.staging : everything;
}

std::span<const StagePart> stageParts()
{
    return switchedParts;
}

std::optional<trace::RunInfo> withDisplayNames(const trace::RunInfo& about,
                                               const Vocabulary& vocabulary)
{
    auto shown = withShortNames(about);
    for (const auto& [node, name] : stagingOf(vocabulary).nodeNames) {
        if (!shown) {
            shown = about;
        }
        const auto member = std::ranges::find(shown->members, node, &node::Member::id);
        if (member != shown->members.end()) {
            member->name = name;
        } else if (isClient(node)) {
            const std::size_t number = node.value - firstClient;
            while (shown->clients.size() < number) {
                const auto next = static_cast<std::uint32_t>(shown->clients.size() + 1);
                shown->clients.push_back(about.nameOf(NodeId(firstClient + next)));
            }
            shown->clients.at(number - 1) = name;
        }
    }
    return shown;
}

} // namespace lightcone::render
