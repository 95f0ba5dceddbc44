#include "engine/session/simulated_session.h"

#include "engine/core/check.h"
#include "engine/session/course_states.h"
#include "engine/session/joined_states.h"
#include "engine/session/saved_marks.h"
#include "engine/trace/formats/lightcone_file.h"

#include <algorithm>
#include <utility>

namespace lightcone::session {
SimulatedSession::SimulatedSession(scenario::PlanPtr plan)
    : SimulatedSession(plan, openedCourse(plan), Source::Simulated)
{
}

SimulatedSession::SimulatedSession(scenario::PlanPtr plan, std::unique_ptr<Course> course,
                                   Source source, PriorRun past)
    : m_plan(std::move(plan))
    , m_past(std::move(past))
{
    auto track = std::make_unique<Track>();
    track->id = BranchId(++m_branchIds);
    track->name = !m_past.branch.empty() ? m_past.branch
        : source == Source::Simulated    ? "main"
                                         : "recorded";
    track->sealed = source != Source::Simulated;
    track->course = std::move(course);
    m_current = track.get();
    m_tracks.push_back(std::move(track));
    m_problem = m_plan->notice;
    if (source == Source::Simulated) {
        m_opensAt = readMarks(m_plan->scenario.text).opensAt;
    }
    begin();
}

SimulatedSession::SimulatedSession(std::vector<RestoredBranch> branches)
    : m_plan(branches.front().plan)
{
    for (auto& branch : branches) {
        auto& track = *m_tracks.emplace_back(std::make_unique<Track>());
        const auto& saved = branch.saved;
        const auto& run = branch.course->run();
        const auto& acts = *run.interventions();
        track.id = BranchId(++m_branchIds);
        track.name = saved.name;
        track.parent = BranchId(static_cast<std::uint32_t>(saved.parent));
        track.forkedAt = std::min(saved.forkedAt, run.last());
        track.story = branch.ownStory ? track.id
            : track.parent            ? find(track.parent)->story
                                      : BranchId{};
        track.inherited = static_cast<std::size_t>(std::ranges::count_if(
            acts, [&](const auto& each) { return each.line.when->event < track.forkedAt; }));
        track.byAct = track.inherited < acts.size() && acts[track.inherited].text == track.name;
        track.answers = readMarks(saved.scenario).answers;
        if (run.asked() && track.answers.contains(*run.asked())) {
            branch.course->answered();
        }
        if (saved.current) {
            m_current = &track;
            const auto marked = readMarks(branch.plan->scenario.text).opensAt;
            m_opensAt = marked ? std::min(marked, run.last()) : run.last();
        }
        if (!branch.notice.empty() && (saved.current || m_problem.empty())) {
            m_problem = branch.notice;
        }
        track.course = std::move(branch.course);
    }
    begin();
}

void SimulatedSession::begin()
{
    // without lines, the end of the scenario is not reported
    m_toldEnd = m_current->course->run().over();
    publish();
    m_thread = std::thread([this] { work(); });
}

SimulatedSession::~SimulatedSession()
{
    {
        const std::lock_guard lock(m_mutex);
        m_quit = true;
        m_hasWork = true;
    }
    m_wake.notify_all();
    m_publishedMore.notify_all();
    m_thread.join();
}

Snapshot SimulatedSession::snapshot() const
{
    const std::lock_guard lock(m_mutex);
    m_seenBranch = m_published->snapshot.current;
    m_seenEvents = m_published->snapshot.branch().events;
    return m_published->snapshot;
}

/// The published view of a branch, once it includes that event: a view can read events slightly
/// before they are published.
std::optional<CourseView> SimulatedSession::viewOf(BranchId branch, EventId event)
{
    std::unique_lock lock(m_mutex);
    const auto find = [&]() -> const CourseView* {
        const auto& views = m_published->views;
        const auto found =
            std::ranges::find(views, branch, [](const auto& each) { return each.first; });
        return found == views.end() ? nullptr : &found->second;
    };
    m_publishedMore.wait_for(lock, std::chrono::seconds(1), [&] {
        const auto* known = find();
        return m_quit || known == nullptr || known->events >= event.value;
    });
    const auto* known = find();
    return known == nullptr ? std::nullopt : std::optional(*known);
}

void SimulatedSession::stateAt(BranchId branch, EventId event, std::function<void(StatePtr)> done)
{
    const auto find = [this, branch, event](const StateWorker::Stale& stale) -> StatePtr {
        const auto view = viewOf(branch, event);
        if (view && m_past.states && event < m_past.end) {
            return std::make_shared<const trace::ClusterState>(m_past.states->at(event));
        }
        return view ? m_finder.find(*view, event, stale) : nullptr;
    };
    m_stateWorker.ask(find, std::move(done));
}

std::optional<std::string> SimulatedSession::whyNot(std::string_view line) const
{
    auto planned = readAct(*publishedView().plan, line);
    if (!planned) {
        return planned.error().message;
    }
    std::shared_ptr<Runner> moment;
    {
        const std::lock_guard lock(m_mutex);
        moment = m_published->moment;
    }
    return moment->whyNot(*planned);
}

void SimulatedSession::play(Pace pace)
{
    post([this, pace] {
        m_pace = pace;
        if (pace.kind == Pace::Kind::ByHand) {
            stop(Status::Kind::ByHand);
        } else {
            startGoing(Mode::Play);
        }
    });
}

void SimulatedSession::pause()
{
    post([this] { stop(Status::Kind::Paused); });
}

void SimulatedSession::step(std::uint64_t steps)
{
    post([this, steps] {
        if (steps > 0) {
            startGoing(Mode::Steps);
            m_going.stepsLeft = steps;
        }
    });
}

Result<void> SimulatedSession::runUntil(std::string_view query)
{
    auto parsed = query::Query::parse(
        query, query::Context::of(publishedView().plan->about, query::Scope::Both));
    if (!parsed) {
        return parsed.error();
    }
    post([this, breakpoint = std::move(*parsed)] {
        startGoing(Mode::Until);
        if (m_going.mode != Mode::Stopped) {
            setBreakpoint(breakpoint);
        }
    });
    return {};
}

void SimulatedSession::runFor(Duration time)
{
    post([this, time] {
        startGoing(Mode::Until);
        m_going.until = current().course->run().now() + time;
    });
}

Result<void> SimulatedSession::act(std::string_view line, EventId at)
{
    auto planned = readAct(*publishedView().plan, line);
    if (!planned) {
        return planned.error();
    }
    bool atEnd = false;
    {
        // While a run plays, its end is the one that the user saw last.
        const std::lock_guard lock(m_mutex);
        atEnd = at.value >= m_seenEvents && m_seenBranch == m_published->snapshot.current;
    }
    post([this, at, atEnd, planned = std::move(*planned)] { perform(planned, at, atEnd); });
    return {};
}

void SimulatedSession::fork(EventId at, std::string name)
{
    post([this, at, name = std::move(name)] {
        m_problem.clear();
        stop(Status::Kind::Paused);
        setCurrent(*addTrack(current(), std::max(at, m_past.end), name));
    });
}

void SimulatedSession::switchTo(BranchId branch)
{
    post([this, branch] {
        m_problem.clear();
        if (auto* track = find(branch)) {
            stop(Status::Kind::Paused);
            setCurrent(*track);
        }
    });
}

void SimulatedSession::rename(BranchId branch, std::string name)
{
    post([this, branch, name = std::move(name)] {
        if (auto* track = find(branch)) {
            track->name = name;
        }
    });
}

void SimulatedSession::remove(BranchId branch)
{
    post([this, branch] { doRemove(branch); });
}

void SimulatedSession::undo()
{
    post([this] { doUndo(); });
}

void SimulatedSession::redo()
{
    post([this] { doRedo(); });
}

bool SimulatedSession::canUndo() const
{
    const std::lock_guard lock(m_mutex);
    return m_published->canUndo;
}

bool SimulatedSession::canRedo() const
{
    const std::lock_guard lock(m_mutex);
    return m_published->canRedo;
}

void SimulatedSession::answer(std::string choice)
{
    post([this, choice = std::move(choice)] { doAnswer(choice); });
}

void SimulatedSession::tellOn()
{
    post([this] { doTellOn(); });
}

Result<std::string> SimulatedSession::asScenario() const
{
    if (m_past.states) {
        return fail("it began as a live run, which no scenario can repeat");
    }
    const auto view = publishedView();
    return Result<std::string>(boost::system::in_place_value, scenarioOf(*view.plan, view));
}

Result<std::string> SimulatedSession::asSession(EventId shown) const
{
    if (m_past.states) {
        return asScenario();
    }
    std::shared_ptr<const Published> published;
    {
        const std::lock_guard lock(m_mutex);
        published = m_published;
    }
    const auto& branches = published->snapshot.branches;
    std::vector<SavedBranch> saved;
    for (std::size_t i = 0; i < branches.size(); ++i) {
        const auto& branch = branches[i];
        const auto& view = published->views[i].second;
        const auto parent = std::ranges::find(branches, branch.parent, &Branch::id);
        const bool isCurrent = branch.id == published->snapshot.current;
        auto text = scenarioOf(*view.plan, view);
        auto marks = readMarks(text);
        marks.answers = published->answers[i];
        text = withMarks(text, marks);
        saved.push_back(
            {branch.name,
             parent == branches.end() ? 0 : static_cast<std::size_t>(parent - branches.begin()) + 1,
             branch.forkedAt, isCurrent,
             isCurrent ? openingAt(text, *view.trace, std::min(shown, EventId(view.events)))
                       : text});
    }
    return Result<std::string>(boost::system::in_place_value, sessionText(saved));
}

CourseView SimulatedSession::publishedView() const
{
    const std::lock_guard lock(m_mutex);
    const auto& views = m_published->views;
    return std::ranges::find(views, m_published->snapshot.current,
                             [](const auto& each) { return each.first; })
        ->second;
}

std::shared_ptr<const trace::StateSource> SimulatedSession::statesOf(const CourseView& view) const
{
    const auto own = std::make_shared<CourseStates>(view);
    if (!m_past.states) {
        return own;
    }
    return std::make_shared<JoinedStates>(m_past.states, m_past.end, own);
}

Result<void> SimulatedSession::save(const std::string& path, const Progress& progress)
{
    BranchId branch;
    {
        const std::lock_guard lock(m_mutex);
        branch = m_published->snapshot.current;
    }
    const auto view = viewOf(branch, {});
    if (!view) {
        return fail("the branch no longer exists");
    }
    const auto states = statesOf(*view);
    trace::formats::SaveOptions options;
    options.states = states.get();
    if (!m_past.states) {
        options.scenario = scenarioOf(*view->plan, *view);
    }
    options.progress = {progress.report, progress.cancelled};
    return trace::formats::saveLightcone(path, *view->trace, EventId(view->events), options);
}

} // namespace lightcone::session
