#pragma once

#include "engine/explain/episodes/episode_finder.h"
#include "engine/explain/incidents/impact.h"

#include <variant>

/// The stretches of a run in which faults overlap or their harm lasts. README.md has the rules.
namespace lightcone::explain::incidents {

/// One thing that happened in an incident.
struct IncidentEvent
{
    enum class Kind : std::uint8_t {
        Change, ///< a fault or a recovery
        LoadRise,
        LoadFall,
        Reaction, ///< of the cluster
        State, ///< of a node at the end of the run
        Recovered, ///< clients are served as before
    };
    Kind kind = Kind::Change;
    Instant at{};
    EventId event{}; ///< its step
    episodes::Episode episode{}; ///< of a load: only its `act`, and its rate as `text`
    bool hasRepeats = false;
    std::uint64_t keys = 0; ///< for which the node of a fault has answered
    friend bool operator==(const IncidentEvent&, const IncidentEvent&) = default;
};

/// A fault or a rise of the load that a rerun can leave out.
struct SuspectedFault
{
    std::size_t line = 0; ///< an index of Incident::lines
    std::vector<EventId> acts{}; ///< never empty
    friend bool operator==(const SuspectedFault&, const SuspectedFault&) = default;
};

struct TypicalRequest
{
    analysis::requests::Request request{};
    Duration latency{};
    bool isStale = false;
    bool wasQueued = false; ///< for most of its time
    std::optional<analysis::requests::CauseChain> cause{};
    bool hasOtherWaits = false; ///< that of `cause` took at most half of its time
    friend bool operator==(const TypicalRequest& one, const TypicalRequest& other)
    {
        return one.request.begin == other.request.begin && one.latency == other.latency;
    }
};

/// Harm that has outlasted the last repair.
struct LingeringImpact
{
    Duration length{}; ///< from that repair
    bool hasErrors = false; ///< `length` ends with the last of them
    friend bool operator==(const LingeringImpact&, const LingeringImpact&) = default;
};

struct Incident
{
    EventId event{}; ///< its first step, and its identity while the run grows
    Instant begins{}; ///< an outage can make `range` begin a little earlier
    ImpactRange range{};
    bool open = false; ///< a fault still acts, or the harm may go on
    bool isSimulated = false;
    bool hasClosedLoad = false; ///< a slow cluster got fewer requests

    Impact impact{};
    std::vector<analysis::requests::Outage> outages{};
    analysis::metrics::OutcomeCounts
        before{}; ///< up to the run's first fault, if that is not after `begins`
    bool areFailuresUsual = false; ///< their share is no larger than `before`
    bool isOutageDominant = false; ///< it is graver than the errors
    Duration median{}; ///< of the successes
    Duration baselineLatency{}; ///< zero: not known
    std::uint64_t keysRequested = 0;
    std::optional<LingeringImpact> aftermath{};

    std::vector<IncidentEvent> lines{}; ///< by time; states come last
    std::vector<SuspectedFault> suspects{};
    std::optional<TypicalRequest> typical{};
    std::vector<std::size_t> episodes{}; ///< that it tells: indices of Story::episodes
    friend bool operator==(const Incident&, const Incident&) = default;
};

/// What a reader gets of a run: its incidents, and the episodes outside of them, by time.
struct RunOutline
{
    using Entry = std::variant<episodes::Episode, Incident>;
    std::vector<Entry> entries{};
};

/// An incident goes on with any harm that comes within this time of its end.
constexpr Duration settlingTime = std::chrono::seconds(2);

/// `story` is the finder's, of all the events that it has read.
RunOutline outlineOf(const episodes::EpisodeFinder&, const episodes::EpisodeLog& episodeLog);

} // namespace lightcone::explain::incidents
