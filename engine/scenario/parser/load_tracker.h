#pragma once

#include "engine/faults/actions/act.h"
#include "engine/trace/trace.h"

#include <optional>
#include <string>
#include <vector>

namespace lightcone::scenario::parser {

/// Tracks the `load` acts of one trace, reading each event once.
class LoadTracker
{
public:
    /// Reads the events up to `last`. Starts over if `last` is earlier than in the previous call.
    void update(const trace::Trace&, EventId last);

    /// Returns when the latest load ends, or nullopt if there is no load.
    [[nodiscard]] std::optional<Instant> end() const { return m_end; }

    /// Returns the requests per second of the latest load, if that load is endless and has a rate.
    [[nodiscard]] std::optional<double> rate() const;

    /// Returns the line of the latest load, with another rate.
    [[nodiscard]] std::string lineWithRate(int requestsASecond) const;

private:
    EventId m_read{};
    std::optional<Instant> m_end;
    faults::actions::Load m_load;
};

/// Returns the lines that stop the traffic if `hasTraffic` is true, and start it otherwise. They
/// are alternatives, best first, because not every run accepts keys or a mix.
std::vector<std::string> trafficSwitchLines(bool hasTraffic);

/// Returns the line of the endless load with which the run began, as a newly created run does.
std::optional<std::string> initialLoadLine(const trace::Trace&);

} // namespace lightcone::scenario::parser
