#include "engine/session/program_session.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::session {

ProgramSession::ProgramSession(foreign::Settings settings)
    : m_settings(std::move(settings))
    , m_host(
          std::make_unique<foreign::Host>(m_settings, m_keeper, std::make_shared<foreign::Tape>()))
{
    m_tracks.emplace(m_current, Track{{m_current, "main"}});
    remember();
    publish();
    m_thread = std::thread([this] { work(); });
}

ProgramSession::~ProgramSession()
{
    {
        const std::lock_guard lock(m_mutex);
        m_quit = true;
    }
    m_wake.notify_all();
    m_thread.join();
}

void ProgramSession::post(std::function<void()> command)
{
    {
        const std::lock_guard lock(m_mutex);
        m_commands.push_back(std::move(command));
    }
    m_wake.notify_all();
}

std::shared_ptr<const ProgramSession::Shown> ProgramSession::shown() const
{
    const std::lock_guard lock(m_mutex);
    return m_shown;
}

Snapshot ProgramSession::snapshot() const
{
    const std::lock_guard lock(m_mutex);
    m_seen = m_shown->past.last;
    return m_shown->snapshot;
}

void ProgramSession::stateAt(BranchId branch, EventId event, std::function<void(StatePtr)> done)
{
    const auto now = shown();
    const auto found = now->states.find(branch);
    m_stateWorker.ask(
        [source = found != now->states.end() ? found->second : nullptr,
         event](const StateWorker::Stale&) -> StatePtr {
            return source ? std::make_shared<const trace::ClusterState>(source->at(event))
                          : nullptr;
        },
        std::move(done));
}

std::optional<std::string> ProgramSession::whyNot(std::string_view line) const
{
    const auto now = shown();
    const auto doing = foreign::readOrder(line);
    const auto order = doing
        ? foreign::orderOf(*doing, m_settings, now->past.states->trace()->about())
        : doing.error();
    if (!order) {
        return order.error().message;
    }
    const auto* action = std::get_if<sim::Action>(&*order);
    if (action == nullptr) {
        return std::nullopt;
    }
    bool known = true; // not if a query selects the node
    const auto why = foreign::whyNotInLife(*action, [&](NodeId node) {
        known = node && node.value <= now->lives.size();
        return known ? now->lives[node.value - 1] : trace::Life::Up;
    });
    return known ? why : std::nullopt;
}

void ProgramSession::play(Pace pace)
{
    post([this, pace] {
        m_goal.reset();
        m_byHand = pace.kind == Pace::Kind::ByHand;
        if (!m_byHand) {
            go({});
        }
    });
}

void ProgramSession::pause()
{
    post([this] {
        m_byHand = false;
        halt();
    });
}

void ProgramSession::step(std::uint64_t steps)
{
    if (steps > 0) {
        post([this, steps] { go({steps + (m_goal ? m_goal->steps : 0)}); });
    }
}

Result<void> ProgramSession::runUntil(std::string_view query)
{
    const auto now = shown();
    const auto parsed = query::Query::parse(
        query, query::Context::of(now->past.states->trace()->about(), query::Scope::Both));
    if (!parsed) {
        return parsed.error();
    }
    post([this, text = std::string(query)] { go({0, foreign::Watch(text, track().past.last)}); });
    return {};
}

void ProgramSession::runFor(Duration time)
{
    post([this, time] { go({0, {}, track().past.now + std::min(time, foreign::longestTime)}); });
}

Result<void> ProgramSession::act(std::string_view line, EventId at)
{
    const auto now = shown();
    const auto doing = foreign::readOrder(line);
    const auto order = doing
        ? foreign::orderOf(*doing, m_settings, now->past.states->trace()->about())
        : doing.error();
    if (!order) {
        return order.error();
    }
    std::unique_lock lock(m_mutex);
    const bool earlier = at < m_seen; // the run may have gone on since the person saw its end
    lock.unlock();
    post([this, text = toText(*doing), at, earlier] {
        if (earlier) {
            branchAt(at, text);
        }
        m_problem.clear();
        m_acts.push_back(text);
        doActs();
    });
    return {};
}

void ProgramSession::fork(EventId at, std::string name)
{
    post([this, at, name = std::move(name)] { branchAt(at, name); });
}

void ProgramSession::switchTo(BranchId branch)
{
    post([this, branch] {
        if (m_tracks.contains(branch) && branch != m_current) {
            halt();
            m_current = branch;
        }
    });
}

void ProgramSession::rename(BranchId branch, std::string name)
{
    post([this, branch, name = std::move(name)] {
        if (m_tracks.contains(branch)) {
            m_tracks.at(branch).branch.name = name;
        }
    });
}

void ProgramSession::remove(BranchId branch)
{
    post([this, branch] {
        if (m_tracks.size() == 1 || !m_tracks.contains(branch)) {
            return;
        }
        const auto removed = m_tracks.at(branch).branch;
        m_tracks.erase(branch);
        for (auto& [id, each] : m_tracks) {
            if (each.branch.parent == branch) {
                each.branch.parent = removed.parent;
                each.branch.forkedAt = std::min(each.branch.forkedAt, removed.forkedAt);
            }
        }
        if (branch == m_current) {
            halt();
            m_current = removed.parent ? removed.parent : m_tracks.begin()->first;
        }
    });
}

void ProgramSession::undo()
{
    post([this] { takeBack(); });
}

void ProgramSession::redo()
{
    post([this] {
        if (auto& undone = track().undone; !undone.empty()) {
            halt();
            track().past = std::move(undone.back());
            undone.pop_back();
        }
    });
}

bool ProgramSession::canUndo() const
{
    return !shown()->past.acts.empty();
}

bool ProgramSession::canRedo() const
{
    return shown()->canRedo;
}

/// The scenario causes the same faults at the same times. What the programs do is up to them.
Result<std::string> ProgramSession::asScenario() const
{
    const auto now = shown();
    auto scenario = m_settings.scenario;
    std::erase_if(scenario.cluster.settings,
                  [](const scenario::Setting& each) { return each.key == "folder"; });
    scenario.cluster.settings.push_back({"folder", m_settings.program.folder.string()});
    if (now->past.acts.empty() && !scenario.text.empty()) {
        return Result<std::string>(boost::system::in_place_value, textOf(scenario, true));
    }
    auto text = fmt::format("# {}\n{}\n", scenario.title.empty() ? "My own nodes" : scenario.title,
                            toText(scenario.cluster));
    for (const auto& deed : now->past.deeds) {
        const auto* act = std::get_if<scenario::Act>(&deed.doing);
        if (act != nullptr && std::holds_alternative<scenario::MessageAction>(*act)) {
            return fail("a scenario cannot repeat '" + toText(*act)
                        + "', because the messages of programs have other numbers in each run: "
                          "save the recorded run instead");
        }
        text += fmt::format("at {} {}\n",
                            toScenarioText(std::chrono::floor<std::chrono::milliseconds>(deed.at)),
                            toText(deed.doing));
    }
    text += scenario.lines.empty() ? "" : "\n# The lines of the scenario that was opened:\n";
    for (const auto& line : scenario.lines) {
        text += "# " + toText(line) + "\n";
    }
    return Result<std::string>(boost::system::in_place_value, std::move(text));
}

Result<void> ProgramSession::save(const std::string& path, const Progress& progress)
{
    const auto now = shown();
    return foreign::save(*now->past.states, now->past.last, path, progress);
}

} // namespace lightcone::session
