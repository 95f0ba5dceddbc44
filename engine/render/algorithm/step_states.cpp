#include "engine/render/algorithm/step_states.h"

#include "engine/render/drawing/meaning.h"

#include <algorithm>

namespace lightcone::render {
namespace {

/// Returns a record of the state's shape in which only the named fields exist. The record itself
/// does not exist if the node is down.
describe::Value partialStateOf(const describe::ShapePtr& shape, const trace::MemberFields& members,
                               NodeId node, const StateFieldNames& names)
{
    describe::Value::List fields(shape->fields.size());
    for (const auto& name : names) {
        const auto own = shape->fieldIndex(name);
        if (const auto index = own ? own : shape->contents(); index && !fields[*index].exists()) {
            fields[*index] = members.field(node, shape->fields[*index].name);
        }
    }
    return std::ranges::any_of(fields, &describe::Value::exists)
        ? describe::Value::list(shape, std::move(fields))
        : describe::Value();
}

bool hasSameCommand(const describe::Value* one, const describe::Value* other)
{
    if (one == nullptr || other == nullptr) {
        return one == other;
    }
    const auto& names = describe::plainNames();
    return *one == *other || entryText(*one, names) == entryText(*other, names);
}

bool isSameEntry(const describe::Value* one, const describe::Value* other)
{
    return hasSameCommand(one, other) && (one == nullptr || entryEpoch(*one) == entryEpoch(*other));
}

} // namespace

StateFieldNames logFieldsOf(const trace::RunInfo& about)
{
    using describe::Facet;
    const auto& shape = about.card.state;
    StateFieldNames names;
    if (shape && shape->fieldWith(Facet::Log)) {
        for (const auto facet : {Facet::Log, Facet::LogStart, Facet::Committed}) {
            if (const auto index = shape->fieldWith(facet)) {
                names.insert(shape->fields[*index].name);
            }
        }
    }
    return names;
}

void visitStepStates(const trace::Trace& trace, const trace::StateSource& states,
                     std::span<const StepFields> steps,
                     const std::function<void(std::size_t, StepStates)>& see)
{
    const auto& shape = trace.about().card.state;
    if (steps.empty() || !shape || shape->kind != describe::ShapeKind::Record) {
        return;
    }
    std::vector<EventId> events;
    for (const auto& each : steps) {
        if (events.empty() || events.back().value != each.step.value - 1) {
            events.emplace_back(each.step.value - 1);
        }
        events.push_back(each.step);
    }
    describe::Value before;
    std::size_t next = 0;
    states.visitFields(events, [&](EventId event, const trace::MemberFields& members) {
        const auto stateOfNext = [&] {
            return partialStateOf(shape, members, trace[steps[next].step].node, steps[next].fields);
        };
        if (event == steps[next].step) {
            const auto after = stateOfNext();
            see(next++, {before.exists() ? &before : nullptr, after.exists() ? &after : nullptr});
        }
        if (next < steps.size() && steps[next].step.value == event.value + 1) {
            before = stateOfNext();
        }
        return next < steps.size();
    });
}

LogView::LogView(const describe::Value* state)
{
    using describe::Facet;
    const auto* log = state != nullptr && state->exists() ? state->findFacet(Facet::Log) : nullptr;
    if (log != nullptr && log->exists()) {
        m_field = log;
        m_start = numberIn(state->findFacet(Facet::LogStart)).value_or(1);
        m_committed = numberIn(state->findFacet(Facet::Committed));
    }
}

std::uint64_t LogView::end() const
{
    return m_start + elementsOf(m_field).size();
}

const describe::Value* LogView::at(std::uint64_t index) const
{
    const auto* entry =
        index >= m_start && index < end() ? &elementsOf(m_field)[index - m_start] : nullptr;
    return entry != nullptr && !isHole(*entry) ? entry : nullptr;
}

std::vector<LogChange> logChangesOf(const trace::Trace& trace, EventId step, StepStates states)
{
    using Kind = LogChange::Kind;
    const LogView before(states.before);
    const LogView after(states.after);
    std::vector<LogChange> changes;
    // A restarted node reloads its log from disk. Those entries must not count as appended.
    if (after.field() == nullptr
        || (before.field() == nullptr && trace[step].kind != trace::Kind::Start)) {
        return changes;
    }
    const auto add = [&](Kind kind, std::uint64_t index, const describe::Value& entry) {
        const bool isCommitted =
            kind != Kind::Overwritten && index <= after.committed().value_or(index);
        const auto run = std::ranges::find_if(changes, [&](const LogChange& each) {
            return each.kind == kind && each.last + 1 == index && each.isCommitted == isCommitted;
        });
        if (run == changes.end()) {
            changes.push_back({kind, index, index, entry, isCommitted});
        } else {
            run->last = index;
            run->entry = entry;
        }
    };
    // An acceptor that accepts the same value in a higher ballot loses nothing.
    const auto isKept =
        std::ranges::contains(trace.about().card.pictures.boards, "ballots", &node::BoardCard::kind)
        ? hasSameCommand
        : isSameEntry;
    // A damaged trace can put the two logs far apart, so only indexes with an entry are visited.
    for (auto index = std::max(before.start(), after.start()); index < before.end(); ++index) {
        if (const auto* old = before.at(index); old != nullptr && !isKept(old, after.at(index))) {
            add(Kind::Overwritten, index, *old);
        }
    }
    for (auto index = after.start(); index < after.end(); ++index) {
        const auto* entry = after.at(index);
        if (entry != nullptr && !isSameEntry(before.at(index), entry)) {
            add(Kind::Appended, index, *entry);
        } else if (entry != nullptr && index > before.committed().value_or(0)
                   && index <= after.committed().value_or(0)) {
            add(Kind::Committed, index, *entry);
        }
    }
    std::ranges::stable_sort(changes, {}, &LogChange::kind);
    return changes;
}

const LogChange* mainChangeOf(std::span<const LogChange> changes)
{
    const LogChange* main = nullptr;
    for (const auto& change : changes) {
        main = change.kind != LogChange::Kind::Overwritten ? &change : main;
    }
    return main;
}

} // namespace lightcone::render
