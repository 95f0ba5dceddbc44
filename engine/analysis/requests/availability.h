#pragma once

#include "engine/analysis/requests/request.h"
#include "engine/trace/capabilities.h"

#include <algorithm>
#include <array>
#include <optional>
#include <vector>

namespace lightcone::analysis::requests {

/// A time in which clients asked and no request succeeded. README.md has the definition.
struct Outage
{
    Instant from{};
    Instant to{};
    bool open = false;
    EventId first{};
    EventId last{}; ///< the success that ended it, if one did
    std::uint64_t errorResponses = 0; ///< refusals and failures in it

    friend bool operator==(const Outage&, const Outage&) = default;
};

/// The median of the newest few durations. Of two middle ones it is the longer.
template <std::size_t Most>
class RecentMedian
{
public:
    void add(Duration duration)
    {
        auto& oldest = m_recent[m_count % Most];
        auto end = m_sorted.begin() + size();
        if (m_count++ >= Most) {
            const auto gone = std::lower_bound(m_sorted.begin(), end, oldest);
            end = std::copy(gone + 1, end, gone);
        }
        const auto place = std::upper_bound(m_sorted.begin(), end, duration);
        std::copy_backward(place, end, end + 1);
        *place = oldest = duration;
    }

    /// Zero without any.
    [[nodiscard]] Duration value() const { return m_sorted[size() / 2]; }
    [[nodiscard]] Duration shortest() const { return m_sorted.front(); }
    [[nodiscard]] bool isFull() const { return m_count >= Most; }

private:
    [[nodiscard]] std::size_t size() const { return std::min(m_count, Most); }

    std::array<Duration, Most> m_recent{};
    std::array<Duration, Most> m_sorted{};
    std::size_t m_count = 0;
};

/// Finds outages. Tell it what happens in order.
class OutageDetector
{
public:
    /// Without a `patience`, that follows the latency.
    OutageDetector(const trace::Capabilities&, std::optional<Duration> timeout);

    void observeSubmit(const Request&);
    void observeEnd(const Request&);
    /// Nobody knows whether a client of real nodes still waits.
    void abandon();
    /// An open request of such a client is known to have waited for that time. Call this only if no
    /// request has succeeded since `from`.
    void observeOpenWait(Instant from, Instant to);
    /// Only `now` a request is known to have waited from its beginning until the next success.
    void observePastWait(Outage, Instant now);
    void observeFault(Instant);
    void observeRecovery(Instant);
    /// A real node runs without a record, so it may have served clients up to now.
    void observeUnrecordedNode(Instant);

    /// A wait that is longer than this is no routine.
    [[nodiscard]] Duration outageThreshold() const;

    [[nodiscard]] const std::vector<Outage>& ended() const { return m_ended; }
    /// The one that no success has ended yet. `oldest`: when the oldest open request was wanted.
    [[nodiscard]] std::optional<Outage> current(Instant now, Instant oldest) const;

    /// Call this before end(). `oldest`: as above.
    void observeWaiting(Instant now, Instant oldest);

    static constexpr Duration minOutageThreshold = std::chrono::milliseconds(100);
    /// An outage ends with its last failure if nobody asks for longer than this.
    static constexpr Duration maxIdleTime = std::chrono::seconds(1);
    /// Clients of real nodes can vanish without a Reply.
    static constexpr Duration abandonedAfter = std::chrono::seconds(10);
    /// For so long, a request that is read late can move the beginning of the newest outage.
    static constexpr Duration settlesAfter = std::chrono::seconds(3);

private:
    /// The time since a request last succeeded, if clients have asked since.
    struct CandidateOutage
    {
        Outage outage{};
        std::uint64_t failures = 0;
        Duration longest{}; ///< that one request has waited in it
        Instant askedAt = Instant::max(); ///< when the first request was wanted in it
    };

    [[nodiscard]] bool isOutage(const CandidateOutage&) const;
    void closeCandidate();

    trace::Capabilities m_source;
    std::optional<Duration> m_fixedThreshold;
    RecentMedian<9> m_firstTries;
    RecentMedian<5> m_lastTries;
    bool m_hadFault = false;
    std::optional<Instant> m_repairedAt; ///< the newest recovery since the newest fault
    Instant m_knownSince = Instant::min(); ///< earlier successes may be missing
    std::uint64_t m_open = 0;
    std::optional<CandidateOutage> m_candidate;
    std::optional<Instant> m_servedAt;
    std::optional<Instant> m_faultAt; ///< the first since a request has succeeded
    std::vector<Outage> m_ended;
};

/// Maelstrom's and Jepsen's clients count a failed comparison or a missing key as refused.
inline bool refusesRoutinely(const trace::Capabilities& source)
{
    return source.hasWorkload || source.readsLines;
}

} // namespace lightcone::analysis::requests
