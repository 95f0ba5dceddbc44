#pragma once

#include "engine/core/time.h"
#include "engine/node/effects.h"
#include "engine/real/cluster/wire/inputs.h"

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace lightcone::real::cluster {

/// A node's local clock. An operator can inject clock skew and change the clock's rate.
class SkewedClock
{
public:
    [[nodiscard]] Instant local(Instant now) const
    {
        return now + m_skew + (m_rate == 1 ? Duration{} : scaled(now - m_since, m_rate - 1));
    }

    /// Returns how much real time passes while this clock advances by `local`.
    [[nodiscard]] Duration toRealDuration(Duration local) const
    {
        return m_rate == 1 ? local : scaled(local, 1 / m_rate);
    }

    /// Returns how far this clock advances during the real duration `real`.
    [[nodiscard]] Duration toLocalDuration(Duration real) const
    {
        return m_rate == 1 ? real : scaled(real, m_rate);
    }

    [[nodiscard]] double rate() const { return m_rate; }

    void set(Instant now, std::optional<Duration> skew, std::optional<double> rate)
    {
        m_skew = skew.value_or(local(now) - now);
        m_since = now;
        m_rate = rate.value_or(m_rate);
    }

private:
    static Duration scaled(Duration duration, double factor)
    {
        return Duration(static_cast<std::int64_t>(static_cast<double>(duration.count()) * factor));
    }

    Instant m_since{};
    Duration m_skew{};
    double m_rate = 1;
};

/// The armed timers of one node; at most one for each id.
class ArmedTimers
{
public:
    void arm(node::TimerId timer, Instant due)
    {
        const auto [place, isNew] = m_dues.try_emplace(timer, due);
        if (isNew) {
            m_order.emplace(due, timer);
            return;
        }
        auto entry = m_order.extract({std::exchange(place->second, due), timer});
        entry.value().first = due;
        m_order.insert(std::move(entry));
    }

    void disarm(node::TimerId timer)
    {
        const auto found = m_dues.find(timer);
        if (found != m_dues.end()) {
            m_order.erase({found->second, timer});
            m_dues.erase(found);
        }
    }

    [[nodiscard]] std::optional<Instant> nextDue() const
    {
        return m_order.empty() ? std::nullopt : std::optional(m_order.begin()->first);
    }

    /// Disarms and returns the timer that has been due the longest. Returns nullopt if no timer is
    /// due.
    std::optional<node::TimerId> popDue(Instant now)
    {
        if (m_order.empty() || m_order.begin()->first > now) {
            return std::nullopt;
        }
        const auto timer = m_order.begin()->second;
        disarm(timer);
        return timer;
    }

    /// Adjusts the due times after the node's clock changed its rate.
    void rescale(Instant now, double factor)
    {
        const auto old = m_dues;
        for (const auto& [timer, due] : old) {
            const auto left = static_cast<double>((due - now).count()) * factor;
            arm(timer, now + Duration(static_cast<std::int64_t>(left)));
        }
    }

    /// Returns the remaining time of each timer, on this machine's clock.
    [[nodiscard]] std::vector<ArmedTimer> remaining(Instant now) const
    {
        std::vector<ArmedTimer> out;
        for (const auto& [timer, due] : m_dues) {
            out.push_back({timer.kind, timer.about, due - now});
        }
        return out;
    }

private:
    std::map<node::TimerId, Instant> m_dues;
    std::set<std::pair<Instant, node::TimerId>> m_order;
};

} // namespace lightcone::real::cluster
