#pragma once

#include "engine/core/progress.h"

#include <chrono>
#include <cstdint>
#include <string>

namespace lightcone::cli {

/// Shows the progress of long work on stderr, if that is a terminal. The line disappears at the
/// end.
class ProgressLine
{
public:
    explicit ProgressLine(std::string what);
    ProgressLine(const ProgressLine&) = delete;
    ProgressLine& operator=(const ProgressLine&) = delete;
    ~ProgressLine();

    [[nodiscard]] const Progress& progress() const { return m_progress; }

private:
    void report(const std::string& soFar);

    std::string m_what;
    bool m_terminal;
    bool m_shown = false;
    std::chrono::steady_clock::time_point m_next;
    Progress m_progress;
};

/// While this object exists, SIGINT, SIGTERM and SIGHUP only make wasInterrupted() true. Under
/// nohup, SIGHUP stays ignored.
class InterruptGuard
{
public:
    enum class SecondSignal : bool { IsCaught, EndsProgram };

    explicit InterruptGuard(SecondSignal = SecondSignal::IsCaught);
    InterruptGuard(const InterruptGuard&) = delete;
    InterruptGuard& operator=(const InterruptGuard&) = delete;
    ~InterruptGuard();

private:
    void (*m_onInterrupt)(int);
    void (*m_onTerminate)(int);
    void (*m_onHangup)(int);
};

/// Returns true if Ctrl+C has interrupted some work.
bool wasInterrupted();

} // namespace lightcone::cli
