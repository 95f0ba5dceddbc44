#include "engine/real/cluster/transport/dial_race.h"

#include "engine/real/cluster/clocks.h"
#include "engine/real/support/asio/connector.h"

#include <algorithm>
#include <utility>

namespace lightcone::real::cluster {

using support::asio::headStart;

DialRace::DialRace(const boost::asio::any_io_executor& executor,
                   const std::vector<Dial::Plan>& plans, Dial::OnOpen onOpen, OnFailed onFailed)
    : m_timer(executor)
    , m_onOpen(std::move(onOpen))
    , m_onFailed(std::move(onFailed))
{
    for (const auto& plan : plans) {
        m_candidates.push_back({plan});
    }
}

void DialRace::start(Duration timeout)
{
    m_deadline = steadyNow() + timeout;
    advance();
}

void DialRace::advance()
{
    const auto now = steadyNow();
    if (now >= m_deadline || std::ranges::all_of(m_candidates, &Candidate::hopeless)) {
        m_over = true;
        std::string why;
        for (const auto& each : m_candidates) {
            why += (why.empty() ? "" : "; ") + each.plan.address.text() + ": " + each.why;
        }
        m_onFailed(fail("no node accepts the connection: "
                        + (why.empty() ? "no address was given" : why)));
        return;
    }
    const auto due = [](const Candidate& each) {
        return each.dial || each.hopeless ? Instant::max() : each.notBefore;
    };
    if (auto& next = *std::ranges::min_element(m_candidates, {}, due); due(next) <= now) {
        dial(next);
    }
    wait(std::min<Duration>(headStart, m_deadline - now));
}

void DialRace::dial(Candidate& candidate)
{
    const auto onOpen = [this](const ConnectionPtr& connection, const Welcome& welcome) {
        m_timer.cancel();
        return std::exchange(m_over, true) ? nullptr : m_onOpen(connection, welcome);
    };
    const auto onFailed = [this, &candidate](const std::string& why,
                                             std::optional<Rejection> /*rejected*/) {
        candidate.why = why;
        candidate.hopeless = candidate.dial->hasFailedPermanently();
        candidate.notBefore = steadyNow() + headStart;
        wait(Duration::zero());
        candidate.dial.reset();
    };
    candidate.dial = Dial::start(m_timer.get_executor(), candidate.plan, onOpen, onFailed);
}

void DialRace::wait(Duration time)
{
    m_timer.expires_after(time);
    m_timer.async_wait([weak = weak_from_this()](const boost::system::error_code& cancelled) {
        if (const auto self = weak.lock(); self && !cancelled && !self->m_over) {
            self->advance();
        }
    });
}

} // namespace lightcone::real::cluster
