#include "engine/find/trial.h"

#include "engine/find/picker.h"
#include "engine/session/runner.h"

#include <algorithm>
#include <memory>

namespace lightcone::find {
namespace {

/// Whether the run needs its history: for queries about events and for `at #N` lines.
bool needsHistory(const scenario::Plan& plan)
{
    return !plan.interventions.empty()
        || std::ranges::any_of(plan.lines, [](const scenario::PlannedLine& line) {
               const auto* expect = std::get_if<scenario::Expect>(&line.line.doing);
               return (expect != nullptr && expect->when == scenario::Expect::When::Linearizable)
                   || !line.about.empty() || (line.query && line.query->asksEvents());
           });
}

std::optional<Breach> brokenInvariant(const session::Runner& run, const Breach* wanted)
{
    const auto& verdicts = run.monitor().verdicts();
    const auto isBroken = [](const checking::Verdict& verdict) { return bool(verdict.brokenBy); };
    auto found = std::ranges::find_if(verdicts, [&](const checking::Verdict& verdict) {
        return isBroken(verdict) && (wanted == nullptr || verdict.card.name == wanted->what);
    });
    if (found == verdicts.end()) {
        found = std::ranges::find_if(verdicts, isBroken);
    }
    return Breach{found->card.name, true, found->how, run.now()};
}

/// Looks for a failed line. Returns whether the run is to end.
bool seesFailedLine(const session::Runner& run, const Breach* wanted, Trial& trial)
{
    const auto& lines = run.lines();
    for (std::size_t i = 0; i < lines.size(); ++i) {
        if (lines[i].is != session::LineState::Is::Failed) {
            continue;
        }
        const auto& line = run.plan().lines[i];
        if (std::holds_alternative<scenario::Act>(line.line.doing)) {
            trial.stuck = i;
            return true;
        }
        if (wanted == nullptr || (!wanted->isInvariant && wanted->what == line.text)) {
            const auto unjudged = [&](const session::Failure& failure) {
                return failure.text.starts_with("'" + line.text + "' cannot be judged");
            };
            if (std::ranges::any_of(run.failures(), unjudged)) {
                continue;
            }
            trial.breach = Breach{line.text, false, "it failed", run.now(),
                                  wanted != nullptr && wanted->afterRepairs};
            return true;
        }
    }
    return false;
}

} // namespace

void Draft::add(const std::string& text, std::optional<Instant> at)
{
    if (auto line = scenario::parseLine(text)) {
        if (at) {
            line->when = scenario::When{scenario::When::Kind::At, at->time_since_epoch()};
        }
        lines.push_back(std::move(*line));
    }
}

std::string textOf(const Draft& draft)
{
    auto text = toText(draft.cluster) + "\n";
    for (const auto& line : draft.lines) {
        text += toText(line) + "\n";
    }
    return text;
}

Trial tryOut(const scenario::PlanPtr& plan, const Breach* wanted)
{
    std::shared_ptr<trace::Trace> trace;
    if (needsHistory(*plan)) {
        trace = std::make_shared<trace::Trace>(plan->about);
    }
    const session::RunOutput output{trace.get(), trace};
    session::Runner run(plan);
    Trial trial;
    const bool judgesInvariants = wanted == nullptr || wanted->isInvariant;
    bool awaitsRepairs = wanted != nullptr && wanted->afterRepairs && !plan->lines.empty();
    while (!run.over() && run.last().value < mostEvents && run.advance(output)) {
        if (judgesInvariants && !run.monitor().allHold()) {
            trial.breach = brokenInvariant(run, wanted);
            break;
        }
        if (awaitsRepairs && run.lines().back().is != session::LineState::Is::Ahead) {
            awaitsRepairs = false;
            if (!repairsFor(run.world()).empty()) {
                break;
            }
        }
        if (seesFailedLine(run, wanted, trial)) {
            break;
        }
    }
    trial.reached = static_cast<std::size_t>(
        std::ranges::count_if(run.lines(), [](const session::LineState& line) {
            return line.is != session::LineState::Is::Ahead;
        }));
    return trial;
}

Attempt tryPossibleLines(Draft& draft, const Breach& wanted)
{
    for (std::size_t trials = 1;; ++trials) {
        const auto parsed = scenario::parseScenario(textOf(draft));
        const auto plan = parsed ? prepare(*parsed) : fail({});
        Attempt attempt{.trials = trials};
        std::optional<std::size_t> useless;
        if (plan) {
            attempt.plan = *plan;
            attempt.trial = tryOut(*plan, &wanted);
            useless = attempt.trial.stuck;
        } else if (plan.error().line >= 2) { // The first line is the cluster.
            useless = plan.error().line - 2;
        }
        if (!useless || *useless >= draft.lines.size()) {
            return attempt;
        }
        draft.lines.erase(draft.lines.begin() + static_cast<std::ptrdiff_t>(*useless));
    }
}

} // namespace lightcone::find
