#pragma once

#include "engine/node/protocol.h"

#include <algorithm>
#include <memory>

/// A protocol as a later release might have it: the same steps, but other notes.
namespace lightcone::session::edited_notes {

enum class Edit : std::uint8_t { Nothing, Reword, Add, Remove };

class NodeWithEditedNotes final : public node::Node
{
public:
    NodeWithEditedNotes(std::unique_ptr<node::Node> inner, Edit edit)
        : m_inner(std::move(inner))
        , m_edit(edit)
    {
    }

    [[nodiscard]] std::unique_ptr<node::Node> clone() const override
    {
        return std::make_unique<NodeWithEditedNotes>(m_inner->clone(), m_edit);
    }
    void onStart(const node::Moment& moment, const node::Disk& disk, node::Effects& out) override
    {
        m_inner->onStart(moment, disk, out);
        editNotes(out);
    }
    void onMessage(const node::Moment& moment, NodeId from, const node::Payload& message,
                   node::Effects& out) override
    {
        m_inner->onMessage(moment, from, message, out);
        editNotes(out);
    }
    void onTimer(const node::Moment& moment, node::TimerId timer, node::Effects& out) override
    {
        m_inner->onTimer(moment, timer, out);
        editNotes(out);
    }
    void onRequest(const node::Moment& moment, RequestId id, const node::Payload& request,
                   node::Effects& out) override
    {
        m_inner->onRequest(moment, id, request, out);
        editNotes(out);
    }
    [[nodiscard]] describe::Value describe() const override { return m_inner->describe(); }
    [[nodiscard]] describe::Value field(std::string_view name) const override
    {
        return m_inner->field(name);
    }
    void encode(Bytes& out) const override { m_inner->encode(out); }
    [[nodiscard]] describe::Object object() const override { return m_inner->object(); }

private:
    void editNotes(node::Effects& effects) const
    {
        for (auto& effect : effects) {
            if (auto* note = std::get_if<node::Note>(&effect);
                note != nullptr && m_edit != Edit::Nothing) {
                note->text = "in other words: " + note->text;
            }
        }
        if (m_edit == Edit::Add) {
            effects.emplace(effects.begin(), node::Note{"begins a step"});
            effects.emplace_back(node::Note{"ends a step"});
        } else if (m_edit == Edit::Remove) {
            std::erase_if(effects, [](const node::Effect& effect) {
                return std::holds_alternative<node::Note>(effect);
            });
        }
    }

    std::unique_ptr<node::Node> m_inner;
    Edit m_edit;
};

/// Has no invariants, because they read the protocol's own type of node.
class ProtocolWithEditedNotes final : public node::Protocol
{
public:
    ProtocolWithEditedNotes(const node::Protocol& inner, Edit edit)
        : m_inner(inner)
        , m_card(inner.card())
        , m_edit(edit)
    {
        m_card.invariants.clear();
    }

    [[nodiscard]] const node::Card& card() const override { return m_card; }
    [[nodiscard]] Result<node::SetupPtr> setup(const describe::Value& parameters) const override
    {
        return m_inner.setup(parameters);
    }
    [[nodiscard]] std::unique_ptr<node::Node> makeNode(NodeId self,
                                                       const node::SetupPtr& setup) const override
    {
        return std::make_unique<NodeWithEditedNotes>(m_inner.makeNode(self, setup), m_edit);
    }
    [[nodiscard]] std::unique_ptr<node::Disk> makeDisk() const override
    {
        return m_inner.makeDisk();
    }
    [[nodiscard]] std::vector<std::unique_ptr<node::Invariant>>
    invariants(const node::SetupPtr&) const override
    {
        return {};
    }
    [[nodiscard]] Result<std::unique_ptr<node::Node>>
    restoreNode(NodeId self, const node::SetupPtr& setup,
                const describe::Value& state) const override
    {
        return m_inner.restoreNode(self, setup, state);
    }
    [[nodiscard]] Result<std::unique_ptr<node::Disk>>
    restoreDisk(const describe::Value& value) const override
    {
        return m_inner.restoreDisk(value);
    }
    [[nodiscard]] Result<std::unique_ptr<node::Disk>> disk(BytesView bytes) const override
    {
        return m_inner.disk(bytes);
    }
    [[nodiscard]] Result<node::PayloadPtr> payload(node::PayloadRole role,
                                                   const describe::Value& value) const override
    {
        return m_inner.payload(role, value);
    }
    [[nodiscard]] Result<node::PayloadPtr> payload(node::PayloadRole role,
                                                   BytesView bytes) const override
    {
        return m_inner.payload(role, bytes);
    }
    [[nodiscard]] node::PayloadPtr remember(node::PayloadPtr session, const node::Payload& request,
                                            const node::Payload& reply) const override
    {
        return m_inner.remember(std::move(session), request, reply);
    }
    [[nodiscard]] node::PayloadPtr recall(const node::PayloadPtr& session,
                                          node::PayloadPtr request) const override
    {
        return m_inner.recall(session, std::move(request));
    }
    [[nodiscard]] bool saysSessionIsLost(const node::Payload& reply) const override
    {
        return m_inner.saysSessionIsLost(reply);
    }

private:
    const node::Protocol& m_inner;
    node::Card m_card;
    Edit m_edit;
};

} // namespace lightcone::session::edited_notes
