/// Maintains the ends of a draft's faults. The end of one fault must never end another fault.
#include "engine/scenario/parser/named_nodes.h"
#include "engine/session/editing/draft.h"

#include <fmt/format.h>
#include <iterator>
#include <utility>

namespace lightcone::session {
namespace {

bool namesRegion(faults::actions::Act act, const trace::RunInfo& about)
{
    return std::ranges::any_of(scenario::parser::referencesIn(act), [&](const auto* who) {
        return findRegion(about.regions, who->source.text) != nullptr;
    });
}

bool isCrashOrPause(const faults::actions::Act& act)
{
    return verbOf(act) == faults::actions::Verb::Crash
        || verbOf(act) == faults::actions::Verb::Pause;
}

bool isActiveAfter(const faults::actions::FaultOccurrence& occurrence, Instant at)
{
    return occurrence.from <= at && occurrence.to.value_or(Instant::max()) > at;
}

} // namespace

/// Makes the fault end at `to`. If a repair line would also affect another fault, it is replaced by
/// `for`, because the end of a `for` undoes only its own fault.
Result<void> ScenarioDraft::setEnd(FaultLines& lines, Instant to, bool repeats)
{
    const auto start = lines.start;
    to = std::max(to, start->begin + Duration(1));
    if (!lines.repair || repeats) {
        nameRule(*start);
    }
    const auto ending = lines.repair ? (*lines.repair)->act() : m_rules->repairFor(start->act());
    if (!ending) {
        return fail("no action ends this fault");
    }
    const bool isRequest = std::holds_alternative<faults::actions::Request>(*ending);
    if ((!isRequest && (repeats || (!lines.repair && !start->isManual())))
        || touchesOtherFault(*ending, to)) {
        if (lines.repair) {
            (*std::exchange(lines.repair, std::nullopt))->erase();
        }
        if (isRequest) { // Another request starts at `to`, and replaces this one.
            start->setLength(std::nullopt);
        } else {
            if (start->isManual()) {
                pinFrom(start->begin);
            }
            start->setLength(to - start->begin);
        }
        return {};
    }
    start->setLength(std::nullopt);
    if (!lines.repair) {
        lines.repair = insert(*ending, to);
    } else if (const auto repair = *lines.repair;
               to != (repair->event ? (*m_trace)[repair->event].at : repair->begin)) {
        moveTo(repair, to);
    }
    return {};
}

/// Repairs faults at the time `at`. A fault with `for` gets a shorter `for`. For any other fault,
/// the new repair replaces the later repair line.
void ScenarioDraft::addRepair(const Act& repair, Instant at)
{
    auto ledger = m_rules->emptyLedger();
    std::map<EventId, const Act*> active;
    bool needsLine = namesRegion(repair, m_trace->about());
    for (const auto& fault : m_faults->all()) {
        for (const auto& occurrence : fault.occurrences) {
            if (isActiveAfter(occurrence, at)) {
                active[occurrence.start] = &occurrence.act;
            }
        }
    }
    std::vector<EventId> ended;
    for (const auto& [start, act] : active) {
        ledger.apply(*act, start);
        if (std::holds_alternative<faults::actions::Request>(*act)
            && m_rules->reachOf(repair, *act) == RepairReach::Whole) {
            ended.push_back(start);
        }
    }
    const auto touched = ledger.affectedBy(repair);
    std::ranges::copy(ledger.apply(repair, trace::newestEvent), std::back_inserter(ended));
    needsLine = needsLine || ended.empty() || touched.size() > ended.size();
    for (const auto key : ended) {
        const auto start = separateOccurrence(key);
        if (start == m_lines.end()) {
            needsLine = true;
        } else if (const auto length = start->line->length;
                   length && start->begin < at && at <= saturatedSum(start->begin, *length)) {
            start->setLength(at - start->begin);
            start->isEdited = true;
        } else {
            needsLine = true;
            if (const auto own = linesOf(start, key).repair; own && (*own)->begin >= at) {
                (*own)->erase();
            }
        }
    }
    if (needsLine) {
        insert(repair, at)->isEdited = true;
    }
}

bool ScenarioDraft::touchesOtherFault(const Act& repair, Instant at)
{
    const auto touches = [&](const Act& fault) {
        return m_rules->reachOf(repair, fault) != RepairReach::None;
    };
    for (const auto& fault : m_faults->all()) {
        for (const auto& occurrence : fault.occurrences) {
            const auto line =
                isActiveAfter(occurrence, at) ? find(occurrence.start) : m_lines.end();
            if (line != m_lines.end() && !line->isEdited && touches(occurrence.act)) {
                return true;
            }
        }
    }
    return at > m_end && std::ranges::any_of(m_lines, [&](const DraftLine& line) {
               return line.key && !line.isEdited && (!line.event || line.line->repetition)
                   && line.begin <= at && touches(line.act());
           });
}

/// Fails if a fault that is injected by a request would overlap a fault on the same setting of the
/// node. The request that repairs either fault would end both.
Result<void> ScenarioDraft::checkRequestIsAlone(const FaultShape& shape)
{
    if (shape.repetition.times > 1 && shape.to
        && *shape.to - shape.from >= shape.repetition.period) {
        return fail("expected a fault that ends before it repeats");
    }
    const auto repair = m_rules->repairFor(shape.act).value();
    for (const auto& fault : m_faults->all()) {
        for (const auto& other : fault.occurrences) {
            const auto line = find(other.start);
            if (line != m_lines.end() && !line->isEdited
                && (shape.to || shape.from >= other.from) // else the other fault replaces it
                && shape.overlaps(other.from, other.to.value_or(Instant::max()) - Duration(1))
                && m_rules->reachOf(repair, other.act) != RepairReach::None) {
                return fail(fmt::format("this fault would overlap '{}'", toText(other.act)));
            }
        }
    }
    return {};
}

/// Rewrites the written repairs of other faults that would also end the edited fault.
void ScenarioDraft::protectFromOtherRepairs(const FaultLines& lines, const FaultShape& shape)
{
    const auto own = lines.all();
    std::vector<LineRef> repairs;
    bool isBelow = false;
    for (auto line = m_lines.begin(); line != m_lines.end(); ++line) {
        isBelow = isBelow || line == lines.start;
        if (line->key && line->begin >= m_changed && (isBelow || line->begin > shape.from)
            && shape.overlaps(line->begin, line->begin) && !std::ranges::contains(own, line)
            && m_rules->reachOf(line->act(), shape.act) != RepairReach::None) {
            repairs.push_back(line);
        }
    }
    // A node that is down cannot crash, so the rerun drops that fault together with its repair.
    const auto cannotStart = [&](EventId key) {
        const auto other = find(key);
        return other != m_lines.end() && !other->isEdited && other->act() == shape.act
            && isCrashOrPause(shape.act) && shape.overlaps(other->begin, other->begin);
    };
    for (const auto line : repairs) {
        if (!line->line || (line->ended.size() == 1 && cannotStart(line->ended.front()))) {
            continue;
        }
        if (!line->ended.empty()) {
            if (shape.to || line->event || !std::ranges::contains(line->ended, lines.start->key)) {
                narrowRepair(line, shape.act);
            }
        } else if (shape.to && m_faults->find(line->event) == nullptr) {
            commentOut(*line, "this line would end the edited fault");
        }
    }
}

/// Replaces a repair by narrower ends that undo only the faults which the repair originally ended,
/// and not the edited fault.
void ScenarioDraft::narrowRepair(LineRef repair, const Act& edited)
{
    auto faults = repair->ended;
    std::erase_if(faults, [&](EventId key) {
        const auto line = find(key);
        // A restart that follows a full disk cannot be replaced by a narrower repair.
        return line == m_lines.end() || line->isEdited
            || (verbOf(repair->act()) == faults::actions::Verb::Restart
                && !isCrashOrPause(line->act()));
    });
    if (faults.size() == 1 && !std::holds_alternative<faults::actions::EndFault>(repair->act())) {
        const auto narrower = m_rules->repairFor(separateOccurrence(faults.front())->act());
        if (narrower && m_rules->reachOf(*narrower, edited) == RepairReach::None) {
            repair->pin(*narrower);
            return;
        }
    }
    const auto at = repair->begin;
    repair->erase();
    for (const auto key : faults) {
        const auto line = separateOccurrence(key);
        if (line->isManual()) {
            pinFrom(line->begin);
        }
        nameRule(*line);
        line->setLength(std::max(at - line->begin, Duration(1)));
    }
}

void ScenarioDraft::nameRule(DraftLine& line)
{
    const auto* unnamed = std::get_if<faults::actions::AddRule>(&line.act());
    if (unnamed == nullptr || !unnamed->name.empty()) {
        return;
    }
    auto rule = *unnamed;
    const auto all = text();
    for (int number = 1; all.find(rule.name) != std::string::npos; ++number) {
        rule.name = fmt::format("rule{}", number);
    }
    line.pin(rule);
}

/// Replaces the `end` lines that could match the edited fault. After the edit, `end X number 2`
/// might refer to another of several equal faults.
void ScenarioDraft::replaceEndLines(const Act& fault)
{
    for (auto line = m_lines.begin(); line != m_lines.end(); ++line) {
        if (line->ended.size() == 1 && line->begin >= m_changed
            && std::holds_alternative<faults::actions::EndFault>(line->act())
            && m_rules->reachOf(line->act(), fault) != RepairReach::None) {
            narrowRepair(line, fault);
        }
    }
}

/// Makes `unrule` lines refer to their rules by name. After an edit of the rules, `unrule 2` might
/// refer to another rule.
void ScenarioDraft::nameRemovedRules()
{
    for (const auto& [key, repair] : m_repairs) {
        if (repair->ended.size() != 1 || repair->begin < m_changed
            || !std::holds_alternative<faults::actions::RemoveRule>(repair->act())) {
            continue;
        }
        if (const auto line = find(key); line != m_lines.end() && !line->line->repetition) {
            nameRule(*line);
            repair->pin(m_rules->repairFor(line->act()).value());
        }
    }
}

} // namespace lightcone::session
