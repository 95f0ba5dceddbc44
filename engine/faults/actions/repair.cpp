#include "engine/faults/actions/repair.h"

#include "engine/faults/actions/verbs.h"

namespace lightcone::faults::actions {
namespace {

/// Builds a fault's repair from the verb `inverse` and the fault's targets.
struct RepairOfForm
{
    Verb inverse;

    /// Repairs a node's condition, such as a slow CPU. The same form without settings resets the
    /// node.
    template <class Form>
    std::optional<Act> operator()([[maybe_unused]] const Form& act) const
    {
        if constexpr (std::is_constructible_v<LastingAct, Form>) {
            return Form{act.node};
        } else {
            return std::nullopt;
        }
    }

    std::optional<Act> operator()(const NodeAction& act) const
    {
        return inverse == Verb::Heal ? Act(LinkAction{inverse, act.node})
                                     : Act(NodeAction{inverse, act.node});
    }

    std::optional<Act> operator()(const LinkAction& act) const
    {
        return LinkAction{inverse, act.from, act.to, act.oneWay};
    }

    std::optional<Act> operator()(const Partition&) const { return LinkAction{inverse}; }

    std::optional<Act> operator()(const ConfigureLink& act) const
    {
        return ConfigureLink{act.from, act.to, act.oneWay};
    }

    std::optional<Act> operator()(const AddRule& act) const
    {
        return act.name.empty() ? std::nullopt : std::optional<Act>(RemoveRule{act.name});
    }

    std::optional<Act> operator()(const SetClock& act) const
    {
        return SetClock{act.node, Duration::zero(), 1.0};
    }
};

} // namespace

std::optional<Act> repairOf(const Act& act)
{
    const auto inverse = cardOf(verbOf(act)).inverse;
    return inverse == Verb::Other ? std::nullopt : std::visit(RepairOfForm{inverse}, act);
}

std::optional<EndFault> endOf(const Act& act)
{
    const auto wrap = []<class Form>([[maybe_unused]] const Form& form) -> std::optional<EndFault> {
        if constexpr (std::is_constructible_v<LastingAct, Form>) {
            return EndFault{form};
        } else {
            return std::nullopt;
        }
    };
    return repairOf(act) ? std::visit(wrap, act) : std::nullopt;
}

} // namespace lightcone::faults::actions
