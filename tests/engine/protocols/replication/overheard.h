#pragma once

#include "engine/node/effects.h"
#include "engine/node/protocol.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace lightcone::protocols::replication {

/// An invariant's violation message for one step, and the responses that the step sent to clients.
struct Accusation
{
    std::string sentence{};
    std::vector<node::PayloadPtr> answers{};
};

/// The violation messages and the responses that were recorded in a run.
struct Overheard
{
    std::map<std::string, std::vector<Accusation>> accusations{}; ///< by the invariants' names
    std::map<node::PayloadPtr, EventId> answers{}; ///< the step that produced each response
};

/// Wraps an invariant, and records its violations instead of reporting them, so that the run
/// continues and its whole history can be checked.
class OverheardInvariant final : public node::Invariant
{
public:
    OverheardInvariant(std::unique_ptr<node::Invariant> invariant, std::shared_ptr<Overheard> notes)
        : m_invariant(std::move(invariant))
        , m_notes(std::move(notes))
    {
    }

    [[nodiscard]] const node::InvariantCard& card() const override { return m_invariant->card(); }
    [[nodiscard]] std::unique_ptr<node::Invariant> clone() const override
    {
        return std::make_unique<OverheardInvariant>(m_invariant->clone(), m_notes);
    }
    [[nodiscard]] std::optional<std::string> observe(const node::Observation& seen) override
    {
        std::vector<node::PayloadPtr> answers;
        for (const auto& effect : *seen.effects) {
            if (const auto* reply = std::get_if<node::Reply>(&effect)) {
                answers.push_back(reply->body);
                m_notes->answers.emplace(reply->body, seen.event);
            }
        }
        if (auto broken = m_invariant->observe(seen)) {
            m_notes->accusations[card().name].push_back({std::move(*broken), std::move(answers)});
        }
        return std::nullopt;
    }

private:
    std::unique_ptr<node::Invariant> m_invariant;
    std::shared_ptr<Overheard> m_notes;
};

/// Wraps a protocol, and each of its invariants in an OverheardInvariant.
class OverheardProtocol final : public node::Protocol
{
public:
    explicit OverheardProtocol(const node::Protocol& protocol)
        : m_protocol(protocol)
    {
    }

    /// Everything recorded since the last call.
    [[nodiscard]] Overheard take() const { return std::exchange(*m_notes, {}); }

    [[nodiscard]] const node::Card& card() const override { return m_protocol.card(); }
    [[nodiscard]] Result<node::SetupPtr> setup(const describe::Value& parameters) const override
    {
        return m_protocol.setup(parameters);
    }
    [[nodiscard]] std::unique_ptr<node::Node> makeNode(NodeId self,
                                                       const node::SetupPtr& setup) const override
    {
        return m_protocol.makeNode(self, setup);
    }
    [[nodiscard]] std::unique_ptr<node::Disk> makeDisk() const override
    {
        return m_protocol.makeDisk();
    }
    [[nodiscard]] std::vector<std::unique_ptr<node::Invariant>>
    invariants(const node::SetupPtr& setup) const override
    {
        auto all = m_protocol.invariants(setup);
        for (auto& each : all) {
            each = std::make_unique<OverheardInvariant>(std::move(each), m_notes);
        }
        return all;
    }
    [[nodiscard]] Result<std::unique_ptr<node::Node>>
    restoreNode(NodeId self, const node::SetupPtr& setup,
                const describe::Value& state) const override
    {
        return m_protocol.restoreNode(self, setup, state);
    }
    [[nodiscard]] Result<std::unique_ptr<node::Disk>>
    restoreDisk(const describe::Value& value) const override
    {
        return m_protocol.restoreDisk(value);
    }
    [[nodiscard]] Result<std::unique_ptr<node::Disk>> disk(BytesView bytes) const override
    {
        return m_protocol.disk(bytes);
    }
    [[nodiscard]] Result<node::PayloadPtr> payload(node::PayloadRole role,
                                                   const describe::Value& value) const override
    {
        return m_protocol.payload(role, value);
    }
    [[nodiscard]] Result<node::PayloadPtr> payload(node::PayloadRole role,
                                                   BytesView bytes) const override
    {
        return m_protocol.payload(role, bytes);
    }
    [[nodiscard]] node::PayloadPtr remember(node::PayloadPtr session, const node::Payload& request,
                                            const node::Payload& reply) const override
    {
        return m_protocol.remember(std::move(session), request, reply);
    }
    [[nodiscard]] node::PayloadPtr recall(const node::PayloadPtr& session,
                                          node::PayloadPtr request) const override
    {
        return m_protocol.recall(session, std::move(request));
    }

private:
    const node::Protocol& m_protocol;
    std::shared_ptr<Overheard> m_notes = std::make_shared<Overheard>();
};

} // namespace lightcone::protocols::replication
