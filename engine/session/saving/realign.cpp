#include "engine/session/saving/realign.h"

#include "engine/session/saving/realigner.h"
#include "engine/session/saving/saved_branches.h"
#include "engine/session/saving/saved_settings.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace lightcone::session {
namespace {

using scenario::parser::PlanPtr;
using scenario::parser::SavedRunDifference;

std::string sentenceAbout(const SavedRunDifference& difference, const trace::Trace& trace)
{
    const auto timeOf = [&](EventId event) { return toText(event ? trace[event].at : Instant{}); };
    const auto where = fmt::format(
        "this run diverges from the saved run between #{} ({}) and #{} ({}); manual actions are "
        "applied at the corresponding steps",
        difference.from.value, timeOf(difference.from), difference.to.value, timeOf(difference.to));
    return difference.release.empty()
        ? "an earlier release saved this session, and " + where
        : fmt::format("release {} saved this session, and {}", difference.release, where);
}

/// Returns the plan with the notice of the original plan, and with the difference, if there is one.
PlanPtr withDifference(const scenario::parser::Plan& plan, const std::string& earlierNotice,
                       const std::optional<SavedRunDifference>& difference,
                       const trace::Trace& trace)
{
    auto result = std::make_shared<scenario::parser::Plan>(plan);
    result->notice = earlierNotice;
    result->difference = difference;
    if (difference) {
        result->notice += (earlierNotice.empty() ? "" : "; ") + sentenceAbout(*difference, trace);
    }
    return result;
}

/// Returns the saved session with `moved` in place of its current branch. The other branches stay
/// as they were saved, and move when they are opened.
std::string withCurrentBranch(std::string_view session, std::string moved,
                              const Realigner& realigner)
{
    auto branches = readBranches(session, {});
    if (!branches || branches->size() == 1) {
        return moved;
    }
    auto& current = *std::ranges::find(*branches, true, &SavedBranch::current);
    current.scenario = std::move(moved);
    current.forkedAt = realigner.eventLike(current.forkedAt);
    return sessionText(*branches);
}

Result<PlanPtr> withMovedInterventions(const PlanPtr& plan, const SessionMetadata& marks,
                                       EventId* savedEvent)
{
    Realigner realigner(plan, marks);
    for (const auto& each : plan->interventions) {
        if (!realigner.isTooLong()) {
            realigner.relocate(each);
        }
    }
    realigner.finish();
    if (realigner.isTooLong()) {
        return Error{"this run numbers its events differently than the saved run, and only runs of "
                     "up to 10 million events can be adapted: remove the line '#: trace' to run it "
                     "by its event numbers",
                     plan->scenario.file};
    }
    auto text = textOf(plan->scenario, false);
    for (const auto& each : *realigner.simulation().run().interventions()) {
        text += toText(each.line) + "\n";
    }
    text = withCurrentBranch(plan->scenario.text, withMetadata(text, realigner.movedMetadata()),
                             realigner);
    auto parsed = scenario::parser::parseScenario(text, plan->scenario.file);
    const auto moved =
        parsed ? preparePlan(std::move(*parsed), {}, std::array{plan->protocol}) : parsed.error();
    if (!moved) {
        return moved.error();
    }
    if (savedEvent != nullptr) {
        *savedEvent = realigner.eventLike(*savedEvent);
    }
    const auto& trace = *realigner.simulation().trace();
    return withDifference(**moved, plan->notice,
                          differenceOf(trace, marks, false, realigner.firstLostAnchor()), trace);
}

} // namespace

Result<PlanPtr> realigned(Result<PlanPtr> prepared, EventId* savedEvent)
{
    if (!prepared) {
        return prepared;
    }
    const auto& plan = *prepared;
    const auto marks = readMetadata(plan->scenario.text);
    if (marks.fingerprints.empty()) {
        return prepared;
    }
    TracedSimulation simulation(plan);
    const auto end = lastComparedEvent(marks);
    while (simulation.run().last() < end && simulation.advance()) { }
    const auto& trace = *simulation.trace();
    if (!keepsEventNumbers(trace, marks, plan->interventions)) {
        return withMovedInterventions(plan, marks, savedEvent);
    }
    const auto difference = differenceOf(trace, marks, true);
    return difference ? withDifference(*plan, plan->notice, difference, trace) : plan;
}

Result<PlanPtr> prepareStoredScenario(Result<scenario::parser::Scenario> stored,
                                      const std::vector<scenario::parser::Setting>& overrides)
{
    if (const auto text = stored ? migratedSession(stored->text) : std::string();
        stored && text != stored->text) {
        stored = scenario::parser::parseScenario(text, stored->file);
    }
    return stored ? realigned(preparePlan(std::move(*stored), overrides)) : stored.error();
}

} // namespace lightcone::session
