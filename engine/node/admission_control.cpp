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
    std::int64_t number = 0; ///< counts the admitted requests of the class
    /// The unanswered requests at its admission, including itself. Its reply removes from this
    /// count the requests that the protocol has dropped.
    std::int64_t backlog = 0;
    Instant admittedAt{};
    Duration latency{};
    std::int64_t repliesBefore = 0; ///< the completed requests of the class at its admission

    [[nodiscard]] Instant repliedAt() const { return admittedAt + latency; }
};

/// Returns true if the latency has risen by more than a quarter.
constexpr bool isSlowerThan(const LatencySample& sample, const LatencySample& earlier)
{
    return sample.latency > earlier.latency + earlier.latency / 4;
}

/// Tells a queue from a slow service. A service that becomes slower delays all later requests by
/// the same time. In a growing queue, each request waits longer than the request before it.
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
        trackRises(sample);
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
        const auto isSlower = [&](const auto& start) { return isSlowerThan(m_newest, start); };
        return isReplying(now)
            && (keepsGrowing(queued, timeLimit) || isBurstTooLarge(queued, timeLimit, isSlower)
                || staysLate(queued, timeLimit));
    }

    /// Returns true if a burst must pause, before its latency shows whether there is a queue.
    /// Without a queue, the next replies end the pause within a quarter of their latency.
    [[nodiscard]] bool pausesBurst(Instant now, std::int64_t queued, Duration timeLimit) const
    {
        return isReplying(now) && m_newest.latency < timeLimit / 4
            && isBurstTooLarge(queued, timeLimit, [](const auto&) { return true; });
    }

    /// Takes the newest latency for the latency of the service itself.
    void acceptLatency() { m_rises.assign(1, m_newest); }

    [[nodiscard]] const LatencySample& newest() const { return m_newest; }

    /// Returns the latency without a queue, as far as it is known.
    [[nodiscard]] Duration baseline() const { return m_rises.front().latency; }

private:
    void trackRises(const LatencySample& sample)
    {
        while (m_rises.size() > 1 && sample.latency <= m_rises[m_rises.size() - 2].latency) {
            m_rises.pop_back();
        }
        if (m_rises.empty() || sample.latency < m_rises.front().latency) {
            m_rises.assign(1, sample);
        } else if (isSlowerThan(sample, m_rises.back())) {
            m_rises.push_back(sample);
        }
    }

    /// An idle link passes its first bytes at once, so only several replies show a rate.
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

    /// Returns true if the latency has risen in several intervals in a row, at a rate that reaches
    /// the deadline within a few round trips. One change of the service cannot cause all these
    /// rises: it hits the requests in flight in part, and these have arrived within one former
    /// latency.
    [[nodiscard]] bool keepsGrowing(std::int64_t queued, Duration timeLimit) const
    {
        constexpr std::size_t minRises = 4; // the baseline, both parts of a change, and growth
        if (m_rises.size() < minRises || m_rises.back().number == m_newest.number) {
            return false;
        }
        const auto growthBetween = [](const LatencySample& from, const LatencySample& to) {
            return (to.latency - from.latency) / (to.number - from.number);
        };
        const auto& middle = m_rises[m_rises.size() - 2];
        auto first = m_rises.size() - 3;
        while (middle.admittedAt - m_rises[first].admittedAt < m_rises[first - 1].latency
               || !hasEnoughRepliesSince(m_rises[first])) {
            if (--first == 0) {
                return false;
            }
        }
        const auto growth =
            std::min({growthBetween(m_rises[first - 1], m_rises[first]),
                      growthBetween(m_rises[first], middle), growthBetween(middle, m_newest)});
        // A queue grows evenly. The jitter before and after a change is far smaller than the
        // change.
        const bool isEven = std::min(growth, growthBetween(m_rises.back(), m_newest))
            > growthBetween(m_rises[first], m_rises.back()) / 4;
        constexpr std::int64_t roundTrips = 3;
        return isEven && growth > (timeLimit - m_newest.latency) / (roundTrips * queued);
    }

    /// A node that has stopped replying has an outage, and no overload.
    [[nodiscard]] bool isReplying(Instant now) const
    {
        return m_newest.number != 0 && now - m_newest.repliedAt() <= 2 * m_newest.latency;
    }

    /// A burst can fill a queue before its growth is certain. Returns true if timely replies come
    /// from a growing backlog, and even the highest recent rate of replies is too low for the rest.
    /// A service that has only become slower has kept up with the arrivals before.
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
        return m_rises.size() > 1 && m_firstLate && hasEnoughRepliesSince(*m_firstLate)
            && (m_newest.repliedAt() - m_firstLate->repliedAt())
                / (m_newest.number - m_firstLate->number)
            > timeLimit / queued;
    }

    [[nodiscard]] bool hasEnoughRepliesSince(const LatencySample& sample) const
    {
        return std::cmp_greater_equal(m_newest.number - sample.number, repliesInRow);
    }

    LatencySample m_newest;
    /// The quickest reply, and then each reply that was slower than the element before. As in
    /// CoDel, a rise counts only while no later reply has been as quick as before the rise.
    std::vector<LatencySample> m_rises;
    std::array<LatencySample, 2> m_roundStarts{}; ///< of this round trip and the one before
    std::optional<LatencySample> m_firstLate; ///< of the consecutive replies after their deadlines
    /// The shortest time between replies in this period and the one before. A period is a deadline.
    std::array<Duration, 2> m_minReplyGaps{Duration::max(), Duration::max()};
    Instant m_periodEnd{};
};

/// Limits a backlog, and checks that the limit helps. As in Envoy's adaptive concurrency, the check
/// compares latencies at two limits: in a queue, half of the backlog takes half of the time.
class BacklogLimit
{
public:
    /// The limit begins after the request `last`, and halves that request's backlog for a trial.
    BacklogLimit(const LatencySample& newest, const LatencySample& last, Instant expiresAt)
        : m_evidence(newest)
        , m_reference{last.number, last.backlog, last.admittedAt, newest.latency}
        , m_trialLimit(halfOf(last.backlog))
        , m_expiresAt(expiresAt)
    {
        m_serviceTimes.fill(newest.latency / newest.backlog);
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
        if (sample.number <= m_reference.number || sample.backlog > halfOf(m_reference.backlog)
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
            ++m_unimproved; // While requests miss their deadlines, a lower limit costs nothing.
        }
    }

    /// Returns true if requests took as long in half of the backlog, also in the second round trip.
    [[nodiscard]] bool isUseless() const { return m_unimproved > repliesInRow; }

    /// Returns true if requests are quicker and in time before the limit could have an effect.
    [[nodiscard]] bool isRefutedBy(const LatencySample& sample, Duration timeLimit) const
    {
        return m_trialLimit && sample.number <= m_reference.number && sample.latency <= timeLimit
            && isSlowerThan(m_evidence, sample);
    }

    /// Returns the silence after which one request passes. That adds little to a working queue.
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
        // The protocol may have dropped the backlog. The reply to a probe shows that.
        if (now - std::max(m_admittedAt, m_repliedAt)
            > std::min(arrival.timeout, m_limit->probeInterval())) {
            return true;
        }
        // The queue may take half of the time that the service leaves, but not all of the time.
        const auto left = arrival.timeLeft;
        const auto target = std::min((m_detector.baseline() + left) / 2, left - left / 8);
        return m_limit->hasRoomFor(backlog() + 1, target);
    }

    /// Returns the sample that the reply will complete.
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
            if (m_limit && m_limit->isRefutedBy(sample, timeLimit)) {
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
            m_limit.emplace(m_detector.newest(), LatencySample{m_lastNumber + 1, backlog() + 1},
                            now + arrival.timeLimit);
        }
    }

    [[nodiscard]] bool isOvertaken(const LatencySample& sample) const
    {
        return sample.number <= m_detector.newest().number;
    }

    /// A request that has expired still delays later requests, until one of them is answered.
    [[nodiscard]] std::int64_t queued() const { return m_lastNumber - m_detector.newest().number; }
    [[nodiscard]] std::int64_t backlog() const { return std::max(m_pending, queued()); }

    QueueDetector m_detector;
    std::optional<BacklogLimit> m_limit;
    std::int64_t m_lastNumber = 0;
    std::int64_t m_pending = 0;
    std::int64_t m_replies = 0;
    Instant m_admittedAt{}; ///< of the newest request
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

    /// A protocol may drop a request without a reply. The result is the same in any order of the
    /// hash table.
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
        constexpr std::size_t maxClasses = 1024; // Clients can send any name.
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
