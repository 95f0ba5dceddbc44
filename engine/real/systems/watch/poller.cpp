#include "engine/real/systems/watch/poller.h"

#include <algorithm>
#include <utility>

namespace lightcone::real::systems {

std::string withoutSecrets(std::string text, const std::vector<Credentials>& all)
{
    // A match of this many leading characters is treated as the password, even if the rest differs.
    constexpr std::size_t telling = 6;
    constexpr std::string_view instead = "[secret]";
    std::vector<std::string> secrets;
    for (const auto& each : all) {
        secrets.push_back(each.password);
        if (const auto colon = each.user.find(':'); colon != std::string::npos) {
            // The user may be given as "user:password", as for etcdctl.
            secrets.push_back(each.user.substr(colon + 1));
        }
    }
    for (const auto& secret : secrets) {
        const auto beginning = secret.substr(0, telling);
        for (auto at = secret.empty() ? std::string::npos : text.find(beginning);
             at != std::string::npos; at = text.find(beginning, at + instead.size())) {
            const auto rest = std::string_view(text).substr(at);
            const auto end = std::mismatch(secret.begin(), secret.end(), rest.begin(), rest.end());
            text.replace(at, static_cast<std::size_t>(end.first - secret.begin()), instead);
        }
    }
    return text;
}

Poller::Poller(IoLoop& loop, const WatchPlan& plan, ConnectionConfig contact,
               std::vector<Credentials> tries, MakeProbe makeProbe, Handlers handlers)
    : m_loop(loop)
    , m_interval(plan.interval)
    , m_timeout(plan.timeout)
    , m_contact(std::move(contact))
    , m_tries(std::move(tries))
    , m_makeProbe(std::move(makeProbe))
    , m_handlers(std::move(handlers))
    , m_next(loop)
    , m_retry(loop)
{
    m_contact.group = plan.group;
    pollNow();
}

void Poller::pollNow()
{
    m_next.set({}, [this] { tick(); });
}

/// Polls the member and schedules the next tick. Ticks are aligned to multiples of the interval, so
/// that all members are polled at the same instants and their values can be compared.
void Poller::tick()
{
    const auto untilNext = m_interval - m_loop.now().time_since_epoch() % m_interval;
    m_next.set(untilNext < m_interval / 2 ? untilNext + m_interval : untilNext, [this] { tick(); });
    if (std::exchange(m_waits, true)) {
        m_handlers.overdue();
    } else {
        poll();
    }
}

void Poller::poll()
{
    if (std::exchange(m_probeTry, m_try) != m_try) {
        m_contact.user = credentials().user;
        m_contact.password = credentials().password;
        m_probe = m_makeProbe(m_contact);
    }
    m_probe->poll(m_timeout, [this, asked = m_loop.now()](Result<MemberStatus> status) {
        handleResult(std::move(status), asked);
    });
}

void Poller::handleResult(Result<MemberStatus> status, Instant asked)
{
    constexpr std::size_t longestReason = 300;
    m_waits = false;
    if (status) {
        m_hasAnswered = true;
        m_handlers.answered(std::move(*status), asked);
        return;
    }
    const auto why = withoutSecrets(status.error().message, m_tries).substr(0, longestReason);
    if (m_hasAnswered || m_try == 0) {
        m_errors = why;
    } else if (!credentials().password.empty() && !m_errors.contains(why)) {
        m_errors += "; " + why;
    }
    // If the member has responded without a login before, it may require one now, so try all again.
    m_hasAnswered = m_hasAnswered && credentials() != Credentials{};
    if (!m_hasAnswered) {
        m_try = (m_try + 1) % m_tries.size();
        m_waits = m_try != 0;
    }
    if (m_waits) {
        // Defer the retry, because poll() replaces the probe whose callback is running now.
        m_retry.set({}, [this] { poll(); });
    } else {
        m_handlers.failed(m_errors);
    }
}

} // namespace lightcone::real::systems
