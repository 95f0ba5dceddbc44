#pragma once

#include "engine/core/dice.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/faults/faults.h"
#include "engine/sim/settings.h"
#include "engine/trace/state.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace lightcone::foreign {

/// What the network does to one message.
struct Fate
{
    std::optional<trace::DropReason> lost{};
    Duration after{};
    std::optional<Duration> again{}; ///< when its copy arrives, if it has one
    std::uint32_t heldBy = 0; ///< the id of a rule
};

/// The links between nodes, and the rules for their messages. The fate of a link's n-th message
/// depends on the seed only, and not on time. As in Maelstrom, messages with different latencies
/// overtake each other, and the links of clients are perfect unless they are changed by name.
class Network
{
public:
    using Link = std::pair<NodeId, NodeId>; ///< from, to

    struct Rule
    {
        std::uint32_t id = 0;
        faults::Rule rule{};
        std::string name{};
        std::uint32_t applied = 0;
    };

    Network(const sim::LinkModel& plan, const Dice& dice)
        : m_plan(plan)
        , m_dice(dice)
    {
    }

    Fate judge(Link, std::string_view type);

    [[nodiscard]] const std::set<Link>& cuts() const { return m_cut; }

    /// In one direction. Returns false if the link was in that condition.
    bool setCut(Link, bool cut);

    /// Link{} stands for all links between nodes.
    void change(Link, const sim::LinkChange&);
    void reset(Link);
    [[nodiscard]] sim::LinkModel model(Link) const;
    [[nodiscard]] bool isChanged() const { return !m_changes.empty(); }

    /// The links that are cut or changed.
    [[nodiscard]] std::vector<trace::LinkState> links(std::span<const NodeId> nodes) const;

    [[nodiscard]] const std::vector<Rule>& rules() const { return m_rules; }
    void add(const faults::AddRule& add) { m_rules.push_back({++m_ruleIds, add.rule, add.name}); }
    Rule removeRule(std::size_t place);

    /// The place of a rule by its name or its number from 1.
    [[nodiscard]] std::optional<std::size_t> findRule(std::string_view nameOrNumber) const;

private:
    [[nodiscard]] sim::LinkModel planned(Link) const;
    const Rule* ruleFor(Link, std::string_view type, Dice&);

    sim::LinkModel m_plan;
    Dice m_dice;
    std::map<Link, Dice> m_links;
    std::set<Link> m_cut;
    std::map<Link, sim::LinkChange> m_changes;
    std::vector<Rule> m_rules;
    std::uint32_t m_ruleIds = 0;
};

} // namespace lightcone::foreign
