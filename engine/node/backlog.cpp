#include "engine/node/backlog.h"

#include "engine/node/deadline.h"

#include <algorithm>
#include <array>
#include <map>

namespace lightcone::node {

/// The backlog of one kind of request.
class RequestQueue
{
public:
    void add(Instant now, RequestId id, Deadline deadline)
    {
        forgetAbandoned(now);
        if (m_numbers.try_emplace(id, m_lastNumber + 1).second) {
            m_entries.emplace_hint(m_entries.end(), ++m_lastNumber,
                                   Entry{id, now, deadline, std::ssize(m_numbers)});
        }
    }

    void answer(Instant now, RequestId id, bool isDone)
    {
        const auto number = m_numbers.extract(id);
        if (!number) {
            return;
        }
        const auto entry = m_entries.extract(number.mapped()).mapped();
        if (isDone) {
            m_latency = now - entry.admittedAt;
            m_serviceTimes[m_samples++ % m_serviceTimes.size()] = m_latency / entry.position;
            m_answeredAt = now;
            m_newestAnswered = std::max(m_newestAnswered, number.mapped());
        }
    }

    [[nodiscard]] std::optional<bool> fits(Duration timeLeft) const
    {
        if (m_samples == 0) {
            return std::nullopt;
        }
        const auto serviceTime = *std::min_element(
            m_serviceTimes.begin(),
            m_serviceTimes.begin() + std::min<std::uint64_t>(m_samples, m_serviceTimes.size()));
        return m_entries.empty() || serviceTime <= timeLeft / (2 * (std::ssize(m_entries) + 1));
    }

    [[nodiscard]] bool isSlow(Instant now, Duration timeout) const
    {
        return m_samples >= m_serviceTimes.size() && !m_entries.empty() && isAnswering(now)
            && now - m_entries.begin()->second.admittedAt > timeout;
    }

    [[nodiscard]] bool contains(RequestId id) const { return m_numbers.contains(id); }
    [[nodiscard]] std::size_t size() const { return m_entries.size(); }

private:
    struct Entry
    {
        RequestId id;
        Instant admittedAt;
        Deadline deadline;
        std::int64_t position; ///< the size of the backlog at admission, including this request
    };

    [[nodiscard]] bool isAnswering(Instant now) const { return now - m_answeredAt <= m_latency; }

    /// A protocol may drop a request without a reply. But an expired request that is still queued
    /// delays new requests, so it counts until a later request is answered or the replies stop.
    void forgetAbandoned(Instant now)
    {
        while (!m_entries.empty()) {
            const auto& [number, entry] = *m_entries.begin();
            if (!entry.deadline.hasPassed(now) || (number > m_newestAnswered && isAnswering(now))) {
                return;
            }
            m_numbers.erase(entry.id);
            m_entries.erase(m_entries.begin());
        }
    }

    std::map<std::uint64_t, Entry> m_entries; ///< numbered in the order of admission
    std::map<RequestId, std::uint64_t> m_numbers;
    std::uint64_t m_lastNumber = 0;
    std::uint64_t m_newestAnswered = 0;
    /// Latency divided by position, for the newest replies. The smallest value decides, so single
    /// late replies change nothing.
    std::array<Duration, 8> m_serviceTimes{};
    std::uint64_t m_samples = 0;
    Duration m_latency{}; ///< of the newest reply
    Instant m_answeredAt{};
};

struct Backlog::State
{
    std::map<std::uint16_t, RequestQueue> queues; ///< by kind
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
