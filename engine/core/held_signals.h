#pragma once

namespace lightcone {

/// While one exists in any thread, SIGINT, SIGTERM, SIGHUP and SIGQUIT do not end the process. A
/// signal that came meanwhile ends it when the last one is destroyed. Signals that the program
/// handles or ignores are not affected.
class HeldSignals
{
public:
    HeldSignals();
    HeldSignals(const HeldSignals&) = delete;
    HeldSignals& operator=(const HeldSignals&) = delete;
    ~HeldSignals();
};

} // namespace lightcone
