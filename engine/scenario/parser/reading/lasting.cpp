#include "engine/scenario/parser/reading/lasting.h"

#include <algorithm>

namespace lightcone::scenario::parser {
namespace {

struct RepairOfForm
{
    using Repair = std::optional<Act>;
    using Verb = faults::actions::Verb;

    Repair operator()(const auto&) const { return std::nullopt; }

    Repair operator()(const NodeAction& act) const
    {
        switch (act.verb) {
        case Verb::Crash:
            return NodeAction{Verb::Restart, act.node};
        case Verb::Pause:
            return NodeAction{Verb::Resume, act.node};
        case Verb::Isolate:
            return LinkAction{Verb::Heal, act.node};
        default:
            return std::nullopt;
        }
    }

    Repair operator()(const LinkAction& act) const
    {
        return act.verb == Verb::Cut ? Repair(LinkAction{Verb::Heal, act.from, act.to, act.oneWay})
                                     : std::nullopt;
    }

    Repair operator()(const Partition&) const { return LinkAction{Verb::Heal}; }

    Repair operator()(const ConfigureLink& act) const
    {
        return act.settings.empty() ? std::nullopt
                                    : Repair(ConfigureLink{act.from, act.to, act.oneWay});
    }

    Repair operator()(const AddRule& act) const
    {
        return act.name.empty() ? std::nullopt : Repair(RemoveRule{act.name});
    }

    Repair operator()(const SetClock& act) const
    {
        return SetClock{act.node, Duration::zero(), 1.0};
    }

    Repair operator()(const faults::actions::SetCpu& act) const
    {
        const faults::actions::SetCpu repair{act.node};
        return act == repair ? std::nullopt : Repair(repair);
    }

    Repair operator()(const SetDisk& act) const
    {
        const bool lasts = act.state == DiskState::Slow || act.state == DiskState::Full
            || act.state == DiskState::Forgets;
        return lasts ? Repair(SetDisk{act.node}) : std::nullopt;
    }
};

} // namespace

std::optional<Act> repairOf(const Act& act)
{
    return std::visit(RepairOfForm{}, act);
}

std::string withoutFaultDuration(std::string_view text, Line line)
{
    line.length.reset();
    std::string changed;
    for (std::size_t number = 1; !text.empty(); ++number) {
        const auto end = std::min(text.find('\n'), text.size());
        if (number == line.position.line) {
            changed += toText(line);
        } else if (number < line.position.line || number > line.lastLine) {
            changed += text.substr(0, end);
        }
        changed += '\n';
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    return changed;
}

} // namespace lightcone::scenario::parser
