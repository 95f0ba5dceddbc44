/// Implements the edits of the faults in a draft.
#include "engine/analysis/requests/request_model.h"
#include "engine/faults/actions/verbs.h"
#include "engine/scenario/parser/named_nodes.h"
#include "engine/session/editing/draft.h"

#include <fmt/format.h>
#include <utility>

namespace lightcone::session {
namespace {

Error noLineMade(EventId event)
{
    return fail(fmt::format("event {} is not an action of a scenario line", event.value));
}

Error notAccepted(const faults::actions::Request& request)
{
    return fail(request.to ? fmt::format("{} does not accept the request '{}'", toText(*request.to),
                                         request.body.text)
                           : fmt::format("no node accepts the request '{}'", request.body.text));
}

std::vector<std::string> namesIn(faults::actions::Act act)
{
    std::vector<std::string> names;
    for (const auto* who : scenario::parser::referencesIn(act)) {
        names.push_back(who->source.text);
    }
    return names;
}

/// Replaces each name of `before` by its counterpart in `after`, and the other way round.
faults::actions::Act withNamesSwapped(faults::actions::Act act,
                                      const std::vector<std::string>& before,
                                      const std::vector<std::string>& after)
{
    std::map<std::string, std::string> swaps;
    for (std::size_t i = 0; i < std::min(before.size(), after.size()); ++i) {
        swaps[before[i]] = after[i];
        swaps.emplace(after[i], before[i]);
    }
    for (auto* who : scenario::parser::referencesIn(act)) {
        if (const auto swap = swaps.find(who->source.text); swap != swaps.end()) {
            who->source.text = swap->second;
        }
    }
    return act;
}

/// Returns the fault's act on `newNode` instead of `oldNode`. A fault on a region moves to the
/// region of the new node.
Result<faults::actions::Act> actOnOtherNode(const faults::actions::FaultOccurrence& fault,
                                            NodeId oldNode, NodeId newNode,
                                            const trace::RunInfo& about)
{
    const auto names = namesIn(fault.act);
    for (auto name = names.begin(); !oldNode && name != names.end(); ++name) {
        const auto node = about.names().find(*name);
        oldNode = node && !isClient(*node) ? *node : NodeId{};
    }
    oldNode = oldNode || fault.nodes.empty() ? oldNode : fault.nodes.front();
    const auto regionOf = [&](NodeId node) {
        const auto found = std::ranges::find_if(about.regions, [&](const trace::Region& each) {
            return std::ranges::contains(each.nodes, node);
        });
        return found != about.regions.end() ? found->name : std::string();
    };
    if (std::ranges::contains(names, regionOf(oldNode)) && !regionOf(newNode).empty()) {
        return withNamesSwapped(fault.act, {regionOf(oldNode)}, {regionOf(newNode)});
    }
    if (!oldNode
        || std::ranges::count(fault.nodes, oldNode)
                + std::ranges::count(names, about.nameOf(oldNode))
            == 0) {
        return fail("this fault does not involve that node");
    }
    return withNamesSwapped(fault.act, {about.nameOf(oldNode)}, {about.nameOf(newNode)});
}

/// Returns false if the requests go to members of different kinds, such as a backend and an agent.
bool goesToSameKind(const faults::actions::Request& one, const faults::actions::Request& other,
                    const trace::RunInfo& about)
{
    const auto kindOf = [&](const faults::actions::Request& request) {
        const auto member = std::ranges::find(
            about.members, request.to ? request.to->source.text : "", &node::Member::name);
        return member != about.members.end() ? member->role : std::string();
    };
    return one.body != other.body || kindOf(one) == kindOf(other);
}

/// Returns the act if it fills a disk, or else nullptr. A node crashes when it writes to a full
/// disk, so recovery from this fault also needs a restart.
const faults::actions::SetDisk* fullDiskOf(const faults::actions::Act& act)
{
    const auto* disk = std::get_if<faults::actions::SetDisk>(&act);
    return disk != nullptr && disk->state == faults::actions::DiskState::Full ? disk : nullptr;
}

} // namespace

bool ScenarioDraft::FaultShape::overlaps(Instant begin, Instant end) const
{
    if (end < from) {
        return false;
    }
    const auto last = repetition.times > 1
        ? std::min<std::int64_t>((end - from) / repetition.period, repetition.times - 1)
        : 0;
    return !to || startOfOccurrence(*to, repetition, static_cast<std::uint32_t>(last)) > begin;
}

Result<void> ScenarioDraft::edit(const FaultEdit& edit)
{
    beginEditing();
    return std::visit([this](const auto& each) { return this->apply(each); }, edit);
}

Result<void> ScenarioDraft::checkShape(const FaultShape& shape) const
{
    if (shape.from < Instant{} || shape.from > m_end) {
        return fail("expected a fault that begins within the run");
    }
    if (shape.to && shape.to <= shape.from) {
        return fail("expected a fault that ends after it begins");
    }
    const auto [period, times] = shape.repetition;
    if (times < 1 || times > faults::actions::maxRepetitions
        || (times > 1 && period <= Duration::zero())) {
        return fail(fmt::format("expected 1 to {} repetitions, with a period greater than 0",
                                faults::actions::maxRepetitions));
    }
    return {};
}

Result<void> ScenarioDraft::checkAccepted(const trace::Trace& rerun, EventId fault) const
{
    if (!m_editsRequest || !fault) {
        return {};
    }
    const analysis::requests::RequestModel model(rerun);
    const bool hasEnded = std::ranges::any_of(model.endedAfter(fault), [&](const auto& request) {
        return rerun[request.first].cause == fault;
    });
    if (!hasEnded || model.faults()->find(fault) != nullptr) {
        return {};
    }
    const auto line = std::ranges::find_if(m_lines, &DraftLine::isEdited);
    return notAccepted(std::get<faults::actions::Request>(line->act()));
}

/// Rewrites the later repairs that refer to a fault of this kind by number, such as `unrule 2`,
/// because an edit can change the numbers.
void ScenarioDraft::renumberFor(const Act& fault)
{
    if (std::holds_alternative<faults::actions::AddRule>(fault)) {
        nameRemovedRules();
    }
    replaceEndLines(fault);
}

Result<void> ScenarioDraft::apply(const AddFault& add)
{
    const bool isInstant = !m_rules->isLasting(add.act) && add.to == add.from;
    FaultShape shape{add.act, add.from, isInstant ? std::nullopt : add.to,
                     add.repetition.value_or(faults::actions::Repetition{})};
    if (auto fits = checkShape(shape); !fits) {
        return fits;
    }
    if (shape.to && !m_rules->isLasting(add.act)) {
        return fail("no action ends this fault");
    }
    pinFrom(add.from);
    m_editsRequest = verbOf(add.act) == faults::actions::Verb::Request && add.further.empty()
        && m_rules->isLasting(add.act);
    for (std::size_t i = 0; i <= add.further.size(); ++i) {
        if (i > 0) {
            shape = {add.further[i - 1], add.from, std::nullopt, shape.repetition};
        }
        if (m_rules->isRepair(shape.act)) {
            addRepair(shape.act, add.from);
            continue;
        }
        renumberFor(shape.act);
        FaultLines lines{insert(shape.act, add.from)};
        lines.start->isEdited = true;
        setCloses(lines, i == 0 && add.closesConnections);
        if (auto placed = place(lines, shape); !placed) {
            return placed;
        }
    }
    return {};
}

Result<void> ScenarioDraft::apply(const DeleteFault& remove)
{
    const auto* fault = m_faults->find(remove.fault);
    if (fault == nullptr || find(fault->id()) == m_lines.end()) {
        return noLineMade(remove.fault);
    }
    separateFault(*fault);
    auto lines = linesOf(find(fault->id()), fault->id());
    // If the removed fault is a partition that replaced earlier cuts, keep its `heal`. Those cuts
    // now need the `heal` to end.
    for (const auto* replaced : m_faults->endedBy(fault->id())) {
        const auto line = find(replaced->start);
        if (lines.repair && line != m_lines.end() && !line->line->length
            && m_rules->reachOf((*lines.repair)->act(), replaced->act) != RepairReach::None) {
            lines.repair.reset();
        }
    }
    for (const auto& group : {laterLinesOf(*fault).lines, lines.all()}) {
        for (const auto line : group) {
            line->erase();
        }
    }
    pinFrom(fault->from());
    renumberFor(fault->first().act);
    return {};
}

Result<void> ScenarioDraft::apply(const ChangeFault& change)
{
    const auto* fault = m_faults->find(change.fault);
    if (fault == nullptr || find(fault->id()) == m_lines.end()) {
        return noLineMade(change.fault);
    }
    const auto& old = fault->first();
    const auto& about = m_trace->about();
    const auto act = !change.act && change.newNode
        ? actOnOtherNode(old, change.oldNode, change.newNode, about)
        : Result<Act>(change.act.value_or(old.act));
    if (!act) {
        return act.error();
    }
    const auto* request = std::get_if<faults::actions::Request>(&*act);
    const auto* oldRequest = std::get_if<faults::actions::Request>(&old.act);
    if (request != nullptr && oldRequest != nullptr
        && !goesToSameKind(*request, *oldRequest, about)) {
        return notAccepted(*request);
    }
    m_editsRequest = request != nullptr;

    separateFault(*fault);
    const auto later = laterLinesOf(*fault);
    const bool isLasting = m_rules->isLasting(*act);
    FaultShape shape{*act, change.from, isLasting ? change.to : std::nullopt,
                     change.repetition.value_or(later.repetition)};
    if (auto fits = checkShape(shape); !fits) {
        return fits;
    }
    const auto start = find(fault->id());
    start->isEdited = true;
    for (const auto line : later.lines) {
        line->erase();
    }
    const bool onlyResizes = shape.from == old.from && shape.act == old.act
        && old.joinedActs.empty() && later.repetition.times == 1 && shape.repetition.times == 1
        && !change.closesConnections.value_or(false);
    pinFrom(onlyResizes ? std::min({old.to.value_or(m_end), shape.to.value_or(m_end), m_end})
                        : std::min(old.from, shape.from));
    if (!start->line) {
        return fail("this action refers to an event number, so it cannot be moved");
    }

    // The repair line can come before the end of the fault. For example, a full disk is repaired
    // first, and the fault ends when the crashed node restarts.
    auto lines = linesOf(start, fault->id());
    const auto length = start->line->length;
    const auto undoneAt = lines.repair ? (*lines.repair)->begin
        : length                       ? saturatedSum(start->begin, *length)
                                       : Instant::max();
    const auto recoveryTime = old.to && undoneAt < old.to && fullDiskOf(*act) != nullptr
        ? *old.to - undoneAt
        : Duration::zero();
    const bool keepsPendingEnd = isLasting && !old.to && !shape.to;
    const bool endsByItself = old.repair && (*m_trace)[old.repair].kind != trace::Kind::Act
        && undoneAt == Instant::max() && shape.to == shape.from + (*old.to - old.from)
        && shape.act == old.act;
    if (keepsPendingEnd && undoneAt != Instant::max()) {
        const bool isAhead = lines.repair && !(*lines.repair)->event;
        shape.to = isAhead ? undoneAt : saturatedSum(shape.from, undoneAt - start->begin);
    } else if (keepsPendingEnd) {
        lines.repair.reset(); // only a run can determine the repair's time
    } else if (endsByItself) {
        shape.to.reset();
    }

    renumberFor(old.act);
    renumberFor(shape.act);
    if (lines.repair && !(*lines.repair)->line) {
        lines.repair.reset();
    }
    if (shape.act != old.act) {
        setAct(lines, shape.act);
    }
    if (shape.from != old.from) {
        moveTo(start, shape.from);
        for (const auto line : lines.closes) {
            moveTo(line, shape.from);
        }
    }
    setCloses(lines, change.closesConnections.value_or(!lines.closes.empty()));
    const auto shift = shape.to && old.to ? *shape.to - *old.to : shape.from - old.from;
    for (const auto line : lines.recoveries) {
        if (old.to.has_value() != change.to.has_value()) {
            line->erase();
        } else if (line->begin + shift <= start->begin) {
            moveTo(line, shape.to.value_or(start->begin));
        } else if (shift != Duration::zero()) {
            moveTo(line, line->begin + shift);
        }
    }
    shape.isRecovered = !keepsPendingEnd;
    return place(lines, shape, recoveryTime);
}

/// Changes the act of a fault. The fault's other lines, such as its repair, get the new targets.
/// They are removed if they do not fit the new kind of fault.
void ScenarioDraft::setAct(FaultLines& lines, const Act& requested)
{
    const auto old = lines.start->act();
    auto act = requested;
    const auto* oldRule = std::get_if<faults::actions::AddRule>(&old);
    if (auto* rule = std::get_if<faults::actions::AddRule>(&act);
        rule != nullptr && oldRule != nullptr && rule->name.empty()) {
        rule->name = oldRule->name;
    }
    const auto* oldMessage = std::get_if<faults::actions::MessageAction>(&old);
    if (auto* message = std::get_if<faults::actions::MessageAction>(&act); message != nullptr
        && oldMessage != nullptr && oldMessage->name
        && message->message
            == faults::actions::actOf(m_trace->about(), (*m_trace)[lines.start->event]).message) {
        *message = {message->verb, {}, message->by, oldMessage->name};
    }
    lines.start->pin(act);
    lines.start->repeats.clear();
    const auto retargeted = [&](LineRef line) {
        return withNamesSwapped(line->act(), namesIn(old), namesIn(act));
    };
    if (lines.repair) {
        const auto moved = retargeted(*lines.repair);
        const auto repair =
            m_rules->reachOf(moved, act) == RepairReach::Whole ? moved : m_rules->repairFor(act);
        if (repair) {
            (*lines.repair)->pin(*repair);
        } else {
            (*std::exchange(lines.repair, std::nullopt))->erase();
        }
    }
    for (const auto line : lines.closes) {
        line->pin(retargeted(line));
    }
    for (const auto line : lines.recoveries) {
        if (fullDiskOf(old) != nullptr && fullDiskOf(act) != nullptr) {
            line->pin(retargeted(line));
        } else {
            line->erase();
        }
    }
    std::erase_if(lines.recoveries, [](LineRef line) { return !line->line; });
}

void ScenarioDraft::setCloses(FaultLines& lines, bool closes)
{
    const auto& act = lines.start->act();
    const auto* crash = std::get_if<faults::actions::NodeAction>(&act);
    if (!closes || verbOf(act) != faults::actions::Verb::Crash
        || findRegion(m_trace->about().regions, crash->node.source.text) != nullptr) {
        for (const auto line : std::exchange(lines.closes, {})) {
            line->erase();
        }
    } else if (lines.closes.empty()) {
        lines.closes.push_back(
            insert(faults::actions::LinkAction{faults::actions::Verb::Close, crash->node},
                   lines.start->begin, lines.start));
    }
}

/// Sets the end and the repetition of a fault whose first line is already in position. The repair
/// line comes `recoveryTime` before the end.
Result<void> ScenarioDraft::place(FaultLines& lines, const FaultShape& shape, Duration recoveryTime)
{
    if (std::holds_alternative<faults::actions::Request>(shape.act)) {
        if (auto alone =
                m_rules->isLasting(shape.act) ? checkRequestIsAlone(shape) : Result<void>();
            !alone) {
            return alone;
        }
    } else if (m_rules->isLasting(shape.act)) {
        protectFromOtherRepairs(lines, shape);
    }
    std::erase_if(lines.recoveries, [&](LineRef line) {
        if (line->line && touchesOtherFault(line->act(), line->begin)) {
            line->erase();
        }
        return !line->line;
    });
    if (!shape.to) {
        lines.start->setLength(std::nullopt);
        if (lines.repair) {
            (*std::exchange(lines.repair, std::nullopt))->erase();
        }
    } else if (auto ended = setEnd(lines,
                                   *shape.to - recoveryTime > shape.from ? *shape.to - recoveryTime
                                                                         : *shape.to,
                                   shape.repetition.times > 1);
               !ended) {
        return ended;
    }
    if (const auto* disk = fullDiskOf(shape.act)) {
        const faults::actions::NodeAction restart{faults::actions::Verb::Restart, disk->node};
        if (shape.isRecovered && shape.to && shape.to <= m_end && lines.recoveries.empty()
            && !touchesOtherFault(restart, *shape.to)) {
            lines.recoveries.push_back(insert(restart, *shape.to));
        }
        for (const auto line : lines.recoveries) {
            if (lines.repair && line->begin == (*lines.repair)->begin) {
                moveTo(line, line->begin); // puts the restart below the repair
            }
        }
    }
    for (const auto line : lines.recoveries) {
        line->isOptional = true;
    }
    for (const auto line : lines.all()) {
        repeat(line, shape.repetition);
    }
    return {};
}

} // namespace lightcone::session
