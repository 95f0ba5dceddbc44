#include "engine/session/program_session.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::session {

namespace {

constexpr std::chrono::milliseconds programSlice{8};

/// How long the programs of a paused run may answer a step or an act.
constexpr std::chrono::milliseconds timeToAnswer{100};

/// Reads the verdict from the last events of a run.
std::vector<Check> checksOfPrograms(const trace::Trace& trace, EventId last, bool over)
{
    std::vector<Check> checks;
    for (const auto& card : trace.about().card.invariants) {
        checks.push_back({card});
        checks.back().pending = !over && card.name != foreign::programRule;
    }
    for (auto id = last; over && id && trace[id].at == trace[last].at; --id.value) {
        const auto& event = trace[id];
        const bool broken = event.kind == trace::Kind::Violation;
        if (broken || trace::isNotJudged(event)) {
            auto& check = checks[event.tag];
            (broken ? check.brokenAt : check.notJudgedFrom) = id;
            (broken ? check.how : check.notJudged) =
                event.payload->describe().find("text")->asText();
        }
    }
    return checks;
}

std::vector<LineResult> resultsOfLines(const std::vector<foreign::LineOutcome>& lines)
{
    using Is = foreign::LineOutcome::Is;
    using State = LineResult::State;
    std::vector<LineResult> results;
    for (const auto& line : lines) {
        if (line.is == Is::Failed) {
            results.push_back({line.line, line.text + ": " + line.why, State::Failed, line.at});
        } else if (line.expects) {
            results.push_back(
                {line.line, line.text, line.is == Is::Held ? State::Held : State::Ahead, line.at});
        }
    }
    return results;
}

} // namespace

void ProgramSession::work()
{
    (void)m_host->give({foreign::Input::Kind::Start});
    m_listensUntil = Clock::now() + timeToAnswer;
    remember();
    while (true) {
        const bool busy = isBusy();
        if (!busy && m_host) {
            m_host->setMode(foreign::Host::Mode::Frozen);
        }
        publish();
        std::deque<std::function<void()>> commands;
        {
            std::unique_lock lock(m_mutex);
            m_wake.wait(lock, [&] { return busy || m_quit || !m_commands.empty(); });
            if (m_quit) {
                break;
            }
            commands.swap(m_commands);
        }
        for (const auto& command : commands) {
            command();
        }
        if (isBusy() && hasPrograms()) {
            turn();
        } else if (isBusy()) {
            revive();
        }
    }
    m_repetition.reset();
    m_host.reset();
}

/// Whether the processes stand at the end of the current branch.
bool ProgramSession::hasPrograms() const
{
    const auto& past = track().past;
    return m_host && m_host->tape() == past.tape && past.tape->size() == past.inputs;
}

bool ProgramSession::isBusy() const
{
    return !track().past.result
        && (m_goal || !m_acts.empty()
            || (hasPrograms() && (m_byHand || Clock::now() < m_listensUntil)));
}

void ProgramSession::go(Goal goal)
{
    m_stoppedBy.clear();
    if (!track().past.result) {
        m_goal = std::move(goal);
    }
}

/// Stops playing, and gives up a repetition with the acts that wait for it.
void ProgramSession::halt()
{
    if (!m_acts.empty()) {
        m_problem = "'" + m_acts.front() + "' was not done, because the repetition was stopped";
    }
    m_goal.reset();
    m_acts.clear();
    m_stoppedBy.clear();
    m_listensUntil = {};
    if (m_repetition) {
        m_repetition.reset();
        m_host.reset();
    }
}

bool ProgramSession::reached(foreign::Input::Kind kind)
{
    if (!m_goal) {
        return false;
    }
    if (auto& watch = m_goal->watch) {
        if (watch->finds(true, *m_host->world().states())) {
            m_stoppedBy = watch->text();
        } else if (!watch->problem().empty()) {
            m_stoppedBy = "'" + watch->text() + "' cannot be judged: " + watch->problem();
        }
        return !m_stoppedBy.empty();
    }
    if (m_goal->steps > 0 && kind == foreign::Input::Kind::Arrival && --m_goal->steps == 0) {
        m_listensUntil = Clock::now() + timeToAnswer;
        return true;
    }
    return false;
}

void ProgramSession::turn()
{
    using Mode = foreign::Host::Mode;
    auto& world = m_host->world();
    m_host->setMode(m_goal ? Mode::Playing : Mode::Listening);
    const foreign::Host::Enough enough = [this](foreign::Input::Kind kind) {
        return reached(kind);
    };
    for (const auto end = Clock::now() + programSlice; Clock::now() < end;) {
        if (m_host->turn(programSlice, enough) || world.over()
            || (m_goal && m_host->now() >= m_goal->until)) {
            m_goal.reset();
            break;
        }
    }
    // A state belongs to the step before it. If that step is being looked at, views must look
    // again.
    const auto changes = world.cluster().log()->stateChanges();
    if (std::exchange(m_stateChanges, changes) != changes && world.last() == track().past.last
        && !m_goal) {
        world.renewTrace();
    }
    remember();
}

/// Starts new programs for the current branch, and brings them a slice closer to its end.
void ProgramSession::revive()
{
    if (!m_repetition) {
        m_host = std::make_unique<foreign::Host>(m_settings, m_keeper,
                                                 std::make_shared<foreign::Tape>());
        m_repetition.emplace(*m_host, track().past.tape, track().past.inputs, m_settings.patience);
        m_problem.clear();
    }
    const auto done = m_repetition->advance(programSlice);
    if (!done) {
        halt();
        m_problem = "the run cannot be repeated: " + done.error().message;
    } else if (*done) {
        m_problem = m_repetition->differences();
        track().past.differed = !m_problem.empty();
        const auto notes = track().past.states->trace()->annotations().upTo(track().past.last);
        m_host->world().states()->trace()->annotations().put(notes);
        m_repetition.reset();
        remember();
        doActs();
    }
}

void ProgramSession::doActs()
{
    if (track().past.result && !m_acts.empty()) {
        m_acts.clear();
        if (m_problem.empty()) {
            m_problem = "the run is over: step back to go on from an earlier event";
        }
    }
    if (!hasPrograms()) {
        return;
    }
    for (auto& line : std::exchange(m_acts, {})) {
        m_host->setMode(foreign::Host::Mode::Listening);
        if (const auto done = m_host->give({foreign::Input::Kind::Act, {}, std::move(line)})) {
            track().past.acts.push_back(m_host->tape()->size() - 1);
            track().undone.clear();
            m_listensUntil = Clock::now() + timeToAnswer;
        } else {
            m_problem = done.error().message;
        }
        remember();
    }
}

/// Makes what the host has done the past of the current branch.
void ProgramSession::remember()
{
    auto& world = m_host->world();
    auto& past = track().past;
    past.states = world.states();
    past.tape = m_host->tape();
    past.inputs = past.tape->size();
    past.last = world.last();
    // While the run waits for the person, the picture stands still.
    past.now = m_goal || !past.last ? m_host->now()
                                    : std::max(past.now, (*past.states->trace())[past.last].at);
    past.deeds = world.deeds();
    past.lines = world.script().outcomes();
    if (world.over() && !past.result) {
        past.result = std::make_shared<const foreign::Finished>(world.result());
        const auto& breaches = past.result->verdict.breaches;
        m_problem = breaches.empty() ? past.result->problem : breaches.front().text;
        m_goal.reset();
    }
}

ProgramSession::Past ProgramSession::shortened(const Past& whole, std::size_t inputs)
{
    auto past = whole;
    const auto& input = (*past.tape)[inputs - 1];
    const auto& trace = *whole.states->trace();
    past.inputs = inputs;
    past.last = input.last;
    past.now = input.at;
    past.states = std::make_shared<const foreign::States>(trace.fork(past.last, trace.about()),
                                                          whole.states->log());
    std::erase_if(past.deeds, [&](const foreign::Deed& deed) { return deed.event > past.last; });
    std::erase_if(past.acts, [&](std::size_t place) { return place >= inputs; });
    for (auto& line : past.lines) {
        if (line.at > past.last) {
            line = {line.line, line.text, line.expects};
        }
    }
    if (inputs < whole.inputs) {
        past.result.reset();
    }
    return past;
}

/// The branch begins after the input that made the event.
void ProgramSession::branchAt(EventId event, std::string name)
{
    halt();
    const auto& whole = track().past;
    const auto begin = whole.tape->begin();
    const auto last = begin + static_cast<std::ptrdiff_t>(whole.inputs - 1);
    const auto made = event >= whole.last
        ? last
        : std::ranges::lower_bound(begin, last, event, {}, &foreign::Input::last);
    auto past = shortened(whole, static_cast<std::size_t>(made - begin) + 1);
    const BranchId id(++m_newest.value);
    Branch branch{id, name.empty() ? fmt::format("branch {}", id.value) : std::move(name),
                  m_current, past.last};
    m_tracks.emplace(id, Track{std::move(branch), std::move(past)});
    m_current = id;
}

void ProgramSession::takeBack()
{
    auto& [branch, past, undone] = track();
    if (past.acts.empty()) {
        return;
    }
    halt();
    undone.push_back(past);
    past = shortened(undone.back(), past.acts.back());
    branch.forkedAt = std::min(branch.forkedAt, past.last);
}

Status ProgramSession::status() const
{
    using Phase = foreign::World::Phase;
    if (const auto& result = track().past.result) {
        if (!result->good() && track().past.differed) {
            return {Status::Kind::JudgedBadAfterRepeating};
        }
        return {result->good()                ? Status::Kind::JudgedGood
                    : result->problem.empty() ? Status::Kind::JudgedBad
                                              : Status::Kind::EndedEarly};
    }
    if (m_repetition) {
        return {Status::Kind::Repeating, {}, static_cast<std::uint64_t>(m_repetition->percent())};
    }
    if (!m_goal) {
        return {!m_stoppedBy.empty() ? Status::Kind::Stopped
                    : m_byHand       ? Status::Kind::ByHand
                                     : Status::Kind::Paused,
                m_stoppedBy};
    }
    const auto phase = hasPrograms() ? m_host->world().phase() : Phase::Starting;
    return {phase == Phase::Starting     ? Status::Kind::WaitingForInit
                : phase == Phase::Asking ? Status::Kind::Running
                                         : Status::Kind::WaitingForAgreement};
}

void ProgramSession::publish()
{
    auto shown = std::make_shared<Shown>();
    const auto& past = track().past;
    auto& snapshot = shown->snapshot;
    snapshot.running = m_goal || m_repetition;
    snapshot.finished = past.result != nullptr;
    snapshot.pace = {m_byHand ? Pace::Kind::ByHand : Pace::Kind::Scaled, 1};
    snapshot.current = m_current;
    for (const auto& [id, each] : m_tracks) {
        auto& branch = snapshot.branches.emplace_back(each.branch);
        branch.trace = each.past.states->trace();
        branch.can = programAbilities;
        branch.states = each.past.states;
        branch.events = each.past.last.value;
        branch.now = each.past.now;
        shown->states[id] = each.past.states;
    }
    snapshot.checks = checksOfPrograms(*past.states->trace(), past.last, snapshot.finished);
    snapshot.lessons = resultsOfLines(past.lines);
    snapshot.status = status();
    snapshot.problem = m_problem;
    snapshot.revision = ++m_revision;
    shown->past = past;
    shown->canRedo = !track().undone.empty();
    if (hasPrograms()) {
        const auto& cluster = m_host->world().cluster();
        for (const auto node : cluster.nodes()) {
            shown->lives.push_back(cluster.lifeOf(node));
        }
    }
    const std::lock_guard lock(m_mutex);
    m_shown = std::move(shown);
}

} // namespace lightcone::session
