#include "engine/faults/actions/narration.h"

#include "engine/faults/actions/verbs.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace lightcone::faults::actions {

namespace {

struct ActNarrator
{
    const StateAfterAct& after;

    std::string operator()(const NodeAction& act) const
    {
        return fmt::format(fmt::runtime(cardOf(act.verb).narrated.one), toText(act.node));
    }
    std::string operator()(const LinkAction& act) const
    {
        const bool heals = act.verb == Verb::Heal;
        if (heals && !after.hasCuts) {
            return after.disturbed
                ? "All cut links are healed, but other network faults are still active."
                : "The network is repaired.";
        }
        const auto& reported = cardOf(act.verb).narrated;
        const auto pattern = !act.to ? reported.one : act.oneWay ? reported.oneWay : reported.both;
        return fmt::format(fmt::runtime(pattern), toText(act.from.value()),
                           act.to ? toText(*act.to) : "")
            + (heals ? " Other links are still cut." : "");
    }
    std::string operator()(const Partition& act) const
    {
        std::vector<std::string> groups;
        for (const auto& group : act.groups) {
            auto& names = groups.emplace_back();
            for (const auto& node : group) {
                names += (names.empty() ? "" : ", ") + toText(node);
            }
        }
        if (groups.size() == 1) {
            groups.emplace_back("…");
        }
        return fmt::format("The network now keeps these groups apart: {}.",
                           fmt::join(groups, " | "));
    }
    std::string operator()(const ConfigureLink& act) const
    {
        const auto what = !act.from ? "Each link"
            : !act.to               ? "Each link of " + toText(*act.from)
            : act.oneWay
            ? fmt::format("The link from {} to {}", toText(*act.from), toText(*act.to))
            : fmt::format("The link between {} and {}", toText(*act.from), toText(*act.to));
        return act.settings.empty() ? what + " gets its usual settings back."
                                    : what + " now has " + toText(act.settings) + ".";
    }
    std::string operator()(const MessageAction& act) const
    {
        const auto message = act.name ? fmt::format("{} from {} to {}", act.name->type,
                                                    toText(act.name->from), toText(act.name->to))
                                      : after.message;
        const auto pattern = cardOf(act.verb).narrated.one;
        return pattern.empty()
            ? message + (after.dropped ? " cannot reach its receiver." : " arrives.")
            : fmt::format(fmt::runtime(pattern), message, lightcone::toText(act.by));
    }
    std::string operator()(const TimerAction& act) const
    {
        return act.timer == "disk"
            ? "The writes of " + toText(act.node) + " become durable."
            : "The timer " + act.timer + " of " + toText(act.node) + " fires.";
    }
    std::string operator()(const AddRule& act) const
    {
        const auto count = act.times.value_or(0);
        auto text = count == 0 ? std::string("From now on each ")
            : count == 1       ? "The next "
                               : fmt::format("Each of the next {} ", count);
        text += act.type == "any" ? "message" : act.type;
        text += act.from ? " from " + toText(*act.from) : "";
        text += act.to ? " to " + toText(*act.to) : "";
        text += " is";
        const auto end = act.chance.value_or(1) < 1
            ? fmt::format(", with a chance of {:.4g}%.", 100 * *act.chance)
            : ".";
        switch (act.verb) {
        case network::RuleAction::Drop:
            return text + " lost" + end;
        case network::RuleAction::Duplicate:
            return text + " doubled" + end;
        case network::RuleAction::Delay:
            return text + " late by " + lightcone::toText(act.by) + end;
        case network::RuleAction::Hold:
            break;
        }
        return text + " held back" + end;
    }
    std::string operator()(const Reseed&) const { return "The run goes on with another seed."; }
    std::string operator()(const RemoveRule& act) const
    {
        if (!after.hasCuts && !after.disturbed) {
            return "Messages travel as usual again.";
        }
        return act.name.empty() ? "All rules for messages end." : "The rule " + act.name + " ends.";
    }
    template <NodeConditionForm Form>
    std::string operator()(const Form& act) const
    {
        return act.narration();
    }
    std::string operator()(const EndFault& act) const
    {
        return "The fault '" + toText(faultOf(act)) + "' ends.";
    }
    std::string operator()(const Request& act) const
    {
        return fmt::format("{} asks{}: {}.", act.from ? toText(*act.from) : "c1",
                           act.to ? " " + toText(*act.to) : "", act.body.text);
    }
    std::string operator()(const Load& act) const
    {
        if (act.stop) {
            return "The clients stop.";
        }
        return act.settings.empty()
            ? "Clients begin to send one request after another."
            : "Clients begin to send requests, with " + toText(act.settings) + ".";
    }
};

} // namespace

std::string narrationOf(const Act& act, const StateAfterAct& after)
{
    return std::visit(ActNarrator{after}, act);
}

} // namespace lightcone::faults::actions
