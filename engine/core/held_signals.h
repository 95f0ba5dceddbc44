#pragma once

namespace lightcone {

/// Defers SIGINT, SIGTERM, SIGHUP and SIGQUIT while an instance exists in any thread. A deferred
/// signal ends the process when the last instance is destroyed. Signals that the program handles or
/// ignores are not affected.
class HeldSignals
{
public:
    HeldSignals();
    HeldSignals(const HeldSignals&) = delete;
    HeldSignals& operator=(const HeldSignals&) = delete;
    ~HeldSignals();
};

} // namespace lightcone
