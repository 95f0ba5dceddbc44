#include "engine/session/live_session.h"

#include "engine/session/node_connection.h"
#include "engine/trace/formats/lightcone_file.h"

#include <utility>

namespace lightcone::session {

Snapshot LiveSession::snapshot() const
{
    Snapshot live;
    {
        const std::lock_guard lock(m_mutex);
        m_seenEvents = m_published->snapshot.branch().events;
        m_seenTrace = m_published->view.trace;
        live = m_published->snapshot;
    }
    return withSimulations(std::move(live));
}

void LiveSession::stateAt(BranchId branch, EventId event, std::function<void(StatePtr)> done)
{
    if (const auto simulation = simulationOf(branch)) {
        simulation->first->stateAt(simulation->second, event, std::move(done));
        return;
    }
    std::weak_ptr<const trace::Trace> seen;
    {
        const std::lock_guard lock(m_mutex);
        seen = m_seenTrace;
    }
    m_stateWorker.ask(
        [this, event, seen](const StateWorker::Stale& stale) -> StatePtr {
            mirror::CourseView view;
            {
                std::unique_lock lock(m_mutex);
                m_publishedMore.wait_for(lock, std::chrono::seconds(1), [&] {
                    return m_quit || m_published->view.events >= event.value;
                });
                view = m_published->view;
            }
            // After the run was shortened, the number means another event.
            const auto asked = seen.lock();
            if (event.value > view.events || (asked && asked != view.trace)) {
                return nullptr;
            }
            const auto frame = view.frameAt(event, stale);
            if (!frame) {
                return nullptr;
            }
            const auto begun = now();
            auto state =
                std::make_shared<const trace::ClusterState>(view.stateOf(event, frame->world));
            m_stateTime = now() - begun;
            return state;
        },
        std::move(done));
}

void LiveSession::play(Pace pace)
{
    if (const auto simulation = simulated()) {
        simulation->play(pace);
        return;
    }
    post([this] {
        m_problem.clear();
        m_status.reset();
        m_walker.reset();
        m_going = {};
    });
}

void LiveSession::pause()
{
    if (const auto simulation = simulated()) {
        simulation->pause();
        return;
    }
    post([this] { stop(Status::Kind::PausedWhileRecording); });
}

void LiveSession::step(std::uint64_t steps)
{
    if (const auto simulation = simulated()) {
        simulation->step(steps);
        return;
    }
    post([this, steps] {
        if (steps > 0) {
            startWalking(Mode::Steps);
            m_going.stepsLeft = steps;
        }
    });
}

Result<void> LiveSession::runUntil(std::string_view query)
{
    if (const auto simulation = simulated()) {
        return simulation->runUntil(query);
    }
    auto parsed = query::Query::parse(query, query::Context::of(m_plan->about, query::Scope::Both));
    if (!parsed) {
        return parsed.error();
    }
    post([this, breakpoint = std::move(*parsed)] {
        startWalking(Mode::Until);
        setBreakpoint(breakpoint);
    });
    return {};
}

void LiveSession::runFor(Duration time)
{
    if (const auto simulation = simulated()) {
        simulation->runFor(time);
        return;
    }
    post([this, time] {
        startWalking(Mode::Until);
        m_going.until = m_walker->world.now() + time;
    });
}

void LiveSession::tellOn()
{
    if (const auto simulation = simulated()) {
        simulation->tellOn();
    }
}

Result<void> LiveSession::act(std::string_view line, EventId at)
{
    if (const auto simulation = simulated()) {
        return simulation->act(line, at);
    }
    auto planned = readAct(*m_plan, line);
    if (!planned) {
        return planned.error();
    }
    bool atEnd = false;
    {
        const std::lock_guard lock(m_mutex);
        atEnd = at.value >= m_seenEvents;
    }
    post([this, atEnd, planned = std::move(*planned)] {
        if (!atEnd) {
            complain(planned.text,
                     "the past of real nodes cannot be changed: go to the end, or continue as a "
                     "simulation from there");
            return;
        }
        perform(planned);
    });
    return {};
}

Result<std::string> LiveSession::asScenario() const
{
    return fail(simulated() ? "it began as a live run, which no scenario can repeat"
                            : "a live run cannot be repeated, so it has no scenario");
}

mirror::CourseView LiveSession::currentView() const
{
    const std::lock_guard lock(m_mutex);
    auto view = m_published->view;
    view.events = std::min(view.events, m_published->snapshot.branch().events);
    return view;
}

Result<void> LiveSession::save(const std::string& path, const Progress& progress)
{
    if (const auto simulation = simulated()) {
        return simulation->save(path, progress);
    }
    const auto view = currentView();
    const mirror::CourseStates states(view);
    trace::formats::SaveOptions options;
    options.states = &states;
    options.progress = {progress.report, progress.cancelled};
    return trace::formats::saveLightcone(path, *view.trace, EventId(view.events), options);
}

void LiveSession::setAttention(Attention attention)
{
    post([this, attention] { m_attention = attention; });
}

Result<void> LiveSession::setTrigger(const Trigger& trigger)
{
    std::optional<query::Query> query;
    if (!trigger.query.empty()) {
        auto parsed = query::Query::parse(trigger.query,
                                          query::Context::of(m_plan->about, query::Scope::Both));
        if (!parsed) {
            return parsed.error();
        }
        if (parsed->asksPastStates()) {
            return fail("a trigger can ask about events and present states, but not about states "
                        "at earlier events");
        }
        query = std::move(*parsed);
    }
    post([this, trigger, query] { m_record.setTrigger(trigger, query); });
    return {};
}

void LiveSession::keep(EventId event, std::string why)
{
    post([this, event, why = std::move(why)] { m_record.keep(event, why); });
}

RecorderStatus LiveSession::recorder() const
{
    const std::lock_guard lock(m_mutex);
    return m_recorder;
}

} // namespace lightcone::session
