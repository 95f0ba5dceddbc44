#include "app/cli/long_work.h"

#include "app/common/printable_output.h"

#include <atomic>
#include <csignal>
#include <iostream>
#include <unistd.h>
#include <utility>

namespace lightcone::cli {

namespace {

using Clock = std::chrono::steady_clock;
constexpr auto beforeFirst = std::chrono::milliseconds(500);
constexpr auto between = std::chrono::milliseconds(100);
constexpr std::string_view clearLine = "\r\033[K";

std::atomic<bool> interrupted = false; // atomic, because runs on several threads read the flag

void interrupt(int /*signal*/)
{
    interrupted = true;
}

void interruptOnce(int signal)
{
    interrupted = true;
    std::signal(signal, SIG_DFL);
}

} // namespace

ProgressLine::ProgressLine(std::string what)
    : m_what(std::move(what))
    , m_terminal(isatty(STDERR_FILENO) != 0)
    , m_next(Clock::now() + beforeFirst)
{
    m_progress.describe = [this](const std::string& soFar) { report(soFar); };
    m_progress.report = [this](double share) {
        report(std::to_string(static_cast<int>(share * 100)) + " %");
    };
}

ProgressLine::~ProgressLine()
{
    if (m_shown) {
        PrintableOutput::writeControlSequence(std::cerr, clearLine);
    }
}

void ProgressLine::report(const std::string& soFar)
{
    if (!m_terminal || Clock::now() < m_next) {
        return;
    }
    m_next = Clock::now() + between;
    m_shown = true;
    PrintableOutput::writeControlSequence(std::cerr, clearLine);
    std::cerr << m_what << ": " << soFar << std::flush;
}

InterruptGuard::InterruptGuard(SecondSignal second)
    : m_onInterrupt(
          std::signal(SIGINT, second == SecondSignal::IsCaught ? &interrupt : &interruptOnce))
    , m_onTerminate(
          std::signal(SIGTERM, second == SecondSignal::IsCaught ? &interrupt : &interruptOnce))
    , m_onHangup(std::signal(SIGHUP, SIG_IGN))
{
    // A second SIGHUP must not end the program at once. When a terminal closes, the shell and the
    // kernel each send a SIGHUP.
    if (m_onHangup != SIG_IGN) {
        std::signal(SIGHUP, &interrupt);
    }
}

InterruptGuard::~InterruptGuard()
{
    std::signal(SIGINT, m_onInterrupt);
    std::signal(SIGTERM, m_onTerminate);
    std::signal(SIGHUP, m_onHangup);
}

bool wasInterrupted()
{
    return interrupted;
}

} // namespace lightcone::cli
