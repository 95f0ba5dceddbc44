#include "engine/real/cluster/host/role_change_logger.h"

#include "engine/describe/text.h"
#include "engine/real/cluster/clocks.h"

#include <algorithm>
#include <utility>

namespace lightcone::real::cluster {

describe::Value fieldWith(const node::Card& card, const node::Node& node, describe::Facet facet)
{
    const auto index = card.state->fieldWith(facet);
    return index ? node.field(card.state->fields[*index].name) : describe::Value();
}

RoleChangeLogger::StepCause RoleChangeLogger::causeOf(const Input& input)
{
    StepCause cause;
    if (const auto* message = deliveryIn(input)) {
        cause.sender = message->message.from;
    } else if (const auto* timer = std::get_if<TimerFired>(&input)) {
        cause.timer = timer->kind;
    }
    return cause;
}

RoleChangeLogger::RoleChangeLogger(const node::Card& card, Log log)
    : m_card(&card)
    , m_log(std::move(log))
    , m_applies(card.state->fieldWith(describe::Facet::Committed)
                && card.state->fieldWith(describe::Facet::Role)
                && card.state->fieldWith(describe::Facet::Epoch))
{
}

void RoleChangeLogger::begin(const node::Node& node)
{
    m_roleState = roleStateOf(node);
    m_since = steadyNow();
}

bool RoleChangeLogger::leads(const node::Node& node) const
{
    const auto role = fieldWith(*m_card, node, describe::Facet::Role);
    return m_applies && role.kind() == describe::ShapeKind::Enum
        && role.shape()->enumerators[role.asUInt()].tone == describe::Tone::Strong;
}

RoleChangeLogger::RoleState RoleChangeLogger::roleStateOf(const node::Node& node) const
{
    RoleState position{fieldWith(*m_card, node, describe::Facet::Role),
                       fieldWith(*m_card, node, describe::Facet::Epoch),
                       {}};
    const auto leader = node.field("leader");
    if (leader.exists() && leader.kind() == describe::ShapeKind::Node) {
        position.leader = leader.asNode();
    }
    return position;
}

void RoleChangeLogger::afterStep(const node::Node& node, const node::Setup& setup,
                                 const StepCause& cause, const node::Effects& effects)
{
    const auto isNote = [](const auto& each) { return std::holds_alternative<node::Note>(each); };
    if (!m_applies || std::ranges::none_of(effects, isNote)) {
        return;
    }
    const auto before = std::exchange(m_roleState, roleStateOf(node));
    if (before == m_roleState) {
        return;
    }
    const bool newRole = before.role != m_roleState.role;
    if (newRole) {
        m_since = steadyNow();
    }
    const auto* leader = setup.member(m_roleState.leader);
    const bool newLeader = leader != nullptr ? before.leader != leader->id : newRole && leads(node);
    m_leaderChanges += newLeader ? 1 : 0;
    m_log(LogLevel::Info, newLeader ? "leader changed" : "election",
          {{"role", describe::toText(m_roleState.role)},
           {m_card->state->fields[*m_card->state->fieldWith(describe::Facet::Epoch)].name,
            describe::brief(m_roleState.epoch)},
           {"leader",
            leader != nullptr ? leader->name
                : newLeader   ? "this node"
                              : "unknown"},
           {"why", reason(setup, cause, effects)}});
}

std::string RoleChangeLogger::reason(const node::Setup& setup, const StepCause& cause,
                                     const node::Effects& effects) const
{
    std::string why = "a request arrived";
    if (cause.timer) {
        why = "the " + m_card->timers.at(*cause.timer) + " timer fired";
    } else if (const auto* sender = setup.member(cause.sender)) {
        why = "a message arrived from " + sender->name;
    }
    for (const auto& effect : effects) {
        if (const auto* note = std::get_if<node::Note>(&effect)) {
            why += "; " + note->text;
        }
    }
    return why;
}

} // namespace lightcone::real::cluster
