#pragma once

#include "engine/core/dice.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/node/effects.h"
#include "engine/node/payload.h"
#include "engine/sim/faults.h"
#include "engine/sim/settings.h"
#include "engine/trace/event.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace lightcone::sim {

/// The index of a node or client in the world's lists: members first, then clients.
using Slot = std::uint32_t;

/// The currently expected outcome for a message.
enum class Fate : std::uint8_t { Arrives, DiesOfLoss, DiesOfRule };

/// A message under way.
struct Packet
{
    EventId name{}; ///< the number of its Send or Duplicate event; none: the slot is free
    Slot from = 0;
    Slot to = 0;
    trace::Channel channel = trace::Channel::Message;
    node::Answer answer = node::Answer::Done; ///< for a reply
    Fate fate = Fate::Arrives;
    std::uint32_t heldBy = 0; ///< the rule that holds it
    RequestId request{};
    node::PayloadPtr payload{};
    Instant sent{};
    Instant due{};
    std::uint64_t order = 0; ///< the order number of its agenda entry; 0: it has none
};

/// The links between all members and clients, and the rules for their messages.
class Network
{
public:
    struct Link
    {
        Dice dice;
        Instant lastArrival{};
        std::uint32_t model = 0;
        bool cut = false;
    };

    struct ActiveRule
    {
        std::uint32_t id = 0; ///< never reused
        std::uint32_t decided = 0;
        Rule rule{};
        std::string name{}; ///< may be empty
    };

    /// The directions of a link that were cut or healed.
    struct CutChange
    {
        Slot from = 0;
        Slot to = 0;
        trace::Direction direction = trace::Direction::Both;
    };

    /// Each link has its own dice, so that events on one link do not change the randomness of
    /// others.
    Network(std::uint32_t places, const LinkModel& plan, const Dice& root);

    [[nodiscard]] Link& link(Slot from, Slot to) { return m_links[from * m_places + to]; }
    [[nodiscard]] const Link& link(Slot from, Slot to) const
    {
        return m_links[from * m_places + to];
    }
    [[nodiscard]] const LinkModel& model(Slot from, Slot to) const
    {
        return m_models[link(from, to).model];
    }
    [[nodiscard]] const LinkModel& plan() const { return m_plan; }
    [[nodiscard]] const LinkModel& networkModel() const { return m_models.front(); }

    void changeAll(const LinkChange&);
    void change(Slot from, Slot to, const LinkChange&);
    void reset(Slot from, Slot to);
    void resetAll();
    [[nodiscard]] bool isChanged() const;

    /// Copies the cuts, settings and rules of another network, as far as it has the same links.
    void inherit(const Network& other);

    /// Cuts or heals a link. Returns what changed; nothing if the link was already so.
    std::optional<CutChange> setCut(Slot from, Slot to, bool cut, trace::Direction);

    [[nodiscard]] bool hasCuts() const;

    /// Whether the link has its own settings.
    [[nodiscard]] bool isChanged(Slot from, Slot to) const;

    /// When a message arrives that is sent now; respects the link's order.
    Instant arrival(Slot from, Slot to, Instant now);

    /// Draws a latency of the link, ignoring its order.
    Duration drawLatency(Slot from, Slot to);

    [[nodiscard]] const std::vector<ActiveRule>& rules() const { return m_rules; }
    std::uint32_t addRule(const Rule&, std::string name = {});

    /// The index of a rule by its name or its number from 1; nothing if there is none.
    [[nodiscard]] std::optional<std::size_t> findRule(std::string_view nameOrNumber) const;

    ActiveRule removeRule(std::size_t index);

    /// The rule that applies to the message; nullptr if there is none.
    const ActiveRule* judge(const Packet&, NodeId from, NodeId to);

private:
    void refresh();

    std::uint32_t m_places;
    LinkModel m_plan;
    LinkChange m_change; ///< for the whole network
    std::map<std::pair<Slot, Slot>, LinkChange> m_changes; ///< for single links
    std::vector<LinkModel> m_models; ///< the network's model, then those of changed links
    std::vector<Link> m_links;
    std::vector<ActiveRule> m_rules;
    std::uint32_t m_ruleIds = 0;
};

} // namespace lightcone::sim
