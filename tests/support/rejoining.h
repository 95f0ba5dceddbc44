#pragma once

#include "engine/node/rescue.h"
#include "tests/support/driven_node.h"

#include <memory>
#include <utility>
#include <vector>

namespace lightcone::test {

/// Manually drives a node that rejoins with an empty disk, under its protocol's rules for
/// rejoining.
template <class P>
class Rejoining
{
public:
    using Message = typename P::Message;

    Rejoining(const node::Rescue& rescue, std::uint32_t number,
              const typename P::Parameters& parameters, bool restored = false)
        : driven(number, parameters)
        , m_rules(rescue.rejoin({restored, {}, &peers}))
    {
    }

    void hear(std::uint32_t peer, node::Position position)
    {
        peers.byNode[NodeId(peer)] = std::move(position);
    }

    [[nodiscard]] node::Opening open() { return m_rules->open(hosted()); }

    /// The disk that the node would boot on.
    [[nodiscard]] typename P::Durable opened()
    {
        auto disk = driven.disk();
        for (const auto& write : open().writes) {
            disk.apply(node::payloadAs<typename P::Write>(*write));
        }
        return disk;
    }

    /// Delivers the message if the rules accept it. Returns true if they do.
    bool offer(std::uint32_t from, const Message& message)
    {
        const auto payload = node::makePayload(Message(message));
        if (!m_rules->receives(hosted(), NodeId(from), *payload)) {
            return false;
        }
        driven.receive(from, message);
        m_rules->afterMessage(hosted(), NodeId(from), *payload, driven.effects());
        return true;
    }

    [[nodiscard]] bool sends(const Message& message) const
    {
        return m_rules->sends(*node::makePayload(Message(message)));
    }
    [[nodiscard]] bool fires(typename P::Timer timer) const
    {
        return m_rules->fires({static_cast<std::uint16_t>(describe::indexOf(timer)), 0});
    }
    [[nodiscard]] bool hasCaughtUp() const { return m_rules->hasCaughtUp(hosted()); }

    DrivenNode<P> driven;
    node::Positions peers;

private:
    [[nodiscard]] node::HostedNode<P> hosted() const
    {
        return node::HostedNode<P>(driven.machine());
    }

    std::unique_ptr<node::Rejoin> m_rules;
};

/// See node::Rescue::contradicted.
template <class P>
std::uint64_t contradicted(const node::Rescue& rescue, const DrivenNode<P>& driven,
                           typename P::Message message)
{
    return rescue.contradicted(node::HostedNode<P>(driven.machine()),
                               *node::makePayload(std::move(message)));
}

} // namespace lightcone::test
