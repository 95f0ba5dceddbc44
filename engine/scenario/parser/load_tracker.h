#pragma once

#include "engine/faults/actions/act.h"
#include "engine/trace/trace.h"

#include <optional>
#include <string>
#include <vector>

namespace lightcone::scenario::parser {

/// Follows the `load` acts of one trace, and reads each event once.
class LoadTracker
{
public:
    /// An earlier event than before begins again.
    void update(const trace::Trace&, EventId last);

    /// When the newest load ends; nothing without one.
    [[nodiscard]] std::optional<Instant> end() const { return m_end; }

    /// The requests a second of the newest load, if it is endless and has a rate.
    [[nodiscard]] std::optional<double> rate() const;

    /// The line of that load with another rate.
    [[nodiscard]] std::string lineWithRate(int requestsASecond) const;

private:
    EventId m_read{};
    std::optional<Instant> m_end;
    faults::actions::Load m_load;
};

/// The lines that switch the traffic, best first. Not every run takes keys or a mix.
std::vector<std::string> trafficSwitchLines(bool hasTraffic);

/// The line of the endless load with which the run began, as a new run does.
std::optional<std::string> initialLoadLine(const trace::Trace&);

} // namespace lightcone::scenario::parser
