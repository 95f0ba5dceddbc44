#pragma once

#include "engine/real/logs/input/lines.h"
#include "engine/real/logs/run/clue.h"

#include <map>
#include <string>

/// Reads the lines in which systemd or Compose reports the start and the end of a service.
namespace lightcone::real::logs {

struct UnitChange
{
    enum class Kind : std::uint8_t {
        Start,
        Stopping, ///< systemd begins to stop the service
        Stopped, ///< the service has ended in an orderly way
        Failed, ///< the main process was killed, or has exited with an error
        GivenUp, ///< systemd marks the unit or its start as failed, for whatever reason
    };

    Kind kind = Kind::Start;
    std::string unit{}; ///< "patroni.service"; empty if the line has only the description
    std::string description{};

    /// Returns true if the service does not run after this change.
    [[nodiscard]] bool leavesDown() const { return kind != Kind::Start && kind != Kind::Stopping; }

    /// Returns true if the unit is named after the program: "postgresql@16-main.service" for
    /// "postgres", but not "consul-template.service" for "consul".
    [[nodiscard]] bool isNamedAfter(std::string_view program) const;
};

inline bool isSystemdLine(const TextLine& line)
{
    return line.program == "systemd";
}

/// Returns nullopt unless systemd wrote the line about a service.
std::optional<UnitChange> unitChangeIn(const TextLine&);

/// Returns the clue for a change of a member's own unit. Only the first sign of a stop is a clue.
inline ElectionClue clueOf(const UnitChange& change)
{
    return change.kind == UnitChange::Kind::Failed  ? ElectionClue::Fatal
        : change.kind == UnitChange::Kind::Stopping ? ElectionClue::Shutdown
                                                    : ElectionClue::None;
}

/// Returns the clue for the line in which Compose reports an exit, and None for other lines.
inline ElectionClue clueOfExit(const TextLine& line)
{
    return !line.exitCode               ? ElectionClue::None
        : isOrderlyExit(*line.exitCode) ? ElectionClue::Shutdown
                                        : ElectionClue::Fatal;
}

/// Converts the journal's timestamps to the clock of the program. The journal prints local time,
/// often without a year, while the program's own timestamps may be in another time zone.
class JournalClock
{
public:
    /// Records the offset of a line that has both timestamps.
    void calibrate(const TextLine&, const Timestamp& ofProgram);

    /// Returns the journal's timestamp of the line, on the clock of the same host's program.
    [[nodiscard]] std::optional<Timestamp> stampOf(const TextLine&) const;

private:
    /// By host. Timestamp::time holds the offset.
    std::map<std::string, Timestamp, std::less<>> m_offsets;
};

} // namespace lightcone::real::logs
