#include "engine/protocols/load_balancer/backend.h"

#include "engine/protocols/load_balancer/operator_handler.h"
#include "engine/protocols/load_balancer/service.h"

#include <algorithm>
#include <cmath>

namespace lightcone::protocols::load_balancer {
namespace {

/// The period over which utilisation is measured.
constexpr Duration meteredOver = std::chrono::seconds(1);

} // namespace

void Backend::start(const Moment&, const Durable& disk, Out& out)
{
    m_role = Role::Backend;
    m_meteredAt = m_startedAt;
    m_boot = disk.boot + 1;
    out.applies("startsBackend", m_boot);
    out.write(Booted{m_boot});
    out.learns(subjects::boot, "");
    if (parameters().warmUp > Duration::zero()) {
        m_role = Role::Warming;
        out.arm(Timer::Warm, parameters().warmUp);
    }
}

void Backend::onMessage(const Moment& moment, NodeId from, const Forward& forward, Out& out)
{
    const Job job{forward.ticket, from, moment.now};
    const auto isIt = [&](const Job& each) {
        return each.ticket == job.ticket && each.balancer == from;
    };
    if (std::any_of(m_waiting.begin(), m_waiting.end(), isIt)
        || std::any_of(m_running.begin(), m_running.end(),
                       [&](const auto& each) { return isIt(each.second); })) {
        out.ignoresBecause("it has this request already");
        return;
    }
    if (moment.dice.chance(m_failing)) {
        out.applies("failsAsTold");
        ++m_failed;
        out.refusesBecause("it is broken");
        out.infers(subjects::job(job), "", subjects::failing);
        respond(job, Outcome::Failed, out);
    } else if (m_running.size() < parameters().concurrency) {
        out.applies("serves");
        startJob(moment, job, out);
    } else if (m_waiting.size() < parameters().queueLimit) {
        markBusy(job, out);
        m_waiting.push_back(job);
        out.applies("queues", m_waiting.size());
    } else { // Rule: shedsLoad
        out.applies("shedsLoad", m_waiting.size());
        ++m_failed;
        out.refusesBecause("its queue is full");
        markBusy(job, out);
        respond(job, Outcome::Overloaded, out);
    }
}

void Backend::startJob(const Moment& moment, const Job& job, Out& out)
{
    const auto serial = ++m_serial;
    m_running[serial] = job;
    markService(moment.now, job, out);
    const auto usual = static_cast<double>(drawServiceTime(parameters(), moment.dice).count());
    constexpr double maximum = 1e17; // about three years, in nanoseconds
    const auto whole = std::min(usual * m_slow * coldStartFactor(moment.now), maximum);
    out.arm(Timer::Service, Duration(static_cast<std::int64_t>(whole)), serial);
}

void Backend::onServed(const Moment& moment, std::uint64_t serial, Out& out)
{
    const auto job = m_running.at(serial);
    m_running.erase(serial);
    out.ends(subjects::job(job));
    if (!m_waiting.empty()) {
        const auto next = m_waiting.front();
        m_waiting.pop_front();
        startJob(moment, next, out);
    }
    ++m_served;
    out.applies("responds", job.balancer, m_waiting.size());
    respond(job, Outcome::Served, out);
}

/// Removes a withdrawn request from the queue. A request that is already being served runs to
/// completion.
void Backend::onMessage(const Moment&, NodeId from, const Withdraw& withdraw, Out& out)
{
    const auto erased = std::erase_if(m_waiting, [&](const Job& each) {
        return each.ticket == withdraw.ticket && each.balancer == from;
    });
    if (erased == 0) {
        out.ignoresBecause("the request does not wait any more");
    } else {
        out.applies("dropsWithdrawn");
        out.ends(subjects::job({withdraw.ticket, from}));
    }
}

/// Responds to a health check. The check takes the same path as requests, so it fails with the same
/// probability as they do.
void Backend::onMessage(const Moment& moment, NodeId from, const Probe& probe, Out& out)
{
    const bool passes = hasBug(Mistake::ShallowHealthChecks) || !moment.dice.chance(m_failing);
    if (!passes) {
        out.applies("failsAsTold");
        out.refusesBecause("it is broken");
    } else if (!hasBug(Mistake::ShallowHealthChecks)) {
        out.applies("passesProbe", m_waiting.size());
    }
    out.send(from, ProbeAnswer{probe.round, passes, loadReport()});
}

void Backend::respond(const Job& job, Outcome outcome, Out& out)
{
    out.send(job.balancer, Response{job.ticket, outcome, loadReport()});
}

/// Returns the factor by which cold caches slow a request down. It falls from coldTimes to 1 during
/// the warm-up.
double Backend::coldStartFactor(Instant now) const
{
    const auto whole = static_cast<double>(parameters().warmUp.count());
    const auto gone = static_cast<double>((now - m_startedAt).count());
    const auto left = whole > 0 ? std::clamp(1 - gone / whole, 0.0, 1.0) : 0.0;
    return 1 + (parameters().coldTimes - 1) * left;
}

Report Backend::loadReport() const
{
    return {static_cast<std::uint32_t>(m_waiting.size()),
            static_cast<std::uint32_t>(m_running.size()), m_utilisation, m_boot};
}

void Backend::updateRole(Instant now)
{
    const bool isFull =
        m_waiting.size() >= parameters().queueLimit && m_running.size() >= parameters().concurrency;
    m_role = isFull                   ? Role::Full
        : m_slow > 1 || m_failing > 0 ? Role::Degraded
        : coldStartFactor(now) > 1    ? Role::Warming
                                      : Role::Backend;
}

/// Updates the utilisation with the load since the last call.
void Backend::updateUtilisation(Instant now)
{
    const auto gone = std::max((now - m_meteredAt).count(), std::int64_t{0});
    const auto fading =
        portableExp(-static_cast<double>(gone) / static_cast<double>(meteredOver.count()));
    const auto busy = static_cast<double>(m_running.size()) / parameters().concurrency;
    m_utilisation = m_utilisation * fading + busy * (1 - fading);
    m_meteredAt = now;
}

void Backend::handleRequest(const Moment&, RequestId id, const Slow& slow, Out& out)
{
    if (!OperatorHandler(m_node).admitChange(Tier::Backends, id, out)) {
        return;
    }
    if (!(slow.times >= 1 && slow.times <= 10'000)) {
        out.applies("refusesChange");
        out.refuse(id, "expected from 1 to 10000 times as long");
        return;
    }
    out.applies("changesSpeed");
    m_slow = slow.times;
    out.learns(subjects::slow, "slow");
    out.note("takes {} as usual",
             m_slow == 1 ? "as long" : fmt::format("{} times as long", m_slow));
    OperatorHandler(m_node).confirmChange(id, out);
}

void Backend::handleRequest(const Moment&, RequestId id, const Fail& failing, Out& out)
{
    if (!OperatorHandler(m_node).admitChange(Tier::Backends, id, out)) {
        return;
    }
    if (!(failing.share >= 0 && failing.share <= 1)) {
        out.applies("refusesChange");
        out.refuse(id, "expected a share from 0 to 1");
        return;
    }
    out.applies("changesFailures");
    m_failing = failing.share;
    out.learns(subjects::failing, "failing");
    out.note("fails {} of 100 requests", std::round(100 * m_failing));
    OperatorHandler(m_node).confirmChange(id, out);
}

void Backend::markService(Instant now, const Job& job, Out& out) const
{
    if (!out.isMarking()) {
        return;
    }
    const auto slowedBy = [&](std::string_view what, node::Subject ground) {
        out.infers(subjects::job(job), what, ground);
        if (!m_waiting.empty()) {
            out.infers(subjects::backlog, what, ground);
        }
    };
    out.works(subjects::job(job), "service");
    if (m_slow > 1) {
        slowedBy("", subjects::slow);
    }
    if (coldStartFactor(now) > 1) {
        slowedBy("cold", subjects::boot);
    }
}

/// Marks why a job finds the backend busy. A queue has two possible causes: this backend is slow
/// (subjects::backlog), or it gets the share of other backends (subjects::shortage). The first job
/// in a queue is normal, and is not attributed to a shortage.
void Backend::markBusy(const Job& job, Out& out) const
{
    if (!out.isMarking()) {
        return;
    }
    const auto subject = subjects::job(job);
    if (m_waiting.empty()) {
        out.ends(subjects::backlog);
        out.works(subjects::backlog, "service");
        out.infers(subjects::backlog, "", subjects::job(m_running.begin()->second));
    }
    // Detect a burst of requests, and attribute it to the senders. An agent or balancer that was
    // paused sends all its waiting requests at once.
    constexpr std::size_t burst = 8;
    constexpr Duration moment = std::chrono::milliseconds(10);
    if (m_waiting.size() == burst && job.arrived - m_waiting.front().arrived < moment) {
        auto senders = m_topology.agents;
        senders.push_back(job.balancer);
        out.misses(subjects::backlog, "burst", senders, senders.size(), 4 * moment);
    }
    if (m_waiting.size() + 1 >= parameters().queueLimit) {
        out.ends(subjects::full);
        out.infers(subjects::full, "", subjects::backlog);
        out.learns(subjects::full, "queue", subjects::shortage);
    }
    if (m_waiting.size() >= parameters().queueLimit) {
        out.infers(subject, "full", subjects::full);
        return;
    }
    out.waitsBehind(subject, "queue", subjects::backlog);
    if (!m_waiting.empty()) {
        out.learns(subject, "queue", subjects::shortage);
    }
}

} // namespace lightcone::protocols::load_balancer
