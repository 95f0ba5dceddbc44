#include "engine/real/programs/host.h"

#include "engine/real/support/process/script_flaws.h"

#include <algorithm>
#include <cstring>
#include <fmt/format.h>

namespace lightcone::real::programs {

namespace {

constexpr std::size_t maxUnread = std::size_t{256} << 20;

/// How much of a person's thinking the timeline shows between two events.
constexpr Duration longestGap = std::chrono::milliseconds(100);

/// How much of it a repetition allows for the programs' timers.
constexpr Duration longestSilence = std::chrono::seconds(10);

std::string howItEnded(const support::process::Process::Ending& ending,
                       const support::process::Program& program)
{
    if (ending.signal != 0) {
        return fmt::format("by signal {} ({})", ending.signal, ::strsignal(ending.signal));
    }
    const auto diagnostic = support::process::diagnoseScriptExit(program, ending.status);
    return fmt::format("with exit status {}{}", ending.status, diagnostic ? ", because " + *diagnostic : "");
}

} // namespace

void Host::readClock()
{
    const auto before = std::exchange(m_clock, std::chrono::steady_clock::now());
    const auto passed = std::chrono::duration_cast<Duration>(m_clock - before);
    const auto upTo = [&](Duration maximum) {
        return m_mode == Mode::Playing ? passed
                                       : std::clamp(maximum - m_silence, Duration::zero(), passed);
    };
    m_played += upTo({});
    m_now += upTo(m_mode == Mode::Listening ? longestGap : Duration::zero());
    m_real += upTo(longestSilence);
    m_silence += passed;
}

void Host::setMode(Mode mode)
{
    readClock();
    if ((std::exchange(m_mode, mode) == Mode::Frozen) == (mode == Mode::Frozen)) {
        return;
    }
    const auto& cluster = m_world.cluster();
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

Result<void> Host::take(Input input)
{
    m_silence = {};
    auto taken = m_world.take(input);
    if (taken && m_tape) {
        input.last = m_world.last();
        m_tape->push_back(std::move(input));
    }
    return taken;
}

Result<void> Host::give(Input input)
{
    readClock();
    input.at = m_now;
    input.played = m_played;
    input.real = m_real;
    return take(std::move(input));
}

Result<void> Host::repeat(const Input& input)
{
    readClock();
    m_now = input.at;
    m_played = input.played;
    m_real = input.real;
    return take(input);
}

void Host::wait(Duration maximum) const
{
    std::vector<support::process::Process*> processes;
    for (const auto node : m_world.cluster().nodes()) {
        if (auto* process = m_world.cluster().processOf(node)) {
            processes.push_back(process);
        }
    }
    support::process::Process::wait(processes, maximum);
}

/// The next thing that the node's program has done.
std::optional<Input> Host::nextOf(NodeId node) const
{
    using Is = Input::Kind;
    auto* process = m_world.cluster().processOf(node);
    if (process == nullptr) {
        return std::nullopt;
    }
    if (auto note = process->nextNote()) {
        return Input{Is::Note, node, std::move(*note)};
    }
    if (auto line = process->nextLine()) {
        return Input{Is::Line, node, std::move(*line)};
    }
    if (process->writesTooLong()) {
        return Input{Is::Failure, node,
                     fmt::format("{} wrote a line of more than {} MB to stdout",
                                 m_world.cluster().nameOf(node),
                                 support::process::Process::longestLine >> 20)};
    }
    if (process->unread() > maxUnread) {
        return Input{Is::Failure, node,
                     fmt::format("{} does not read its messages: more than {} MB wait for it",
                                 m_world.cluster().nameOf(node), maxUnread >> 20)};
    }
    if (const auto& ending = process->ended()) {
        return Input{Is::Exit, node, howItEnded(*ending, m_world.cluster().program())};
    }
    return std::nullopt;
}

bool Host::turn(Duration maximum, const Enough& enough)
{
    const auto& cluster = m_world.cluster();
    const auto ends = [&](Input input) {
        const auto kind = input.kind;
        return !give(std::move(input)) || (enough && enough(kind));
    };
    const auto endsAtArrival = [&] {
        while (cluster.due() <= m_now) {
            if (ends({Input::Kind::Arrival})) {
                return true;
            }
        }
        return false;
    };
    const bool plays = m_mode == Mode::Playing;
    readClock();
    wait(plays ? std::min({maximum, cluster.due() - m_now, m_world.due() - m_played}) : maximum);
    for (const auto node : cluster.nodes()) {
        while (auto input = nextOf(node)) {
            if (ends(std::move(*input))) {
                return true;
            }
        }
    }
    readClock();
    // Answers that are there come before time-outs.
    return plays
        && (endsAtArrival() || (m_world.due() <= m_played && ends({Input::Kind::Alarm}))
            || endsAtArrival());
}

} // namespace lightcone::real::programs
