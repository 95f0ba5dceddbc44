#include "engine/core/check.h"
#include "engine/describe/described.h"
#include "engine/real/programs/world/cluster.h"
#include "engine/sim/lines.h"

#include <fmt/format.h>
#include <variant>

namespace lightcone::real::programs {

using trace::Kind;
using trace::Life;

/// Applies each kind of fault to the programs and their network.
struct ProgramCluster::FaultApplier
{
    ProgramCluster& cluster;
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

    template <std::convertible_to<faults::network::NetworkFault> Fault>
    void operator()(const Fault& fault) const
    {
        for (const auto& change : cluster.m_network.apply(fault)) {
            cluster.m_journal->add(change.event(act, {}));
            if (change.releases != 0) {
                cluster.release(
                    [&](const InFlightMessage& each) { return each.heldBy == change.releases; });
            }
        }
        logNetwork();
    }

    void operator()(const sim::DeliverMessage& deliver) const
    {
        auto flight = cluster.takeInFlight(deliver.message);
        flight.lost.reset();
        flight.heldBy = 0;
        cluster.deliver(std::move(flight));
    }

    void operator()(const sim::DropMessage& drop) const
    {
        cluster.drop(cluster.takeInFlight(drop.message), trace::DropReason::Hand);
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
        postpone(cluster.takeInFlight(delay.message), delay.by);
    }

    template <class Other>
    void operator()(const Other&) const
    {
        check(false, "a fault that programs can have");
    }

    void postpone(InFlightMessage flight, Duration by) const
    {
        const auto left = std::max(flight.due - cluster.m_journal->now(), Duration::zero());
        cluster.scheduleDelivery(std::move(flight), left + by);
    }

    void live(Node& node, Life life, Kind kind) const
    {
        node.life = life;
        cluster.m_hasStoppedNodes = true;
        cluster.m_journal->add({act, {}, node.id, {}, kind});
        cluster.releaseTo(node.id);
    }

    void logNetwork() const
    {
        const describe::NodeNames names{[this](NodeId id) { return cluster.nameOf(id); }, {}};
        cluster.log()->recordNetwork(cluster.m_journal->last(), cluster.m_network.links(),
                                     support::hosting::ruleLinesOf(cluster.m_network, names));
    }
};

std::optional<std::string> ProgramCluster::whyNot(const sim::Action& action) const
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
        return fmt::format("message #{} is not in flight", message->value);
    }
    if (const auto* remove = std::get_if<sim::RemoveRule>(&action);
        remove != nullptr && !m_network.findRule(remove->rule)) {
        return fmt::format("there is no rule '{}'", remove->rule);
    }
    return support::hosting::whyInvalidInNodeState(
        action, [this](NodeId id) { return m_names.nameOf(id); },
        [this](NodeId id) { return lifeOf(id); });
}

void ProgramCluster::apply(const sim::Action& action, EventId act)
{
    ++m_faults;
    std::visit(FaultApplier{*this, act}, action);
}

} // namespace lightcone::real::programs
