#include "engine/session/editing/planned_faults.h"

#include "engine/faults/actions/repair.h"
#include "engine/faults/actions/verbs.h"
#include "engine/session/editing/draft_line.h"

#include <map>

namespace lightcone::session {
namespace {

/// Returns the texts of the written lines that end a fault, from the narrowest to the widest.
std::vector<std::string> writtenRepairsOf(const faults::actions::Act& fault)
{
    using namespace faults::actions;
    const auto end = endOf(fault);
    if (!end) {
        return std::holds_alternative<AddRule>(fault) ? std::vector{toText(Act(RemoveRule{}))}
                                                      : std::vector<std::string>{};
    }
    auto repair = repairOf(fault).value();
    std::vector<Act> repairs{*end, repair};
    const auto* settings = std::get_if<ConfigureLink>(&repair);
    if (const auto* link = std::get_if<LinkAction>(&repair)) {
        if (link->to) {
            repairs.emplace_back(LinkAction{link->verb, link->from, link->to});
            repairs.emplace_back(LinkAction{link->verb, link->to, link->from});
            repairs.emplace_back(LinkAction{link->verb, link->from});
            repairs.emplace_back(LinkAction{link->verb, link->to});
        }
        repairs.emplace_back(LinkAction{link->verb});
    } else if (settings != nullptr) {
        if (settings->to) {
            repairs.emplace_back(ConfigureLink{settings->from, settings->to});
            repairs.emplace_back(ConfigureLink{settings->to, settings->from});
        }
        repairs.emplace_back(LinkAction{Verb::Heal});
    } else if (const auto* clock = std::get_if<SetClock>(&fault)) {
        repairs.emplace_back(SetClock{clock->node,
                                      clock->skew ? std::optional(Duration::zero()) : std::nullopt,
                                      clock->drift ? std::optional(1.0) : std::nullopt});
    } else if (std::holds_alternative<AddRule>(fault)) {
        repairs.emplace_back(RemoveRule{});
    }
    std::vector<std::string> texts;
    for (const auto& each : repairs) {
        texts.push_back(toText(each));
    }
    return texts;
}

/// Returns the end of a fault's last occurrence, or its start if the fault has no end.
Instant lastTimeOf(const PlannedFault& fault)
{
    const auto first = fault.to.value_or(fault.from);
    const auto repeats = fault.repetition ? fault.repetition->times - 1 : 0;
    if (repeats == 0) {
        return first;
    }
    return saturatedSum(first,
                        std::min(fault.repetition->period, Duration::max() / repeats) * repeats);
}

} // namespace

ScenarioSchedule scheduleOf(const scenario::parser::Scenario& scenario)
{
    using faults::actions::VerbRole;
    ScenarioSchedule schedule;
    auto& planned = schedule.faults;
    std::map<std::string, std::vector<std::size_t>> endedBy; // the faults that each line would end
    std::optional<Instant> clock = Instant{};
    for (const auto& line : scenario.lines) {
        if (line.when && line.when->kind == scenario::parser::LineTiming::Kind::Event) {
            continue;
        }
        auto start = startOfLine(line, clock);
        start = start ? std::max(*start, schedule.end) : start; // `until` does not turn time back
        clock = finishOfLine(line, start);
        schedule.end = clock.value_or(start.value_or(schedule.end));
        if (std::holds_alternative<scenario::parser::Stop>(line.statement)) {
            if (start) {
                return schedule;
            }
            break;
        }
        const auto* act = std::get_if<faults::actions::Act>(&line.statement);
        if (act == nullptr || !start) {
            continue;
        }
        const auto role = roleOf(verbOf(*act));
        if (role == VerbRole::EndsFault) {
            const bool endsOne = std::holds_alternative<faults::actions::EndFault>(*act);
            auto& open = endedBy[toText(*act)];
            auto next = open.begin();
            for (bool isDone = false; next != open.end() && !isDone; ++next) {
                if (auto& to = planned[*next].to; !to || to > start) {
                    to = start;
                    isDone = endsOne;
                }
            }
            open.erase(open.begin(), next);
        } else if (role == VerbRole::StartsFault || role == VerbRole::MomentaryFault) {
            for (const auto& repair : writtenRepairsOf(*act)) {
                endedBy[repair].push_back(planned.size());
            }
            const auto to = line.length            ? saturatedSum(*start, *line.length)
                : role == VerbRole::MomentaryFault ? start
                                                   : std::nullopt;
            planned.push_back({line.position.line, *act, *start, to, line.repetition});
        }
    }
    for (const auto& fault : planned) {
        schedule.end = std::max(schedule.end, lastTimeOf(fault));
    }
    return schedule;
}

} // namespace lightcone::session
