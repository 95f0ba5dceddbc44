#include "engine/search/find/random/trigger.h"

#include <algorithm>
#include <utility>

namespace lightcone::search::find {

FaultTrigger::FaultTrigger(const node::Card& card, Dice& dice)
    : m_state(card.state.get())
    , m_chance(dice.chance(0.7) ? 0.9 : 0.3)
{
    for (std::size_t i = 0; i < m_state->fields.size(); ++i) {
        const auto& field = m_state->fields[i];
        if (field.facet == describe::Facet::Role
            && field.shape->kind == describe::ShapeKind::Enum) {
            m_role = i;
        } else if (field.shape->kind == describe::ShapeKind::UInt
                   && field.facet != describe::Facet::Detail) {
            m_numbers.push_back(i);
        }
    }
    m_leadersOnly = m_role && dice.chance(0.7);
    chooseField(dice);
}

void FaultTrigger::chooseField(Dice& dice)
{
    const bool ofRole = m_numbers.empty() || (m_role && dice.chance(0.55));
    m_field = ofRole ? m_role : m_numbers[dice.below(m_numbers.size())];
    m_reader.reset();
    m_lastValues.clear();
}

bool FaultTrigger::fires(const node::Observation& step, Dice& dice)
{
    if (!m_field) {
        return false;
    }
    const auto sight = std::ranges::find(step.nodes, step.node, &node::Sight::id);
    if (!m_reader) {
        m_reader.emplace(*sight->node, *m_field);
        m_lastValues.resize(step.nodes.size());
    }
    const auto state = sight->node->object();
    const auto now = m_reader->readFrom(state);
    const auto before =
        std::exchange(m_lastValues[static_cast<std::size_t>(sight - step.nodes.begin())], now);
    if (step.restarted || before.value_or(now) == now) {
        return false;
    }
    const auto leads = [&] {
        const auto& roles = m_state->fields[*m_role].shape->enumerators;
        return roles[static_cast<std::size_t>(ScalarField(*sight->node, *m_role).readFrom(state))]
                   .tone
            == describe::Tone::Strong;
    };
    if ((m_leadersOnly && !leads()) || !dice.chance(m_chance)) {
        return false;
    }
    chooseField(dice);
    return true;
}

} // namespace lightcone::search::find
