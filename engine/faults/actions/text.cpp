#include "engine/core/ascii.h"
#include "engine/describe/described.h"
#include "engine/describe/words.h"
#include "engine/faults/actions/verbs.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::faults::actions {

namespace {

/// Returns the value in quotes, unless the parser reads it back unchanged without quotes.
std::string valueText(const std::string& value)
{
    const auto plain = [](char c) {
        const auto byte = static_cast<unsigned char>(c);
        return ascii::isAlnum(byte) || byte >= 0x80
            || std::string_view("_-+.:/%,*").find(c) != std::string_view::npos;
    };
    return std::ranges::all_of(value, plain) && !value.empty() ? value : describe::quoted(value);
}

std::string settingsText(const std::vector<Setting>& settings)
{
    std::string text;
    for (const auto& setting : settings) {
        text += " " + setting.key + "=" + valueText(setting.value);
    }
    return text;
}

std::string endsText(const std::optional<NodeReference>& from,
                     const std::optional<NodeReference>& to, bool oneWay)
{
    return (from ? " " + toText(*from) : "") + (to ? (oneWay ? " -> " : " ") + toText(*to) : "");
}

std::string argumentsText(const NodeAction& act)
{
    return " " + toText(act.node);
}

std::string argumentsText(const LinkAction& act)
{
    return endsText(act.from, act.to, act.oneWay);
}

std::string argumentsText(const Partition& act)
{
    std::string text;
    for (const auto& group : act.groups) {
        std::string names;
        for (const auto& who : group) {
            names += (names.empty() ? "" : " ") + toText(who);
        }
        text += " {" + names + "}";
    }
    return text;
}

std::string argumentsText(const ConfigureLink& act)
{
    return endsText(act.from, act.to, act.oneWay)
        + (act.settings.empty() ? " reset" : settingsText(act.settings));
}

std::string argumentsText(const MessageAction& act)
{
    std::string text;
    if (const auto& name = act.name) {
        text += fmt::format(" {} from {} to {}", name->type, toText(name->from), toText(name->to));
        text += name->number == 1 ? "" : fmt::format(" number {}", name->number);
    } else {
        text += fmt::format(" #{}", act.message.value);
    }
    return act.verb == Verb::DelayMessage ? text + " " + toScenarioText(act.by) : text;
}

std::string argumentsText(const TimerAction& act)
{
    auto text = " " + toText(act.node) + " " + act.timer;
    return act.about == 0 ? text : fmt::format("{} about={}", text, act.about);
}

std::string argumentsText(const AddRule& act)
{
    std::string text = " " + std::string(describe::toValue(act.verb).name());
    if (act.verb == network::RuleAction::Delay) {
        text += " " + toScenarioText(act.by);
    }
    text += " " + act.type;
    if (act.from) {
        text += " from " + toText(*act.from);
    }
    if (act.to) {
        text += " to " + toText(*act.to);
    }
    if (act.times) {
        text += fmt::format(" times {}", *act.times);
    }
    if (act.chance) {
        text += fmt::format(" chance {}", *act.chance);
    }
    return act.name.empty() ? text : text + " as " + act.name;
}

std::string argumentsText(const Reseed& act)
{
    return " " + std::to_string(act.seed);
}

std::string argumentsText(const RemoveRule& act)
{
    return act.name.empty() ? "" : " " + act.name;
}

template <NodeConditionForm Form>
std::string argumentsText(const Form& act)
{
    return " " + toText(act.node) + " " + act.conditionText();
}

std::string argumentsText(const Request& act)
{
    std::string text = " " + act.body.text;
    if (act.from) {
        text += " from " + toText(*act.from);
    }
    return act.to ? text + " to " + toText(*act.to) : text;
}

std::string argumentsText(const EndFault& act)
{
    return " " + toText(faultOf(act))
        + (act.number == 1 ? "" : fmt::format(" number {}", act.number));
}

std::string argumentsText(const Load& act)
{
    return act.stop ? " stop" : settingsText(act.settings);
}

} // namespace

std::string toText(const NodeReference& who)
{
    return who.query ? "(" + who.source.text + ")" : who.source.text;
}

std::string toText(const Repetition& repetition)
{
    return fmt::format("every {} times {}", toScenarioText(repetition.period), repetition.times);
}

std::string toText(const Act& act)
{
    return std::string(cardOf(verbOf(act)).word)
        + std::visit([](const auto& each) { return argumentsText(each); }, act);
}

std::string toText(const std::vector<Setting>& settings)
{
    return settingsText(settings).erase(0, 1);
}

} // namespace lightcone::faults::actions
