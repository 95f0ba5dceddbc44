#include "engine/session/native/branching_session.h"

#include <algorithm>
#include <future>
#include <utility>

namespace lightcone::session {

InitialSessionState InitialSessionState::withBranch(std::string name, SourcePtr source)
{
    InitialSessionState opening;
    opening.branches.add(std::move(name), std::move(source));
    return opening;
}

BranchingSession::BranchingSession(InitialSessionState opening)
    : m_core(std::move(opening.branches), std::move(opening.problem), opening.opensAt)
    , m_loop(std::move(opening.loop))
{
    const auto report = [this](double part) {
        publish(Status{Status::Kind::Replaying, {}, static_cast<std::uint64_t>(part * 100)});
    };
    m_core.setProgress({report, [this] { return m_quit.load(); }});
    publish();
    m_thread = std::thread([this] { threadMain(); });
}

BranchingSession::~BranchingSession()
{
    m_quit = true;
    post([] { });
    m_publishedMore.notify_all();
    m_thread.join();
}

void BranchingSession::threadMain()
{
    while (!m_quit) {
        if (m_variantBegun != m_variantsRequested) {
            m_core.cancelVariant();
        }
        runCommands();
        m_core.setMinSleep(m_frameInterval.load() / 3);
        const auto end = std::chrono::steady_clock::now() + sliceTime;
        const bool yieldsToCommands = !m_core.isRunningVariant();
        const auto rest = m_core.runSlice([&] {
            return (yieldsToCommands && m_hasCommands) || std::chrono::steady_clock::now() >= end;
        });
        publish();
        m_loop->sleep(m_hasCommands ? Duration{} : rest);
    }
    m_core.close();
}

/// Runs the queued commands. While a lesson's variant is being simulated, the remaining commands
/// stay in the queue.
void BranchingSession::runCommands()
{
    while (m_hasCommands && !m_quit && !m_core.isRunningVariant()) {
        std::unique_lock lock(m_mutex);
        const auto command = std::move(m_commands.front());
        m_commands.pop_front();
        m_hasCommands = !m_commands.empty();
        lock.unlock();
        command();
        m_core.endCommand();
    }
}

void BranchingSession::publish(std::optional<Status> instead)
{
    auto view = m_core.takeView(std::move(instead));
    if (view) {
        const std::lock_guard lock(m_mutex);
        // The old view may own a whole run, so it is destroyed after the lock is released.
        m_published.swap(view);
        m_publishedMore.notify_all();
    }
}

void BranchingSession::post(std::function<void()> command)
{
    {
        const std::lock_guard lock(m_mutex);
        m_commands.push_back(std::move(command));
        ++m_commandsQueued;
        m_hasCommands = true;
    }
    m_loop->wake();
}

SessionViewPtr BranchingSession::published() const
{
    const std::lock_guard lock(m_mutex);
    return m_published;
}

Snapshot BranchingSession::snapshot() const
{
    // The old view may own a whole run, so it is destroyed after the lock is released.
    SessionViewPtr old;
    const std::lock_guard lock(m_mutex);
    old = std::exchange(m_seen, m_published);
    return m_seen->snapshot;
}

void BranchingSession::setFrameInterval(Duration interval)
{
    if (m_frameInterval.exchange(interval) > interval) {
        m_loop->wake();
    }
}

void BranchingSession::stateAt(BranchId branch, EventId event, std::function<void(StatePtr)> done)
{
    const std::lock_guard lock(m_mutex);
    m_stateWorker.submit(
        [this, branch, event,
         seen = m_seen ? m_seen->viewOf(branch) : nullptr](const IsStale& stale) {
            const auto view =
                seen && seen->hasEvent(event) ? seen : waitForView(branch, event, seen);
            return view ? view->stateAt(event, stale) : nullptr;
        },
        std::move(done));
}

/// Waits for a view that includes the event, because the window can read events slightly before
/// they are published. Returns nullptr after a timeout, or if the branch no longer has the trace of
/// `seen`, so that the event number would mean another event.
SourceViewPtr BranchingSession::waitForView(BranchId branch, EventId event,
                                            const SourceViewPtr& seen)
{
    SourceViewPtr view;
    std::unique_lock lock(m_mutex);
    m_publishedMore.wait_for(lock, std::chrono::seconds(1), [&] {
        view = m_published->viewOf(branch);
        view = view && seen && view->trace != seen->trace ? nullptr : view;
        return m_quit || !view || view->hasEvent(event);
    });
    return view && view->hasEvent(event) ? view : nullptr;
}

std::optional<std::string> BranchingSession::whyNot(std::string_view line) const
{
    return published()->current()->whyNot(line);
}

void BranchingSession::play(Pace pace)
{
    post([this, pace] { m_core.play(pace); });
}

void BranchingSession::pause()
{
    post([this] { m_core.pause(); });
}

void BranchingSession::catchUp()
{
    const auto caughtUp = std::make_shared<std::promise<void>>();
    const auto done = caughtUp->get_future();
    post([this, caughtUp] {
        m_core.catchUp();
        publish();
        caughtUp->set_value();
    });
    done.wait();
}

void BranchingSession::step(std::uint64_t steps)
{
    post([this, steps] { m_core.step(steps); });
}

Result<void> BranchingSession::runUntil(std::string_view query)
{
    const auto view = published()->current();
    auto parsed = analysis::query::Query::parse(
        query,
        analysis::query::QueryContext::forRun(view->trace->about(), analysis::query::Scope::Both));
    if (!parsed) {
        return parsed.error();
    }
    post([this, breakpoint = std::move(*parsed)] {
        m_core.start({.kind = PlaybackGoal::Kind::Until, .query = breakpoint});
    });
    return {};
}

void BranchingSession::runFor(Duration time)
{
    post([this, time] { m_core.start({.kind = PlaybackGoal::Kind::Until, .time = time}); });
}

void BranchingSession::runToNextText()
{
    post([this] { m_core.runToNextText(); });
}

void BranchingSession::runToEnd()
{
    post([this] { m_core.runToEnd(); });
}

void BranchingSession::answer(std::string choice)
{
    post([this, choice = std::move(choice)] { m_core.answer(choice); });
}

Result<void> BranchingSession::act(std::string_view line, EventId at)
{
    return actTogether({std::string(line)}, at, {});
}

Result<void> BranchingSession::actTogether(const std::vector<std::string>& lines, EventId at,
                                           const std::string& branchName)
{
    // Only in a simulation can an act start a new branch, which then gets the act's name. Other
    // sources execute and record that name, so it must be the normalized line.
    const bool namesBranch = !branchName.empty() && published()->snapshot.branch().abilities.repeat;
    std::vector<UserAct> group;
    for (const auto& line : lines) {
        auto name = published()->current()->normalizeAct(line);
        if (!name) {
            return name.error();
        }
        group.push_back({line, namesBranch ? branchName : std::move(*name)});
    }
    std::unique_lock lock(m_mutex);
    // A playing run keeps growing. So the act counts as being at the end if it is at the last event
    // that the user has seen.
    const bool atEnd = m_seen && m_seen->snapshot.current == m_published->snapshot.current
        && at >= m_seen->current()->last;
    lock.unlock();
    post([this, group = std::move(group), at, atEnd] { m_core.actTogether(group, at, atEnd); });
    return {};
}

void BranchingSession::fork(EventId at, std::string name)
{
    post([this, at, name = std::move(name)] { m_core.branchOff(at, name); });
}

bool BranchingSession::addBranch(const std::string& scenario, const std::string& name)
{
    const auto now = published();
    auto sibling = now->snapshot.branches.front().abilities.grow
        ? now->views.front()->createSibling(scenario)
        : nullptr;
    if (!sibling) {
        return false;
    }
    const auto added = std::make_shared<std::promise<void>>();
    const auto done = added->get_future();
    post([&, added] {
        m_core.addBranch(std::move(sibling), name);
        publish();
        added->set_value();
    });
    done.wait();
    return true;
}

bool BranchingSession::addFork(SourcePtr source, const trace::TracePtr& parent, EventId at,
                               std::string name)
{
    const auto now = published();
    const auto& branches = now->snapshot.branches;
    const auto found = std::ranges::find(branches, parent, &Branch::trace);
    if (found == branches.end()) {
        return false;
    }
    post([this, made = std::make_shared<SourcePtr>(std::move(source)), id = found->id, at,
          name = std::move(name)] { m_core.addFork(std::move(*made), id, at, name); });
    return true;
}

bool BranchingSession::addEdit(SourcePtr source, const trace::TracePtr& parent, RunEdit edit)
{
    const auto now = published();
    const auto found = std::ranges::find(now->snapshot.branches, parent, &Branch::trace);
    if (found == now->snapshot.branches.end()) {
        return false;
    }
    post([this, made = std::make_shared<SourcePtr>(std::move(source)), parent,
          edit = std::move(edit)] { m_core.addEdit(std::move(*made), parent, edit); });
    return true;
}

std::uint64_t BranchingSession::runVariant(ScenarioVariant variant)
{
    const auto number = ++m_variantsRequested;
    post([this, number, variant = std::move(variant)] {
        if (number == m_variantsRequested) {
            m_variantBegun = number;
            m_core.runVariant(variant, number);
        }
    });
    return number;
}

void BranchingSession::setStepping(Stepping stepping)
{
    post([this, stepping] { m_core.setStepping(stepping); });
}

void BranchingSession::followScript(bool follows)
{
    post([this, follows] { m_core.followScript(follows); });
}

void BranchingSession::switchTo(BranchId branch)
{
    post([this, branch] { m_core.switchTo(branch); });
}

void BranchingSession::rename(BranchId branch, std::string name)
{
    post([this, branch, name = std::move(name)] { m_core.rename(branch, name); });
}

void BranchingSession::remove(BranchId branch)
{
    post([this, branch] { m_core.remove(branch); });
}

void BranchingSession::undo()
{
    post([this] { m_core.undo(); });
}

void BranchingSession::redo()
{
    post([this] { m_core.redo(); });
}

Result<std::string> BranchingSession::toScenarioText() const
{
    return published()->current()->scenario();
}

Result<std::string> BranchingSession::toSessionText(EventId shown) const
{
    return published()->toSessionText(shown);
}

Result<void> BranchingSession::save(const std::string& path, const Progress& progress)
{
    const auto now = published();
    const auto& branch = now->snapshot.branch();
    return branch.abilities.grow && !branch.abilities.changePace
        ? saveLive(branch.id, path, progress)
        : now->current()->save(path, progress);
}

/// Saves a live branch to a file. A paused source keeps recording without publishing, so the
/// branch's view is refreshed first.
Result<void> BranchingSession::saveLive(BranchId branch, const std::string& path,
                                        const Progress& progress)
{
    const auto renewed = std::make_shared<std::promise<SourceViewPtr>>();
    auto result = renewed->get_future();
    post([this, branch, renewed] {
        m_core.invalidate(branch);
        publish();
        renewed->set_value(published()->viewOf(branch));
    });
    const auto view = result.get();
    return view ? view->save(path, progress) : fail("the branch no longer exists");
}

} // namespace lightcone::session
