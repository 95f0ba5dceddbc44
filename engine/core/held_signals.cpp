#include "engine/core/held_signals.h"

#include <atomic>
#include <csignal>

namespace lightcone {

namespace {

// A signal mask would protect one thread only: the system would deliver the signal to another one.
std::atomic<int> signalHolders{0};
std::atomic<int> waitingSignal{0};

void obeyWaitingSignal()
{
    if (const int signal = waitingSignal; signal != 0) {
        std::signal(signal, SIG_DFL);
        std::raise(signal);
    }
}

/// Stays installed. Without a holder it acts like the default.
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
        obeyWaitingSignal(); // another thread is about to end the process
    }
}

HeldSignals::~HeldSignals()
{
    if (--signalHolders == 0) {
        obeyWaitingSignal();
    }
}

} // namespace lightcone
