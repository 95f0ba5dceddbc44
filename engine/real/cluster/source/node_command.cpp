#include "engine/real/cluster/source/node_command.h"

#include "engine/faults/actions/verbs.h"
#include "engine/sim/lines.h"

#include <algorithm>
#include <utility>

/// Translates actions on a simulated world to commands for real nodes.
namespace lightcone::real::cluster {

namespace {

using trace::Direction;

bool isOneWay(Direction direction)
{
    return direction == Direction::OneWay;
}

class ActionTranslator
{
public:
    explicit ActionTranslator(const scenario::parser::Plan& plan)
        : m_plan(&plan)
    {
    }

    Result<NodeCommand> operator()(const sim::Request& request) const
    {
        NodeCommand command;
        command.kind = NodeCommand::Kind::Request;
        command.targets = all();
        command.anyone = true;
        command.request = request.body;
        command.only = request.to;
        return command;
    }

    Result<NodeCommand> operator()(const sim::Crash& crash) const
    {
        auto command = faultCommand({crash.node}, crash);
        command.kind = NodeCommand::Kind::Crash;
        return command;
    }

    Result<NodeCommand> restart(NodeId node) const
    {
        NodeCommand command;
        command.kind = NodeCommand::Kind::Restart;
        command.targets = {node};
        return command;
    }
    Result<NodeCommand> operator()(const sim::Restart& act) const { return restart(act.node); }
    Result<NodeCommand> operator()(const sim::StartNode& act) const { return restart(act.node); }

    Result<NodeCommand> operator()(const sim::Pause& act) const
    {
        return faultCommand({act.node}, act);
    }
    Result<NodeCommand> operator()(const sim::Resume& act) const
    {
        return faultCommand({act.node}, act);
    }
    Result<NodeCommand> operator()(const sim::Cut& cut) const
    {
        return link(cut.from, cut.to, cut);
    }
    Result<NodeCommand> operator()(const sim::Heal& heal) const
    {
        return link(heal.from, heal.to, heal);
    }
    Result<NodeCommand> operator()(const sim::Partition& partition) const
    {
        for (const auto& group : partition.groups) {
            if (std::ranges::any_of(group, isClient)) {
                return clients();
            }
        }
        return faultCommand(all(), partition);
    }
    Result<NodeCommand> operator()(const sim::Isolate& act) const
    {
        return faultCommand(all(), act);
    }
    Result<NodeCommand> operator()(const sim::Rejoin& act) const
    {
        return faultCommand(all(), act);
    }
    Result<NodeCommand> operator()(const sim::HealAll& act) const
    {
        return faultCommand(all(), act);
    }

    Result<NodeCommand> operator()(const sim::ChangeLink& act) const
    {
        auto change = changed(act.change);
        if (!change) {
            return change.error();
        }
        change->from = act.from;
        change->to = act.to;
        change->oneWay = isOneWay(act.direction);
        return link(act.from, act.to, *change);
    }
    Result<NodeCommand> operator()(const sim::ChangeNetwork& act) const
    {
        const auto change = changed(act.change);
        return change ? Result<NodeCommand>(faultCommand(all(), *change)) : change.error();
    }
    Result<NodeCommand> operator()(const sim::ResetLink& act) const
    {
        return link(act.from, act.to, ResetLinks{act.from, act.to, isOneWay(act.direction)});
    }
    Result<NodeCommand> operator()(const sim::ResetNetwork&) const
    {
        return faultCommand(all(), ResetLinks{});
    }

    Result<NodeCommand> operator()(const sim::AddRule& act) const
    {
        const auto& rule = act.rule;
        if ((rule.from && isClient(*rule.from)) || (rule.to && isClient(*rule.to))) {
            return clients();
        }
        return faultCommand(all(), act);
    }
    Result<NodeCommand> operator()(const sim::RemoveRule& act) const
    {
        return faultCommand(all(), act);
    }
    Result<NodeCommand> operator()(const sim::ClearRules& act) const
    {
        return faultCommand(all(), act);
    }
    Result<NodeCommand> operator()(const sim::SetClock& act) const
    {
        return faultCommand({act.node}, act);
    }
    Result<NodeCommand> operator()(const sim::SetDisk& act) const
    {
        if (act.condition.kind == sim::DiskKind::Forgetful) {
            return fail(
                "a real disk cannot be made to lose writes: continue as a simulation to try it");
        }
        return faultCommand({act.node}, act);
    }

    Result<NodeCommand> operator()(const sim::Load&) const { return load(); }
    Result<NodeCommand> operator()(const sim::StopLoad&) const { return load(); }

    template <class Other>
    Result<NodeCommand> operator()(const Other&) const
    {
        return fail("real nodes do not support manual stepping: add a rule that holds, drops or "
                    "delays messages, or continue as a simulation");
    }

private:
    [[nodiscard]] std::vector<NodeId> all() const
    {
        std::vector<NodeId> ids;
        for (const auto& member : m_plan->setup->members) {
            ids.push_back(member.id);
        }
        return ids;
    }

    [[nodiscard]] NodeCommand load() const { return {NodeCommand::Kind::Load, all(), true}; }

    static NodeCommand faultCommand(std::vector<NodeId> targets, Fault fault)
    {
        NodeCommand command;
        command.targets = std::move(targets);
        command.fault = std::move(fault);
        return command;
    }

    static Error clients()
    {
        return fail("the link between a real client and a node cannot be changed");
    }

    /// Returns a command for both ends of a link. Reaching one end is enough, because that end
    /// drops both outgoing and incoming messages.
    static Result<NodeCommand> link(NodeId from, NodeId to, Fault fault)
    {
        if (isClient(from) || isClient(to)) {
            return clients();
        }
        auto command =
            faultCommand(to ? std::vector{from, to} : std::vector{from}, std::move(fault));
        command.anyone = true;
        return command;
    }

    static Result<AdjustLink> changed(const sim::LinkChange& change)
    {
        AdjustLink made;
        if (change.duplicate || change.reorder || change.reorderBy) {
            return fail("a real link can only delay and lose messages; use a rule to duplicate "
                        "them: rule duplicate any");
        }
        if (change.bandwidth) {
            return fail("the bandwidth of a real link cannot be limited: continue as a simulation "
                        "to try it");
        }
        made.loss = change.loss;
        if (change.latency) {
            made.latency = change.latency->typical;
            if (change.latency->kind == sim::LatencyKind::Uniform) {
                made.jitter = change.latency->high - change.latency->typical;
            } else if (change.latency->kind != sim::LatencyKind::Constant) {
                return fail(
                    "expected a constant or uniform latency on real links: 50ms or 20ms..80ms");
            }
        }
        return made;
    }

    const scenario::parser::Plan* m_plan;
};

} // namespace

Result<NodeCommand> nodeCommandOf(const sim::Action& action, const scenario::parser::Plan& plan)
{
    if (const auto* why = whyUnsupported(sim::toAct(action, plan.about.names()),
                                         faults::actions::Driver::RealNodes)) {
        return fail(why);
    }
    return std::visit(ActionTranslator(plan), action);
}

std::vector<sim::Action> splitIntoLinks(const sim::Action& action,
                                        const scenario::parser::Plan& plan)
{
    const auto split = [&](auto link) {
        std::vector<sim::Action> parts;
        const bool isWhole = !link.to;
        for (const auto& member : plan.setup->members) {
            if (isWhole && member.id != link.from) {
                link.to = member.id;
                parts.emplace_back(link);
            }
        }
        return isWhole ? parts : std::vector{action};
    };
    if (const auto* change = std::get_if<sim::ChangeLink>(&action)) {
        return split(*change);
    }
    const auto* reset = std::get_if<sim::ResetLink>(&action);
    return reset != nullptr ? split(*reset) : std::vector{action};
}

} // namespace lightcone::real::cluster
