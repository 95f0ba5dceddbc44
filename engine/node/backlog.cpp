#include "engine/node/backlog.h"

#include "engine/node/deadline.h"

#include <boost/unordered/unordered_flat_map.hpp>

#include <algorithm>
#include <array>
#include <deque>
#include <map>

namespace lightcone::node {

/// The backlog of one kind of request.
class RequestQueue
{
public:
    void add(Instant now, RequestId id, Deadline deadline)
    {
        forgetAbandoned(now);
        const Entry entry{m_lastNumber + 1, now, deadline, std::ssize(m_entries) + 1};
        if (m_entries.try_emplace(keyOf(id), entry).second) {
            m_order.push_back({keyOf(id), ++m_lastNumber});
            m_admittedAt = now;
        }
    }

    void answer(Instant now, RequestId id, bool isDone)
    {
        const auto found = m_entries.find(keyOf(id));
        if (found == m_entries.end()) {
            const auto forgotten = m_forgotten.find(id.client.value);
            if (isDone && forgotten != m_forgotten.end() && id.sequence <= forgotten->second) {
                m_worksOnExpired = true;
                m_latency = now - m_newestForgottenAt;
                m_answeredAt = now;
            }
            return;
        }
        const auto entry = found->second;
        m_entries.erase(found);
        trimOrder(entry.number);
        if (isDone) {
            m_latency = now - entry.admittedAt;
            m_serviceTimes[m_samples++ % m_serviceTimes.size()] = m_latency / entry.position;
            m_answeredAt = now;
            m_isSlowAlone = (m_isSlowAlone || entry.position == 1) && !entry.deadline.hasPassed(now)
                && m_latency > entry.slowLatency();
            m_worksOnExpired = false;
            if (!m_forgotten.empty()) {
                m_forgotten = ForgottenRequests();
            }
            trackLastingQueue(now, entry);
            m_newestAnswered = std::max(m_newestAnswered, entry.number);
        }
    }

    [[nodiscard]] std::optional<bool> fits(Duration timeLeft) const
    {
        if (m_worksOnExpired) {
            return m_entries.empty();
        }
        if (m_samples == 0) {
            return std::nullopt;
        }
        const auto serviceTime = *std::min_element(
            m_serviceTimes.begin(),
            m_serviceTimes.begin() + std::min<std::uint64_t>(m_samples, m_serviceTimes.size()));
        return m_entries.empty() || m_isSlowAlone
            || serviceTime <= timeLeft / (2 * (std::ssize(m_entries) + 1));
    }

    [[nodiscard]] bool isSlow(Instant now, Duration timeout) const
    {
        // After an idle time, admit a probe. Its reply shows whether the protocol has dropped the
        // rest of the backlog.
        const bool needsProbe = now - std::max(m_admittedAt, m_answeredAt) > timeout;
        if (needsProbe || m_entries.empty()
            || (m_samples < m_serviceTimes.size() && !m_worksOnExpired)) {
            return false;
        }
        const auto slow = oldest().slowLatency();
        return m_hasLastingQueue || now < m_limitedUntil
            || ((isAnswering(now) || m_latency > slow)
                && now - oldest().admittedAt > std::min(timeout, slow));
    }

    [[nodiscard]] bool contains(RequestId id) const { return m_entries.contains(keyOf(id)); }
    [[nodiscard]] std::size_t size() const { return m_entries.size(); }

private:
    struct Entry
    {
        std::uint64_t number;
        Instant admittedAt;
        Deadline deadline;
        std::int64_t position; ///< the size of the backlog at admission, including this request

        /// Returns the latency above which a reply counts as slow. It is half of the latency that
        /// fits() accepts, so that a backlog at its limit always counts as slow.
        [[nodiscard]] Duration slowLatency() const { return deadline.timeLeft(admittedAt) / 4; }
    };

    /// For each client, the sequence number of its newest request that has expired in an outage.
    using ForgottenRequests = boost::unordered_flat_map<std::uint32_t, std::uint32_t>;

    struct OrderedKey
    {
        std::uint64_t key;
        std::uint64_t number;
    };

    static std::uint64_t keyOf(RequestId id)
    {
        return std::uint64_t{id.client.value} << 32U | id.sequence;
    }

    [[nodiscard]] const Entry& oldest() const { return m_entries.at(m_order.front().key); }

    /// Tells an overload from the end of an outage. After an outage, the slow replies arrive in one
    /// burst. Under overload, they keep arriving for longer than the latency that counts as slow.
    /// An overloaded backlog stays limited until a reply is quick, and for at least one deadline.
    /// Otherwise a short pause in the replies would admit a burst of requests.
    void trackLastingQueue(Instant now, const Entry& answered)
    {
        if (m_latency <= answered.slowLatency()) {
            m_slowSince.reset();
            m_hasLastingQueue = false;
        } else if (!m_slowSince) {
            m_slowSince = now;
        } else if (now - *m_slowSince > answered.slowLatency()) {
            m_hasLastingQueue = true;
            m_limitedUntil = now + answered.deadline.timeLeft(answered.admittedAt);
        }
    }

    void trimOrder(std::uint64_t removed)
    {
        const auto isGone = [&](const OrderedKey& each) {
            const auto found = each.number == removed ? m_entries.end() : m_entries.find(each.key);
            return found == m_entries.end() || found->second.number != each.number;
        };
        while (!m_order.empty() && isGone(m_order.front())) {
            m_order.pop_front();
        }
        if (m_order.size() > 2 * m_entries.size()) {
            std::erase_if(m_order, isGone);
        }
    }

    [[nodiscard]] bool isAnswering(Instant now) const { return now - m_answeredAt <= m_latency; }

    /// Removes expired requests, because a protocol may drop a request without a reply. An expired
    /// request that is still queued delays new requests, so it is kept until a later request is
    /// answered or the replies stop.
    void forgetAbandoned(Instant now)
    {
        while (!m_entries.empty()) {
            const auto [key, number] = m_order.front();
            if (!oldest().deadline.hasPassed(now)
                || (number > m_newestAnswered && isAnswering(now))) {
                return;
            }
            constexpr std::size_t maxClients = 1 << 16;
            if (number > m_newestAnswered && m_forgotten.size() < maxClients) {
                m_newestForgottenAt = oldest().admittedAt;
                m_forgotten[static_cast<std::uint32_t>(key >> 32U)] =
                    static_cast<std::uint32_t>(key);
            }
            m_entries.erase(key);
            trimOrder(number);
        }
    }

    boost::unordered_flat_map<std::uint64_t, Entry> m_entries; ///< used only for look-ups
    /// The requests in admission order. Answered requests may remain, but never at the front.
    std::deque<OrderedKey> m_order;
    ForgottenRequests m_forgotten;
    Instant m_newestForgottenAt{}; ///< when the newest forgotten request was admitted
    Instant m_admittedAt{}; ///< when the newest request was admitted
    bool m_worksOnExpired = false; ///< true if the newest reply was for a forgotten request
    std::uint64_t m_lastNumber = 0;
    std::uint64_t m_newestAnswered = 0;
    /// Latency divided by position, for the newest replies. The smallest value decides, so single
    /// late replies change nothing.
    std::array<Duration, 8> m_serviceTimes{};
    std::uint64_t m_samples = 0;
    Duration m_latency{}; ///< the latency of the newest reply
    Instant m_answeredAt{};
    std::optional<Instant> m_slowSince; ///< when the current series of slow replies began
    bool m_hasLastingQueue = false;
    Instant m_limitedUntil{};
    /// True if a request was slow without a backlog, and all replies since were slow but in time.
    /// Shedding would not shorten such a latency.
    bool m_isSlowAlone = false;
};

struct Backlog::State
{
    std::map<std::uint16_t, RequestQueue> queues; ///< keyed by Request::kind
};

Backlog::Backlog() = default;
Backlog::Backlog(Backlog&&) noexcept = default;
Backlog& Backlog::operator=(Backlog&&) noexcept = default;
Backlog::~Backlog() = default;

Backlog::Backlog(const Backlog& other)
    : m_state(other.m_state ? std::make_unique<State>(*other.m_state) : nullptr)
{
}

Backlog& Backlog::operator=(const Backlog& other)
{
    *this = Backlog(other);
    return *this;
}

void Backlog::add(Instant now, const Request& request)
{
    const auto deadline = Deadline::after(now, request.timeLeft);
    if (!deadline.at) {
        return;
    }
    if (!m_state) {
        m_state = std::make_unique<State>();
    }
    m_state->queues[request.kind].add(now, request.id, deadline);
}

void Backlog::answer(Instant now, RequestId id, bool isDone)
{
    if (m_state) {
        for (auto& [kind, queue] : m_state->queues) {
            queue.answer(now, id, isDone);
        }
    }
}

bool Backlog::shouldShed(Instant now, const Request& request, Duration clientTimeout) const
{
    return fits(request) == false && m_state->queues.at(request.kind).isSlow(now, clientTimeout)
        && !contains(request.id);
}

std::optional<bool> Backlog::fits(const Request& request) const
{
    if (!m_state || request.timeLeft <= Duration::zero()) {
        return std::nullopt;
    }
    const auto found = m_state->queues.find(request.kind);
    return found == m_state->queues.end() ? std::nullopt : found->second.fits(request.timeLeft);
}

bool Backlog::contains(RequestId id) const
{
    return m_state && std::ranges::any_of(m_state->queues, [&](const auto& each) {
               return each.second.contains(id);
           });
}

std::size_t Backlog::size() const
{
    std::size_t size = 0;
    if (m_state) {
        for (const auto& [kind, queue] : m_state->queues) {
            size += queue.size();
        }
    }
    return size;
}

} // namespace lightcone::node
