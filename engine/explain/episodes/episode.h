#pragma once

#include "engine/analysis/requests/availability.h"
#include "engine/analysis/requests/cause.h"
#include "engine/analysis/stalls/stall.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/explain/episodes/decisive_step.h"
#include "engine/explain/episodes/logged_episode.h"
#include "engine/trace/symptom.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::faults::actions {
enum class Verb : std::uint8_t;
}

/// The category of an episode. An episode describes something that happened in a run, with its
/// impact and its causes. README.md lists the names of each kind.
namespace lightcone::explain::episodes {

enum class EpisodeKind : std::uint8_t {
    Start,
    Fault,
    Recovery,
    Election,
    Outage,
    CatchUp,
    LostWrite,
    BrokenCheck,
    OfProtocol, ///< declared by a row of the protocol's card
};

/// A subdivision of EpisodeKind. The names appear in JSON output.
enum class EpisodeType : std::uint8_t {
    Labelled, ///< a row of the card, or a check; Episode::label has its name
    Start,
    Earlier, ///< the digest of many old episodes
    // Faults. The last five types are also used for recoveries.
    Crash,
    Stop,
    DiskFull,
    Pause,
    Silence,
    Partition,
    Cut,
    Close,
    Request, ///< an operator's request; listed only if it is the cause of another episode
    Message,
    DiskReplaced,
    Link,
    Network,
    Rule,
    Clock,
    Disk,
    // Recoveries.
    Restart,
    Resume,
    Answer,
    Heal,
    Join,
    // Elections.
    Elected,
    Failover,
    Unwon,
    StepDown,
    Rival,
    // Impact on clients.
    Outage,
    Refused,
    Failed,
    Unanswered,
    Hanging,
    Slow,
    Overload,
    Backlog,
    Stale,
    // Replicas.
    Lag,
    CatchUp,
    Divergence,
    LostWrite,
    // Episodes of watched clusters and imported logs.
    Condition, ///< the symptoms in Episode::symptoms begin or end
    SilentAddress,
    Unasked,
    Leads,
    Added,
    Removed,
    Full,
    Cpu, ///< a fault, or its recovery
    FailedSpan,
    MissedWrite, ///< a read that is stale, unless the trace has missed a write
    HeardLate, ///< the observer lost contact, and later received the records of that interval
};

/// The immediate reason for an election or a silence. Every kind except Unknown has evidence in the
/// trace.
struct Trigger
{
    enum class Kind : std::uint8_t {
        Unknown,
        // Why `receiver` received nothing from `sender`.
        Down, ///< `node` had crashed
        Paused, ///< `node` was paused
        Cut, ///< the link was cut
        Lost, ///< `count` messages were lost
        Late, ///< a message was still in flight
        SteppedDown, ///< `node` was no longer the leader
        // Why an election began without a silence.
        HandOver, ///< `node` transferred leadership to the winner
        Request, ///< a client requested the election
        Timer, ///< the user fired the timer of `node`
        // Why clients were not served.
        NoQuorum, ///< fewer than `count` nodes were up and connected
        NoLeader,
        WrongNode, ///< the clients waited for `node`, which was down, paused, cut off or deposed
    };

    Kind kind = Kind::Unknown;
    NodeId node{};
    NodeId sender{};
    NodeId receiver{};
    Instant from{}; ///< the start of the interval that the trigger explains
    Instant to{};
    std::uint64_t count = 0;
    EventId evidence{}; ///< the event of the crash, the cut or the lost message

    friend bool operator==(const Trigger&, const Trigger&) = default;
};

/// One cause of an episode, weighted by how much of the episode it explains.
struct WeightedCause
{
    analysis::requests::CauseChain cause{};
    Duration weight{};

    friend bool operator==(const WeightedCause&, const WeightedCause&) = default;
};

/// The impact of an episode on the clients.
struct ClientImpact
{
    Duration outage{}; ///< the time in which clients sent requests and none succeeded
    std::uint64_t refused = 0; ///< the number of refused requests
    std::uint64_t timedOut = 0; ///< the number of requests that their clients abandoned
    std::uint64_t failed = 0; ///< the number of requests whose response reported a failure
    std::uint64_t slow = 0; ///< the number of requests that succeeded late
    std::uint64_t stale = 0; ///< the number of stale reads
    Duration latency{}; ///< the max latency of the slow requests
    Duration baselineLatency{}; ///< the latency before the slow requests; zero if unknown

    friend bool operator==(const ClientImpact&, const ClientImpact&) = default;
};

struct Episode
{
    EpisodeKind kind = EpisodeKind::Start;
    EpisodeType type = EpisodeType::Start;
    Instant from{};
    Instant to{};
    bool open = false; ///< true until the episode ends; a fault ends when it is repaired
    /// True if the trace has dropped the episode's events; `event` then only identifies the
    /// episode.
    bool dropped = false;
    std::uint64_t count = 1; ///< the number of repeats folded into this episode
    std::vector<NodeId> nodes{};
    /// The first event; with the kind and the name, it identifies the episode while the run grows.
    EventId event{};
    EventId act{}; ///< the Act event that caused a fault or a recovery; unset for other episodes
    std::vector<EventId> evidence{}; ///< the few events that show the episode, in order
    /// Nested episodes, which are not repeated at the top level.
    std::vector<Episode> consequences{};

    /// For a fault: the impact episodes that it shares with another fault.
    std::vector<Episode> shared{};
    /// For a card's row with folded repeats: the first occurrence alone.
    std::vector<Episode> first{};
    std::string label{}; ///< the name of an EpisodeType::Labelled episode, such as "inDoubt"
    faults::actions::Verb verb{}; ///< the verb of `act`
    analysis::requests::FaultIds
        parts{}; ///< for a fault: all its ids in the request analysis. For a catch-up: the faults
                 ///< that preceded it. For a joint effect: the faults that caused it
    Trigger trigger{};
    std::vector<WeightedCause> reasons{}; ///< sorted by weight, largest first
    analysis::requests::FaultIds faults{}; ///< all faults that the evidence leads to; for a fault
                                           ///< or a recovery, the faults that it ends
    ClientImpact impact{}; ///< includes the impact of the consequences. For a fault: the impact on
                           ///< the requests that it affected
    EventId follows{}; ///< the id() of the fault or recovery under which this episode is nested;
                       ///< unset for a top-level episode

    NodeId formerLeader{}; ///< the leader before an election
    std::uint64_t epoch = 0; ///< the epoch that an election began; 0 if unknown
    std::uint64_t amount = 0; ///< the number of campaigns, entries, writes, requests or links
    /// The sides of a partition, or the two ends of a link.
    std::vector<std::vector<NodeId>> groups{};
    std::string text{}; ///< verbatim text: a fault's settings, a check's explanation or a log line
    /// Placeholder values for the texts of a card's row.
    std::vector<std::pair<std::string, std::string>> values{};

    std::vector<NodeId> clients{}; ///< the clients whose requests the episode delayed
    /// The keys of the delayed requests, or the locked keys; sorted.
    std::vector<std::string> keys{};
    EventId sample{}; ///< the event after which a state sample showed the episode or its numbers
    /// The time that the requests spent on each node, if spans record it. The unset NodeId stands
    /// for time in transit.
    std::map<NodeId, Duration> timeByNode{};
    std::vector<std::pair<NodeId, NodeId>> healed{}; ///< the cut links that a partition heals

    std::vector<trace::Symptom> symptoms{};

    /// true if the episode merges dissimilar parts: `amount` is a maximum, `keys` is incomplete, or
    /// some of the campaigns ended earlier.
    bool isAggregate = false;
    bool isFullyHealed = false; ///< true for a heal of the whole network
    bool isKilled = false; ///< true for a crash that also closed the node's connections
    bool isWon = false; ///< true if the first leader was elected
    /// True if the cluster status shows the episode's title while it is open.
    bool isCondition = false;
    bool isSuspect = false; ///< true for a BrokenCheck whose invariant is suspect, not violated
    bool isOfNemesis = false; ///< true if a test's nemesis chose the act at random
    Duration timeResolution{}; ///< the precision of `from` and `to`; zero if they are exact
    /// Set if a log import found the episode, which then has no `trigger`.
    std::optional<LoggedEpisode> logged{};

    /// Returns the episode's name, such as "crash" or "inDoubt".
    [[nodiscard]] std::string name() const;

    /// Returns the id by which the request analysis refers to this fault or recovery.
    [[nodiscard]] EventId id() const { return act ? act : event; }

    /// Returns the time at which lists show the episode: its start, or for an election its win.
    [[nodiscard]] Instant listedAt() const
    {
        const bool isWin = type == EpisodeType::Elected || type == EpisodeType::Failover;
        return isWin && count == 1 && !logged ? to : from;
    }

    template <class... Types>
    [[nodiscard]] bool is(Types... types) const
    {
        return ((type == types) || ...);
    }

    friend bool operator==(const Episode&, const Episode&) = default;
};

using analysis::requests::Outage;

/// The state of the cluster at the end of an EpisodeLog.
struct ClusterStatus
{
    enum class Availability : std::uint8_t {
        Unknown, ///< the source sees no clients
        Idle,
        Served,
        Partly, ///< some requests fail or hang
        Unserved,
        NoneSeen, ///< responses have stopped, but the clients are not observed
    };

    bool hasLeaders = false; ///< true if the cluster is expected to have a leader
    std::vector<NodeId> leaders{}; ///< one leader, or one for each shard
    std::vector<NodeId> staleLeaders{}; ///< leaders that have not noticed their successor
    Availability service = Availability::Unknown;
    Duration outage{}; ///< the length of the current outage
    std::vector<NodeId> down{};
    std::vector<NodeId> paused{};
    std::vector<NodeId> silent{}; ///< nodes that do not respond to polls, for an unknown reason
    std::vector<NodeId> unseen{}; ///< nodes that appear only in the records of their peers
    std::vector<NodeId> removed{};
    std::vector<NodeId> cutOff{}; ///< nodes outside the largest side of a partition
    std::vector<trace::Symptom> symptoms{};
    std::uint64_t cutLinks = 0; ///< the number of cut links, if they do not form a partition
    std::uint64_t disturbances = 0; ///< the number of open link, rule, clock and disk faults
    /// One episode for each card row that has a `now` text and open episodes: which nodes wait, and
    /// for whom.
    std::vector<Episode> stuck{};

    friend bool operator==(const ClusterStatus&, const ClusterStatus&) = default;
};

/// How many of the keys that clients have used so far were last served by one node.
struct KeyShare
{
    std::uint64_t served = 0;
    std::uint64_t requested = 0;
    friend bool operator==(const KeyShare&, const KeyShare&) = default;
};

struct EpisodeLog
{
    EventId last{}; ///< the latest event that was read
    Instant now{};
    std::vector<Episode> episodes{}; ///< sorted by time; stays short even for a run of hours
    std::vector<Outage> outages{}; ///< sorted by time; for the timeline's response strip
    ClusterStatus status{};

    /// The raw episodes from which `episodes` is built: sorted by time, and neither nested nor
    /// shortened.
    std::vector<Episode> findings{};
    /// If nodes own keys: the keys of a node when it crashed, was paused or was isolated, by the
    /// fault's Episode::event. A fault has no entry if there were too many keys to count.
    std::map<EventId, KeyShare> keysAtFaults{};

    std::vector<analysis::stalls::Stall> stalls{}; ///< sorted by their starts
    DecisiveSteps decisions{};

    // For the overview.
    std::vector<Episode> nodeStates{}; ///< the latest state episodes of single nodes, not folded
    std::vector<Instant> slow{}; ///< the times at which slow requests succeeded, in order
    std::vector<Instant> stale{}; ///< the times at which reads returned an old value

    friend bool operator==(const EpisodeLog&, const EpisodeLog&) = default;
};

} // namespace lightcone::explain::episodes
