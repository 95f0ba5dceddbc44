#include "engine/render/timeline/log_changes.h"

#include "engine/render/drawing/meaning.h"

#include <algorithm>
#include <iterator>
#include <optional>

namespace lightcone::render {
namespace {

/// A node's log at one event.
struct LogFields
{
    describe::Value log{};
    std::uint64_t start = 1;
    std::optional<std::uint64_t> committed{};

    [[nodiscard]] std::uint64_t end() const { return start + elementsOf(&log).size(); }

    [[nodiscard]] const describe::Value* at(std::uint64_t index) const
    {
        const auto* entry =
            index >= start && index < end() ? &elementsOf(&log)[index - start] : nullptr;
        return entry != nullptr && !isHole(*entry) ? entry : nullptr;
    }
};

/// Calls compare(step, before, after) for each step.
template <class Compare>
void visitAroundSteps(const trace::Trace& trace, const trace::StateSource& states,
                      const std::vector<EventId>& steps, Compare compare)
{
    using describe::Facet;
    const auto& shape = *trace.about().card.state;
    const auto fieldsOf = [&](const trace::MemberFields& members, EventId step) {
        const auto fieldWith = [&](Facet facet) {
            const auto index = shape.fieldWith(facet);
            return index ? members.field(trace[step].node, shape.fields[*index].name)
                         : describe::Value();
        };
        const auto start = fieldWith(Facet::LogStart);
        const auto committed = fieldWith(Facet::Committed);
        return LogFields{fieldWith(Facet::Log), numberIn(&start).value_or(1), numberIn(&committed)};
    };
    std::vector<EventId> events;
    for (const auto step : steps) {
        if (events.empty() || events.back().value != step.value - 1) {
            events.emplace_back(step.value - 1);
        }
        events.push_back(step);
    }
    LogFields before;
    auto next = steps.begin();
    states.visitFields(events, [&](EventId event, const trace::MemberFields& members) {
        if (event == *next) {
            compare(event, before, fieldsOf(members, event));
            ++next;
        }
        if (next != steps.end() && next->value == event.value + 1) {
            before = fieldsOf(members, *next);
        }
        return next != steps.end();
    });
}

bool isSameEntry(const describe::Value* one, const describe::Value* other)
{
    if (one == nullptr || other == nullptr) {
        return one == other;
    }
    const auto& names = describe::plainNames();
    return *one == *other
        || (entryEpoch(*one) == entryEpoch(*other)
            && entryText(*one, names) == entryText(*other, names));
}

std::vector<LogChange> logChangesBetween(const LogFields& before, const LogFields& after)
{
    using Kind = LogChange::Kind;
    std::vector<LogChange> changes;
    const auto add = [&](Kind kind, std::uint64_t index, const describe::Value& entry) {
        const bool isCommitted =
            kind != Kind::Overwritten && index <= after.committed.value_or(index);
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
    // A damaged trace can put the two logs far apart, so only indexes with an entry are visited.
    for (auto index = std::max(before.start, after.start); index < before.end(); ++index) {
        if (const auto* old = before.at(index);
            old != nullptr && !isSameEntry(old, after.at(index))) {
            add(Kind::Overwritten, index, *old);
        }
    }
    for (auto index = after.start; index < after.end(); ++index) {
        const auto* entry = after.at(index);
        if (entry != nullptr && !isSameEntry(before.at(index), entry)) {
            add(Kind::Appended, index, *entry);
        } else if (entry != nullptr && index > before.committed.value_or(0)
                   && index <= after.committed.value_or(0)) {
            add(Kind::Committed, index, *entry);
        }
    }
    std::ranges::stable_sort(changes, {}, &LogChange::kind);
    return changes;
}

} // namespace

void LogChangeCache::read(const trace::Trace& trace, const trace::StateSource& states,
                          std::span<const EventId> steps)
{
    const auto& shape = trace.about().card.state;
    std::vector<EventId> unread;
    std::ranges::copy_if(steps, std::back_inserter(unread),
                         [this](EventId step) { return !m_changes.contains(step); });
    if (unread.empty() || !shape || !shape->fieldWith(describe::Facet::Log)) {
        return;
    }
    visitAroundSteps(
        trace, states, unread, [&](EventId step, const LogFields& before, const LogFields& after) {
            // A restarted node reloads its log from disk. Those entries must not count as appended.
            const bool isKnown = after.log.exists()
                && (before.log.exists() || trace[step].kind == trace::Kind::Start);
            m_changes[step] = isKnown ? logChangesBetween(before, after) : std::vector<LogChange>();
        });
}

std::span<const LogChange> LogChangeCache::changesOf(EventId step) const
{
    const auto found = m_changes.find(step);
    return found != m_changes.end() ? found->second : std::span<const LogChange>();
}

} // namespace lightcone::render
