#include "engine/faults/actions/ledger.h"

#include "engine/faults/actions/repair.h"
#include "engine/faults/actions/verbs.h"
#include "engine/faults/network/links.h"
#include "engine/trace/parsed_number.h"

#include <algorithm>
#include <iterator>

namespace lightcone::faults::actions {
namespace {

using FaultResources = std::vector<FaultResource>;

/// Collects the resources that a fault holds, or that a repair frees. In a repair's links, an unset
/// end stands for any node.
class ResourceCollector
{
public:
    explicit ResourceCollector(const ClusterLayout& layout)
        : m_layout(layout)
    {
    }

    /// Adds the action's targets as resources that the verb `repair` frees.
    void add(const Act& act, Verb repair)
    {
        m_repair = repair;
        std::visit([this](const auto& form) { addForm(form); }, act);
    }

    /// Adds the links between the groups if `cut` is true, and otherwise those within the groups.
    void addPartition(const Partition& act, bool cut)
    {
        m_repair = Verb::Heal;
        network::Partition partition;
        std::vector<NodeId> others;
        for (const auto& group : act.groups) {
            auto& nodes = partition.groups.emplace_back();
            for (const auto& who : group) {
                const auto named = nodesOf(who);
                if (named.empty() && regionOf(who) == nullptr) {
                    return;
                }
                nodes.insert(nodes.end(), named.begin(), named.end());
            }
            std::ranges::copy_if(nodes, std::back_inserter(others), [this](NodeId node) {
                return !std::ranges::contains(m_layout.members, node);
            });
        }
        for (const auto& link : network::linksOf(partition, {m_layout.members, others})) {
            if (link.cut == cut) {
                addLink(link.from, link.to, false);
            }
        }
    }

    FaultResources takeSorted()
    {
        std::ranges::sort(m_all);
        m_all.erase(std::unique(m_all.begin(), m_all.end()), m_all.end());
        return std::move(m_all);
    }

private:
    [[nodiscard]] const trace::Region* regionOf(const NodeReference& who) const
    {
        return who.query ? nullptr : findRegion(m_layout.regions, who.source.text);
    }

    [[nodiscard]] std::vector<NodeId> nodesOf(const NodeReference& who) const
    {
        if (const auto* region = regionOf(who)) {
            return region->nodes;
        }
        const auto node = who.query ? std::nullopt : m_layout.names.find(who.source.text);
        return node ? std::vector{*node} : std::vector<NodeId>();
    }

    void addLink(NodeId from, NodeId to, bool oneWay)
    {
        m_all.push_back({m_repair, from, to});
        if (!oneWay) {
            m_all.push_back({m_repair, to, from});
        }
    }

    void addLinks(const std::vector<NodeId>& senders, const std::vector<NodeId>& receivers,
                  bool oneWay = false)
    {
        const bool isOneLink = senders.size() == 1 && receivers.size() == 1;
        for (const auto from : senders) {
            for (const auto to : receivers) {
                if (from != to && (isOneLink || !isClient(from) || !isClient(to))) {
                    addLink(from, to, oneWay);
                }
            }
        }
    }

    void addLinksLeaving(const trace::Region& region)
    {
        for (const auto& other : m_layout.regions) {
            if (&other != &region) {
                addLinks(region.nodes, other.nodes);
            }
        }
    }

    void addMembers(const NodeReference& who, std::uint64_t part = 0)
    {
        for (const auto node : nodesOf(who)) {
            if (!isClient(node)) {
                m_all.push_back({m_repair, node, {}, part});
            }
        }
    }

    template <class Form>
    void addForm([[maybe_unused]] const Form& act)
    {
        if constexpr (requires { act.node; }) {
            addMembers(act.node);
        }
    }

    void addForm(const NodeAction& act)
    {
        if (m_repair != Verb::Heal) {
            addMembers(act.node);
        } else if (const auto* region = regionOf(act.node)) {
            addLinksLeaving(*region);
        } else {
            addLinks(nodesOf(act.node), m_layout.members);
        }
    }

    void addForm(const LinkAction& act)
    {
        if (!act.from) {
            addLink({}, {}, true);
        } else if (act.to) {
            addLinks(nodesOf(*act.from), nodesOf(*act.to), act.oneWay);
        } else if (const auto* region = regionOf(*act.from)) {
            addLinksLeaving(*region);
        } else {
            addLinks(nodesOf(*act.from), {NodeId{}});
        }
    }

    void addForm(const Partition& act) { addPartition(act, true); }

    void addForm(const ConfigureLink& act)
    {
        if (!act.from) {
            m_all.push_back({Verb::ResetNetwork});
            if (act.settings.empty()) {
                m_all.push_back({Verb::ResetLink});
            }
        } else if (act.to) {
            addLinks(nodesOf(*act.from), nodesOf(*act.to), act.oneWay);
        } else if (act.settings.empty()) {
            addLinks(nodesOf(*act.from), {NodeId{}});
        } else {
            auto peers = m_layout.members;
            peers.insert(peers.end(), m_layout.clients.begin(), m_layout.clients.end());
            addLinks(nodesOf(*act.from), peers);
        }
    }

    void addForm(const SetClock& act)
    {
        if (act.skew) {
            addMembers(act.node, FaultResource::skew);
        }
        if (act.drift) {
            addMembers(act.node, FaultResource::drift);
        }
    }

    const ClusterLayout& m_layout;
    Verb m_repair = Verb::Other;
    FaultResources m_all;
};

/// Returns the resources that an action frees as a side effect. For example, a crash ends a pause.
FaultResources freedAsSideEffect(const Act& act, const ClusterLayout& layout)
{
    ResourceCollector freed(layout);
    const auto verb = verbOf(act);
    if (const auto* partition = std::get_if<Partition>(&act)) {
        freed.addPartition(*partition, false);
    }
    if (verb == Verb::Crash || verb == Verb::Restart || verb == Verb::ReplaceDisk
        || verb == Verb::RestoreDisk) {
        freed.add(act, Verb::Resume);
    }
    if (verb == Verb::ReplaceDisk) {
        freed.add(act, Verb::ResetDisk);
    }
    return freed.takeSorted();
}

auto isInScope(const FaultResources& scope)
{
    return [&scope](const FaultResource& resource) {
        const auto has = [&](NodeId node, NodeId peer) {
            return std::ranges::binary_search(
                scope, FaultResource{resource.repair, node, peer, resource.part});
        };
        return has(resource.node, resource.peer)
            || (resource.peer && (has(resource.node, {}) || has({}, resource.peer) || has({}, {})));
    };
}

/// Removes the resources in `scope` from all active faults. A fault with no resources left is
/// removed and appended to `ended`.
void freeResources(const FaultResources& scope, FaultLedger::Entries& active,
                   std::vector<EventId>& ended)
{
    if (scope.empty()) {
        return;
    }
    for (auto& entry : active) {
        if (std::ranges::all_of(entry->held, isInScope(scope))) {
            ended.push_back(entry->start);
            entry.reset();
        } else if (std::ranges::any_of(entry->held, isInScope(scope))) {
            auto rest = *entry;
            std::erase_if(rest.held, isInScope(scope));
            entry = std::make_shared<const FaultLedger::Entry>(std::move(rest));
        }
    }
    std::erase(active, nullptr);
}

} // namespace

ClusterLayout clusterLayoutOf(const trace::RunInfo& about)
{
    auto named = std::make_shared<trace::RunInfo>();
    named->members = about.members;
    named->clients = about.clients;
    named->clientNumbering = about.clientNumbering;
    ClusterLayout layout{.regions = about.regions};
    for (const auto& member : about.members) {
        layout.members.push_back(member.id);
    }
    for (std::uint32_t number = 1; number <= about.clients.size(); ++number) {
        layout.clients.push_back(clientId(number));
    }
    layout.names = {[named](NodeId node) { return named->nameOf(node); },
                    [named](std::string_view name) { return named->names().find(name); }};
    return layout;
}

bool FaultLedger::Entry::holds(const FaultResource& resource) const
{
    return std::ranges::binary_search(held, resource);
}

bool FaultLedger::Entry::isSameFaultAs(const Entry& other) const
{
    const bool isOnLinks = std::holds_alternative<LinkAction>(act)
        || std::holds_alternative<Partition>(act) || std::holds_alternative<ConfigureLink>(act);
    return isOnLinks
        ? act.index() == other.act.index() && hit == other.hit && change == other.change
        : act == other.act;
}

FaultLedger::FaultLedger(ClusterLayout layout)
    : m_layout(std::make_shared<const ClusterLayout>(std::move(layout)))
{
}

FaultLedger::Entry FaultLedger::entryOf(const Act& fault, EventId start) const
{
    Entry entry{start, fault};
    ResourceCollector hit(*m_layout);
    hit.add(fault, cardOf(verbOf(fault)).inverse);
    entry.hit = hit.takeSorted();
    if (std::holds_alternative<AddRule>(fault)) {
        entry.hit.push_back({Verb::RemoveRule, {}, {}, start.value});
    }
    if (const auto* link = std::get_if<ConfigureLink>(&fault)) {
        const auto change = changeOf(*link);
        entry.change = change ? *change : network::LinkChange{};
    }
    entry.held = entry.hit;
    return entry;
}

FaultResources FaultLedger::scopeOf(const Act& repair) const
{
    const auto* remove = std::get_if<RemoveRule>(&repair);
    if (remove == nullptr) {
        ResourceCollector scope(*m_layout);
        scope.add(repair, verbOf(repair));
        return scope.takeSorted();
    }
    FaultResources rules;
    for (const auto& entry : m_active) {
        if (const auto* rule = std::get_if<AddRule>(&entry->act)) {
            if (!remove->name.empty() && rule->name == remove->name) {
                return entry->held;
            }
            rules.push_back(entry->held.front());
        }
    }
    if (remove->name.empty()) {
        return rules;
    }
    const auto number = trace::parsedNumber<std::size_t>(remove->name).value_or(0);
    return number >= 1 && number <= rules.size() ? FaultResources{rules[number - 1]}
                                                 : FaultResources();
}

std::vector<EventId> FaultLedger::apply(const Act& act, EventId event)
{
    std::vector<EventId> ended;
    if (const auto* end = std::get_if<EndFault>(&act)) {
        if (const auto* fault = find(*end)) {
            ended.push_back(fault->start);
            std::erase_if(m_active, [&](const auto& each) { return each->start == ended.front(); });
        }
        return ended;
    }
    const auto role = roleOf(verbOf(act));
    if (!m_active.empty()) {
        freeResources(role == VerbRole::EndsFault ? scopeOf(act) : FaultResources(), m_active,
                      ended);
        freeResources(freedAsSideEffect(act, *m_layout), m_active, ended);
        std::ranges::sort(ended);
    }
    if (role == VerbRole::StartsFault) {
        if (auto entry = entryOf(act, event); !entry.held.empty()) {
            m_active.push_back(std::make_shared<const Entry>(std::move(entry)));
        }
    }
    return ended;
}

const FaultLedger::Entry* FaultLedger::find(EventId start) const
{
    const auto found =
        std::ranges::lower_bound(m_active, start, {}, [](const auto& each) { return each->start; });
    return found != m_active.end() && (*found)->start == start ? found->get() : nullptr;
}

const FaultLedger::Entry* FaultLedger::find(const EndFault& end) const
{
    const auto expected = entryOf(faultOf(end));
    auto left = end.number;
    for (const auto& entry : m_active) {
        if (entry->isSameFaultAs(expected) && --left == 0) {
            return entry.get();
        }
    }
    return nullptr;
}

std::vector<EventId> FaultLedger::affectedBy(const Act& repair) const
{
    const auto scope = scopeOf(repair);
    std::vector<EventId> affected;
    for (const auto& entry : m_active) {
        if (std::ranges::any_of(entry->held, isInScope(scope))) {
            affected.push_back(entry->start);
        }
    }
    return affected;
}

std::optional<Act> FaultLedger::endingOf(const Act& fault, EventId start) const
{
    auto repair = repairOf(fault);
    if (!repair) {
        return std::nullopt;
    }
    const auto scope = scopeOf(*repair);
    if (std::ranges::none_of(m_active, [&](const auto& each) {
            return each->start != start && std::ranges::any_of(each->held, isInScope(scope));
        })) {
        return repair;
    }
    const auto* own = find(start);
    auto end = own != nullptr ? endOf(fault) : std::nullopt;
    if (!end) {
        return std::nullopt;
    }
    for (auto older = m_active.begin(); older->get() != own; ++older) {
        end->number += (*older)->isSameFaultAs(*own) ? 1 : 0;
    }
    return std::move(*end);
}

} // namespace lightcone::faults::actions
