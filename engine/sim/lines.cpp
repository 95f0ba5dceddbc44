#include "engine/sim/lines.h"

#include "engine/core/check.h"
#include "engine/describe/described.h"
#include "engine/faults/actions/repair.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::sim {

namespace {

/// Converts a simulator action to its scenario form, which names the nodes. The syntax is defined
/// in engine/faults/actions.
struct ActionFormatter
{
    using Act = faults::actions::Act;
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

    static Act onMessage(Verb verb, EventId message, Duration by = {})
    {
        return faults::actions::MessageAction{verb, message, by};
    }
    [[nodiscard]] Act fire(NodeId node, std::string timer, EventTiming when,
                           std::uint64_t about = 0) const
    {
        return faults::actions::TimerAction{of(node), std::move(timer), about,
                                            when == EventTiming::Due};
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

    Act operator()(const Request& act) const
    {
        return faults::actions::Request{{request(*act.body)},
                                        ofAny(act.client != clientId(1) ? act.client : NodeId{}),
                                        ofAny(act.to)};
    }
    Act operator()(const Load&) const { return faults::actions::Load{}; }
    Act operator()(const StopLoad&) const { return faults::actions::Load{true}; }
    Act operator()(const Reseed& act) const { return faults::actions::Reseed{act.seed}; }
    Act operator()(const RegionAction& act) const
    {
        const faults::actions::NodeReference region{{act.region}};
        if (act.verb != Verb::Cut && act.verb != Verb::Heal) {
            return faults::actions::NodeAction{act.verb, region};
        }
        faults::actions::LinkAction links{act.verb, region};
        if (!act.other.empty()) {
            links.to = faults::actions::NodeReference{{act.other}};
            links.oneWay = isOneWay(act);
        }
        return links;
    }
    template <class Plain>
    Act operator()(const Plain& act) const
    {
        constexpr auto verb = plainVerb<Plain>;
        static_assert(verb != Verb::Other);
        if constexpr (std::is_same_v<Plain, Rejoin>) {
            return faults::actions::LinkAction{verb, of(act.node)};
        } else if constexpr (requires { act.node; }) {
            return faults::actions::NodeAction{verb, of(act.node)};
        } else {
            return faults::actions::LinkAction{verb, of(act.from), ofAny(act.to), isOneWay(act)};
        }
    }
    Act operator()(const HealAll&) const { return faults::actions::LinkAction{Verb::Heal}; }
    Act operator()(const Partition& act) const
    {
        faults::actions::Partition written;
        for (const auto& group : act.groups) {
            std::ranges::transform(group, std::back_inserter(written.groups.emplace_back()),
                                   [this](NodeId node) { return of(node); });
        }
        return written;
    }
    Act operator()(const ChangeNetwork& act) const
    {
        return faults::actions::ConfigureLink{.settings = settings(act.change)};
    }
    Act operator()(const ChangeLink& act) const
    {
        return faults::actions::ConfigureLink{of(act.from), ofAny(act.to), isOneWay(act),
                                              settings(act.change)};
    }
    Act operator()(const ResetLink& act) const
    {
        return faults::actions::ConfigureLink{of(act.from), ofAny(act.to), isOneWay(act)};
    }
    Act operator()(const ResetNetwork&) const { return faults::actions::ConfigureLink{}; }
    Act operator()(const AddRule& act) const
    {
        const auto& rule = act.rule;
        return faults::actions::AddRule{rule.action,
                                        rule.delay,
                                        rule.message.empty() ? "any" : rule.message,
                                        rule.from ? std::optional(of(*rule.from)) : std::nullopt,
                                        rule.to ? std::optional(of(*rule.to)) : std::nullopt,
                                        rule.limit > 0 ? std::optional(rule.limit) : std::nullopt,
                                        rule.chance < 1 ? std::optional(rule.chance) : std::nullopt,
                                        act.name};
    }
    Act operator()(const RemoveRule& act) const { return faults::actions::RemoveRule{act.rule}; }
    Act operator()(const ClearRules&) const { return faults::actions::RemoveRule{}; }
    Act operator()(const SetClock& act) const
    {
        return faults::actions::SetClock{of(act.node), act.offset, act.rate};
    }
    template <ConditionAction Conditioned>
    Act operator()(const Conditioned& act) const
    {
        return typename Conditioned::Form{of(act.node), act.condition};
    }
    Act operator()(const EndFault& act) const
    {
        auto end = endOf(std::visit(*this, act.target->fault)).value();
        end.number = act.number;
        return end;
    }
    Act operator()(const SetDisk& act) const
    {
        const auto& disk = act.condition;
        const auto state = disk.kind == DiskKind::Healthy ? faults::actions::DiskState::Ok
            : disk.kind == DiskKind::Full                 ? faults::actions::DiskState::Full
            : disk.kind == DiskKind::Slow                 ? faults::actions::DiskState::Slow
                                                          : faults::actions::DiskState::Forgets;
        return faults::actions::SetDisk{of(act.node), state, disk.factor, disk.latency,
                                        disk.writes};
    }
    Act operator()(const ReplaceDisk& act) const
    {
        return faults::actions::SetDisk{of(act.node), faults::actions::DiskState::Replaced};
    }
    Act operator()(const SaveDisk& act) const
    {
        return faults::actions::SetDisk{of(act.node), faults::actions::DiskState::Saved};
    }
    Act operator()(const RestoreDisk& act) const
    {
        return faults::actions::SetDisk{of(act.node), faults::actions::DiskState::Restored};
    }
    Act operator()(const DeliverMessage& act) const
    {
        return onMessage(act.when == EventTiming::Now ? Verb::DeliverMessage : Verb::Pick,
                         act.message);
    }
    Act operator()(const DropMessage& act) const
    {
        return onMessage(Verb::DropMessage, act.message);
    }
    Act operator()(const DuplicateMessage& act) const
    {
        return onMessage(Verb::DuplicateMessage, act.message);
    }
    Act operator()(const DelayMessage& act) const
    {
        return onMessage(Verb::DelayMessage, act.message, act.by);
    }
    Act operator()(const HoldMessage& act) const
    {
        return onMessage(Verb::HoldMessage, act.message);
    }
    Act operator()(const FireTimer& act) const
    {
        const auto kind = act.timer.kind;
        return fire(act.node, kind < timers.size() ? timers[kind] : std::to_string(kind), act.when,
                    act.timer.about);
    }
    Act operator()(const FinishSync& act) const { return fire(act.node, "disk", act.when); }
    Act operator()(const WakeClient& act) const { return fire(act.client, "retry", act.when); }
    Act operator()(const StartArrival& act) const { return fire(act.client, "arrival", act.when); }
    Act operator()(const Annotation&) const
    {
        checkFailed("an action that has a scenario line", BOOST_CURRENT_LOCATION);
    }
};

} // namespace

faults::actions::Act toAct(const Action& action, const describe::NodeNames& names,
                           std::span<const std::string> timers)
{
    return std::visit(ActionFormatter{names, timers}, action);
}

std::string toLine(const Action& action, const describe::NodeNames& names,
                   std::span<const std::string> timers)
{
    if (const auto* load = std::get_if<Load>(&action)) {
        return fmt::format("(load of {} clients)", load->clients.size());
    }
    if (std::holds_alternative<StopLoad>(action)) {
        return "(no more load)";
    }
    if (const auto* note = std::get_if<Annotation>(&action)) {
        return fmt::format("({}: {})", describe::toValue(note->kind).name(), note->text);
    }
    return toText(toAct(action, names, timers));
}

std::string toLine(const Rule& rule, const describe::NodeNames& names)
{
    return toText(ActionFormatter{names, {}}(AddRule{rule}));
}

} // namespace lightcone::sim
