#pragma once

#include "engine/real/cluster/wire/connection.h"
#include "engine/real/cluster/wire/messages.h"

#include <algorithm>
#include <deque>
#include <utility>

namespace lightcone::real::cluster {

/// An interval in which a node read no requests, because the node was paused or stalled.
struct Interruption
{
    Instant from{};
    Instant to{};
};

/// What a node knows about the timing of a request when it reads the request.
struct RequestTimes
{
    Duration timeLeft{}; ///< as the client sent it; see node::Deadline
    Duration age{}; ///< the time since the client began the operation, including `waited`
    Duration waited{}; ///< how long the request waited in its socket
    Duration queueDelay{}; ///< the delay of the connection's queues, without interruptions
};

/// As in CoDel, a queue that one read or write can empty has no delay. This is one TLS record.
constexpr std::size_t shortQueueBytes = 16'384;

/// Computes how long each request of one connection waited in the socket, because the node was
/// interrupted or busy. Clocks of different machines are never compared.
class RequestAges
{
public:
    explicit RequestAges(Instant opened)
        : m_arrived(opened)
    {
    }

    /// Returns the times of a request that is read now. A request without `sincePrevious`
    /// is only known to have waited since the newest bytes reached the socket.
    template <class Socket = Connection>
    RequestTimes timesOf(const RequestHeader& header, Instant now, const Interruption& newest,
                         Socket& socket)
    {
        constexpr std::chrono::milliseconds minQueueDelay(10); // less is not worth a system call
        if (header.sincePrevious > Duration::zero()) {
            m_arrived += std::min(header.sincePrevious, now - m_arrived);
        } else {
            m_arrived = m_arrived < newest.to ? now - socket.sinceLastArrival() : now;
        }
        RequestTimes times{header.timeLeft};
        if (m_arrived < newest.to) {
            m_arrived = std::min(std::max(m_arrived, newest.from), now);
            times.waited = now - m_arrived;
        } else if (now - m_arrived >= minQueueDelay) {
            // Without a queue, the network has become slower or the clocks have drifted.
            m_arrived = socket.unreadBytes() > shortQueueBytes ? m_arrived : now;
            times.waited = times.queueDelay = now - m_arrived;
        }
        const bool isKnown = header.age > Duration::zero() && header.age <= std::chrono::hours(24);
        times.age = (isKnown ? header.age : Duration::zero()) + times.waited;
        return times;
    }

private:
    Instant m_arrived; ///< the arrival time of the previous request
};

/// Measures how long replies wait in the send queue of a client's connection.
class SendQueueDelay
{
public:
    void addBytes(std::size_t count) { m_added += count; }

    /// Returns how long the oldest of the `queued` bytes has waited, as far as earlier calls show.
    Duration measure(Instant now, std::size_t queued)
    {
        if (queued <= shortQueueBytes) {
            m_marks.clear();
            return {};
        }
        while (!m_marks.empty() && m_marks.front().first + queued <= m_added) {
            m_marks.pop_front();
        }
        if (m_marks.empty() || m_marks.back().first + shortQueueBytes < m_added) {
            m_marks.emplace_back(m_added, now);
        }
        return now - m_marks.front().second;
    }

private:
    std::uint64_t m_added = 0;
    std::deque<std::pair<std::uint64_t, Instant>> m_marks; ///< m_added at earlier times
};

} // namespace lightcone::real::cluster
