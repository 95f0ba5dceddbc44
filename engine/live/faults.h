#pragma once

#include "engine/core/dice.h"
#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/live/fault.h"
#include "engine/trace/event.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace lightcone::live {

/// What happens to one message that is sent.
struct Fate
{
    std::optional<trace::DropReason> dies{};
    std::optional<std::uint64_t> heldBy{}; ///< held until that rule is removed
    Duration delay{}; ///< added to the network's own latency
    bool twice = false;
};

/// The injected faults on one node's links, and what they do to its messages. A deterministic state
/// machine with its own dice.
class Faults
{
public:
    Faults(NodeId self, std::vector<NodeId> members, std::uint64_t seed);

    // Applies a fault on links. On an error (an unknown node, a number out of range) nothing has
    // changed.
    Result<void> apply(const faults::Cut&);
    Result<void> apply(const faults::Heal&);
    Result<void> apply(const faults::Partition&);
    Result<void> apply(const faults::Isolate&);
    Result<void> apply(const faults::Rejoin&);
    Result<void> apply(const faults::HealAll&);
    Result<void> apply(const ChangeLink&);
    Result<void> apply(const faults::AddRule&);

    // These return the ids of the removed rules, so that their held messages can be released.
    Result<std::vector<std::uint64_t>> apply(const faults::RemoveRule&);
    std::vector<std::uint64_t> clearRules();

    /// Decides what happens to a message of that type that is sent now.
    Fate fateOf(NodeId to, std::string_view type);

    /// Whether messages from this node are discarded on arrival.
    [[nodiscard]] bool isDeaf(NodeId from) const { return m_deaf.contains(from); }

    /// Whether no fault is active.
    [[nodiscard]] bool none() const
    {
        return m_mute.empty() && m_deaf.empty() && m_links.empty() && m_rules.empty();
    }

    void setMembers(std::vector<NodeId> members) { m_members = std::move(members); }

private:
    struct ActiveRule
    {
        std::uint64_t id = 0; ///< never reused
        std::uint32_t decided = 0;
        std::string name{};
        faults::Rule rule{};
    };

    [[nodiscard]] Result<void> known(NodeId) const;
    [[nodiscard]] Result<void> known(NodeId from, NodeId to) const;
    template <class LinkFault>
    void changeLinks(const LinkFault&);
    void setCut(NodeId from, NodeId to, bool cut);
    Fate fateByRule(NodeId to, std::string_view type, bool& decided);

    NodeId m_self;
    std::vector<NodeId> m_members;
    Dice m_dice;
    std::set<NodeId> m_mute; ///< cut outgoing links
    std::set<NodeId> m_deaf; ///< cut incoming links
    std::map<NodeId, ChangeLink> m_links;
    std::vector<ActiveRule> m_rules;
    std::uint64_t m_ruleIds = 0;
};

} // namespace lightcone::live
