#include "engine/node/admission_control.h"

#include "engine/core/hash.h"
#include "engine/describe/text.h"
#include "engine/node/admission.h"
#include "engine/node/deadline.h"
#include "engine/node/protocol.h"

#include <boost/unordered/unordered_flat_map.hpp>

#include <algorithm>
#include <array>
#include <bit>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::node {

/// Jitter delays single replies, so a conclusion needs this many replies in a row.
constexpr std::size_t repliesInRow = 8;

/// An admitted request that has been completed.
struct LatencySample
{
    std::int64_t number = 0; ///< the request's position in the admission order of its class
    /// The number of pending requests when this request was admitted, including itself. At the
    /// reply, the requests that the protocol has dropped are subtracted.
    std::int64_t backlog = 0;
    Instant admittedAt{};
    Duration latency{};
    std::int64_t repliesBefore = 0; ///< the class's completed requests at the time of admission

    [[nodiscard]] Instant repliedAt() const { return admittedAt + latency; }
};

/// Returns true if the latency has risen by more than a quarter.
constexpr bool isSlowerThan(const LatencySample& sample, const LatencySample& earlier)
{
    return sample.latency > earlier.latency + earlier.latency / 4;
}

/// Measures how fast the latency grows, and what the growth depends on.
///
/// A slowing service and a growing queue can raise the latency equally steadily. Random arrivals
/// tell them apart without delaying any request: a queue takes longer for an interval with more
/// arrivals, but a service without a queue takes the same time for any number of arrivals.
class LatencyTrend
{
public:
    /// The cause is unknown if the replies are too few or too noisy, or the arrivals are even.
    enum class Cause : std::uint8_t { Unknown, Queue, Service };

    void add(const LatencySample& sample)
    {
        // The intervals grow with the backlog, so that batches and jitter do not dominate them.
        if (!m_samples.empty()
            && sample.number - m_samples.back().number < sample.backlog / perRoundTrip) {
            return;
        }
        m_samples.push_back(sample);
        // Drop old samples, and much faster samples, which date from before the growth began.
        while (std::ssize(m_samples) > 8 * perRoundTrip
               || (std::ssize(m_samples) > perRoundTrip + 1
                   && m_samples.front().latency < sample.latency / perRoundTrip)) {
            m_samples.erase(m_samples.begin());
        }
    }

    /// Returns the latency growth per request in the flattest quarter of the last round trip. So a
    /// latency that jumps and then stays constant does not count as growing.
    [[nodiscard]] Duration steadyGrowth() const { return minGrowthIn(perRoundTrip, 4); }

    /// Returns true if the growth in the last quarter of a round trip is far below `growth`.
    /// Replies that left together in one batch prove nothing, so the result is then false.
    [[nodiscard]] bool hasSettledAfter(Duration growth) const
    {
        constexpr auto quarter = perRoundTrip / 4;
        return growth > Duration::zero() && minGrowthIn(quarter, 1) < growth / 4
            && m_samples.back().repliedAt() - m_samples.rbegin()[quarter].repliedAt()
            > m_samples.back().latency / (2 * perRoundTrip);
    }

    /// Returns the growth over several round trips, which varies less.
    [[nodiscard]] Duration longTermGrowth() const { return minGrowthIn(4 * perRoundTrip, 1); }

    [[nodiscard]] Cause cause() const
    {
        // The threshold is low, because other work, such as retries, can fill most of a queue.
        if (compareQueueShare(1.0 / 8) > 0) {
            return Cause::Queue;
        }
        return compareQueueShare(1.0 / 2) < 0 ? Cause::Service : Cause::Unknown;
    }

private:
    static constexpr std::int64_t perRoundTrip = 2 * repliesInRow; ///< intervals in one latency

    /// Divides the newest intervals into parts, and returns the smallest growth of a part.
    [[nodiscard]] Duration minGrowthIn(std::int64_t intervals, std::int64_t parts) const
    {
        if (m_samples.size() <= repliesInRow) {
            return {};
        }
        intervals = std::min<std::int64_t>(intervals, std::ssize(m_samples) - 1);
        const auto first = m_samples.end() - intervals - 1;
        auto growth = Duration::max();
        for (std::int64_t part = 0; part < parts; ++part) {
            const auto& from = first[intervals * part / parts];
            const auto& to = first[intervals * (part + 1) / parts];
            growth = std::min(growth, (to.latency - from.latency) / (to.number - from.number));
        }
        return growth;
    }

    /// Estimates which share of the time between replies depends on the number of requests: 1 for a
    /// pure queue, 0 without a queue. The result has the sign of the estimate minus `share`, and is
    /// 0 within the random error. A single outlier, such as a step, is always within that error.
    [[nodiscard]] double compareQueueShare(double share) const
    {
        if (std::ssize(m_samples) <= perRoundTrip
            || m_samples.back().admittedAt == m_samples.front().admittedAt
            || m_samples.back().repliedAt() == m_samples.front().repliedAt()) {
            return 0;
        }
        const auto& first = m_samples.front();
        const auto& last = m_samples.back();
        const auto requestsIn = [&](Duration interval, Duration total) {
            return static_cast<double>(last.number - first.number)
                * static_cast<double>(interval.count()) / static_cast<double>(total.count());
        };
        double variation = 0;
        double sum = 0;
        double sumOfSquares = 0;
        for (std::size_t i = 1; i < m_samples.size(); ++i) {
            const auto& from = m_samples[i - 1];
            const auto& to = m_samples[i];
            const auto expected =
                requestsIn(to.admittedAt - from.admittedAt, last.admittedAt - first.admittedAt);
            const auto extraArrivals = static_cast<double>(to.number - from.number) - expected;
            const auto extraWork =
                requestsIn(to.repliedAt() - from.repliedAt(), last.repliedAt() - first.repliedAt())
                - expected;
            const auto term = extraArrivals * (extraWork - share * extraArrivals);
            sum += term;
            sumOfSquares += term * term;
            variation += extraArrivals * extraArrivals;
        }
        // Evenly spaced arrivals differ from their average only by rounding, and prove nothing.
        const bool areArrivalsEven = variation < static_cast<double>(m_samples.size()) / 4;
        constexpr double standardErrors = 2.5;
        const bool isNoise = sum * sum <= standardErrors * standardErrors * sumOfSquares;
        return areArrivalsEven || isNoise ? 0 : sum;
    }

    std::vector<LatencySample> m_samples; ///< the ends of consecutive intervals
};

/// Tells a queue that makes requests miss their deadlines from a slow service.
///
/// The detector reads only replies to requests that are newer than all answered requests. A request
/// that others have overtaken waits for something other than a common queue, such as a dead peer.
class QueueDetector
{
public:
    void add(const LatencySample& sample, Duration timeLimit)
    {
        if (m_newest.number == 0) {
            m_roundStarts.fill(sample);
        }
        m_newest = sample;
        m_trend.add(sample);
        m_baseline = std::min(m_baseline, sample.latency);
        trackReplyRate(timeLimit);
        const auto& start = m_roundStarts.front();
        if (sample.admittedAt >= start.repliedAt()
            && (hasEnoughRepliesSince(start) || sample.backlog < start.backlog / 2)) {
            m_roundStarts = {sample, start};
        }
        if (sample.latency <= timeLimit) {
            m_firstLate.reset();
        } else if (!m_firstLate) {
            m_firstLate = sample;
        }
    }

    /// Returns true if the replies show a queue that makes requests miss their deadline. `queued`
    /// counts the requests after the newest answered one, including a new request.
    [[nodiscard]] bool seesQueue(Instant now, std::int64_t queued, Duration timeLimit) const
    {
        // Arrivals count as a burst if they come at more than twice the highest reply rate.
        const auto isSlowing = [&](const auto& start) {
            return isSlowerThan(m_newest, start)
                && std::ranges::min(m_minReplyGaps) / 2 > (now - m_newest.admittedAt) / queued;
        };
        return isReplying(now)
            && (keepsGrowing(queued, timeLimit) || isBurstTooLarge(queued, timeLimit, isSlowing)
                || staysLate(queued, timeLimit));
    }

    /// Returns true if a burst must pause, before its latency shows whether there is a queue.
    /// Without a queue, the next replies end the pause within a quarter of their latency.
    [[nodiscard]] bool pausesBurst(Instant now, std::int64_t queued, Duration timeLimit) const
    {
        return isReplying(now) && m_newest.latency < timeLimit / 4
            && isBurstTooLarge(queued, timeLimit, [](const auto&) { return true; });
    }

    /// Accepts the newest latency as the service's own latency, without any queueing.
    void acceptLatency()
    {
        m_baseline = m_newest.latency;
        m_trend = {};
    }

    [[nodiscard]] const LatencyTrend& trend() const { return m_trend; }
    [[nodiscard]] const LatencySample& newest() const { return m_newest; }

    /// Returns the latency without a queue, as far as it is known.
    [[nodiscard]] Duration baseline() const { return m_baseline; }

private:
    /// Measures the reply rate over several replies, as an idle link sends its first bytes at once.
    void trackReplyRate(Duration timeLimit)
    {
        if (m_newest.repliedAt() >= m_periodEnd) {
            m_periodEnd = m_newest.repliedAt() + timeLimit;
            m_minReplyGaps = {Duration::max(), m_minReplyGaps.front()};
        }
        auto& minGap = m_minReplyGaps.front();
        if (std::cmp_greater(m_newest.backlog, repliesInRow)) {
            // The requests that were ahead of this request have been answered during its latency.
            minGap = std::min(minGap, m_newest.latency / (m_newest.backlog - 1));
        } else if (const auto& start = m_roundStarts.front(); hasEnoughRepliesSince(start)) {
            minGap = std::min(minGap,
                              (m_newest.repliedAt() - start.admittedAt)
                                  / (m_newest.number - start.number));
        }
    }

    /// Returns true if the latency grows towards the deadline. A proven queue is limited a few
    /// round trips early, because retries slow down a long queue. Other growth may end at any time,
    /// so a new request must miss its deadline even at half of that growth.
    [[nodiscard]] bool keepsGrowing(std::int64_t queued, Duration timeLimit) const
    {
        constexpr std::int64_t roundTrips = 3;
        const auto growth = m_trend.steadyGrowth();
        const auto average = m_trend.longTermGrowth();
        const auto max = (timeLimit - m_newest.latency) / queued; // max growth within the deadline
        if (growth > Duration::zero() && growth / 2 > max) {
            return m_trend.cause() != LatencyTrend::Cause::Service;
        }
        return growth > std::max(average / 4, Duration::zero()) && average > max / roundTrips
            && m_trend.cause() == LatencyTrend::Cause::Queue;
    }

    /// Returns true if replies still arrive. If they stop, the node has an outage, not an overload.
    [[nodiscard]] bool isReplying(Instant now) const
    {
        return m_newest.number != 0 && now - m_newest.repliedAt() <= 2 * m_newest.latency;
    }

    /// Detects a burst, which can fill a queue before the latency grows clearly. Returns true if
    /// replies are timely, the backlog has doubled, and the best recent reply rate cannot clear the
    /// queue in time. A service that merely slowed down would have kept up with earlier arrivals.
    template <class Condition>
    [[nodiscard]] bool isBurstTooLarge(std::int64_t queued, Duration timeLimit,
                                       Condition holdsSince) const
    {
        const auto hasGrownSince = [&](const LatencySample& start) {
            return hasEnoughRepliesSince(start) && m_newest.backlog > 2 * start.backlog
                && holdsSince(start);
        };
        // The rate comes from a few replies, so the backlog must be well above its random error.
        return std::cmp_greater(queued, 4 * repliesInRow) && !m_firstLate
            && std::ranges::min(m_minReplyGaps) > timeLimit / queued
            && std::ranges::any_of(m_roundStarts, hasGrownSince);
    }

    /// Returns true if replies keep missing their deadlines, and do not catch up as after an
    /// outage.
    [[nodiscard]] bool staysLate(std::int64_t queued, Duration timeLimit) const
    {
        return m_firstLate && m_newest.latency > m_baseline + m_baseline / 4
            && hasEnoughRepliesSince(*m_firstLate)
            && (m_newest.repliedAt() - m_firstLate->repliedAt())
                / (m_newest.number - m_firstLate->number)
            > timeLimit / queued;
    }

    [[nodiscard]] bool hasEnoughRepliesSince(const LatencySample& sample) const
    {
        return std::cmp_greater_equal(m_newest.number - sample.number, repliesInRow);
    }

    LatencySample m_newest;
    LatencyTrend m_trend;
    Duration m_baseline = Duration::max(); ///< the lowest latency since acceptLatency()
    std::array<LatencySample, 2> m_roundStarts{}; ///< the first samples of the last two round trips
    std::optional<LatencySample> m_firstLate; ///< the first of the consecutive late replies
    /// The min time between replies in this period and the previous one. A period is one timeLimit.
    std::array<Duration, 2> m_minReplyGaps{Duration::max(), Duration::max()};
    Instant m_periodEnd{};
};

/// Limits a backlog, and checks that the limit helps. As in Envoy's adaptive concurrency, the check
/// compares latencies at two limits: in a queue, half of the backlog takes half of the time.
class BacklogLimit
{
public:
    /// Starts a trial: requests after `last` are limited to half of the backlog that `last` had.
    BacklogLimit(const QueueDetector& detector, const LatencySample& last, Instant expiresAt)
        : m_evidence(detector.newest())
        , m_growth(detector.trend().longTermGrowth())
        , m_isProven(detector.trend().cause() == LatencyTrend::Cause::Queue)
        , m_reference{last.number, last.backlog, last.admittedAt, m_evidence.latency}
        , m_trialLimit(halfOf(last.backlog))
        , m_expiresAt(expiresAt)
    {
        m_serviceTimes.fill(m_evidence.latency / m_evidence.backlog);
    }

    /// Returns true if a request at the end of this backlog is expected to take at most `target`.
    /// By Little's law, if the 10th request of the backlog took 400 ms, the 100th will take 4 s.
    [[nodiscard]] bool hasRoomFor(std::int64_t backlog, Duration target) const
    {
        return backlog == 1
            || (backlog <= m_trialLimit.value_or(backlog)
                && std::ranges::min(m_serviceTimes) <= target / backlog);
    }

    void add(const LatencySample& sample, Duration timeLimit)
    {
        m_serviceTimes[m_samples++ % m_serviceTimes.size()] = sample.latency / sample.backlog;
        const auto before = m_reference.latency;
        const bool isHalved = sample.backlog <= halfOf(m_reference.backlog);
        if (m_trialLimit && sample.number > m_reference.number && !isHalved) {
            return; // A probe has exceeded the limit. It must not restart the trial.
        }
        if (sample.number <= m_reference.number || !isHalved
            || sample.latency > before + before / 8) {
            m_reference.backlog = std::max(m_reference.backlog, sample.backlog);
            m_reference.latency = std::max(before, sample.latency);
            m_unimproved = 0;
        } else if (sample.latency < before - before / 4) {
            m_reference = sample;
            m_trialLimit.reset();
            m_unimproved = 0;
        } else if (m_unimproved == 0) {
            // Earlier requests may have left work behind, such as the cleanup after their replies.
            m_unimproved = 1;
            m_drainedAt = sample.repliedAt();
        } else if (sample.admittedAt >= m_drainedAt
                   && (sample.latency <= timeLimit || sample.backlog == 1)) {
            ++m_unimproved; // Late replies do not count: a lower limit costs nothing for them.
        }
        // The retries of earlier requests can slow down a proven queue for a whole trial.
        if (m_trialLimit && isUseless() && std::exchange(m_isProven, false)) {
            m_reference.backlog = std::exchange(*m_trialLimit, halfOf(*m_trialLimit));
            m_unimproved = 0;
        }
    }

    /// Returns true if halving the backlog has not reduced the latency within two round trips.
    [[nodiscard]] bool isUseless() const { return m_unimproved > repliesInRow; }

    /// Returns true if the requests from before the limit are in time, and their latency has fallen
    /// or has stopped growing. The limit cannot have caused that, so the trial need not go on.
    [[nodiscard]] bool isRefutedBy(const QueueDetector& detector, Duration timeLimit) const
    {
        const auto& sample = detector.newest();
        const bool hasSettled = !m_isProven && detector.trend().hasSettledAfter(m_growth);
        return m_trialLimit && sample.number <= m_reference.number && sample.latency <= timeLimit
            && (isSlowerThan(m_evidence, sample) || hasSettled);
    }

    /// Returns the idle time before a probe is admitted. Such rare probes add little to a queue.
    [[nodiscard]] Duration probeInterval() const
    {
        return std::ranges::max(m_serviceTimes) * std::ssize(m_serviceTimes);
    }

    [[nodiscard]] bool hasExpired(Instant now) const { return now >= m_expiresAt; }
    void extendTo(Instant expiresAt) { m_expiresAt = std::max(m_expiresAt, expiresAt); }

private:
    static std::int64_t halfOf(std::int64_t backlog) { return (backlog + 1) / 2; }

    /// Latency divided by backlog, for the newest replies. The smallest value decides.
    std::array<Duration, repliesInRow> m_serviceTimes{};
    std::size_t m_samples = 0;
    LatencySample m_evidence; ///< the reply that started the limit
    Duration m_growth; ///< the latency growth when the limit started
    bool m_isProven; ///< the arrivals have shown a queue, and no trial has contradicted that
    LatencySample m_reference; ///< the longest backlog and latency since the limit last helped
    std::optional<std::int64_t> m_trialLimit; ///< set until the limit has helped once
    std::size_t m_unimproved = 0;
    Instant m_drainedAt{};
    Instant m_expiresAt;
};

/// The admission control for one class of requests.
class RequestClass
{
public:
    using Arrival = AdmissionControl::Arrival;

    [[nodiscard]] bool isLimited(Instant now) const { return m_limit && !m_limit->hasExpired(now); }

    [[nodiscard]] bool hasRoomFor(Instant now, const Arrival& arrival) const
    {
        if (!isLimited(now)) {
            return !m_detector.pausesBurst(now, queued() + 1, arrival.timeLimit);
        }
        // After an idle time, admit a probe to learn whether the protocol has dropped the backlog.
        if (now - std::max(m_admittedAt, m_repliedAt)
            > std::min(arrival.timeout, m_limit->probeInterval())) {
            return true;
        }
        // Queueing may use half of the time left after the baseline latency, but keep a margin.
        const auto left = arrival.timeLeft;
        const auto target = std::min((m_detector.baseline() + left) / 2, left - left / 8);
        return m_limit->hasRoomFor(backlog() + 1, target);
    }

    /// Admits a request, and returns its sample. The reply later fills in the latency.
    LatencySample admit(Instant now, const Arrival& arrival)
    {
        considerLimit(now, arrival);
        const LatencySample sample{m_lastNumber + 1, backlog() + 1, now, {}, m_replies};
        ++m_lastNumber;
        ++m_pending;
        m_admittedAt = now;
        return sample;
    }

    /// A limit lasts until no request has been shed for one deadline, so that a pause in the
    /// replies admits no burst. An outage does not extend the limit for long.
    void recordShed(Instant now, const Arrival& arrival)
    {
        considerLimit(now, arrival);
        if (m_limit) {
            const auto maxPause = 2 * std::max(arrival.timeLimit, m_detector.newest().latency);
            m_limit->extendTo(std::min(now, m_repliedAt + maxPause) + arrival.timeLimit);
        }
    }

    void recordReply(LatencySample sample, Duration timeLimit, Answer answer)
    {
        if (answer != Answer::Done) {
            // A request that is turned away at once has never been in the queue.
            m_lastNumber -= sample.number == m_lastNumber && !isOvertaken(sample) ? 1 : 0;
            if (answer == Answer::Redirected) {
                m_limit.reset(); // The backlog of a former leader must not delay its redirects.
            }
            return;
        }
        m_repliedAt = sample.repliedAt();
        const auto stillAhead =
            std::max<std::int64_t>(m_pending - (m_lastNumber - sample.number), 0);
        sample.backlog = std::min(sample.backlog, ++m_replies - sample.repliesBefore + stillAhead);
        if (!isOvertaken(sample)) {
            m_detector.add(sample, timeLimit);
            if (m_limit && m_limit->isRefutedBy(m_detector, timeLimit)) {
                m_limit.reset();
            }
        }
        if (m_limit) {
            m_limit->add(sample, timeLimit);
            if (m_limit->isUseless()) {
                m_limit.reset();
                m_detector.acceptLatency();
            }
        }
    }

    /// Call this once for each admitted request: at its reply, or after its deadline.
    void endPending() { --m_pending; }

    /// Returns true if the reply to this expired request is worth waiting for. Such replies show
    /// the speed of a long queue, and a few of them are enough for that.
    [[nodiscard]] bool needsLateReply(const LatencySample& sample) const
    {
        constexpr std::uint64_t maxKept = 256;
        const auto stride = std::bit_ceil(static_cast<std::uint64_t>(queued()) / maxKept + 1);
        return !isOvertaken(sample) && static_cast<std::uint64_t>(sample.number) % stride == 0;
    }

private:
    void considerLimit(Instant now, const Arrival& arrival)
    {
        if (isLimited(now)) {
            return;
        }
        m_limit.reset();
        if (m_detector.seesQueue(now, queued() + 1, arrival.timeLimit)) {
            m_limit.emplace(m_detector, LatencySample{m_lastNumber + 1, backlog() + 1},
                            now + arrival.timeLimit);
        }
    }

    [[nodiscard]] bool isOvertaken(const LatencySample& sample) const
    {
        return sample.number <= m_detector.newest().number;
    }

    /// Counts the requests after the newest answered one. Expired requests still delay new ones.
    [[nodiscard]] std::int64_t queued() const { return m_lastNumber - m_detector.newest().number; }
    [[nodiscard]] std::int64_t backlog() const { return std::max(m_pending, queued()); }

    QueueDetector m_detector;
    std::optional<BacklogLimit> m_limit;
    std::int64_t m_lastNumber = 0;
    std::int64_t m_pending = 0;
    std::int64_t m_replies = 0;
    Instant m_admittedAt{}; ///< when the newest request was admitted
    Instant m_repliedAt{};
};

/// The request's type, and a hash of the field that RequestCard::classField names.
using RequestClassKey = std::pair<std::uint16_t, std::uint64_t>;

namespace {

RequestClassKey classKeyOf(const Card& card, const Payload& request)
{
    const auto* requestCard = cardOfRequest(card, request);
    if (requestCard == nullptr || requestCard->classField.empty()) {
        return {request.tag(), 0};
    }
    const auto fields = request.describe();
    Hasher hasher;
    hasher.add(describe::toText(*fields.find(requestCard->classField)));
    return {request.tag(), hasher.value()};
}

std::uint64_t admissionKeyOf(RequestId id)
{
    return std::uint64_t{id.client.value} << 32U | id.sequence;
}

} // namespace

struct AdmissionControl::State
{
    struct AdmittedRequest
    {
        RequestClassKey requestClass;
        LatencySample sample;
        Deadline deadline;
        Duration timeLimit;
        bool isPending = true; ///< false if only a late reply is awaited
    };

    /// Removes expired requests, because a protocol may drop a request without a reply. The result
    /// does not depend on the hash table's iteration order.
    void forgetExpired(Instant now)
    {
        boost::unordered::erase_if(admitted, [&](auto& each) {
            auto& request = each.second;
            auto& requestClass = classes.at(request.requestClass);
            if (!request.deadline.hasPassed(now)) {
                return false;
            }
            if (std::exchange(request.isPending, false)) {
                requestClass.endPending();
            }
            return !requestClass.needsLateReply(request.sample);
        });
        constexpr std::size_t maxClasses = 1024; // Clients can create any number of classes.
        if (classes.size() > maxClasses) {
            std::map<RequestClassKey, RequestClass> used;
            for (const auto& [key, request] : admitted) {
                used.insert(classes.extract(request.requestClass));
            }
            classes = std::move(used);
        }
    }

    Admission ownQueues;
    std::map<RequestClassKey, RequestClass> classes;
    boost::unordered_flat_map<std::uint64_t, AdmittedRequest> admitted;
    /// For each client, the sequence number of its newest completed request.
    boost::unordered_flat_map<std::uint32_t, std::uint32_t> newestCompleted;
    Instant nextSweep{};
};

AdmissionControl::AdmissionControl(const Card& card)
    : m_card(&card)
{
}

AdmissionControl::AdmissionControl(const AdmissionControl& other)
    : m_card(other.m_card)
    , m_state(other.m_state ? std::make_unique<State>(*other.m_state) : nullptr)
{
}

AdmissionControl& AdmissionControl::operator=(const AdmissionControl& other)
{
    *this = AdmissionControl(other);
    return *this;
}

AdmissionControl::AdmissionControl(AdmissionControl&&) noexcept = default;
AdmissionControl& AdmissionControl::operator=(AdmissionControl&&) noexcept = default;
AdmissionControl::~AdmissionControl() = default;

AdmissionControl::Decision AdmissionControl::decide(Instant now, const Arrival& arrival) const
{
    const auto ownQueues = m_state ? m_state->ownQueues : Admission();
    if (arrival.queueDelay > ownQueues.maxDelay(now, arrival.timeout)) {
        return Decision::ShedForQueue;
    }
    const auto hasRoom = [&](const auto& each) { return each.second.hasRoomFor(now, arrival); };
    if (!m_state || arrival.request == nullptr || std::ranges::all_of(m_state->classes, hasRoom)
        || hasStarted(arrival.id)) {
        return Decision::Admit;
    }
    const auto found = m_state->classes.find(classKeyOf(*m_card, *arrival.request));
    return found == m_state->classes.end() || hasRoom(*found) ? Decision::Admit
                                                              : Decision::ShedForBacklog;
}

void AdmissionControl::record(Instant now, const Arrival& arrival, Decision decision)
{
    if (!m_state) {
        m_state = std::make_unique<State>();
    }
    if (decision == Decision::ShedForQueue) {
        m_state->ownQueues.recordShed(now, arrival.timeout);
        return;
    }
    const auto deadline = Deadline::after(now, arrival.timeLeft);
    // A retry keeps the position of the first attempt.
    if (arrival.request == nullptr || !deadline.at || hasStarted(arrival.id)) {
        return;
    }
    if (now >= m_state->nextSweep) {
        constexpr std::chrono::milliseconds sweepInterval(50);
        m_state->nextSweep = now + sweepInterval;
        m_state->forgetExpired(now);
    }
    const auto key = classKeyOf(*m_card, *arrival.request);
    auto& requestClass = m_state->classes[key];
    if (decision == Decision::ShedForBacklog) {
        requestClass.recordShed(now, arrival);
        return;
    }
    m_state->admitted.emplace(
        admissionKeyOf(arrival.id),
        State::AdmittedRequest{key, requestClass.admit(now, arrival), deadline, arrival.timeLimit});
}

void AdmissionControl::recordReply(Instant now, RequestId id, Answer answer)
{
    if (!m_state) {
        return;
    }
    if (answer == Answer::Done) {
        constexpr std::size_t maxClients = 1 << 16;
        if (m_state->newestCompleted.size() >= maxClients) {
            m_state->newestCompleted.clear();
        }
        m_state->newestCompleted[id.client.value] = id.sequence;
    }
    const auto found = m_state->admitted.find(admissionKeyOf(id));
    if (found == m_state->admitted.end()) {
        return;
    }
    auto request = found->second;
    m_state->admitted.erase(found);
    auto& requestClass = m_state->classes.at(request.requestClass);
    if (request.isPending) {
        requestClass.endPending();
    }
    request.sample.latency = now - request.sample.admittedAt;
    requestClass.recordReply(request.sample, request.timeLimit, answer);
}

bool AdmissionControl::hasStarted(RequestId id) const
{
    if (!m_state) {
        return false;
    }
    const auto completed = m_state->newestCompleted.find(id.client.value);
    return (completed != m_state->newestCompleted.end() && completed->second == id.sequence)
        || m_state->admitted.contains(admissionKeyOf(id));
}

std::size_t AdmissionControl::pendingCount(Instant now) const
{
    const auto isPending = [&](const auto& each) { return !each.second.deadline.hasPassed(now); };
    return m_state ? static_cast<std::size_t>(std::ranges::count_if(m_state->admitted, isPending))
                   : 0;
}

} // namespace lightcone::node
