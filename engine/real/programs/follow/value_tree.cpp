#include "engine/real/programs/follow/value_tree.h"

#include "engine/real/programs/follow/explain.h"
#include "engine/real/programs/follow/spread.h"
#include "engine/trace/event_text.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::real::programs {

namespace {

constexpr std::size_t maxValuesExplained = 100;

bool isCounterWorkload(std::string_view workload)
{
    return workload == "g-counter" || workload == "pn-counter";
}

Result<ValueTree> followCounter(const trace::Trace& trace, EventId last,
                                std::optional<std::int64_t> number)
{
    auto findings = counterFindingsOf(trace, last);
    auto all = std::move(findings.collisions);
    for (auto& each : findings.staleReads) {
        all.push_back(std::move(each.second));
    }
    if (all.empty()) {
        return fail("no writes to a key-value service conflicted, and no final read was stale");
    }
    const auto requested = number.value_or(1);
    if (requested < 1 || requested > std::ssize(all)) {
        return fail(
            fmt::format("expected a finding number from 1 to {}, found {}", all.size(), requested));
    }
    auto story = std::move(all[static_cast<std::size_t>(requested - 1)].tree);
    story.subject = requested;
    story.ofCounter = true;
    for (std::int64_t i = 1; i <= std::ssize(all); ++i) {
        story.lost.push_back(i);
    }
    return story;
}

void addCause(Verdict& violation, const ExplainedTree& reported)
{
    if (reported.tree.cause) {
        violation.event = reported.tree.steps[*reported.tree.cause].event;
        violation.text += "; " + reported.clause;
    }
}

void explainCounter(const trace::Trace& trace, std::vector<Verdict>& violations)
{
    const auto findings = counterFindingsOf(trace, EventId(trace.size()));
    for (auto& violation : violations) {
        if (violation.rule != WorkloadChecker::lostAdditionRule || !violation.event) {
            continue;
        }
        if (!findings.collisions.empty()) {
            addCause(violation, findings.collisions.front());
        } else if (const auto stale = findings.staleReads.find(trace[violation.event].peer);
                   stale != findings.staleReads.end()) {
            addCause(violation, stale->second);
        }
    }
}

} // namespace

Result<ValueTree> followValue(const trace::Trace& trace, EventId last,
                              std::optional<std::int64_t> subject)
{
    const auto& workload = trace.about().card.id;
    if (!canFollowValues(workload)) {
        return fail(fmt::format("expected a run of programs with the workload broadcast, g-set, "
                                "g-counter or pn-counter, found {}",
                                workload));
    }
    if (isCounterWorkload(workload)) {
        return followCounter(trace, last, subject);
    }
    const SetContents holdings(trace, last);
    if (holdings.order.empty()) {
        return fail("no client has sent a value");
    }
    auto lost = holdings.lost();
    const auto value = subject.value_or(lost.empty() ? holdings.order.front() : lost.front());
    if (!holdings.added.contains(value)) {
        return fail(fmt::format("no client has sent {}: expected a value such as {}", value,
                                holdings.order.front()));
    }
    auto story =
        spreadOf(trace, holdings, ValueCarriers(trace, last, holdings, {value}), value).tree;
    story.lost = std::move(lost);
    return story;
}

std::optional<std::int64_t> valueAt(const trace::Trace& trace, EventId id)
{
    if (!id || !trace[id].payload || isCounterWorkload(trace.about().card.id)) {
        return std::nullopt;
    }
    if (trace[id].kind == trace::Kind::Violation) {
        return analysis::checkers::lostValueIn(trace::textOf(trace[id]));
    }
    const auto body = trace[id].payload->describe();
    for (const auto* field : {"message", "element", "value"}) {
        if (const auto value = wholeNumberIn(body, field)) {
            return value;
        }
    }
    return std::nullopt;
}

void explainViolations(const trace::Trace& trace, std::vector<Verdict>& violations)
{
    const auto& workload = trace.about().card.id;
    if (violations.empty() || !canFollowValues(workload)) {
        return;
    }
    if (isCounterWorkload(workload)) {
        explainCounter(trace, violations);
        return;
    }
    const EventId last(trace.size());
    const SetContents holdings(trace, last);
    std::vector<std::int64_t> requested;
    const auto lostIn = [&](const Verdict& each) {
        return each.nodes.empty() ? std::nullopt : valueAt(trace, each.event);
    };
    for (const auto& foundViolation : violations) {
        const auto value = lostIn(foundViolation);
        if (value && holdings.added.contains(*value) && requested.size() < maxValuesExplained) {
            requested.push_back(*value);
        }
    }
    const ValueCarriers carriers(trace, last, holdings, requested);
    for (auto& violation : violations) {
        if (const auto value = lostIn(violation); value && carriers.hits.contains(*value)) {
            addCause(violation, spreadOf(trace, holdings, carriers, *value));
        }
    }
}

} // namespace lightcone::real::programs
