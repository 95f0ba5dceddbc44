#include "engine/find/trigger.h"

#include <algorithm>
#include <utility>

namespace lightcone::find {

Trigger::Trigger(const node::Card& card, Dice& dice)
    : m_chance(dice.chance(0.6) ? 0.7 : 0.2)
{
    std::vector<const describe::FieldShape*> numbers;
    for (const auto& field : card.state->fields) {
        if (field.facet == describe::Facet::Role
            && field.shape->kind == describe::ShapeKind::Enum) {
            m_role = &field;
        } else if (field.shape->kind == describe::ShapeKind::UInt
                   && field.facet != describe::Facet::Detail) {
            numbers.push_back(&field);
        }
    }
    m_number = numbers.empty() ? nullptr : numbers[dice.below(numbers.size())];
    m_leadersOnly = m_role != nullptr && dice.chance(0.7);
}

bool Trigger::fires(const node::Observation& step, Dice& dice)
{
    const auto sight = std::ranges::find(step.nodes, step.node, &node::Sight::id);
    const auto read = [&](const describe::FieldShape* field) {
        return field != nullptr ? sight->node->field(field->name).asUInt() : 0;
    };
    m_seen.resize(step.nodes.size());
    const Seen now{read(m_role), read(m_number), true};
    const auto before =
        std::exchange(m_seen[static_cast<std::size_t>(sight - step.nodes.begin())], now);
    if (!before.known || step.restarted
        || (now.role == before.role && now.number == before.number)) {
        return false;
    }
    return (!m_leadersOnly || m_role->shape->enumerators[now.role].tone == describe::Tone::Strong)
        && dice.chance(m_chance);
}

} // namespace lightcone::find
