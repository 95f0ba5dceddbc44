#include "engine/faults/network/network.h"

#include "engine/core/check.h"
#include "engine/faults/network/links.h"
#include "engine/node/payload.h"
#include "engine/trace/parsed_number.h"

#include <algorithm>

namespace lightcone::faults::network {

using trace::Direction;

namespace {

constexpr std::size_t maxTabledEnds = 32;

node::PayloadPtr payloadOfLink(const LinkModel& model)
{
    if (model.bandwidth == unlimited) {
        return node::makePayload(model);
    }
    return node::makePayload(NarrowLinkModel{model.latency, model.loss, model.duplicate,
                                             model.reorder, model.reorderBy,
                                             bandwidthText(model.bandwidth)});
}

} // namespace

Duration queueTime(double nanoseconds)
{
    return Duration(static_cast<Duration::rep>(std::min(nanoseconds, 365 * 86'400e9)));
}

/// Applies each kind of fault to the network.
struct Network::FaultApplier
{
    Network& network;
    std::vector<FaultEffect> changes{};

    template <class Fault>
    void operator()(const Fault& fault)
    {
        std::vector<NodeId> members;
        std::vector<NodeId> others = unlistedEnds(fault);
        for (const auto end : *network.m_ends) {
            (isClient(end) ? others : members).push_back(end);
        }
        for (const auto& link : linksOf(fault, {members, others})) {
            if (exists(link.from, link.to) && link.from != link.to) {
                setCut(link);
            }
        }
    }

    void operator()(const ChangeNetwork& all)
    {
        changeAll(all.replaces ? all.change : all.change.mergedOver(network.m_change));
    }

    void operator()(const ChangeLink& link)
    {
        if (link.to) {
            change(link, &link.change, link.replaces);
            return;
        }
        for (const auto peer : *network.m_ends) {
            if (peer != link.from && !(isClient(peer) && isClient(link.from))) {
                change(ChangeLink{link.from, peer}, &link.change, link.replaces);
            }
        }
    }

    void operator()(const ResetLink& link)
    {
        if (link.to) {
            change(link, nullptr, true);
            return;
        }
        boost::container::flat_set<NodeId> peers;
        for (const auto& changed : network.m_changes) {
            if (const auto [from, to] = changed.first; from == link.from || to == link.from) {
                peers.insert(from == link.from ? to : from);
            }
        }
        for (const auto peer : peers) {
            change(ResetLink{link.from, peer}, nullptr, true);
        }
    }

    void operator()(const ResetNetwork&)
    {
        network.m_changes.clear();
        changeAll({});
    }

    void operator()(const AddRule& add)
    {
        network.m_rules.push_back({++network.m_ruleIds, 0, add.rule, add.name});
        addEffect(trace::Kind::Rule, {}, 1, node::makePayload(add.rule));
    }

    void operator()(const RemoveRule& remove)
    {
        if (const auto index = network.findRule(remove.rule)) {
            removeRule(*index);
        }
    }

    void operator()(const ClearRules&)
    {
        while (!network.m_rules.empty()) {
            removeRule(0);
        }
    }

    [[nodiscard]] bool isListed(NodeId end) const
    {
        return network.indexOf(end) < network.m_ends->size();
    }

    [[nodiscard]] bool exists(NodeId from, NodeId to) const
    {
        return network.m_kind == Kind::Open || (isListed(from) && isListed(to));
    }

    /// Returns the endpoints that the network does not list, but that the partition names or that
    /// have a cut. These are the clients and services of an open network.
    template <class Fault>
    [[nodiscard]] std::vector<NodeId> unlistedEnds(const Fault& fault) const
    {
        boost::container::flat_set<NodeId> ends;
        if constexpr (std::is_same_v<Fault, Partition>) {
            for (const auto& group : fault.groups) {
                ends.insert(group.begin(), group.end());
            }
        } else if (network.m_kind == Kind::Open) {
            for (const auto& [from, to] : network.m_cuts) {
                ends.insert({from, to});
            }
        }
        std::vector<NodeId> unlisted(ends.begin(), ends.end());
        std::erase_if(unlisted, [this](NodeId end) { return isListed(end); });
        return unlisted;
    }

    void setCut(const LinkCut& link)
    {
        const auto set = [&](const Link& way) {
            return link.cut ? network.m_cuts.insert(way).second : network.m_cuts.erase(way) > 0;
        };
        const Link there{link.from, link.to};
        const Link back{link.to, link.from};
        const bool changesThere = set(there);
        const bool changesBack = link.direction == Direction::Both && set(back);
        if (changesThere || changesBack) {
            const auto ways = changesThere && changesBack ? Direction::Both : Direction::OneWay;
            addEffect(link.cut ? trace::Kind::Cut : trace::Kind::Heal, changesThere ? there : back,
                      static_cast<std::uint8_t>(ways), {});
        }
    }

    void changeAll(const LinkChange& all)
    {
        network.m_change = all;
        network.m_defaultModel = all.appliedTo(network.m_plan);
        addEffect(trace::Kind::Link, {}, 0, payloadOfLink(network.m_defaultModel));
    }

    /// Changes the settings of a link. If `how` is nullptr, resets the link to the network's
    /// settings.
    template <class Fault>
    void change(const Fault& link, const LinkChange* how, bool replaces)
    {
        if (!exists(link.from, link.to)) {
            return;
        }
        const Link there{link.from, link.to};
        const auto back = link.direction == Direction::Both ? Link{link.to, link.from} : there;
        for (const auto& way : {there, back}) {
            if (how != nullptr) {
                network.m_changes[way] = replaces ? *how : how->mergedOver(network.m_changes[way]);
            } else {
                network.m_changes.erase(way);
            }
        }
        addEffect(trace::Kind::Link, there, static_cast<std::uint8_t>(link.direction),
                  payloadOfLink(network.model(link.from, link.to)));
    }

    void removeRule(std::size_t index)
    {
        const auto rule = network.m_rules.begin() + static_cast<std::ptrdiff_t>(index);
        addEffect(trace::Kind::Rule, {}, 0, node::makePayload(rule->rule));
        changes.back().releases = rule->id;
        network.m_rules.erase(rule);
    }

    void addEffect(trace::Kind kind, const Link& link, std::uint8_t detail,
                   node::PayloadPtr payload)
    {
        changes.push_back({kind, link.first, link.second, detail, std::move(payload)});
    }
};

Network::Network(std::vector<NodeId> ends, const LinkModel& plan, const Dice& dice, Kind kind)
    : m_kind(kind)
    , m_ends(std::make_shared<const std::vector<NodeId>>(std::move(ends)))
    , m_dice(dice)
    , m_plan(plan)
    , m_defaultModel(plan)
    , m_tabledEnds(kind == Kind::Closed ? std::min(m_ends->size(), maxTabledEnds) : 0)
{
    m_table.reserve(m_tabledEnds * m_tabledEnds);
    for (std::size_t from = 0; from < m_tabledEnds; ++from) {
        for (std::size_t to = 0; to < m_tabledEnds; ++to) {
            m_table.push_back(unusedTraffic((*m_ends)[from], (*m_ends)[to]));
        }
    }
}

std::vector<Network::FaultEffect> Network::apply(const NetworkFault& fault)
{
    FaultApplier applier{*this};
    std::visit(applier, fault);
    return std::move(applier.changes);
}

/// Returns the index of an endpoint, or the number of endpoints if it is unknown.
std::size_t Network::indexOf(NodeId end) const
{
    // This runs for every message, so try the usual index first. Members are numbered consecutively
    // at the start of the list, and clients at its end.
    const auto& ends = *m_ends;
    const std::size_t usual = isClient(end) && !ends.empty()
        ? ends.size() - 1 - (ends.back().value - end.value)
        : end.value - std::size_t{1};
    return usual < ends.size() && ends[usual] == end
        ? usual
        : static_cast<std::size_t>(std::ranges::find(ends, end) - ends.begin());
}

/// Returns the initial traffic state of a link. Do not change the number that forks the link's
/// dice, because every simulated run depends on it.
Network::LinkTraffic Network::unusedTraffic(NodeId from, NodeId to) const
{
    return {m_dice.fork(m_kind == Kind::Closed ? indexOf(from) * m_ends->size() + indexOf(to) + 1
                                               : std::uint64_t{from.value} << 32 | to.value)};
}

Network::LinkTraffic& Network::trafficOn(NodeId from, NodeId to)
{
    if (m_kind == Kind::Closed) {
        const auto row = indexOf(from);
        const auto column = indexOf(to);
        if (std::max(row, column) < m_tabledEnds) {
            return m_table[row * m_tabledEnds + column];
        }
    }
    const Link link{from, to};
    auto found = m_otherTraffic.lower_bound(link);
    if (found == m_otherTraffic.end() || found->first != link) {
        found = m_otherTraffic.emplace_hint(found, link, unusedTraffic(from, to));
    }
    return found->second;
}

std::size_t Network::memoryUsage() const
{
    constexpr std::size_t mapEntry = sizeof(Link) + 4 * sizeof(void*);
    return m_table.size() * sizeof(LinkTraffic)
        + m_otherTraffic.size() * (mapEntry + sizeof(LinkTraffic))
        + m_changes.size() * (mapEntry + sizeof(LinkChange)) + m_cuts.size() * sizeof(Link);
}

bool Network::isPerfect(NodeId from, NodeId to) const
{
    return m_kind == Kind::Open && (isClient(from) || isClient(to) || from == to);
}

LinkModel Network::model(NodeId from, NodeId to) const
{
    const auto usual = isPerfect(from, to) ? LinkModel{LatencyModel{}} : m_defaultModel;
    const auto own = m_changes.find({from, to});
    return own == m_changes.end() ? usual : own->second.appliedTo(usual);
}

const Network::ActiveRule* Network::ruleFor(NodeId from, NodeId to, std::string_view type,
                                            Dice& dice)
{
    for (auto& active : m_rules) {
        const auto& rule = active.rule;
        const bool matches = (rule.limit == 0 || active.timesApplied < rule.limit)
            && rule.from.value_or(from) == from && rule.to.value_or(to) == to
            && (rule.message.empty() || rule.message == type);
        if (matches && dice.chance(rule.chance)) {
            ++active.timesApplied;
            return &active;
        }
    }
    return nullptr;
}

// Every simulated run depends on the order of the random draws: rule, loss, duplicate, order,
// latency.
DeliveryOutcome Network::send(NodeId from, NodeId to, std::string_view type, Instant now,
                              std::size_t bytes, Duration handOver)
{
    auto& [dice, lastArrival, queueEnd, queuedAt, closedUntil] = trafficOn(from, to);
    const auto* active = ruleFor(from, to, type, dice);
    const auto does = [active](RuleAction action) {
        return active != nullptr && active->rule.action == action;
    };
    DeliveryOutcome outcome{
        {}, now, does(RuleAction::Hold) ? active->id : 0, does(RuleAction::Duplicate)};
    if (from != to) {
        const auto how = model(from, to);
        const bool closed = now < closedUntil;
        if (dice.chance(how.loss) || closed) {
            outcome.lost = trace::DropReason::Loss;
        }
        if (how.bandwidth != unlimited && !closed) {
            const auto waits = std::max(queueEnd - now, Duration::zero());
            const auto takes =
                1e9 * static_cast<double>(bytes) / static_cast<double>(how.bandwidth);
            outcome.due = queueEnd = now + queueTime(static_cast<double>(waits.count()) + takes);
            queuedAt = how.bandwidth;
        }
        outcome.due = std::max(outcome.due, now + handOver);
        outcome.isDuplicated = outcome.isDuplicated || dice.chance(how.duplicate);
        const bool reordered = dice.chance(how.reorder);
        outcome.due += how.latency.draw(dice) + regionLatency(from, to);
        if (reordered) {
            outcome.due += dice.between(Duration::zero(), how.reorderBy);
        } else if (m_kind == Kind::Closed) {
            outcome.due = lastArrival = std::max(outcome.due, lastArrival);
        }
    }
    if (does(RuleAction::Drop)) {
        outcome.lost = trace::DropReason::Rule;
    } else if (does(RuleAction::Delay)) {
        outcome.due += active->rule.delay;
    }
    return outcome;
}

Instant Network::QueueShift::moved(Instant planned) const
{
    if (planned <= now) {
        return planned;
    }
    if (planned >= oldEnd) {
        return end + (planned - oldEnd);
    }
    const auto share =
        static_cast<double>((planned - now).count()) / static_cast<double>((oldEnd - now).count());
    return std::min(end, now + queueTime(share * static_cast<double>((end - now).count())));
}

std::vector<Network::QueueShift> Network::requeue(Instant now)
{
    std::vector<Link> queued;
    for (std::size_t i = 0; i < m_table.size(); ++i) {
        if (m_table[i].queueEnd > now) {
            queued.emplace_back((*m_ends)[i / m_tabledEnds], (*m_ends)[i % m_tabledEnds]);
        }
    }
    for (const auto& [link, traffic] : m_otherTraffic) {
        if (traffic.queueEnd > now) {
            queued.push_back(link);
        }
    }
    std::ranges::sort(queued, {}, [this](const Link& link) {
        return std::pair(indexOf(link.first), indexOf(link.second));
    });
    std::vector<QueueShift> changed;
    for (const auto& [from, to] : queued) {
        auto& traffic = trafficOn(from, to);
        QueueShift link{from, to, now, traffic.queueEnd, now};
        const auto bandwidth = model(link.from, link.to).bandwidth;
        if (bandwidth == traffic.queuedAt) {
            continue;
        }
        if (bandwidth != unlimited) {
            link.end +=
                queueTime(static_cast<double>((link.oldEnd - now).count())
                          * static_cast<double>(traffic.queuedAt) / static_cast<double>(bandwidth));
        }
        traffic.lastArrival = link.moved(traffic.lastArrival);
        traffic.queueEnd = link.end;
        traffic.queuedAt = bandwidth;
        changed.push_back(link);
    }
    return changed;
}

Instant Network::queueEndOf(NodeId from, NodeId to)
{
    return trafficOn(from, to).queueEnd;
}

void Network::dropQueue(NodeId from, NodeId to, Instant now, Instant lastArrival)
{
    auto& traffic = trafficOn(from, to);
    traffic.queueEnd = now;
    traffic.lastArrival = std::min(traffic.lastArrival, lastArrival);
}

void Network::close(NodeId from, NodeId to, Instant now)
{
    auto& traffic = trafficOn(from, to);
    traffic.lastArrival = traffic.queueEnd = now;
    traffic.closedUntil = now + reconnectDelay;
}

Duration Network::drawLatency(NodeId from, NodeId to)
{
    return model(from, to).latency.draw(trafficOn(from, to).dice) + regionLatency(from, to);
}

Duration Network::regionLatency(NodeId from, NodeId to) const
{
    if (!m_placement) {
        return {};
    }
    const auto& [regions, regionOfEnd] = *m_placement;
    return regions[regionOfEnd[indexOf(from)]].latencies[regionOfEnd[indexOf(to)]];
}

void Network::setRegions(const std::vector<trace::Region>& regions)
{
    if (regions.empty()) {
        return;
    }
    RegionMap placement{regions, std::vector<std::size_t>(m_ends->size() + 1)};
    for (std::size_t i = 0; i < regions.size(); ++i) {
        for (const auto node : regions[i].nodes) {
            placement.regionOfEnd[indexOf(node)] = i;
        }
    }
    m_placement = std::make_shared<const RegionMap>(std::move(placement));
}

void Network::reseed(const Dice& dice)
{
    m_dice = dice;
    for (std::size_t i = 0; i < m_table.size(); ++i) {
        m_table[i].dice =
            unusedTraffic((*m_ends)[i / m_tabledEnds], (*m_ends)[i % m_tabledEnds]).dice;
    }
    for (auto& [link, traffic] : m_otherTraffic) {
        traffic.dice = unusedTraffic(link.first, link.second).dice;
    }
}

void Network::copyFaultsFrom(const Network& other)
{
    m_change = other.m_change;
    m_defaultModel = m_change.appliedTo(m_plan);
    m_changes = other.m_changes;
    m_cuts = other.m_cuts;
    m_rules = other.m_rules;
    m_ruleIds = other.m_ruleIds;
}

void Network::setMembers(std::vector<NodeId> members)
{
    check(m_kind == Kind::Open, "a network whose members can change");
    m_ends = std::make_shared<const std::vector<NodeId>>(std::move(members));
}

std::vector<trace::LinkState> Network::links() const
{
    std::vector<Link> all(m_cuts.begin(), m_cuts.end());
    for (const auto& changed : m_changes) {
        all.push_back(changed.first);
    }
    for (const auto from : m_change.empty() ? std::vector<NodeId>() : *m_ends) {
        for (const auto to : *m_ends) {
            if (isClient(from) && isClient(to) && m_ends->size() > maxTabledEnds) {
                break;
            }
            all.emplace_back(from, to);
        }
    }
    const auto places = [this](const Link& link) {
        return std::tuple(indexOf(link.first), indexOf(link.second), link);
    };
    std::ranges::sort(all, {}, places);
    all.erase(std::unique(all.begin(), all.end()), all.end());
    // Describing a link model is slow, and most links have the default model, so describe that
    // model once.
    const auto usual = difference(m_defaultModel, m_plan);
    std::vector<trace::LinkState> links;
    for (const auto& [from, to] : all) {
        auto text = isPerfect(from, to)      ? difference(model(from, to), {LatencyModel{}})
            : m_changes.contains({from, to}) ? difference(model(from, to), m_plan)
                                             : usual;
        if (from != to && (isCut(from, to) || !text.empty())) {
            links.push_back({from, to, isCut(from, to), std::move(text)});
        }
    }
    return links;
}

std::optional<std::size_t> Network::findRule(std::string_view nameOrNumber) const
{
    auto index = static_cast<std::size_t>(
        std::ranges::find(m_rules, nameOrNumber, &ActiveRule::name) - m_rules.begin());
    if (index == m_rules.size()) {
        index = trace::parsedNumber<std::size_t>(nameOrNumber).value_or(0) - 1;
    }
    return index < m_rules.size() ? std::optional(index) : std::nullopt;
}

} // namespace lightcone::faults::network
