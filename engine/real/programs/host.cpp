#include "engine/real/programs/host.h"

#include "engine/real/support/process/script_diagnostics.h"

#include <algorithm>
#include <cstring>
#include <fmt/format.h>

namespace lightcone::real::programs {

namespace {

constexpr std::size_t maxUnread = std::size_t{256} << 20;

/// The maximum time that the timeline advances between two events while the run waits for the user.
constexpr Duration longestGap = std::chrono::milliseconds(100);

/// The maximum part of such a wait that a replay reproduces, so that the programs' timers can fire.
constexpr Duration longestSilence = std::chrono::seconds(10);

std::string howItEnded(const support::process::Process::ExitStatus& ending,
                       const support::process::Program& program)
{
    if (ending.signal != 0) {
        return fmt::format("by signal {} ({})", ending.signal, ::strsignal(ending.signal));
    }
    const auto diagnostic = support::process::diagnoseScriptExit(program, ending.status);
    return fmt::format("with exit status {}{}", ending.status,
                       diagnostic ? ", because " + *diagnostic : "");
}

} // namespace

void ProgramHost::readClock()
{
    const auto before = std::exchange(m_clock, std::chrono::steady_clock::now());
    const auto passed = std::chrono::duration_cast<Duration>(m_clock - before);
    const auto upTo = [&](Duration maximum) {
        return m_mode == Mode::Playing ? passed
                                       : std::clamp(maximum - m_idleTime, Duration::zero(), passed);
    };
    m_played += upTo({});
    m_now += upTo(m_mode == Mode::Listening ? longestGap : Duration::zero());
    m_real += upTo(longestSilence);
    m_idleTime += passed;
}

void ProgramHost::setMode(Mode mode)
{
    readClock();
    if ((std::exchange(m_mode, mode) == Mode::Frozen) == (mode == Mode::Frozen)) {
        return;
    }
    const auto& cluster = m_programRun.cluster();
    for (const auto node : cluster.nodes()) {
        const auto* process = cluster.processOf(node);
        if (process == nullptr || cluster.lifeOf(node) != trace::Life::Up) {
            continue;
        }
        if (mode == Mode::Frozen) {
            process->pause();
        } else {
            process->resume();
        }
    }
}

Result<void> ProgramHost::applyInput(RunInput input)
{
    m_idleTime = {};
    auto taken = m_programRun.applyInput(input);
    if (taken && m_tape) {
        input.last = m_programRun.last();
        m_tape->push_back(std::move(input));
    }
    return taken;
}

Result<void> ProgramHost::submitInput(RunInput input)
{
    readClock();
    input.at = m_now;
    input.played = m_played;
    input.real = m_real;
    return applyInput(std::move(input));
}

Result<void> ProgramHost::replayInput(const RunInput& input)
{
    readClock();
    m_now = input.at;
    m_played = input.played;
    m_real = input.real;
    return applyInput(input);
}

void ProgramHost::wait(Duration maximum) const
{
    std::vector<support::process::Process*> processes;
    for (const auto node : m_programRun.cluster().nodes()) {
        if (auto* process = m_programRun.cluster().processOf(node)) {
            processes.push_back(process);
        }
    }
    support::process::Process::wait(processes, maximum);
}

/// Returns the next output, failure or exit of the node's program, if there is one.
std::optional<RunInput> ProgramHost::nextInputFrom(NodeId node) const
{
    using Is = RunInput::Kind;
    auto* process = m_programRun.cluster().processOf(node);
    if (process == nullptr) {
        return std::nullopt;
    }
    if (auto note = process->nextStderrLine()) {
        return RunInput{Is::Note, node, std::move(*note)};
    }
    if (auto line = process->nextLine()) {
        return RunInput{Is::Line, node, std::move(*line)};
    }
    if (process->hasOverlongLine()) {
        return RunInput{Is::Failure, node,
                        fmt::format("{} wrote a line of more than {} MB to stdout",
                                    m_programRun.cluster().nameOf(node),
                                    support::process::Process::longestLine >> 20)};
    }
    if (process->unsentBytes() > maxUnread) {
        return RunInput{Is::Failure, node,
                        fmt::format("{} does not read its messages: more than {} MB wait for it",
                                    m_programRun.cluster().nameOf(node), maxUnread >> 20)};
    }
    if (const auto& ending = process->exitStatus()) {
        return RunInput{Is::Exit, node, howItEnded(*ending, m_programRun.cluster().program())};
    }
    return std::nullopt;
}

bool ProgramHost::runOnce(Duration maximum, const StopCondition& enough)
{
    const auto& cluster = m_programRun.cluster();
    const auto ends = [&](RunInput input) {
        const auto kind = input.kind;
        return !submitInput(std::move(input)) || (enough && enough(kind));
    };
    const auto endsAtArrival = [&] {
        while (cluster.due() <= m_now) {
            if (ends({RunInput::Kind::Arrival})) {
                return true;
            }
        }
        return false;
    };
    const bool plays = m_mode == Mode::Playing;
    readClock();
    wait(plays ? std::min({maximum, cluster.due() - m_now, m_programRun.due() - m_played})
               : maximum);
    for (const auto node : cluster.nodes()) {
        while (auto input = nextInputFrom(node)) {
            if (ends(std::move(*input))) {
                return true;
            }
        }
    }
    readClock();
    // Deliver the due messages before firing timeouts, so that an available response is in time.
    return plays
        && (endsAtArrival() || (m_programRun.due() <= m_played && ends({RunInput::Kind::Alarm}))
            || endsAtArrival());
}

} // namespace lightcone::real::programs
