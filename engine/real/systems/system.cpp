#include "engine/real/systems/system.h"

#include "engine/describe/naming.h"
#include "engine/node/complete_card.h"
#include "engine/node/hosted.h"
#include "engine/node/parameters.h"

#include <boost/algorithm/string/replace.hpp>

#include <algorithm>
#include <utility>

namespace lightcone::real::systems {

namespace {

std::vector<node::RequestCard> requestCardsOf(const SystemTypes& types,
                                              const describe::Shape& shape)
{
    const auto blank = types.blankRequest();
    std::vector<node::RequestCard> cards;
    for (std::size_t i = 0; i < types.request->parts.size(); ++i) {
        const auto& layout = *types.request->parts[i].layout;
        auto& card = cards.emplace_back();
        card.name = describe::enumeratorName(shape.fields[i].name);
        card.byDefault = describe::toValue(layout, types.request->emplace(blank.value, i));
        if (layout.help != nullptr) {
            card.text = layout.help->text;
            card.sample = layout.help->sample;
            card.readOnly = layout.help->readOnly;
        }
    }
    return cards;
}

ConnectionConfig contactOf(const MemberSite& site)
{
    return {.address = {"127.0.0.1", site.clientPort}, .isOurs = true, .folder = site.folder};
}

Error notSimulated(const node::Card& card)
{
    return fail(card.title + " is a real system, which cannot be simulated");
}

} // namespace

std::string MemberSite::shellPathOf(std::string_view file) const
{
    return "'" + boost::replace_all_copy((folder / file).string(), "'", "'\\''") + "'";
}

System::System(node::Card card, const SystemTypes& types, SystemTraits traits)
    : m_card(std::move(card))
    , m_traits(std::move(traits))
    , m_blankRequest(types.blankRequest)
{
    auto state = std::make_shared<describe::Shape>(*describe::shapeOf(*types.state));
    state->fields.push_back({"age", describe::shapeOf<Duration>()});
    m_card.state = std::move(state);
    m_card.message = describe::shapeOf(*types.message);
    m_card.request = describe::shapeOf(*types.request);
    m_card.reply = describe::shapeOf(*types.reply);
    m_card.write =
        types.write != nullptr ? describe::shapeOf(*types.write) : describe::shapeOf<node::Text>();
    node::completeCard(m_card, types.parameters, requestCardsOf(types, *m_card.request));
    if (const auto role = m_card.state->fieldWith(describe::Facet::Role)) {
        auto& roles = m_card.pictures.roles;
        for (const auto& each : m_card.state->fields[*role].shape->enumerators) {
            // Show a stale leader as "leader?", because it may have been replaced since the poll.
            if (each.tone == describe::Tone::Strong) {
                roles.insert(roles.begin(), {each.name, "age", each.name + "?"});
            }
        }
    }
    auto& facts = m_card.pictures.facts;
    facts.insert(facts.begin(), {"age", "age", "polled {age} ago", node::Voice::Refusal});
    facts.push_back({"age", "!age", "polled just now", node::Voice::Routine});
}

describe::Value System::withAge(const describe::Value& state, Duration age) const
{
    auto fields = state.children();
    fields.push_back(describe::toValue(age));
    check(fields.size() == m_card.state->fields.size(), "a state of the system's State");
    return describe::Value::list(m_card.state, std::move(fields));
}

Result<std::unique_ptr<Service>> System::service(ServiceHost&) const
{
    return fail(m_card.title + " has no member without a program");
}

std::unique_ptr<Client> System::clientAt(IoLoop& loop, const ClusterLayout& layout, NodeId id) const
{
    return client(loop, contactOf(layout.siteOf(id)));
}

std::unique_ptr<Probe> System::probeAt(IoLoop& loop, const ClusterLayout& layout, NodeId id,
                                       MemberResolver resolve) const
{
    return probe(loop, contactOf(layout.siteOf(id)), std::move(resolve));
}

Result<node::SetupPtr> System::setup(const describe::Value& parameters) const
{
    if (const auto inside = node::checkRanges(m_card, parameters); !inside) {
        return inside.error();
    }
    auto found = members(parameters);
    if (!found) {
        return found.error();
    }
    return node::SetupPtr(
        std::make_shared<node::Setup>(node::Setup{std::move(*found), parameters, nullptr}));
}

Result<node::PayloadPtr> System::payload(node::PayloadRole role, const describe::Value& value) const
{
    if (role != node::PayloadRole::Request) {
        return notSimulated(m_card);
    }
    return node::filledPayload(m_blankRequest(), value);
}

Result<node::PayloadPtr> System::payload(node::PayloadRole role, BytesView bytes) const
{
    if (role != node::PayloadRole::Request) {
        return notSimulated(m_card);
    }
    return node::filledPayload(m_blankRequest(), bytes);
}

std::unique_ptr<node::Node> System::makeNode(NodeId, const node::SetupPtr&) const
{
    check(false, "a protocol that can be simulated");
    return nullptr;
}

std::unique_ptr<node::Disk> System::makeDisk() const
{
    check(false, "a protocol that can be simulated");
    return nullptr;
}

std::vector<std::unique_ptr<node::Invariant>> System::invariants(const node::SetupPtr&) const
{
    return {};
}

Result<std::unique_ptr<node::Node>> System::restoreNode(NodeId, const node::SetupPtr&,
                                                        const describe::Value&) const
{
    return notSimulated(m_card);
}

Result<std::unique_ptr<node::Disk>> System::restoreDisk(const describe::Value&) const
{
    return notSimulated(m_card);
}

Result<std::unique_ptr<node::Disk>> System::disk(BytesView) const
{
    return notSimulated(m_card);
}

const System* findSystem(std::string_view id)
{
    const auto rows = allSystems();
    const auto found =
        std::ranges::find_if(rows, [id](const System* each) { return each->card().id == id; });
    return found == rows.end() ? nullptr : *found;
}

} // namespace lightcone::real::systems
