#pragma once

#include "engine/analysis/requests/availability.h"
#include "engine/analysis/requests/cause.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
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

/// What happened in a run, what it cost and why, as values. README.md lists the names of each kind.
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
    OfProtocol, ///< a row of the protocol's card
};

/// Finer than the kind. JSON has these names.
enum class EpisodeType : std::uint8_t {
    Labelled, ///< a row of the card, or a check
    Start,
    Earlier, ///< the digest of many old episodes
    // Faults. The last five are recoveries too.
    Crash,
    Stop,
    DiskFull,
    Pause,
    Silence,
    Partition,
    Cut,
    Close,
    Request, ///< of an operator, once something leads back to it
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
    // What clients notice.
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
    // Of watches and logs.
    Condition, ///< `symptoms` begin, or end
    SilentAddress,
    Unasked,
    Leads,
    Added,
    Removed,
    Full,
    Cpu, ///< a fault, or its recovery
    FailedSpan,
    MissedWrite, ///< a read that is stale, unless a write was not seen
    HeardLate, ///< the observer had no contact, and has got the record of that time since
};

/// What began an election or a silence, in short. Each kind but Unknown has evidence in the trace.
struct Trigger
{
    enum class Kind : std::uint8_t {
        Unknown,
        // Why `receiver` heard nothing from `sender`.
        Down, ///< `node` had crashed
        Paused, ///< `node` was paused
        Cut, ///< the link was cut
        Lost, ///< `count` messages were lost
        Late, ///< a message was still under way
        SteppedDown, ///< `node` no longer led
        // Why an election began without a silence.
        HandOver, ///< `node` told the winner to take over
        Request, ///< a client asked for it
        Timer, ///< a person fired the timer of `node`
        // Why clients were not served.
        NoQuorum, ///< no `count` nodes were up and connected
        NoLeader,
        WrongNode, ///< they waited for `node`, which was down, paused, cut off or deposed
    };

    Kind kind = Kind::Unknown;
    NodeId node{};
    NodeId sender{};
    NodeId receiver{};
    Instant from{}; ///< the time that the cause explains
    Instant to{};
    std::uint64_t count = 0;
    EventId evidence{}; ///< the crash, the cut, the lost message

    friend bool operator==(const Trigger&, const Trigger&) = default;
};

/// One cause of an episode, and how much of it that explains.
struct WeightedCause
{
    analysis::requests::CauseChain cause{};
    Duration weight{};

    friend bool operator==(const WeightedCause&, const WeightedCause&) = default;
};

/// What the clients noticed.
struct ClientImpact
{
    Duration outage{}; ///< they asked, and no request succeeded
    std::uint64_t refused = 0; ///< requests
    std::uint64_t timedOut = 0; ///< requests that their clients gave up
    std::uint64_t failed = 0; ///< requests that were answered with a failure
    std::uint64_t slow = 0; ///< requests that succeeded late
    std::uint64_t stale = 0; ///< reads
    Duration latency{}; ///< the longest of late answers
    Duration baselineLatency{}; ///< before them; zero if it is not known

    friend bool operator==(const ClientImpact&, const ClientImpact&) = default;
};

struct Episode
{
    EpisodeKind kind = EpisodeKind::Start;
    EpisodeType type = EpisodeType::Start;
    Instant from{};
    Instant to{};
    bool open = false; ///< it has not ended; a fault ends when it is mended
    bool dropped = false; ///< the trace no longer has its events, and `event` is only its identity
    std::uint64_t count = 1; ///< of folded repeats
    std::vector<NodeId> nodes{};
    EventId event{}; ///< where it begins; with kind and name, its identity while the run grows
    EventId act{}; ///< the Act event that made a fault or a recovery; none for other episodes
    std::vector<EventId> evidence{}; ///< the few events that show it, in order
    std::vector<Episode> consequences{}; ///< told under its title, and not again in the list

    std::vector<Episode> shared{}; ///< of a fault: the costs that met it and another fault too
    std::vector<Episode> first{}; ///< of a card's row with repeats: the first one alone
    std::string label{}; ///< of Type::Labelled: "inDoubt"
    faults::actions::Verb verb{}; ///< of `act`
    analysis::requests::FaultIds
        parts{}; ///< of a fault: all ids by which the analysis knows it; of a
                 ///< catch-up: the faults before it; of a joint effect: its faults
    Trigger trigger{};
    std::vector<WeightedCause> reasons{}; ///< the largest first
    analysis::requests::FaultIds
        faults{}; ///< all that its evidence leads to; of a change, those that it ends
    ClientImpact
        impact{}; ///< with that of its consequences; of a fault, that of the requests that met it
    EventId
        follows{}; ///< id() of the fault or recovery under which it is told; none: it stands alone

    NodeId formerLeader{}; ///< the leader before an election
    std::uint64_t epoch = 0; ///< that an election began; 0 if it is not known
    std::uint64_t amount = 0; ///< of campaigns, entries, writes, requests or links
    std::vector<std::vector<NodeId>> groups{}; ///< the sides of a partition; from and to of a link
    std::string text{}; ///< quoted: a fault's settings, a check's explanation, a line of a log
    std::vector<std::pair<std::string, std::string>> values{}; ///< for the words of a card's row

    std::vector<NodeId> clients{}; ///< whose requests it has held up
    std::vector<std::string> keys{}; ///< of those requests, or that were locked; in order
    EventId sample{}; ///< the event after which states showed it, or its figures
    std::map<NodeId, Duration> timeByNode{}; ///< by its requests, if spans tell it; no node: travel
    std::vector<std::pair<NodeId, NodeId>> healed{}; ///< the cut links that a partition heals

    std::vector<trace::Symptom> symptoms{};

    /// It sums up unlike parts: `amount` is the largest, there are more `keys`, or some of the
    /// campaigns ended earlier.
    bool isAggregate = false;
    bool isFullyHealed = false; ///< no link is cut after this healing
    bool isWon = false; ///< the first leader was elected
    bool isCondition = false; ///< the present is told with its title while it lasts
    bool isOfNemesis = false; ///< a test has chosen its act at random
    Duration timeResolution{}; ///< how exact its times are; zero: exact
    std::optional<LoggedEpisode> logged{}; ///< if an import has found it; then it has no `trigger`

    /// "crash", "inDoubt"
    [[nodiscard]] std::string name() const;

    /// How the analysis knows a fault or a recovery.
    [[nodiscard]] EventId id() const { return act ? act : event; }

    template <class... Types>
    [[nodiscard]] bool is(Types... types) const
    {
        return ((type == types) || ...);
    }

    friend bool operator==(const Episode&, const Episode&) = default;
};

using analysis::requests::Outage;

/// The cluster at the end of a story.
struct ClusterStatus
{
    enum class Availability : std::uint8_t {
        Unknown, ///< the source sees no clients
        Idle,
        Served,
        Partly, ///< some requests fail or hang
        Unserved,
        NoneSeen, ///< answers have stopped, and the clients are not watched
    };

    bool hasLeaders = false; ///< whether somebody should lead
    std::vector<NodeId> leaders{}; ///< one, or one for each shard
    std::vector<NodeId> staleLeaders{}; ///< they have not noticed their successor
    Availability service = Availability::Unknown;
    Duration outage{}; ///< for how long
    std::vector<NodeId> down{};
    std::vector<NodeId> paused{};
    std::vector<NodeId> silent{}; ///< they do not answer polls, and nobody knows why
    std::vector<NodeId> unseen{}; ///< only their peers' records show them
    std::vector<NodeId> removed{};
    std::vector<NodeId> cutOff{}; ///< from the largest side of a partition
    std::vector<trace::Symptom> symptoms{};
    std::uint64_t cutLinks = 0; ///< if they form no partition
    std::uint64_t disturbances = 0; ///< open faults of links, rules, clocks and disks
    std::vector<Episode> stuck{}; ///< for each row with words for `now`: who waits, and for whom

    friend bool operator==(const ClusterStatus&, const ClusterStatus&) = default;
};

struct EpisodeLog
{
    EventId last{}; ///< the newest event that was read
    Instant now{};
    std::vector<Episode> episodes{}; ///< by time; short also for a run of hours
    std::vector<Outage> outages{}; ///< by time; for the timeline's strip of answers
    ClusterStatus status{};

    /// What `episodes` are made of: by time, and neither nested nor shortened.
    std::vector<Episode> findings{};
    /// Where nodes own keys: for how many each has answered. Empty if they are too many to count.
    std::map<NodeId, std::uint64_t> keysServed{};
    std::uint64_t keysRequested = 0;

    // For the overview.
    std::vector<Episode> nodeStates{}; ///< the newest states of single nodes, not folded
    std::vector<Instant> slow{}; ///< when requests succeeded late, in order
    std::vector<Instant> stale{}; ///< when reads returned an old value

    friend bool operator==(const EpisodeLog&, const EpisodeLog&) = default;
};

} // namespace lightcone::explain::episodes
