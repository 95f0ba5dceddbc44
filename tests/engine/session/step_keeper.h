#pragma once

#include "engine/scenario/parser/plan.h"
#include "engine/trace/trace.h"
#include "tests/support/ring.h"

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

/// An invariant for the token ring that records the steps that it sees. It reports a violation if
/// it sees a step twice. After a request that adds `reportingAmount`, it reports all steps so far,
/// so that tests can detect a missed one.
namespace lightcone::session {

class KeepsSteps final : public node::Invariant
{
public:
    static constexpr std::int64_t reportingAmount = 777;

    const node::InvariantCard& card() const override
    {
        static const node::InvariantCard card{"each step once", "Each is shown once.", "this file"};
        return card;
    }
    std::unique_ptr<node::Invariant> clone() const override
    {
        return std::make_unique<KeepsSteps>(*this);
    }

    std::optional<std::string> observe(const node::Observation& seen) override
    {
        const bool again = !m_seen.empty() && seen.event.value <= m_seen.back();
        m_seen.push_back(seen.event.value);
        if (again) {
            return "step " + std::to_string(seen.event.value) + " is shown again";
        }
        for (const auto& effect : *seen.effects) {
            const auto* write = std::get_if<node::Write>(&effect);
            const auto* record = write == nullptr
                ? nullptr
                : node::payloadIf<test::Ring::Write>(write->record.get());
            const auto* added = record == nullptr ? nullptr : std::get_if<test::Added>(record);
            if (added != nullptr && added->amount == reportingAmount) {
                return listed(m_seen);
            }
        }
        return std::nullopt;
    }

    static std::string listed(const std::vector<std::uint64_t>& events)
    {
        std::string text;
        for (const auto event : events) {
            text += std::to_string(event) + " ";
        }
        return text;
    }

    /// Returns the message that the invariant reports if it has seen every step up to `last`.
    static std::string all(const trace::Trace& trace, EventId last)
    {
        std::vector<std::uint64_t> steps;
        for (std::uint64_t number = 1; number <= last.value; ++number) {
            if (trace::isStep(trace[EventId(number)])) {
                steps.push_back(number);
            }
        }
        return listed(steps);
    }

private:
    std::vector<std::uint64_t> m_seen;
};

class KeepingRing final : public node::Protocol
{
public:
    KeepingRing()
        : m_card(m_ring.card())
    {
        m_card.invariants = {KeepsSteps().card()};
    }

    const node::Card& card() const override { return m_card; }
    Result<node::SetupPtr> setup(const describe::Value& parameters) const override
    {
        return m_ring.setup(parameters);
    }
    std::unique_ptr<node::Node> makeNode(NodeId self, const node::SetupPtr& setup) const override
    {
        return m_ring.makeNode(self, setup);
    }
    std::unique_ptr<node::Disk> makeDisk() const override { return m_ring.makeDisk(); }
    std::vector<std::unique_ptr<node::Invariant>> invariants(const node::SetupPtr&) const override
    {
        std::vector<std::unique_ptr<node::Invariant>> all;
        all.push_back(std::make_unique<KeepsSteps>());
        return all;
    }
    Result<std::unique_ptr<node::Node>> restoreNode(NodeId self, const node::SetupPtr& setup,
                                                    const describe::Value& state) const override
    {
        return m_ring.restoreNode(self, setup, state);
    }
    Result<std::unique_ptr<node::Disk>> restoreDisk(const describe::Value& disk) const override
    {
        return m_ring.restoreDisk(disk);
    }
    Result<std::unique_ptr<node::Disk>> disk(BytesView bytes) const override
    {
        return m_ring.disk(bytes);
    }
    Result<node::PayloadPtr> payload(node::PayloadRole role,
                                     const describe::Value& value) const override
    {
        return m_ring.payload(role, value);
    }
    Result<node::PayloadPtr> payload(node::PayloadRole role, BytesView bytes) const override
    {
        return m_ring.payload(role, bytes);
    }

private:
    const node::Protocol& m_ring = test::ringProtocol();
    node::Card m_card;
};

inline scenario::parser::PlanPtr keepingPlan(const std::string& text)
{
    static const KeepingRing ring;
    static const std::array<const node::Protocol*, 1> known{&ring};
    auto plan =
        preparePlan(scenario::parser::parseScenario(text, "test.scenario").value(), {}, known);
    if (!plan) {
        throw std::runtime_error(plan.error().text());
    }
    return *plan;
}

} // namespace lightcone::session
