#pragma once

#include "engine/core/dice.h"
#include "engine/node/invariant.h"

#include <array>
#include <cstdint>
#include <optional>
#include <variant>

namespace lightcone::search::find {

/// The kinds of messages that members have recently sent to each other. A rule for one of these
/// flows will probably match a message, whereas a rule for a random type between random nodes
/// rarely does.
class RecentFlows
{
public:
    struct Flow
    {
        NodeId from{};
        NodeId to{};
        std::uint16_t tag = 0; ///< the index of the type in the protocol's Message variant
    };

    void observe(const node::Observation& step)
    {
        for (const auto& effect : *step.effects) {
            if (const auto* send = std::get_if<node::Send>(&effect)) {
                const Flow flow{step.node, send->to, send->message->tag()};
                const auto place = flow.from.value * 7 + flow.to.value * 3 + flow.tag * 11U;
                m_flows[place % m_flows.size()] = flow;
            }
        }
    }

    /// Returns a random flow; rare flows are as likely as frequent flows. Returns nullopt until a
    /// message has been sent.
    [[nodiscard]] std::optional<Flow> randomFlow(Dice& dice) const
    {
        std::optional<Flow> chosen;
        std::uint64_t seen = 0;
        for (const auto& flow : m_flows) {
            if (flow.from && dice.below(++seen) == 0) {
                chosen = flow;
            }
        }
        return chosen;
    }

private:
    std::array<Flow, 32> m_flows{}; ///< a hash table in which newer flows replace older ones
};

} // namespace lightcone::search::find
