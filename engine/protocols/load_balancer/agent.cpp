#include "engine/protocols/load_balancer/agent.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace lightcone::protocols::load_balancer {
namespace {

constexpr std::size_t endedKept = 128;
constexpr std::uint64_t attemptBits = 8;

/// Returns what each request adds to the retry budget, in thousandths of a retry.
std::uint64_t paidInBy(const Parameters& parameters)
{
    return static_cast<std::uint64_t>(1000 * parameters.retryBudget);
}

std::uint64_t fullBudget(const Parameters& parameters)
{
    return 1000ULL * parameters.retryReserve;
}

std::uint64_t aboutOf(std::uint64_t serial, std::uint32_t attempt)
{
    return serial << attemptBits | attempt;
}

} // namespace

void Agent::start(Out& out)
{
    out.applies("startsAgent");
    m_role = Role::Agent;
    m_tokens = fullBudget(parameters());
}

void Agent::handleRequest(const Moment& moment, RequestId id, const Fetch& fetch, Out& out)
{
    if (tier() != Tier::Agents) {
        out.applies("redirects", m_topology.homeAgentOf(id.client));
        out.redirect(id, m_topology.homeAgentOf(id.client));
        return;
    }
    const bool underWay = std::any_of(m_open.begin(), m_open.end(),
                                      [&](const auto& each) { return each.second.request == id; });
    if (underWay || repeatResponse(id, out) || redirectToHomeAgent(id, out)
        || redirectIfFailing(id, out) || shedIfOverloaded(id, out)) {
        return; // The request is handled, or is a retry that gets the running request's response.
    }
    const auto serial = ++m_serial;
    m_open[serial] = {id, fetch.key, moment.now, 0, 0, {}, {}};
    // Finagle's retry budget: each request adds a fraction of a token, and each retry costs a whole
    // token.
    m_tokens = std::min<std::uint64_t>(m_tokens + paidInBy(parameters()), fullBudget(parameters()));
    auto timeLeft = parameters().deadline;
    if (moment.deadline.at) {
        timeLeft = std::min(timeLeft, moment.deadline.timeLeft(moment.now));
    }
    out.arm(Timer::Deadline, timeLeft, serial);
    startAttempt(moment, serial, out);
}

/// Redirects a client to its home agent, but only once, and returns true if it did. A client that
/// comes back after the redirect got no response from its home agent.
bool Agent::redirectToHomeAgent(RequestId id, Out& out)
{
    const auto home = m_topology.homeAgentOf(id.client);
    if (home == self() || !m_strays.insert(id.client).second) {
        return false;
    }
    out.applies("redirects", home);
    out.redirect(id, home);
    return true;
}

/// Redirects a new request to another agent if this agent's requests keep failing, and returns true
/// if it did. Otherwise the client would stay with this agent, although another agent may be able
/// to reach the backends. If a redirected request comes back, this agent executes it, and so finds
/// out when requests succeed again.
bool Agent::redirectIfFailing(RequestId id, Out& out)
{
    const auto& agents = m_topology.agents;
    if (agents.size() == 1 || parameters().passOnAfter == 0) {
        return false;
    }
    std::uint32_t failures = 0;
    RequestId newest;
    for (auto each = m_ended.rbegin(); each != m_ended.rend() && !each->backend; ++each) {
        if (each->request == id) {
            return false;
        }
        newest = failures == 0 ? each->request : newest;
        failures += each->attempts > 0 ? 1 : 0;
    }
    if (failures < parameters().passOnAfter) {
        return false;
    }
    // Rotate the target with the request's sequence number, because some agents may be down.
    const auto own = static_cast<std::size_t>(std::ranges::find(agents, self()) - agents.begin());
    const auto other = agents[(own + 1 + id.sequence % (agents.size() - 1)) % agents.size()];
    out.note("has failed {} requests in a row: passes this one on to {}", failures,
             m_topology.nameOf(other));
    out.infers(id, "passedOn", newest);
    rememberResult({id, NodeId{}, 0});
    out.applies("passesOn", other, failures);
    out.redirect(id, other);
    return true;
}

bool Agent::shedIfOverloaded(RequestId id, Out& out)
{
    if (m_openLimit == 0 || m_open.size() < m_openLimit) {
        return false;
    }
    out.applies("limitsRequests", m_openLimit);
    out.infers(id, "limit");
    ++m_failed;
    out.refuse(id, "overloaded");
    return true;
}

void Agent::lowerLimit()
{
    if (m_openLimit > 0) {
        m_openLimit = (m_openLimit + 1) / 2;
    } else if (m_open.size() > fewOpenRequests) {
        m_openLimit = m_open.size() / 2;
    }
}

/// Raises the limit of open requests after a quick response, and removes the limit once it is far
/// above the demand.
void Agent::raiseLimit(Duration latency)
{
    if (m_openLimit > 0 && (latency < parameters().timeout / 2 || m_openLimit < fewOpenRequests)
        && ++m_openLimit > 2 * m_open.size() + fewOpenRequests) {
        m_openLimit = 0;
    }
}

void Agent::rememberResult(const Ended& ended)
{
    m_ended.push_back(ended);
    if (m_ended.size() > endedKept) {
        m_ended.pop_front();
    }
}

bool Agent::repeatResponse(RequestId id, Out& out)
{
    const auto known = std::find_if(m_ended.begin(), m_ended.end(), [&](const Ended& each) {
        return each.request == id && each.attempts > 0;
    });
    if (known == m_ended.end()) {
        return false;
    }
    out.applies("repeatsAnswer");
    if (known->backend) {
        out.reply(id, Fetched{known->backend, known->attempts});
    } else {
        out.refuse(id, "it was reported as failed already");
    }
    return true;
}

void Agent::startAttempt(const Moment& moment, std::uint64_t serial, Out& out)
{
    auto& open = m_open.at(serial);
    const auto balancer = pickBalancer(moment, open);
    const auto number = ++open.attempts;
    open.underWay.push_back({number, balancer});
    m_lastBalancer = balancer;
    if (number == 1) {
        out.applies("asksBalancer", balancer);
    }
    if (number > 1) {
        out.applies("attemptsAgain", balancer, number, open.avoid.size());
    }
    out.sendWithin(parameters().timeout, balancer, Ask{open.request, number, open.key, open.avoid});
    const auto subject = subjects::attempt(self(), open.request, number);
    out.continuesAs(open.request, subject);
    out.waits(subject, "balancer", balancer);
    out.arm(Timer::Attempt, parameters().timeout, aboutOf(serial, number));
    if (number == 1 && parameters().hedgeAfter > Duration::zero()) {
        out.arm(Timer::Hedge, parameters().hedgeAfter, serial);
    }
}

/// Returns the next balancer in round-robin order. Prefers balancers that respond, that do not have
/// the request yet and, with strategy=geography, that are near.
NodeId Agent::pickBalancer(const Moment& moment, const Open& open)
{
    const auto isSilent = [&](NodeId balancer) {
        const auto since = m_silent.find(balancer);
        return since != m_silent.end() && moment.now >= since->second
            && moment.now < since->second + parameters().deadline;
    };
    const auto isAsked = [&](NodeId balancer) {
        return std::any_of(open.underWay.begin(), open.underWay.end(),
                           [&](const Attempt& each) { return each.balancer == balancer; });
    };
    auto nodes = m_topology.balancers;
    const auto keep = [&](auto keeps) {
        std::vector<NodeId> kept;
        std::copy_if(nodes.begin(), nodes.end(), std::back_inserter(kept), keeps);
        nodes = kept.empty() ? nodes : kept;
    };
    keep([&](NodeId each) { return !isSilent(each); });
    keep([&](NodeId each) { return !isAsked(each); });
    if (parameters().strategy == Strategy::Geography) {
        for (const auto region : m_topology.regionsByDistance(m_topology.regionOf(self()))) {
            const auto isThere = [&](NodeId each) { return m_topology.regionOf(each) == region; };
            if (std::any_of(nodes.begin(), nodes.end(), isThere)) {
                keep(isThere);
                break;
            }
        }
    }
    const auto next = std::find_if(nodes.begin(), nodes.end(),
                                   [&](NodeId each) { return each > m_lastBalancer; });
    return next == nodes.end() ? nodes.front() : *next;
}

void Agent::onMessage(const Moment& moment, NodeId from, const Relay& relay, Out& out)
{
    // If all balancers have timed out, they are either down or overloaded. A late response shows
    // that they are overloaded, so it lowers the limit of open requests.
    const bool allTimedOut = m_silent.size() == m_topology.balancers.size();
    const auto dropLateAnswer = [&] {
        out.applies("dropsLateAnswer");
        if (allTimedOut) {
            lowerLimit();
        }
    };
    m_silent.erase(from);
    const auto found = std::find_if(m_open.begin(), m_open.end(), [&](const auto& each) {
        return each.second.request == relay.request;
    });
    if (found == m_open.end()) {
        dropLateAnswer();
        out.ignoresBecause("the request is over already");
        return;
    }
    const auto serial = found->first;
    auto& open = found->second;
    const auto attempt =
        std::find_if(open.underWay.begin(), open.underWay.end(), [&](const Attempt& each) {
            return each.number == relay.attempt && each.balancer == from;
        });
    if (attempt == open.underWay.end()) {
        dropLateAnswer();
        out.ignoresBecause("the attempt is over already");
        return;
    }
    out.disarm(Timer::Attempt, aboutOf(serial, attempt->number));
    open.underWay.erase(attempt);
    if (relay.outcome == Outcome::Served) {
        out.applies("answersClient", relay.backend, relay.request.client);
        raiseLimit(moment.now - open.since);
        finishRequest(serial, relay.backend, out);
        return;
    }
    const auto subject = subjects::attempt(self(), relay.request, relay.attempt);
    out.ends(subject);
    out.learns(subject, "");
    if (relay.backend) {
        open.avoid.insert(relay.backend);
    }
    switch (relay.outcome) {
    case Outcome::Overloaded:
        onAttemptFailed(moment, serial, "the backend is overloaded", out);
        break;
    case Outcome::TimedOut:
        onAttemptFailed(moment, serial, "the backend did not answer", out);
        break;
    case Outcome::Unavailable:
        onAttemptFailed(moment, serial, "the balancer has no backend for it", out);
        break;
    default:
        onAttemptFailed(moment, serial, "the backend failed", out);
        break;
    }
}

void Agent::onAttemptFailed(const Moment& moment, std::uint64_t serial, std::string_view why,
                            Out& out)
{
    auto& open = m_open.at(serial);
    ++open.failures;
    if (!open.underWay.empty()) {
        out.continuesAs(open.request,
                        subjects::attempt(self(), open.request, open.underWay.back().number));
        out.applies("awaitsOther", open.underWay.back().number);
        return; // Another attempt is still running.
    }
    // One request must not load the backends indefinitely (Beyer et al. §21).
    const bool hasAttemptLeft = open.attempts < parameters().attempts;
    // Without the budget, retries would multiply the load just when the backends are overloaded.
    const bool retries = hasAttemptLeft && takeRetryToken();
    if (!hasAttemptLeft) {
        out.applies("givesUp", open.attempts, open.request.client);
        failRequest(serial, why, out);
    } else if (!retries) {
        out.note("has no retry left in its budget");
        out.applies("keepsBudget", open.attempts, open.request.client);
        failRequest(serial, why, out);
    } else {
        out.disarm(Timer::Hedge, serial);
        if (!hasBug(Mistake::UnlimitedRetries)) {
            out.applies("retries", open.attempts);
        }
        out.arm(Timer::Retry, backOffDelay(open.failures, moment.dice), serial);
        out.backsOff(open.request, "retry");
    }
}

void Agent::onAttemptTimeout(const Moment& moment, std::uint64_t about, Out& out)
{
    const auto serial = about >> attemptBits;
    const auto number = static_cast<std::uint32_t>(about & ((1U << attemptBits) - 1));
    auto& open = m_open.at(serial);
    const auto attempt = std::find_if(open.underWay.begin(), open.underWay.end(),
                                      [&](const Attempt& each) { return each.number == number; });
    const auto balancer = attempt->balancer;
    open.underWay.erase(attempt);
    out.applies("timesOutBalancer", balancer, number);
    m_silent[balancer] = moment.now;
    out.givesUp(subjects::attempt(self(), open.request, number));
    if (parameters().cancels) {
        // The Cancel gets a deadline, so that an overloaded balancer may shed it. Otherwise that
        // balancer would spend all its time on Cancel messages for attempts that it has already
        // shed.
        out.sendWithin(parameters().timeout, balancer, Cancel{open.request, number});
    }
    onAttemptFailed(moment, serial, "no answer came in time", out);
}

void Agent::retry(const Moment& moment, std::uint64_t serial, Out& out)
{
    ++m_retries;
    startAttempt(moment, serial, out);
}

void Agent::onDeadline(std::uint64_t serial, Out& out)
{
    out.applies("meetsDeadline", m_open.at(serial).request.client);
    failRequest(serial, "its deadline has passed", out);
}

/// Starts a second attempt when the first takes longer than most requests. The first response
/// counts (Dean and Barroso, The Tail at Scale, 2013).
void Agent::hedge(const Moment& moment, std::uint64_t serial, Out& out)
{
    const auto& open = m_open.at(serial);
    if (open.underWay.size() == 1 && open.attempts < parameters().attempts && takeRetryToken()) {
        out.applies("hedges");
        ++m_hedges;
        startAttempt(moment, serial, out);
    }
}

bool Agent::takeRetryToken()
{
    if (hasBug(Mistake::UnlimitedRetries)) {
        return true;
    }
    if (m_tokens < 1000) {
        return false;
    }
    m_tokens -= 1000;
    return true;
}

/// Returns the delay before the next attempt, using exponential back-off with full jitter.
Duration Agent::backOffDelay(std::uint32_t failures, Dice& dice) const
{
    auto maximum = parameters().backOff;
    for (std::uint32_t i = 1; i < failures && maximum < parameters().mostBackOff; ++i) {
        maximum = std::min(2 * maximum, parameters().mostBackOff);
    }
    return dice.between(Duration::zero(), maximum);
}

void Agent::finishRequest(std::uint64_t serial, NodeId backend, Out& out)
{
    const auto open = std::move(m_open.at(serial));
    m_open.erase(serial);
    for (const auto& attempt : open.underWay) {
        out.disarm(Timer::Attempt, aboutOf(serial, attempt.number));
        if (parameters().cancels) {
            out.send(attempt.balancer, Cancel{open.request, attempt.number});
        }
    }
    out.disarm(Timer::Retry, serial);
    out.disarm(Timer::Hedge, serial);
    out.disarm(Timer::Deadline, serial);
    rememberResult({open.request, backend, open.attempts});
    if (backend) {
        ++m_served;
        out.reply(open.request, Fetched{backend, open.attempts});
    } else {
        ++m_failed;
    }
}

void Agent::failRequest(std::uint64_t serial, std::string_view why, Out& out)
{
    const auto& open = m_open.at(serial);
    markFailure(open, out);
    out.refuse(open.request,
               fmt::format("failed after {} attempt{}: {}", open.attempts,
                           open.attempts == 1 ? "" : "s", why));
    finishRequest(serial, NodeId{}, out);
}

/// Marks every attempt as a cause of the request's failure, because a request fails only if all its
/// attempts fail.
void Agent::markFailure(const Open& open, Out& out) const
{
    for (const auto& each : open.underWay) {
        out.givesUp(subjects::attempt(self(), open.request, each.number));
    }
    for (auto number = open.attempts; out.isMarking() && number > 0; --number) {
        out.infers(open.request, "", subjects::attempt(self(), open.request, number));
    }
}

} // namespace lightcone::protocols::load_balancer
