#include "engine/protocols/load_balancer/rescue.h"

#include "engine/describe/described.h"
#include "engine/protocols/load_balancer/load_balancer.h"

#include <algorithm>
#include <chrono>

// A node's disk holds only its boot number and, on a balancer, the configuration that operators
// have set.
namespace lightcone::protocols::load_balancer {
namespace {

class TierRejoin final : public node::Rejoin
{
public:
    explicit TierRejoin(const node::Arrival& arrival)
        : m_arrival(arrival)
    {
    }

    [[nodiscard]] std::unique_ptr<node::Rejoin> clone(const node::Arrival& arrival) const override
    {
        auto copy = std::make_unique<TierRejoin>(*this);
        copy->m_arrival = arrival;
        return copy;
    }

    node::Opening open(const node::Node& stored) override
    {
        const auto& machine = node::machineOf<LoadBalancer>(stored);
        node::Opening opening;
        // The new boot number must exceed the forgotten one, because balancers ignore load reports
        // with a lower boot number than before. The time in seconds is high enough, because no node
        // boots more than once a second.
        const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(m_arrival.declared);
        const auto boot = std::max(machine.boot(), static_cast<std::uint64_t>(seconds.count()));
        opening.writes.push_back(node::makePayloadOf<Write>(Booted{boot}));
        if (machine.tier() == Tier::Balancers) {
            takeConfiguration(machine, opening);
        }
        return opening;
    }

private:
    /// Takes the newest configuration from the other balancers, because they do not resend a
    /// version that this node has confirmed.
    void takeConfiguration(const LoadBalancer& machine, node::Opening& opening) const
    {
        const auto& backends = machine.topology().backends;
        auto newest = machine.configuration();
        for (const auto peer : machine.topology().balancers) {
            if (peer == machine.self()) {
                continue;
            }
            const auto* position = m_arrival.peers->of(peer);
            const auto theirs = describe::fromBytes<Configuration>(
                position != nullptr ? BytesView(position->detail) : BytesView());
            if (!theirs || !validateWeights(theirs->weights, backends.size())
                || !std::includes(backends.begin(), backends.end(), theirs->drained.begin(),
                                  theirs->drained.end())) {
                opening.waitsFor.push_back(peer);
            } else if (theirs->version > newest.version) {
                newest = *theirs;
            }
        }
        if (newest.version != 0) {
            opening.writes.push_back(node::makePayloadOf<Write>(std::move(newest)));
        }
    }

    node::Arrival m_arrival;
};

class BalancingRescue final : public node::Rescue
{
public:
    [[nodiscard]] node::Replacement replacement(const node::Setup& setup,
                                                NodeId self) const override
    {
        using Kind = node::Replacement::Kind;
        const Topology plan(*static_cast<const Parameters*>(setup.typed.get()));
        if (plan.tierOf(self) != Tier::Balancers) {
            return {Kind::Works, "stores no data, so nothing is lost"};
        }
        if (plan.balancers.size() == 1) {
            return {Kind::Loses,
                    "had the only copy of what 'weigh' and 'drain' changed: all backends get "
                    "requests again, with the weights of the configuration"};
        }
        return {Kind::Works,
                "gets the weights and the drained backends from the other balancers. This requires "
                "all of them to be up"};
    }

    [[nodiscard]] node::Position positionOf(const node::Node& node, bool withDetail) const override
    {
        const auto& machine = node::machineOf<LoadBalancer>(node);
        node::Position position;
        if (withDetail && machine.tier() == Tier::Balancers) {
            position.detail = describe::toBytes(machine.configuration());
        }
        return position;
    }

    [[nodiscard]] std::unique_ptr<node::Rejoin> rejoin(const node::Arrival& arrival) const override
    {
        return std::make_unique<TierRejoin>(arrival);
    }
};

} // namespace

const node::Rescue& rescue()
{
    static const BalancingRescue rules;
    return rules;
}

} // namespace lightcone::protocols::load_balancer
