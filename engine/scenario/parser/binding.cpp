#include "engine/scenario/parser/binding.h"

#include "engine/core/check.h"
#include "engine/describe/naming.h"
#include "engine/describe/text.h"
#include "engine/faults/actions/repair.h"
#include "engine/scenario/parser/load.h"
#include "engine/scenario/parser/suggestion.h"

#include <algorithm>
#include <utility>

namespace lightcone::scenario::parser {
namespace {

using faults::actions::Verb;

/// The condition that a node must meet for a verb. A role or query selects the first node that
/// meets it.
enum class RequiredLife : std::uint8_t { Up, Crashed, NotStarted, Paused };

enum class AllowedNodes : std::uint8_t { Members, Clients, All };

bool fits(trace::Life life, RequiredLife fit)
{
    switch (fit) {
    case RequiredLife::Up:
        return life == trace::Life::Up || life == trace::Life::Paused;
    case RequiredLife::Crashed:
        return life == trace::Life::Crashed;
    case RequiredLife::NotStarted:
        return life == trace::Life::NotStarted;
    case RequiredLife::Paused:
        return life == trace::Life::Paused;
    }
    return false;
}

/// Returns the sim::Action for the verb, constructed from `members`.
template <std::size_t Index = 0, class... Members>
sim::Action plainAction([[maybe_unused]] Verb verb, [[maybe_unused]] Members... members)
{
    if constexpr (Index < std::variant_size_v<sim::Action>) {
        using Each = std::variant_alternative_t<Index, sim::Action>;
        constexpr bool hasNode = requires(Each each) { each.node; };
        if constexpr (sim::plainVerb<Each> != Verb::Other && hasNode == (sizeof...(Members) == 1)) {
            if (verb == sim::plainVerb<Each>) {
                return Each{members...};
            }
        }
        return plainAction<Index + 1>(verb, members...);
    } else {
        check(false, "a verb that has an action");
        return {};
    }
}

/// Returns the sim::ConditionAction that corresponds to the parsed form `Form`.
template <std::size_t Index = 0, class Form>
sim::Action conditionAction(NodeId node, const Form& act)
{
    using Each = std::variant_alternative_t<Index, sim::Action>;
    if constexpr (requires { requires std::is_same_v<typename Each::Form, Form>; }) {
        return Each{node, act.condition};
    } else {
        return conditionAction<Index + 1>(node, act);
    }
}

/// Converts one parsed act to a sim::Action. Errors are thrown, and actionOf() catches them.
class ActBinder
{
public:
    explicit ActBinder(const BindingContext& bearings)
        : m_plan(*bearings.plan)
        , m_card(m_plan.protocol != nullptr ? m_plan.protocol->card() : m_plan.about.card)
        , m_members(m_plan.setup ? m_plan.setup->members : m_plan.about.members)
        , m_cluster(bearings.cluster)
        , m_world(bearings.world)
        , m_except(bearings.except)
    {
    }

    sim::Action operator()(const NodeAction& act) const { return bindNode(act, act.verb); }

    sim::Action operator()(const LinkAction& act) const
    {
        const auto* one = regionOf(act.from);
        const auto* other = regionOf(act.to);
        if (one != nullptr && act.verb != Verb::Close && (!act.to || other != nullptr)) {
            return sim::RegionAction{act.verb, one->name, other != nullptr ? other->name : "",
                                     direction(act.oneWay)};
        }
        if (act.verb == Verb::Heal && !act.to) {
            return act.from ? sim::Action(sim::Rejoin{member(*act.from)}) : sim::HealAll{};
        }
        const auto from = any(act.from.value());
        const auto to = act.to ? any(*act.to) : NodeId{};
        return plainAction(act.verb, from, to, direction(act.oneWay));
    }

    sim::Action operator()(const Partition& act) const
    {
        sim::Partition partition;
        for (const auto& group : act.groups) {
            partition.groups.emplace_back();
            for (const auto& who : group) {
                const auto* region = regionOf(who);
                std::ranges::copy(region != nullptr ? region->nodes : std::vector{any(who)},
                                  std::back_inserter(partition.groups.back()));
            }
        }
        return partition;
    }

    sim::Action operator()(const ConfigureLink& act) const
    {
        if (!act.from) {
            return act.settings.empty() ? sim::Action(sim::ResetNetwork{})
                                        : sim::ChangeNetwork{change(act)};
        }
        const auto from = any(*act.from);
        const auto to = act.to ? any(*act.to) : NodeId{};
        if (act.settings.empty()) {
            return sim::ResetLink{from, to, direction(act.oneWay)};
        }
        return sim::ChangeLink{from, to, direction(act.oneWay), change(act)};
    }

    sim::Action operator()(const MessageAction& act) const
    {
        const auto message = act.name ? messageOf(*act.name) : act.message;
        switch (act.verb) {
        case Verb::DeliverMessage:
            return sim::DeliverMessage{message, sim::EventTiming::Now};
        case Verb::Pick:
            return sim::DeliverMessage{message, sim::EventTiming::Due};
        case Verb::DropMessage:
            return sim::DropMessage{message};
        case Verb::DuplicateMessage:
            return sim::DuplicateMessage{message};
        case Verb::HoldMessage:
            return sim::HoldMessage{message};
        default:
            check(act.verb == Verb::DelayMessage, "a verb for a message");
            return sim::DelayMessage{message, act.by};
        }
    }

    sim::Action operator()(const TimerAction& act) const
    {
        const auto node = any(act.node);
        const auto when = act.picked ? sim::EventTiming::Due : sim::EventTiming::Now;
        const auto found = std::ranges::find(m_card.timers, act.timer);
        if (isClient(node)) {
            if (act.timer == "arrival") {
                return sim::StartArrival{node, when};
            }
            if (act.timer != "retry") {
                wrong(act.timerPosition,
                      "expected a client timer, 'retry' or 'arrival', found '" + act.timer + "'");
            }
            return sim::WakeClient{node, when};
        }
        if (found == m_card.timers.end() && act.timer == "disk") {
            return sim::FinishSync{node, when};
        }
        if (found == m_card.timers.end() && !(act.timer == "retry" && !node)) {
            auto known = m_card.timers;
            known.emplace_back("disk");
            wrong(act.timerPosition,
                  "'" + act.timer + "' is not a timer of " + m_card.id + ": "
                      + suggestion(act.timer, known));
        }
        const auto kind = static_cast<std::uint16_t>(found - m_card.timers.begin());
        return sim::FireTimer{node, {kind, act.about}, when};
    }

    sim::Action operator()(const AddRule& act) const
    {
        sim::Rule rule;
        rule.action = act.verb;
        rule.delay = act.by;
        rule.chance = act.chance.value_or(1);
        rule.limit = act.times.value_or(0);
        if (act.from) {
            rule.from = any(*act.from);
        }
        if (act.to) {
            rule.to = any(*act.to);
        }
        if (act.type != "any") {
            rule.message = messageType(act);
        }
        return sim::AddRule{rule, act.name};
    }

    sim::Action operator()(const RemoveRule& act) const
    {
        if (act.name.empty()) {
            return sim::ClearRules{};
        }
        return sim::RemoveRule{act.name};
    }

    sim::Action operator()(const faults::actions::EndFault& act) const
    {
        const auto fault = faultOf(act);
        const auto repair = repairOf(fault).value();
        const auto* onNode = std::get_if<NodeAction>(&fault);
        auto bound =
            onNode != nullptr ? bindNode(*onNode, verbOf(repair)) : std::visit(*this, fault);
        return sim::EndFault{std::make_shared<const sim::FaultWithRepair>(
                                 sim::FaultWithRepair{std::move(bound), std::visit(*this, repair)}),
                             act.number};
    }

    sim::Action operator()(const SetClock& act) const
    {
        return sim::SetClock{member(act.node), act.skew, act.drift};
    }

    template <faults::actions::NodeConditionForm Form>
    sim::Action operator()(const Form& act) const
    {
        return conditionAction(member(act.node), act);
    }

    sim::Action operator()(const SetDisk& act) const
    {
        sim::DiskCondition condition;
        switch (act.state) {
        case DiskState::Ok:
            break;
        case DiskState::Full:
            condition.kind = sim::DiskKind::Full;
            break;
        case DiskState::Slow:
            condition.kind = sim::DiskKind::Slow;
            condition.factor = act.factor;
            condition.latency = act.latency;
            break;
        case DiskState::Forgets:
            condition.kind = sim::DiskKind::Forgetful;
            condition.writes = act.writes;
            break;
        case DiskState::Replaced:
            return sim::ReplaceDisk{member(act.node)};
        case DiskState::Saved:
            return sim::SaveDisk{member(act.node)};
        case DiskState::Restored:
            return sim::RestoreDisk{member(act.node)};
        }
        return sim::SetDisk{member(act.node), condition};
    }

    sim::Action operator()(const Request& act) const
    {
        auto body = requestOf(act.body, m_plan);
        if (!body) {
            throw body.error();
        }
        const auto client =
            act.from ? resolve(*act.from, RequiredLife::Up, AllowedNodes::Clients) : clientId(1);
        return sim::Request{client, *body, act.to ? member(*act.to) : NodeId{}};
    }

    sim::Action operator()(const Load& act) const
    {
        auto action = loadOf(act, m_plan);
        if (!action) {
            throw action.error();
        }
        return std::move(*action);
    }

    sim::Action operator()(const faults::actions::Reseed& act) const
    {
        return sim::Reseed{act.seed};
    }

    [[nodiscard]] NodeId any(const NodeReference& who) const
    {
        return resolve(who, RequiredLife::Up, AllowedNodes::All);
    }

private:
    [[noreturn]] static void wrong(SourcePosition place, std::string message)
    {
        throw fail(std::move(message), place.line, place.column);
    }

    static trace::Direction direction(bool oneWay)
    {
        return oneWay ? trace::Direction::OneWay : trace::Direction::Both;
    }

    /// Binds an act on one node. A role or a query selects a node to which the verb `possible` can
    /// be applied.
    [[nodiscard]] sim::Action bindNode(const NodeAction& act, Verb possible) const
    {
        if (regionOf(act.node) != nullptr && act.verb != Verb::Start) {
            return sim::RegionAction{act.verb, act.node.source.text};
        }
        const auto fit = possible == Verb::Restart ? RequiredLife::Crashed
            : possible == Verb::Start              ? RequiredLife::NotStarted
            : possible == Verb::Resume             ? RequiredLife::Paused
                                                   : RequiredLife::Up;
        return plainAction(act.verb, member(act.node, fit));
    }

    [[nodiscard]] const trace::Region* regionOf(const std::optional<NodeReference>& who) const
    {
        return who && !who->query ? findRegion(m_plan.about.regions, who->source.text) : nullptr;
    }

    [[nodiscard]] NodeId member(const NodeReference& who, RequiredLife fit = RequiredLife::Up) const
    {
        return resolve(who, fit, AllowedNodes::Members);
    }
    [[nodiscard]] NodeId resolve(const NodeReference& who, RequiredLife fit,
                                 AllowedNodes allowed) const
    {
        if (who.query) {
            return byQuery(who, fit);
        }
        if (const auto named = m_plan.about.names().find(who.source.text)) {
            if (allowed == AllowedNodes::Members && isClient(*named)) {
                wrong(who.source.position(),
                      "'" + who.source.text + "' is a client: expected a node");
            }
            if (allowed == AllowedNodes::Clients && !isClient(*named)) {
                wrong(who.source.position(),
                      "'" + who.source.text + "' is a node: expected a client");
            }
            return *named;
        }
        if (regionOf(who) != nullptr) {
            wrong(who.source.position(), "'" + who.source.text + "' is a region: expected a node");
        }
        return byRole(who, fit, allowed);
    }

    [[nodiscard]] bool isEligible(std::size_t node, RequiredLife fit) const
    {
        return fits(m_cluster->life(node), fit)
            && !std::ranges::contains(m_except, m_cluster->id(node));
    }

    [[nodiscard]] NodeId byQuery(const NodeReference& who, RequiredLife fit) const
    {
        const auto query = analysis::query::Query::parse(
            who.source.text,
            analysis::query::QueryContext::forRun(m_plan.about, analysis::query::Scope::Node));
        if (!query) {
            const auto column = query.error().column;
            wrong(who.source.positionAt(column == 0 ? 0 : column - 1), query.error().message);
        }
        if (m_cluster == nullptr) {
            return {};
        }
        for (std::size_t i = 0; i < m_cluster->size(); ++i) {
            if (!isEligible(i, fit)) {
                continue;
            }
            const auto chosen = query->evaluateOnNode(*m_cluster, i);
            if (!chosen) {
                wrong(who.source.position(), chosen.error().message);
            }
            if (*chosen) {
                return m_cluster->id(i);
            }
        }
        wrong(who.source.position(), "no node matches (" + who.source.text + ") now");
    }

    [[nodiscard]] NodeId byRole(const NodeReference& who, RequiredLife fit,
                                AllowedNodes allowed) const
    {
        const auto& word = who.source.text;
        const auto* role = stateField(describe::Facet::Role);
        std::vector<std::string> known;
        if (allowed != AllowedNodes::Clients) {
            for (const auto& member : m_members) {
                known.push_back(member.name);
            }
        }
        if (allowed != AllowedNodes::Members) {
            known.insert(known.end(), m_plan.about.clients.begin(), m_plan.about.clients.end());
        }
        bool isRole = false;
        if (role != nullptr && allowed != AllowedNodes::Clients) {
            for (const auto& each : role->shape->enumerators) {
                known.push_back(each.name);
                isRole = isRole || each.name == word;
            }
        }
        for (const auto& member : m_members) {
            isRole = isRole || (!member.role.empty() && member.role == word);
        }
        if (!isRole) {
            wrong(who.source.position(), "unknown node '" + word + "': " + suggestion(word, known));
        }
        return m_cluster == nullptr ? NodeId{} : withRole(who, role, fit);
    }

    /// Returns the state field with this facet, or nullptr if the protocol has none.
    [[nodiscard]] const describe::FieldShape* stateField(describe::Facet facet) const
    {
        const auto index = m_card.state ? m_card.state->fieldWith(facet) : std::nullopt;
        return index ? &m_card.state->fields[*index] : nullptr;
    }

    [[nodiscard]] NodeId withRole(const NodeReference& who, const describe::FieldShape* role,
                                  RequiredLife fit) const
    {
        const auto& word = who.source.text;
        const auto* epoch = stateField(describe::Facet::Epoch);
        std::optional<std::size_t> best;
        std::uint64_t bestEpoch = 0;
        for (std::size_t i = 0; i < m_cluster->size(); ++i) {
            const auto given = std::ranges::find(m_members, m_cluster->id(i), &node::Member::id);
            bool plays = given != m_members.end() && given->role == word;
            if (role != nullptr) {
                const auto& value = m_cluster->field(i, role->name);
                plays = plays || (value.exists() && value.name() == word);
            }
            if (!plays || !isEligible(i, fit)) {
                continue;
            }
            const auto& value =
                epoch != nullptr ? m_cluster->field(i, epoch->name) : describe::Value{};
            const auto number = value.exists() && value.kind() == describe::ShapeKind::UInt
                ? value.asUInt()
                : std::uint64_t{0};
            if (!best || number > bestEpoch) {
                best = i;
                bestEpoch = number;
            }
        }
        if (!best) {
            wrong(who.source.position(), "there is no node that is " + word + " now");
        }
        return m_cluster->id(*best);
    }

    [[nodiscard]] EventId messageOf(const MessageName& name) const
    {
        const auto from = any(name.from);
        const auto to = any(name.to);
        if (m_cluster == nullptr) {
            return {};
        }
        if (m_world == nullptr) {
            wrong({},
                  "only a simulation names a message by its type: expected a number such as #812");
        }
        const auto everyone = m_world->membersAndClients();
        auto left = name.number;
        for (const auto& packet : m_world->packets()) {
            if (everyone[packet.from] == from && everyone[packet.to] == to
                && packet.payload->name() == name.type && --left == 0) {
                return packet.id;
            }
        }
        wrong({}, "no such message is in flight");
    }

    [[nodiscard]] std::string messageType(const AddRule& act) const
    {
        if (m_plan.protocol == nullptr) {
            return act.type; // programs do not declare their types
        }
        std::vector<std::string> known;
        for (const auto& shape : {m_card.message, m_card.request, m_card.reply}) {
            if (!shape) {
                continue;
            }
            if (shape->kind != describe::ShapeKind::Variant) {
                known.push_back(shape->name);
                continue;
            }
            for (const auto& field : shape->fields) {
                known.push_back(field.name);
            }
        }
        if (std::ranges::find(known, act.type) == known.end()) {
            known.emplace_back("any");
            wrong(act.typePosition,
                  "'" + act.type + "' is not a message of " + m_card.id + ": "
                      + suggestion(act.type, known));
        }
        return act.type;
    }

    static sim::LinkChange change(const ConfigureLink& act)
    {
        const auto read = faults::actions::changeOf(act);
        if (!read) {
            throw read.error();
        }
        return *read;
    }

    const Plan& m_plan;
    const node::Card& m_card;
    const std::vector<node::Member>& m_members;
    const analysis::query::ClusterView* m_cluster;
    const sim::Simulation* m_world;
    std::span<const NodeId> m_except;
};

} // namespace

Result<sim::Action> actionOf(const Act& act, const BindingContext& bearings)
{
    try {
        return std::visit(ActBinder(bearings), act);
    } catch (const Error& error) {
        return error;
    }
}

Result<NodeId> nodeOf(const NodeReference& who, const BindingContext& bearings)
{
    try {
        return ActBinder(bearings).any(who);
    } catch (const Error& error) {
        return error;
    }
}

Result<node::PayloadPtr> requestOf(const SourceText& words, const Plan& plan)
{
    return requestOf(words, *plan.protocol, plan.about.names());
}

Result<node::PayloadPtr> requestOf(const SourceText& words, const node::Protocol& protocol,
                                   const describe::NodeNames& names)
{
    const auto& card = protocol.card();
    const auto end = words.text.find(' ');
    const auto name = words.text.substr(0, end);
    const auto request = std::ranges::find(card.requests, name, &node::RequestCard::name);
    const auto place = words.position();
    if (request == card.requests.end()) {
        std::vector<std::string> known;
        for (const auto& each : card.requests) {
            known.push_back(each.name);
        }
        return fail("'" + name + "' is not a request of " + card.id + ": "
                        + suggestion(name, known),
                    place.line, place.column);
    }
    const auto from = end == std::string::npos ? words.text.size() : end + 1;
    const auto rest = std::string_view(words.text).substr(from);
    auto allowed = names;
    if (request->byDefault.find("context") != nullptr) {
        // A context is copied from a response, and can name writers that are not members.
        allowed.find = [&names](std::string_view word) {
            const auto member = names.find(word);
            return member ? member : describe::plainNames().find(word);
        };
    }
    const auto fields = describe::parseFields(request->byDefault, rest, allowed);
    if (!fields) {
        const auto column = fields.error().column;
        const auto where = words.positionAt(from + (column == 0 ? 0 : column - 1));
        return fail(fields.error().message, where.line, where.column);
    }
    const auto& alternatives = card.request->fields;
    const auto alternative = std::ranges::find_if(alternatives, [&](const auto& each) {
        return describe::enumeratorName(each.name) == name;
    });
    const auto index = static_cast<std::size_t>(alternative - alternatives.begin());
    auto payload = protocol.payload(node::PayloadRole::Request,
                                    describe::Value::alternative(card.request, index, *fields));
    if (!payload) {
        return fail(payload.error().message, place.line, place.column);
    }
    return payload;
}

} // namespace lightcone::scenario::parser
