/// The edits of a draft's faults.
#include "engine/faults/actions/repair.h"
#include "engine/scenario/parser/named_nodes.h"
#include "engine/scenario/parser/respelling.h"
#include "engine/session/editing/draft.h"

#include <fmt/format.h>
#include <set>

namespace lightcone::session {
namespace {

Result<void> checkFaultTimes(Instant from, std::optional<Instant> to, Instant end)
{
    if (from < Instant{} || from > end) {
        return fail("expected a fault that begins within the run");
    }
    return to && to <= from ? fail("expected a fault that ends after it begins") : Result<void>();
}

Error noLineMade(EventId event)
{
    return fail(fmt::format("event {} is not an action of a scenario line", event.value));
}

void swapNodesOf(DraftLine& line, const std::string& one, const std::string& other)
{
    auto act = line.pinned.value_or(*line.as<faults::actions::Act>());
    for (auto* who : scenario::parser::referencesIn(act)) {
        auto& name = who->source.text;
        name = name == one ? other : name == other ? one : name;
    }
    line.pinned = act;
    line.setStatement(act);
}

bool addsRule(const faults::actions::Act& act)
{
    return std::holds_alternative<faults::actions::AddRule>(act);
}

} // namespace

bool cutsLinks(const faults::actions::Act& act)
{
    const auto repair = repairOf(act);
    return repair && std::holds_alternative<faults::actions::LinkAction>(*repair);
}

Result<void> ScenarioDraft::edit(const FaultEdit& edit)
{
    return std::visit([this](const auto& each) { return this->apply(each); }, edit);
}

Result<void> ScenarioDraft::apply(const AddFault& add)
{
    if (auto fits = checkFaultTimes(add.from, add.to, m_end); !fits) {
        return fits;
    }
    pinFrom(add.from);
    if (addsRule(add.act)) {
        nameRemovedRules();
    }
    const auto line = insert(add.act, add.from);
    line->isEdited = true;
    narrowRepairs(*line, add.to.value_or(Instant::max()));
    return setEnd(line, add.to);
}

Result<void> ScenarioDraft::apply(const DeleteFault& remove)
{
    const auto line = find(remove.fault);
    if (line == m_lines.end()) {
        return noLineMade(remove.fault);
    }
    const auto old = faultOf(*line);
    for (const auto each : {ownRepairOf(remove.fault), line}) {
        if (each != m_lines.end()) {
            *each = {each->comment + scenario::parser::commentsOf(each->text)};
        }
    }
    m_repairs.erase(remove.fault);
    pinFrom(old.from);
    if (addsRule(old.act)) {
        nameRemovedRules();
    }
    return {};
}

Result<void> ScenarioDraft::apply(const ChangeFault& change)
{
    const auto line = find(change.fault);
    if (line == m_lines.end()) {
        return noLineMade(change.fault);
    }
    if (auto fits = checkFaultTimes(change.from, change.to, m_end); !fits) {
        return fits;
    }
    const auto old = faultOf(*line);
    const auto node = change.oldNode || old.nodes.empty() ? change.oldNode : old.nodes.front();
    const bool changesNode = change.newNode && change.newNode != node;
    if (changesNode && std::ranges::count(old.nodes, node) == 0) {
        return fail("this fault does not involve that node");
    }
    const auto repair = ownRepairOf(change.fault);
    const bool moves = change.from != old.from;
    pinFrom(moves || changesNode
                ? std::min(old.from, change.from)
                : std::min({old.to.value_or(m_end), change.to.value_or(m_end), m_end}));
    if (!line->line) {
        return fail("this action refers to an event number, so it cannot be moved");
    }
    if (addsRule(old.act)) {
        nameRemovedRules();
    }
    line->isEdited = true;
    if (moves) {
        moveTo(line, change.from);
    }
    if (changesNode) {
        if (repair != m_lines.end() && repair->line && !repair->pinned) {
            repair->pinned = repairOf(old.act);
        }
        for (const auto each : {line, repair}) {
            if (each != m_lines.end() && each->line) {
                swapNodesOf(*each, m_trace->about().nameOf(node),
                            m_trace->about().nameOf(change.newNode));
            }
        }
    }
    narrowRepairs(*line, change.to.value_or(Instant::max()));
    return old.to || change.to ? setEnd(line, change.to) : Result<void>();
}

Result<void> ScenarioDraft::setEnd(Lines::iterator fault, std::optional<Instant> to)
{
    to = to ? std::max(*to, fault->begin + Duration(1)) : to;
    const auto repair = ownRepairOf(fault->event);
    if (repair != m_lines.end() || !to) {
        fault->setLength(std::nullopt);
        if (repair != m_lines.end() && !to) {
            *repair = {repair->comment + scenario::parser::commentsOf(repair->text)};
        } else if (to && (!repair->event || to != (*m_trace)[repair->event].at)) {
            moveTo(repair, *to);
        }
        return {};
    }
    nameRule(*fault);
    const auto ending = repairOf(*fault->pinned);
    if (!ending) {
        return fail("no action ends this fault");
    }
    if (fault->isManual()) {
        insert(*ending, *to);
    } else {
        fault->setLength(*to - fault->begin);
    }
    return {};
}

/// A line with `heal` would also end a cut that shares links with its own. The end of a `for`
/// spares the other cuts of the script, so overlapping cuts get that form.
void ScenarioDraft::separateCuts(const DraftLine& fault, Instant to)
{
    const auto sharesLinks = [&](const EditableFault& other) {
        return other.event != fault.event && cutsLinks(other.act) && other.from < to
            && other.to.value_or(Instant::max()) > fault.begin
            && (verbOf(other.act) != faults::actions::Verb::Cut
                || verbOf(*fault.pinned) != faults::actions::Verb::Cut);
    };
    const auto replaceByLengths = [&](EventId event) {
        const auto repair = find(event);
        if (repair == m_lines.end() || verbOf(*repair->pinned) != faults::actions::Verb::Heal) {
            return;
        }
        for (const auto& each : m_faults) {
            const auto line = find(each.event);
            if (each.to && m_repairs.at(each.event) == event && line != m_lines.end()
                && !line->isEdited) {
                if (line->isManual()) {
                    pinFrom(line->begin);
                }
                line->setLength(std::max(repair->begin - line->begin, Duration(1)));
            }
        }
        *repair = {repair->comment + scenario::parser::commentsOf(repair->text)};
    };
    for (const auto& other : m_faults) {
        const auto line = find(other.event);
        if (line == m_lines.end() || !sharesLinks(other)) {
            continue;
        }
        if (line->isManual() || fault.isManual()) {
            pinFrom(std::min(line->begin, fault.begin));
        }
        if (other.to && other.to < to) {
            replaceByLengths(m_repairs.at(other.event));
        } else if (const auto own = ownRepairOf(fault.event);
                   own != m_lines.end() && to != Instant::max()) {
            *own = {own->comment + scenario::parser::commentsOf(own->text)};
        }
    }
}

/// A plain `heal` ends all faults of links. Where the edit would make one end the wrong fault, each
/// fault that it has ended gets a repair of its own.
void ScenarioDraft::narrowRepairs(const DraftLine& fault, Instant to)
{
    const auto isOfLinks = [](const faults::actions::Act& act) {
        const auto repair = repairOf(act);
        return repair
            && (std::holds_alternative<faults::actions::LinkAction>(*repair)
                || std::holds_alternative<faults::actions::ConfigureLink>(*repair));
    };
    if (!isOfLinks(*fault.pinned)) {
        return;
    }
    if (cutsLinks(*fault.pinned)) {
        separateCuts(fault, to);
    }
    const faults::actions::Act healAll = faults::actions::LinkAction{faults::actions::Verb::Heal};
    const auto own = ownRepairOf(fault.event);
    std::set<EventId> narrowed;
    for (const auto& other : m_faults) {
        if (other.event == fault.event || !isOfLinks(other.act)) {
            continue;
        }
        if (own != m_lines.end() && other.from <= to && (!other.to || other.to > to)) {
            own->setStatement(*repairOf(*fault.pinned));
        }
        const auto line = other.to ? find(m_repairs.at(other.event)) : m_lines.end();
        if (line == m_lines.end() || line->pinned != healAll || line->begin <= fault.begin
            || line->begin >= to) {
            continue;
        }
        if (narrowed.insert(line->event).second) {
            line->setStatement(*repairOf(other.act));
        } else {
            insert(*repairOf(other.act), line->begin);
        }
    }
}

void ScenarioDraft::nameRule(DraftLine& line)
{
    auto* rule = std::get_if<faults::actions::AddRule>(&line.pinned.value());
    if (rule == nullptr || !rule->name.empty()) {
        return;
    }
    const auto all = text();
    for (int number = 1; all.find(rule->name) != std::string::npos; ++number) {
        rule->name = fmt::format("rule{}", number);
    }
    line.setStatement(*line.pinned);
}

/// `unrule 2` means another rule after an edit of the rules.
void ScenarioDraft::nameRemovedRules()
{
    for (const auto& fault : m_faults) {
        const auto line = find(fault.event);
        const auto repair = ownRepairOf(fault.event);
        if (addsRule(fault.act) && line != m_lines.end() && repair != m_lines.end()
            && repair->begin >= m_changed) {
            nameRule(*line);
            repair->pinned = repairOf(*line->pinned);
            repair->setStatement(repair->pinned.value());
        }
    }
}

} // namespace lightcone::session
