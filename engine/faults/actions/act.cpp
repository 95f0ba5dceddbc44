#include "engine/faults/actions/act.h"

#include "engine/faults/actions/suggestion.h"
#include "engine/faults/actions/verbs.h"
#include "engine/faults/actions/word_reader.h"

namespace lightcone::faults::actions {

namespace {

struct VerbOfForm
{
    template <class Form>
    Verb operator()(const Form& act) const
    {
        return act.verb;
    }
    Verb operator()(const Partition&) const { return Verb::Partition; }
    Verb operator()(const ConfigureLink& act) const
    {
        if (act.settings.empty()) {
            return act.from ? Verb::ResetLink : Verb::ResetNetwork;
        }
        return act.from ? Verb::ChangeLink : Verb::ChangeNetwork;
    }
    Verb operator()(const TimerAction& act) const
    {
        return act.picked ? Verb::Pick : Verb::FireTimer;
    }
    Verb operator()(const AddRule&) const { return Verb::AddRule; }
    Verb operator()(const RemoveRule&) const { return Verb::RemoveRule; }
    template <NodeConditionForm Form>
    Verb operator()(const Form& act) const
    {
        return act.kind();
    }
    Verb operator()(const EndFault&) const { return Verb::End; }
    Verb operator()(const Request&) const { return Verb::Request; }
    Verb operator()(const Load&) const { return Verb::Load; }
    Verb operator()(const Reseed&) const { return Verb::Reseed; }
};

} // namespace

Verb verbOf(const Act& act)
{
    return std::visit(VerbOfForm{}, act);
}

Act faultOf(const EndFault& end)
{
    return std::visit([](const auto& form) { return Act(form); }, end.fault);
}

std::optional<Act> parseAct(std::string_view line)
try {
    const auto* card = findVerb(splitVerb(line).word);
    const auto read = card != nullptr ? splitLogicalLines(line) : fail({});
    if (!read || read->lines.size() != 1) {
        return std::nullopt;
    }
    WordReader words(read->lines.front());
    words.seek(1);
    return card->read(words, card->verb);
} catch (const Error&) {
    return std::nullopt;
}

Result<network::LinkChange> changeOf(const ConfigureLink& act)
try {
    network::LinkChange change;
    const auto take = [](const Setting& setting, auto parsed, auto& into) {
        if (!parsed) {
            throw failAt(setting.valuePosition, setting.key + ": " + parsed.error().message);
        }
        into = *parsed;
    };
    for (const auto& setting : act.settings) {
        if (setting.key == "latency") {
            take(setting, network::parseLatency(setting.value), change.latency);
        } else if (setting.key == "loss") {
            take(setting, network::parseChance(setting.value), change.loss);
        } else if (setting.key == "duplicate") {
            take(setting, network::parseChance(setting.value), change.duplicate);
        } else if (setting.key == "reorder") {
            take(setting, network::parseChance(setting.value), change.reorder);
        } else if (setting.key == "reorderBy") {
            take(setting, network::parseBoundedDuration(setting.value), change.reorderBy);
        } else if (setting.key == "bandwidth") {
            take(setting, network::parseBandwidth(setting.value), change.bandwidth);
        } else {
            throw failAt(setting.position,
                         "'" + setting.key + "' is not a link setting: "
                             + suggestion(setting.key,
                                          {"latency", "loss", "duplicate", "reorder", "reorderBy",
                                           "bandwidth"}));
        }
    }
    return change;
} catch (const Error& error) {
    return error;
}

} // namespace lightcone::faults::actions
