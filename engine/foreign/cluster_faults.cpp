#include "engine/core/check.h"
#include "engine/describe/described.h"
#include "engine/foreign/cluster.h"
#include "engine/sim/lines.h"

#include <fmt/format.h>
#include <variant>

namespace lightcone::foreign {

using trace::Direction;
using trace::Kind;
using trace::Life;

/// What each fault does to the programs and their network.
struct Cluster::Faults
{
    Cluster& cluster;
    EventId act;

    void operator()(const sim::Crash& crash) const
    {
        auto& node = cluster.nodeOf(crash.node);
        node.process.reset();
        node.asked.clear();
        live(node, Life::Crashed, Kind::Crash);
    }

    void operator()(const sim::Restart& restart) const
    {
        cluster.boot(cluster.nodeOf(restart.node), act);
    }

    void operator()(const sim::Pause& pause) const
    {
        auto& node = cluster.nodeOf(pause.node);
        node.process->pause();
        live(node, Life::Paused, Kind::Pause);
    }

    void operator()(const sim::Resume& resume) const
    {
        auto& node = cluster.nodeOf(resume.node);
        node.process->resume();
        live(node, Life::Up, Kind::Resume);
    }

    void operator()(const sim::Cut& cut) const { setCuts(linksOf(cut, {cluster.m_ids})); }
    void operator()(const sim::Heal& heal) const { setCuts(linksOf(heal, {cluster.m_ids})); }
    void operator()(const sim::Isolate& alone) const { setCuts(linksOf(alone, {cluster.m_ids})); }
    void operator()(const sim::Rejoin& rejoin) const { heal(rejoin.node); }
    void operator()(const sim::HealAll&) const { heal({}); }

    /// Services are like clients: unless they are named, all nodes reach them.
    void operator()(const sim::Partition& partition) const
    {
        std::vector<NodeId> others;
        for (const auto& group : partition.groups) {
            for (const auto id : group) {
                if (id.value > cluster.m_ids.size()) {
                    others.push_back(id);
                }
            }
        }
        setCuts(linksOf(partition, {cluster.m_ids, others}));
    }

    void operator()(const sim::ChangeNetwork& all) const
    {
        setModel({}, Direction::Both, &all.change);
    }
    void operator()(const sim::ResetNetwork&) const { setModel({}, Direction::Both, nullptr); }
    void operator()(const sim::ChangeLink& link) const
    {
        setModel({link.from, link.to}, link.direction, &link.change);
    }
    void operator()(const sim::ResetLink& link) const
    {
        setModel({link.from, link.to}, link.direction, nullptr);
    }

    void operator()(const sim::AddRule& add) const
    {
        cluster.m_network.add(add);
        record(Kind::Rule, {}, 1, node::makePayload(add.rule));
        logNetwork();
    }

    void operator()(const sim::RemoveRule& remove) const
    {
        removeRule(cluster.m_network.findRule(remove.rule).value());
    }

    void operator()(const sim::ClearRules&) const
    {
        while (!cluster.m_network.rules().empty()) {
            removeRule(0);
        }
    }

    void operator()(const sim::DeliverMessage& deliver) const
    {
        auto flight = cluster.take(deliver.message);
        flight.lost.reset();
        flight.heldBy = 0;
        cluster.arrive(std::move(flight));
    }

    void operator()(const sim::DropMessage& drop) const
    {
        cluster.drop(cluster.take(drop.message), trace::DropReason::Hand);
    }

    void operator()(const sim::DuplicateMessage& duplicate) const
    {
        auto copy = cluster.m_flights.at(duplicate.message);
        copy.event = cluster.record(copy, Kind::Duplicate, duplicate.message,
                                    static_cast<std::uint8_t>(copy.channel));
        copy.lost.reset();
        postpone(std::move(copy), {});
    }

    void operator()(const sim::DelayMessage& delay) const
    {
        postpone(cluster.take(delay.message), delay.by);
    }

    template <class Other>
    void operator()(const Other&) const
    {
        check(false, "a fault that programs can have");
    }

    void postpone(Flight flight, Duration by) const
    {
        const auto left = std::max(flight.due - cluster.m_journal->now(), Duration::zero());
        cluster.launch(std::move(flight), left + by);
    }

    void record(Kind kind, Network::Link ends, std::uint8_t detail,
                node::PayloadPtr payload = {}) const
    {
        cluster.m_journal->add(
            {act, {}, ends.first, ends.second, kind, detail, 0, {}, std::move(payload)});
    }

    void live(Node& node, Life life, Kind kind) const
    {
        node.life = life;
        record(kind, {node.id, {}}, 0);
        cluster.releaseTo(node.id);
    }

    /// Heals the links of one node, or all.
    void heal(NodeId node) const
    {
        std::vector<faults::LinkCut> links;
        for (const auto& [from, to] : cluster.m_network.cuts()) {
            if (!node || from == node || to == node) {
                links.push_back({from, to, false});
            }
        }
        setCuts(links);
    }

    void setCuts(const std::vector<faults::LinkCut>& links) const
    {
        for (const auto& link : links) {
            const Network::Link there{link.from, link.to};
            const Network::Link back{link.to, link.from};
            const bool changesThere = cluster.m_network.setCut(there, link.cut);
            const bool changesBack =
                link.direction == Direction::Both && cluster.m_network.setCut(back, link.cut);
            if (changesThere || changesBack) {
                const auto direction =
                    changesThere && changesBack ? Direction::Both : Direction::OneWay;
                record(link.cut ? Kind::Cut : Kind::Heal, changesThere ? there : back,
                       static_cast<std::uint8_t>(direction));
            }
        }
        logNetwork();
    }

    /// Without a change, the link is as planned again.
    void setModel(Network::Link link, Direction direction, const sim::LinkChange* change) const
    {
        const auto back =
            direction == Direction::Both ? Network::Link{link.second, link.first} : link;
        for (const auto& each : {link, back}) {
            if (change != nullptr) {
                cluster.m_network.change(each, *change);
            } else {
                cluster.m_network.reset(each);
            }
        }
        record(Kind::Link, link, static_cast<std::uint8_t>(direction),
               node::makePayload(cluster.m_network.model(link)));
        logNetwork();
    }

    void removeRule(std::size_t place) const
    {
        const auto removed = cluster.m_network.removeRule(place);
        record(Kind::Rule, {}, 0, node::makePayload(removed.rule));
        cluster.release([&](const Flight& flight) { return flight.heldBy == removed.id; });
        logNetwork();
    }

    void logNetwork() const
    {
        const describe::NodeNames names{[this](NodeId id) { return cluster.nameOf(id); }, {}};
        std::vector<std::string> rules;
        for (const auto& each : cluster.m_network.rules()) {
            rules.push_back(sim::toLine(each.rule, names)
                            + (each.name.empty() ? "" : " as " + each.name));
        }
        cluster.m_log->network(cluster.m_journal->last(), cluster.m_network.links(cluster.m_ids),
                               std::move(rules));
    }
};

std::optional<std::string> whyNotInLife(const sim::Action& action,
                                        const std::function<Life(NodeId)>& lifeOf)
{
    const auto needs = [&](NodeId node, Life one, Life other, const char* word) {
        const auto life = lifeOf(node);
        return life == one || life == other
            ? std::nullopt
            : std::optional(fmt::format("n{} is not {}", node.value, word));
    };
    if (const auto* crash = std::get_if<sim::Crash>(&action)) {
        return needs(crash->node, Life::Up, Life::Paused, "running");
    }
    if (const auto* restart = std::get_if<sim::Restart>(&action)) {
        return needs(restart->node, Life::Crashed, Life::Crashed, "crashed");
    }
    if (const auto* pause = std::get_if<sim::Pause>(&action)) {
        return needs(pause->node, Life::Up, Life::Up, "running");
    }
    if (const auto* resume = std::get_if<sim::Resume>(&action)) {
        return needs(resume->node, Life::Paused, Life::Paused, "paused");
    }
    return std::nullopt;
}

std::optional<std::string> Cluster::whyNot(const sim::Action& action) const
{
    const auto messageOf = [](const auto& each) {
        if constexpr (requires { each.message; }) {
            return std::optional(each.message);
        } else {
            return std::optional<EventId>();
        }
    };
    if (const auto message = std::visit(messageOf, action);
        message && !m_flights.contains(*message)) {
        return fmt::format("message #{} is not under way", message->value);
    }
    if (const auto* remove = std::get_if<sim::RemoveRule>(&action);
        remove != nullptr && !m_network.findRule(remove->rule)) {
        return fmt::format("there is no rule '{}'", remove->rule);
    }
    return whyNotInLife(action, [this](NodeId id) { return lifeOf(id); });
}

void Cluster::apply(const sim::Action& action, EventId act)
{
    std::visit(Faults{*this, act}, action);
}

} // namespace lightcone::foreign
