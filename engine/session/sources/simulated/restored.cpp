#include "engine/session/sources/simulated/restored.h"

#include "engine/session/runner/simulation_states.h"
#include "engine/session/saving/session_metadata.h"
#include "engine/session/sources/simulated/simulated_source.h"

#include <algorithm>
#include <iterator>
#include <tuple>
#include <utility>

namespace lightcone::session {
namespace {

std::size_t countActsBefore(const std::vector<scenario::parser::PlannedLine>& acts, EventId event)
{
    return static_cast<std::size_t>(std::ranges::count_if(
        acts, [&](const auto& each) { return each.line.when->event < event; }));
}

/// Lets each kind of notice through once, because the branches of a session share its causes.
class NoticeFilter
{
public:
    /// Returns the branch's notice, or an empty string if such a notice has been reported.
    std::string take(const RestoredBranch& branch)
    {
        if (branch.endsEarly || branch.notice.empty()) {
            return branch.notice;
        }
        const bool isFirst = !std::exchange(m_hasReported, true);
        const bool isFirstDifference =
            branch.plan->difference && !std::exchange(m_hasReportedDifference, true);
        return isFirst || isFirstDifference ? branch.notice : "";
    }

private:
    bool m_hasReported = false;
    bool m_hasReportedDifference = false;
};

/// Returns the notice with which a session opens. A difference comes before retired settings, and
/// the current branch before the others.
std::string openingNoticeOf(const std::vector<RestoredBranch>& branches, NoticeFilter& notices)
{
    return notices.take(*std::ranges::max_element(branches, {}, [](const RestoredBranch& each) {
        return std::tuple(each.endsEarly, each.plan->difference.has_value(), !each.notice.empty(),
                          each.saved.current);
    }));
}

/// Returns true if the branch is named after the act. The name has a message's event number, where
/// the saved act has its type and ends.
bool isNamedAfter(const std::string& name, const scenario::parser::PlannedLine& line)
{
    const auto named = faults::actions::parseAct(name);
    const auto* saved = std::get_if<scenario::parser::MessageAction>(
        std::get_if<scenario::parser::Act>(&line.line.statement));
    const auto* numbered = named ? std::get_if<scenario::parser::MessageAction>(&*named) : nullptr;
    return line.text == name
        || (saved != nullptr && numbered != nullptr && saved->verb == numbered->verb);
}

/// Moves the branch's simulation into a source.
SourcePtr sourceOfSimulated(RestoredBranch& branch, std::shared_ptr<StateFinder> finder)
{
    const auto& run = branch.simulation->run();
    const auto inherited =
        countActsBefore(*run.interventions(), std::min(branch.saved.forkedAt, run.last()));
    const auto answers = std::make_shared<Answers>(readMetadata(branch.saved.scenario).answers);
    if (run.openQuestion() && answers->contains(*run.openQuestion())) {
        branch.simulation->closeQuestion();
    }
    return std::make_unique<SimulatedSource>(
        std::move(branch.simulation),
        SimulatedSource::InheritedState{{}, inherited, answers, std::move(finder)});
}

void restoreJoinedActs(BranchState& track, const scenario::parser::Plan& plan,
                       std::size_t inherited)
{
    const auto joined = readMetadata(plan.scenario.text).joinedActs;
    for (std::size_t i = 0; i < plan.interventions.size(); ++i) {
        const auto& when = plan.interventions[i].line.when;
        const EventId event(when ? when->event.value + 1 : 0);
        if (joined.contains(event) && i < inherited) {
            track.inheritedJoinedActs.push_back(event);
        } else if (joined.contains(event) && i > inherited) {
            track.joinedActs.insert(i - inherited + 1);
        }
    }
}

/// Estimates the time of an event by interpolating between the step times that the session has
/// saved.
Instant estimatedTimeOf(const SessionMetadata& marks, EventId event)
{
    const auto next = marks.steps.lower_bound(event);
    const auto [fromEvent, from] =
        next == marks.steps.begin() ? std::pair<const EventId, EventAnchor>() : *std::prev(next);
    if (next == marks.steps.end()) {
        return from.at;
    }
    const auto eventsLeft = static_cast<double>(next->first.value - event.value);
    const auto share = eventsLeft / static_cast<double>(next->first.value - fromEvent.value);
    return next->second.at
        - std::chrono::duration_cast<Duration>((next->second.at - from.at) * share);
}

/// The view of a saved branch that has not been simulated. Saving writes its text unchanged.
struct UnsimulatedView final : SourceView
{
    std::string text;
    std::shared_ptr<StateFinder> finder;

    [[nodiscard]] std::optional<std::string> whyNot(std::string_view line) const override
    {
        const auto name = normalizeAct(line);
        return name ? std::nullopt : std::optional(name.error().message);
    }

    [[nodiscard]] Result<std::string> scenario() const override
    {
        return {boost::system::in_place_value, text};
    }

    [[nodiscard]] SourcePtr createSibling(const std::string& other) const override
    {
        return siblingSource(*plan, other, finder);
    }
};

/// A saved branch that has not been shown. The session replaces this source before the branch
/// becomes current.
class UnsimulatedSource final : public Source
{
public:
    UnsimulatedSource(RestoredBranch branch, std::shared_ptr<StateFinder> finder,
                      std::shared_ptr<NoticeFilter> notices)
        : Source(Abilities{})
        , m_branch(std::make_shared<const RestoredBranch>(std::move(branch)))
        , m_notices(std::move(notices))
    {
        const auto marks = readMetadata(m_branch->saved.scenario);
        const auto end = savedEndOf(*m_branch->plan);
        m_view->text = m_branch->saved.scenario;
        m_view->finder = std::move(finder);
        m_view->plan = m_branch->plan;
        m_view->trace = std::make_shared<trace::Trace>(m_branch->plan->about);
        m_view->trace->annotations().put(marks.annotations);
        m_view->now = estimatedTimeOf(marks, end);
        m_view->unsimulated = std::make_shared<const UnsimulatedRun>(UnsimulatedRun{
            end.value, estimatedTimeOf(marks, m_branch->saved.forkedAt),
            [read = m_branch](Branch& into, const Progress& progress) -> Result<void> {
                const auto done = simulated(*read, nullptr, progress);
                if (!done) {
                    return done.error();
                }
                const auto view = done->simulation->view();
                into.trace = view.trace;
                into.events = view.events;
                into.now = done->simulation->run().now();
                into.states = std::make_shared<SimulationStates>(view);
                return {};
            }});
    }

    [[nodiscard]] EventId last() const override { return {}; }
    [[nodiscard]] Instant now() const override { return m_view->now; }
    [[nodiscard]] SourceViewPtr view(const Playback*) override { return m_view; }
    void fillSnapshot(Snapshot&) const override { }
    [[nodiscard]] bool isUnsimulated() const override { return true; }

    Result<Fork> simulateSaved(const SourceView& relative, const Progress& progress) override
    {
        const auto* states = dynamic_cast<const SimulationStates*>(relative.states.get());
        auto branch = simulated(*m_branch, states != nullptr ? &states->view() : nullptr, progress);
        if (!branch) {
            return branch.error();
        }
        auto source = sourceOfSimulated(*branch, m_view->finder);
        if (auto notice = m_notices->take(*branch); !notice.empty()) {
            source->reportProblem(std::move(notice));
        }
        const auto forkedAt = std::min(branch->saved.forkedAt, source->last());
        return Fork{std::move(source), forkedAt};
    }

private:
    static Result<RestoredBranch>
    simulated(const RestoredBranch& read, const SimulationView* relative, const Progress& progress)
    {
        RestoredBranch branch{
            .saved = read.saved, .plan = read.plan, .notice = read.notice, .origin = read.origin};
        if (const auto done = simulateBranch(branch, relative, progress); !done) {
            return done.error();
        }
        return branch;
    }

    std::shared_ptr<const RestoredBranch> m_branch;
    std::shared_ptr<NoticeFilter> m_notices;
    std::shared_ptr<UnsimulatedView> m_view = std::make_shared<UnsimulatedView>();
};

} // namespace

RestoredTree treeOf(std::vector<RestoredBranch> branches)
{
    RestoredTree tree;
    const auto finder = std::make_shared<StateFinder>();
    const auto notices = std::make_shared<NoticeFilter>();
    tree.problem = openingNoticeOf(branches, *notices);
    for (auto& branch : branches) {
        const auto saved = branch.saved;
        const auto plan = branch.plan;
        const auto end = branch.simulation ? branch.simulation->run().last() : savedEndOf(*plan);
        const auto forkedAt = std::min(saved.forkedAt, end);
        const bool hasOwnScenario = branch.hasOwnScenario;
        auto source = branch.simulation
            ? sourceOfSimulated(branch, finder)
            : SourcePtr(std::make_unique<UnsimulatedSource>(std::move(branch), finder, notices));
        auto& track = tree.branches.add(
            saved.name, std::move(source),
            tree.branches.find(BranchId(static_cast<std::uint32_t>(saved.parent))), forkedAt);
        track.scenarioRoot = hasOwnScenario ? track.id : track.scenarioRoot;
        const auto& acts = plan->interventions;
        const auto inherited = countActsBefore(acts, forkedAt);
        track.isCreatedByAct =
            track.parent && inherited < acts.size() && isNamedAfter(saved.name, acts[inherited]);
        restoreJoinedActs(track, *plan, inherited);
        if (saved.current) {
            tree.branches.setCurrent(track);
            const auto marked = readMetadata(plan->scenario.text).opensAt;
            tree.opensAt = marked ? std::min(marked, end) : end;
        }
    }
    return tree;
}

} // namespace lightcone::session
