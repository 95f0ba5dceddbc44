#pragma once

#include "engine/node/protocol.h"

#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::test {

/// Wraps a protocol, and replaces its invariants.
class WatchedProtocol final : public node::Protocol
{
public:
    using Invariants = std::vector<std::unique_ptr<node::Invariant>>;
    using Make = std::function<Invariants(const node::SetupPtr&)>;

    WatchedProtocol(const node::Protocol& protocol, Make make)
        : m_protocol(&protocol)
        , m_make(std::move(make))
    {
    }

    [[nodiscard]] Invariants invariants(const node::SetupPtr& setup) const override
    {
        return m_make(setup);
    }

    [[nodiscard]] const node::Card& card() const override { return m_protocol->card(); }
    [[nodiscard]] Result<node::SetupPtr> setup(const describe::Value& parameters) const override
    {
        return m_protocol->setup(parameters);
    }
    [[nodiscard]] std::unique_ptr<node::Node> makeNode(NodeId self,
                                                       const node::SetupPtr& setup) const override
    {
        return m_protocol->makeNode(self, setup);
    }
    [[nodiscard]] std::unique_ptr<node::Disk> makeDisk() const override
    {
        return m_protocol->makeDisk();
    }
    [[nodiscard]] Result<std::unique_ptr<node::Node>>
    restoreNode(NodeId self, const node::SetupPtr& setup,
                const describe::Value& state) const override
    {
        return m_protocol->restoreNode(self, setup, state);
    }
    [[nodiscard]] Result<std::unique_ptr<node::Disk>>
    restoreDisk(const describe::Value& disk) const override
    {
        return m_protocol->restoreDisk(disk);
    }
    [[nodiscard]] Result<std::unique_ptr<node::Disk>> disk(BytesView bytes) const override
    {
        return m_protocol->disk(bytes);
    }
    [[nodiscard]] Result<node::PayloadPtr> payload(node::PayloadRole role,
                                                   const describe::Value& value) const override
    {
        return m_protocol->payload(role, value);
    }
    [[nodiscard]] Result<node::PayloadPtr> payload(node::PayloadRole role,
                                                   BytesView bytes) const override
    {
        return m_protocol->payload(role, bytes);
    }
    [[nodiscard]] node::PayloadPtr remember(node::PayloadPtr session, const node::Payload& request,
                                            const node::Payload& reply) const override
    {
        return m_protocol->remember(std::move(session), request, reply);
    }
    [[nodiscard]] node::PayloadPtr recall(const node::PayloadPtr& session,
                                          node::PayloadPtr request) const override
    {
        return m_protocol->recall(session, std::move(request));
    }

private:
    const node::Protocol* m_protocol;
    Make m_make;
};

/// Wraps an invariant, and shows it every step twice. An invariant that does not need the whole run
/// is also recreated at regular intervals, like an observer that joins late.
class LateObserver final : public node::Invariant
{
public:
    LateObserver(const node::Protocol& protocol, node::SetupPtr setup, std::size_t place)
        : m_protocol(&protocol)
        , m_setup(std::move(setup))
        , m_place(place)
        , m_invariant(make())
    {
    }

    [[nodiscard]] const node::InvariantCard& card() const override { return m_invariant->card(); }
    [[nodiscard]] std::unique_ptr<Invariant> clone() const override
    {
        auto copy = std::make_unique<LateObserver>(*m_protocol, m_setup, m_place);
        copy->m_invariant = m_invariant->clone();
        copy->m_steps = m_steps;
        return copy;
    }
    [[nodiscard]] std::optional<std::string> observe(const node::Observation& seen) override
    {
        constexpr std::size_t beginsAnew = 997;
        if (++m_steps % beginsAnew == 0 && !card().needsWholeRun) {
            m_invariant = make();
        }
        auto broken = m_invariant->observe(seen);
        if (!broken && (broken = m_invariant->observe(seen))) {
            *broken += " (when it was shown the same step again)";
        }
        return broken;
    }

private:
    [[nodiscard]] std::unique_ptr<Invariant> make() const
    {
        return std::move(m_protocol->invariants(m_setup)[m_place]);
    }

    const node::Protocol* m_protocol;
    node::SetupPtr m_setup;
    std::size_t m_place;
    std::unique_ptr<Invariant> m_invariant;
    std::size_t m_steps = 0;
};

/// The protocol with its own invariants, each as a LateObserver.
inline WatchedProtocol observedLate(const node::Protocol& protocol)
{
    return {protocol, [&protocol](const node::SetupPtr& setup) {
                WatchedProtocol::Invariants list;
                for (std::size_t i = 0; i < protocol.invariants(setup).size(); ++i) {
                    list.push_back(std::make_unique<LateObserver>(protocol, setup, i));
                }
                return list;
            }};
}

} // namespace lightcone::test
