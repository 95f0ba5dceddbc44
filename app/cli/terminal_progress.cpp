#include "app/cli/terminal_progress.h"

#include "app/cli/printable_output.h"

#include <iostream>
#include <unistd.h>
#include <utility>

namespace lightcone::cli {

namespace {

using Clock = std::chrono::steady_clock;
constexpr auto beforeFirst = std::chrono::milliseconds(500);
constexpr auto between = std::chrono::milliseconds(100);
constexpr std::string_view clearLine = "\r\033[K";

} // namespace

TerminalProgress::TerminalProgress(std::string what)
    : m_what(std::move(what))
    , m_terminal(isatty(STDERR_FILENO) != 0)
    , m_next(Clock::now() + beforeFirst)
{
}

TerminalProgress::~TerminalProgress()
{
    if (m_shown) {
        PrintableOutput::control(std::cerr, clearLine);
    }
}

void TerminalProgress::report(const std::string& soFar)
{
    if (!m_terminal || Clock::now() < m_next) {
        return;
    }
    m_next = Clock::now() + between;
    m_shown = true;
    PrintableOutput::control(std::cerr, clearLine);
    std::cerr << m_what << ": " << soFar << std::flush;
}

} // namespace lightcone::cli
