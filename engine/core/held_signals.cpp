#include "engine/core/held_signals.h"

#include <atomic>
#include <csignal>

namespace lightcone {

namespace {

// Signals are deferred by a handler, not by a signal mask. A mask applies to one thread only, so
// the kernel would deliver the signal to another thread.
std::atomic<int> signalHolders{0};
std::atomic<int> waitingSignal{0};

void obeyWaitingSignal()
{
    if (const int signal = waitingSignal; signal != 0) {
        std::signal(signal, SIG_DFL);
        std::raise(signal);
    }
}

/// Defers the signal while a HeldSignals object exists, and otherwise performs the default action.
/// This handler is never uninstalled.
void holdSignal(int signal)
{
    waitingSignal = signal;
    if (signalHolders == 0) {
        obeyWaitingSignal();
    }
}

} // namespace

HeldSignals::HeldSignals()
{
    using Handling = struct sigaction;
    for (const int signal : {SIGINT, SIGTERM, SIGHUP, SIGQUIT}) {
        Handling handling{};
        if (::sigaction(signal, nullptr, &handling) == 0 && handling.sa_handler == SIG_DFL) {
            handling.sa_handler = &holdSignal;
            handling.sa_flags = SA_RESTART;
            ::sigaction(signal, &handling, nullptr);
        }
    }
    if (signalHolders++ == 0) {
        obeyWaitingSignal(); // If a signal is waiting, another thread is about to end the process.
    }
}

HeldSignals::~HeldSignals()
{
    if (--signalHolders == 0) {
        obeyWaitingSignal();
    }
}

} // namespace lightcone
