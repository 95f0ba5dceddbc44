#include "engine/foreign/network.h"

namespace lightcone::foreign {

namespace {

bool isPerfect(Network::Link link)
{
    return isClient(link.first) || isClient(link.second)
        || (link.first && link.first == link.second);
}

} // namespace

sim::LinkModel Network::planned(Link link) const
{
    return isPerfect(link) ? sim::LinkModel{sim::LatencyModel{}} : m_plan;
}

sim::LinkModel Network::model(Link link) const
{
    auto model = planned(link);
    for (const auto& each : {isPerfect(link) ? link : Link{}, link}) {
        if (const auto changed = m_changes.find(each); changed != m_changes.end()) {
            model = changed->second.appliedTo(model);
        }
    }
    return model;
}

const Network::Rule* Network::ruleFor(Link link, std::string_view type, Dice& dice)
{
    for (auto& each : m_rules) {
        const auto& rule = each.rule;
        const bool matches = rule.from.value_or(link.first) == link.first
            && rule.to.value_or(link.second) == link.second
            && (rule.message.empty() || rule.message == type)
            && (rule.limit == 0 || each.applied < rule.limit);
        if (matches && dice.chance(rule.chance)) {
            ++each.applied;
            return &each;
        }
    }
    return nullptr;
}

Fate Network::judge(Link link, std::string_view type)
{
    const auto purpose = std::uint64_t{link.first.value} << 32 | link.second.value;
    auto& dice = m_links.try_emplace(link, m_dice.fork(purpose)).first->second;
    const auto how = model(link);
    Fate fate;
    if (dice.chance(how.loss)) {
        fate.lost = trace::DropReason::Loss;
    }
    bool twice = dice.chance(how.duplicate);
    fate.after = how.latency.draw(dice);
    if (how.reorder > 0 && dice.chance(how.reorder)) {
        fate.after += dice.between(Duration::zero(), how.reorderBy);
    }
    if (const auto* found = ruleFor(link, type, dice)) {
        switch (found->rule.action) {
        case faults::RuleAction::Hold:
            fate.heldBy = found->id;
            break;
        case faults::RuleAction::Drop:
            fate.lost = trace::DropReason::Rule;
            break;
        case faults::RuleAction::Delay:
            fate.after += found->rule.delay;
            break;
        case faults::RuleAction::Duplicate:
            twice = true;
            break;
        }
    }
    if (twice) {
        fate.again = how.latency.draw(dice);
    }
    return fate;
}

bool Network::setCut(Link link, bool cut)
{
    return cut ? m_cut.insert(link).second : m_cut.erase(link) > 0;
}

void Network::change(Link link, const sim::LinkChange& change)
{
    auto& known = m_changes[link];
    known = change.over(known);
}

void Network::reset(Link link)
{
    if (link == Link{}) {
        m_changes.clear();
    } else {
        m_changes.erase(link);
    }
}

std::vector<trace::LinkState> Network::links(std::span<const NodeId> nodes) const
{
    auto all = m_cut;
    for (const auto& changed : m_changes) {
        all.insert(changed.first);
    }
    if (all.erase(Link{}) > 0) {
        for (const auto from : nodes) {
            for (const auto to : nodes) {
                all.emplace(from, to);
            }
        }
    }
    std::vector<trace::LinkState> links;
    for (const auto& link : all) {
        auto change = sim::difference(model(link), planned(link));
        if (m_cut.contains(link) || !change.empty()) {
            links.push_back({link.first, link.second, m_cut.contains(link), std::move(change)});
        }
    }
    return links;
}

Network::Rule Network::removeRule(std::size_t place)
{
    auto removed = std::move(m_rules[place]);
    m_rules.erase(m_rules.begin() + static_cast<std::ptrdiff_t>(place));
    return removed;
}

std::optional<std::size_t> Network::findRule(std::string_view nameOrNumber) const
{
    for (std::size_t i = 0; i < m_rules.size(); ++i) {
        if (m_rules[i].name == nameOrNumber || std::to_string(i + 1) == nameOrNumber) {
            return i;
        }
    }
    return std::nullopt;
}

} // namespace lightcone::foreign
