#pragma once

#include "engine/core/dice.h"
#include "engine/describe/described.h"
#include "engine/node/hosted.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace lightcone::test {

/// Drives the nodes of a setup manually, with one invariant that sees each step. Tests use the
/// class to violate invariants, with messages and effects that no correct node would produce. The
/// writes of a step are durable at the end of the step.
class WatchedNodes
{
public:
    WatchedNodes(const node::Protocol& protocol, const node::SetupPtr& setup,
                 std::string_view invariant);

    /// Replaces the invariant with a fresh instance of the named one.
    void lookAnew(std::string_view invariant);

    /// Boots the node. Each later call simulates a crash and a restart.
    void start(std::uint32_t number);
    void wait(Duration duration) { m_now += duration; }

    /// Executes a step that changes no state and has these effects.
    void claim(std::uint32_t number, node::Effects effects);

    /// Sets the node's state.
    void become(std::uint32_t number, const describe::Value& state);

    /// Erases the disk of a node.
    void wipe(std::uint32_t number);

    /// Boots the node on an empty disk, as a replacement that has not caught up.
    void replace(std::uint32_t number);

    /// While the disks are detached, writes do not reach them.
    void detachDisks(bool detached) { m_detached = detached; }

    /// The invariant's first message, or empty.
    [[nodiscard]] const std::string& problem() const { return m_problem; }

protected:
    using Deed = std::function<void(node::Node&, const node::Moment&, node::Effects&)>;

    void step(std::uint32_t number, const Deed& deed);
    [[nodiscard]] node::Node& node(std::uint32_t number) const { return *m_nodes[number - 1]; }
    [[nodiscard]] node::Disk& disk(std::uint32_t number) const { return *m_disks[number - 1]; }
    [[nodiscard]] std::size_t size() const { return m_nodes.size(); }
    [[nodiscard]] Instant now() const { return m_now; }
    RequestId nextRequest(std::uint32_t client) { return {clientId(client), ++m_sequence}; }

private:
    const node::Protocol& m_protocol;
    node::SetupPtr m_setup;
    std::vector<std::unique_ptr<node::Node>> m_nodes;
    std::vector<std::unique_ptr<node::Disk>> m_disks;
    std::unique_ptr<node::Invariant> m_invariant;
    std::vector<NodeId> m_replaced;
    std::string m_problem;
    Dice m_dice{1};
    Instant m_now{};
    std::uint64_t m_events = 0;
    std::uint32_t m_sequence = 0;
    bool m_restarted = false;
    bool m_detached = false;
};

/// WatchedNodes with the protocol's own types.
template <class P>
class Watched : public WatchedNodes
{
public:
    using Message = typename P::Message;
    using Request = typename P::Request;
    using Reply = typename P::Reply;
    using Write = typename P::Write;
    using Timer = typename P::Timer;
    using WatchedNodes::WatchedNodes;

    [[nodiscard]] const P& at(std::uint32_t number) const
    {
        return node::machineOf<P>(node(number));
    }

    void receive(std::uint32_t number, std::uint32_t from, Message message)
    {
        const auto payload = node::makePayload<Message>(std::move(message));
        step(number, [&](auto& node, const auto& moment, auto& effects) {
            node.onMessage(moment, NodeId(from), *payload, effects);
        });
    }
    RequestId ask(std::uint32_t number, Request request, std::uint32_t client = 1)
    {
        const auto id = nextRequest(client);
        const auto payload = node::makePayload<Request>(std::move(request));
        step(number, [&](auto& node, const auto& moment, auto& effects) {
            node.onRequest(moment, id, *payload, effects);
        });
        return id;
    }
    void fire(std::uint32_t number, Timer timer, std::uint64_t about = 0)
    {
        const auto kind = static_cast<std::uint16_t>(describe::indexOf(timer));
        step(number, [&](auto& node, const auto& moment, auto& effects) {
            node.onTimer(moment, {kind, about}, effects);
        });
    }

    void claimSent(std::uint32_t number, std::uint32_t to, Message message)
    {
        claim(number, {node::Send{NodeId(to), node::makePayload<Message>(std::move(message))}});
    }
    void claimWritten(std::uint32_t number, Write record)
    {
        claim(number, {node::Write{node::makePayload<Write>(std::move(record))}});
    }
    void claimDone(std::uint32_t number, RequestId request, Reply reply)
    {
        claim(
            number,
            {node::Reply{request, node::Answer::Done, node::makePayload<Reply>(std::move(reply))}});
    }
};

} // namespace lightcone::test
