#pragma once

#include "engine/explain/episodes/episode_finder.h"
#include "engine/explain/incidents/impact.h"

#include <variant>

/// An incident is an interval of a run in which faults overlap or their impact lasts. README.md has
/// the rules.
namespace lightcone::explain::incidents {

/// One thing that happened in an incident.
struct IncidentEvent
{
    enum class Kind : std::uint8_t {
        Change, ///< a fault or a recovery
        LoadRise,
        LoadFall,
        Reaction, ///< the cluster's reaction
        State, ///< a node's state at the end of the run
        Recovered, ///< clients are served as before
    };
    Kind kind = Kind::Change;
    Instant at{};
    EventId event{}; ///< the step in which it happened
    episodes::Episode episode{}; ///< for a load change, only `act` and `text` (the rate) are set
    bool hasRepeats = false;
    std::uint64_t keys = 0; ///< for a fault: the number of keys that its node has served
    /// For the first line of a repeated fault: how often the fault occurs, and its period.
    std::size_t occurrences = 1;
    Duration period{};
    bool isRepetition = false; ///< true for the later occurrences of a fault, and their recoveries
    friend bool operator==(const IncidentEvent&, const IncidentEvent&) = default;
};

/// A fault or a load increase that a rerun can omit.
struct SuspectedFault
{
    std::size_t line = 0; ///< an index into Incident::lines
    /// The acts that begin the fault and its repetitions, never empty. A rerun also skips the
    /// repairs, which then no longer apply.
    std::vector<EventId> acts{};
    EventId fault{}; ///< the id of the fault or load; unset if the line joins several faults
    friend bool operator==(const SuspectedFault&, const SuspectedFault&) = default;
};

struct TypicalRequest
{
    analysis::requests::Request request{};
    Duration latency{};
    bool isStale = false;
    bool wasQueued = false; ///< true if the request was queued for most of its latency
    std::optional<analysis::requests::CauseChain> cause{};
    bool hasOtherWaits = false; ///< true if the wait in `cause` took at most half of the latency
    friend bool operator==(const TypicalRequest& one, const TypicalRequest& other)
    {
        return one.request.begin == other.request.begin && one.latency == other.latency;
    }
};

/// Impact that continued after the last repair.
struct LingeringImpact
{
    Duration length{}; ///< measured from the last repair
    bool hasErrors = false; ///< if true, `length` ends with the last error
    friend bool operator==(const LingeringImpact&, const LingeringImpact&) = default;
};

struct Incident
{
    EventId event{}; ///< the first step; identifies the incident while the run grows
    Instant begins{}; ///< an outage can make `range` begin a little earlier
    ImpactRange range{};
    bool open = false; ///< true if a fault is still active, or the impact may continue
    bool isSimulated = false;
    /// True for a closed-loop load, which sends fewer requests to a slow cluster.
    bool hasClosedLoad = false;

    Impact impact{};
    std::vector<analysis::requests::Outage> outages{};
    analysis::metrics::OutcomeCounts before{}; ///< the outcomes before the run's first fault,
                                               ///< unless that fault comes after `begins`
    bool areFailuresUsual = false; ///< true if the share of failures is no larger than in `before`
    bool isOutageDominant = false; ///< true if the outage is more severe than the errors
    Duration median{}; ///< the median latency of the successful requests
    Duration baselineLatency{}; ///< zero if unknown
    std::uint64_t keysRequested = 0;
    std::optional<LingeringImpact> aftermath{};

    std::vector<IncidentEvent> lines{}; ///< sorted by time; node states come last
    std::vector<SuspectedFault> suspects{};
    std::optional<TypicalRequest> typical{};
    /// The incident's episodes, as indices into EpisodeLog::episodes.
    std::vector<std::size_t> episodes{};
    friend bool operator==(const Incident&, const Incident&) = default;
};

/// The summary of a run: its incidents and the episodes outside them, sorted by time.
struct RunOutline
{
    using Entry = std::variant<episodes::Episode, Incident>;
    std::vector<Entry> entries{};
};

/// Any impact within this time after an incident's end extends the incident.
constexpr Duration settlingTime = std::chrono::seconds(2);

/// `episodeLog` must come from the finder, and cover all events that the finder has read.
RunOutline outlineOf(const episodes::EpisodeFinder&, const episodes::EpisodeLog& episodeLog);

} // namespace lightcone::explain::incidents
