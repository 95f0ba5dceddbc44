#include "engine/sim/lines.h"

#include "engine/describe/described.h"
#include "engine/faults/actions/verbs.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::sim {

namespace {

/// Gives an action the names of its nodes. engine/faults/actions has the words.
struct ActionFormatter
{
    using Verb = faults::actions::Verb;

    const describe::NodeNames& names;
    std::span<const std::string> timers;

    [[nodiscard]] faults::actions::NodeReference of(NodeId node) const
    {
        return {{names.name(node)}};
    }
    [[nodiscard]] std::optional<faults::actions::NodeReference> ofAny(NodeId node) const
    {
        return node ? std::optional(of(node)) : std::nullopt;
    }
    static bool isOneWay(const auto& act) { return act.direction == trace::Direction::OneWay; }

    static std::string onMessage(Verb verb, EventId message, Duration by = {})
    {
        return toText(faults::actions::MessageAction{verb, message, by});
    }
    [[nodiscard]] std::string fire(NodeId node, std::string timer, EventTiming when,
                                   std::uint64_t about = 0) const
    {
        return toText(faults::actions::TimerAction{of(node), std::move(timer), about,
                                                   when == EventTiming::Due});
    }

    static std::vector<faults::actions::Setting> settings(const LinkChange& change)
    {
        std::vector<faults::actions::Setting> all;
        const auto add = [&](const char* key, const auto& value, auto textOf) {
            if (value) {
                all.push_back({key, textOf(*value)});
            }
        };
        add("latency", change.latency, [](const LatencyModel& model) { return toText(model); });
        add("loss", change.loss, chanceText);
        add("duplicate", change.duplicate, chanceText);
        add("reorder", change.reorder, chanceText);
        add("reorderBy", change.reorderBy, [](Duration by) { return toScenarioText(by); });
        add("bandwidth", change.bandwidth, bandwidthText);
        return all;
    }

    [[nodiscard]] std::string request(const node::Payload& body) const
    {
        std::string text(body.name());
        text = describe::enumeratorName(text);
        const auto value = body.describe();
        const auto& held = value.held();
        const auto& fields = held.shape()->fields;
        for (std::size_t i = 0; i < held.children().size(); ++i) {
            text +=
                fmt::format(" {}={}", fields[i].name, describe::toText(held.children()[i], names));
        }
        return text;
    }

    std::string operator()(const Request& act) const
    {
        return toText(
            faults::actions::Request{{request(*act.body)},
                                     ofAny(act.client != clientId(1) ? act.client : NodeId{}),
                                     ofAny(act.to)});
    }
    std::string operator()(const Load& act) const
    {
        return fmt::format("(load of {} clients)", act.clients.size());
    }
    std::string operator()(const StopLoad&) const { return "(no more load)"; }
    std::string operator()(const Reseed& act) const
    {
        return toText(faults::actions::Reseed{act.seed});
    }
    std::string operator()(const RegionAction& act) const
    {
        const std::string between = isOneWay(act) ? " -> " : " ";
        return faults::actions::lineOf(act.verb,
                                       act.region + (act.other.empty() ? "" : between + act.other));
    }
    template <class Plain>
    std::string operator()(const Plain& act) const
    {
        constexpr auto verb = plainVerb<Plain>;
        static_assert(verb != Verb::Other);
        if constexpr (requires { act.node; }) {
            return faults::actions::lineOf(verb, names.name(act.node));
        } else {
            return toText(
                faults::actions::LinkAction{verb, of(act.from), ofAny(act.to), isOneWay(act)});
        }
    }
    std::string operator()(const HealAll&) const
    {
        return toText(faults::actions::LinkAction{Verb::Heal});
    }
    std::string operator()(const Partition& act) const
    {
        faults::actions::Partition written;
        for (const auto& group : act.groups) {
            std::ranges::transform(group, std::back_inserter(written.groups.emplace_back()),
                                   [this](NodeId node) { return of(node); });
        }
        return toText(written);
    }
    std::string operator()(const ChangeNetwork& act) const
    {
        return toText(faults::actions::ConfigureLink{.settings = settings(act.change)});
    }
    std::string operator()(const ChangeLink& act) const
    {
        return toText(faults::actions::ConfigureLink{of(act.from), of(act.to), isOneWay(act),
                                                     settings(act.change)});
    }
    std::string operator()(const ResetLink& act) const
    {
        return toText(faults::actions::ConfigureLink{of(act.from), of(act.to), isOneWay(act)});
    }
    std::string operator()(const ResetNetwork&) const
    {
        return toText(faults::actions::ConfigureLink{});
    }
    std::string operator()(const AddRule& act) const
    {
        const auto& rule = act.rule;
        return toText(faults::actions::AddRule{
            rule.action, rule.delay, rule.message.empty() ? "any" : rule.message,
            rule.from ? std::optional(of(*rule.from)) : std::nullopt,
            rule.to ? std::optional(of(*rule.to)) : std::nullopt,
            rule.limit > 0 ? std::optional(rule.limit) : std::nullopt,
            rule.chance < 1 ? std::optional(rule.chance) : std::nullopt, act.name});
    }
    std::string operator()(const RemoveRule& act) const
    {
        return toText(faults::actions::RemoveRule{act.rule});
    }
    std::string operator()(const ClearRules&) const
    {
        return toText(faults::actions::RemoveRule{});
    }
    std::string operator()(const SetClock& act) const
    {
        return toText(faults::actions::SetClock{of(act.node), act.offset, act.rate});
    }
    std::string operator()(const SetCpu& act) const
    {
        return toText(faults::actions::SetCpu{of(act.node), act.condition});
    }
    std::string operator()(const SetDisk& act) const
    {
        const auto& disk = act.condition;
        const auto state = disk.kind == DiskKind::Healthy ? faults::actions::DiskState::Ok
            : disk.kind == DiskKind::Full                 ? faults::actions::DiskState::Full
            : disk.kind == DiskKind::Slow                 ? faults::actions::DiskState::Slow
                                                          : faults::actions::DiskState::Forgets;
        return toText(
            faults::actions::SetDisk{of(act.node), state, disk.factor, disk.latency, disk.writes});
    }
    std::string operator()(const ReplaceDisk& act) const
    {
        return toText(faults::actions::SetDisk{of(act.node), faults::actions::DiskState::Replaced});
    }
    std::string operator()(const SaveDisk& act) const
    {
        return toText(faults::actions::SetDisk{of(act.node), faults::actions::DiskState::Saved});
    }
    std::string operator()(const RestoreDisk& act) const
    {
        return toText(faults::actions::SetDisk{of(act.node), faults::actions::DiskState::Restored});
    }
    std::string operator()(const DeliverMessage& act) const
    {
        return onMessage(act.when == EventTiming::Now ? Verb::DeliverMessage : Verb::Pick,
                         act.message);
    }
    std::string operator()(const DropMessage& act) const
    {
        return onMessage(Verb::DropMessage, act.message);
    }
    std::string operator()(const DuplicateMessage& act) const
    {
        return onMessage(Verb::DuplicateMessage, act.message);
    }
    std::string operator()(const DelayMessage& act) const
    {
        return onMessage(Verb::DelayMessage, act.message, act.by);
    }
    std::string operator()(const FireTimer& act) const
    {
        const auto kind = act.timer.kind;
        return fire(act.node, kind < timers.size() ? timers[kind] : std::to_string(kind), act.when,
                    act.timer.about);
    }
    std::string operator()(const FinishSync& act) const { return fire(act.node, "disk", act.when); }
    std::string operator()(const WakeClient& act) const
    {
        return fire(act.client, "retry", act.when);
    }
    std::string operator()(const StartArrival& act) const
    {
        return fire(act.client, "arrival", act.when);
    }
    std::string operator()(const Annotation& act) const
    {
        return fmt::format("({}: {})", describe::toValue(act.kind).name(), act.text);
    }
};

} // namespace

std::string toLine(const Action& action, const describe::NodeNames& names,
                   std::span<const std::string> timers)
{
    return std::visit(ActionFormatter{names, timers}, action);
}

std::string toLine(const Rule& rule, const describe::NodeNames& names)
{
    return ActionFormatter{names, {}}(AddRule{rule});
}

} // namespace lightcone::sim
