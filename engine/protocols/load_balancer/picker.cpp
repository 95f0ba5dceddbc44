#include "engine/protocols/load_balancer/picker.h"

#include "engine/protocols/load_balancer/health.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace lightcone::protocols::load_balancer {
namespace {

/// A backend's share is averaged over about this many recent picks.
constexpr std::uint64_t sharesOf = 64;

/// A backend in slow start is a candidate in at least this fraction of the picks.
constexpr double minSlowStartShare = 0.1;

/// Round robin completes at least this many rounds between two restarts.
constexpr std::uint64_t wholeRounds = 10;

using Candidates = std::vector<Candidate>;

template <class Keeps>
void keepIfAny(Candidates& candidates, Keeps keeps)
{
    Candidates kept;
    std::copy_if(candidates.begin(), candidates.end(), std::back_inserter(kept), keeps);
    if (!kept.empty()) {
        candidates = std::move(kept);
    }
}

} // namespace

NodeId Picker::pick(const Moment& moment, NodeId agent, const Ask& ask, Out& out)
{
    auto list = candidates(moment, agent);
    if (list.empty()) {
        return {};
    }
    if (parameters().strategy == Strategy::Geography) {
        out.applies("prefersNear", list.front().backend);
    }
    removeAvoided(ask, list);
    thinOutSlowStarters(moment, list);
    const auto algorithm = parameters().algorithm;
    if (!usesCost(algorithm)) {
        const auto all = list.size();
        removeCostly(list);
        if (list.size() < all) {
            out.applies("skipsCostly", all - list.size(), all);
        }
    }
    if (algorithm == Algorithm::RoundRobin && parameters().strategy == Strategy::Geography) {
        return pickInRegion(list, moment.dice, out);
    }
    HashingTables tables;
    tables.ring = &m_topology.ring;
    if (algorithm == Algorithm::Maglev) {
        tables.maglev = &maglev();
    }
    return choose(algorithm, list, ask.key, m_turn, tables, parameters().boundFactor, moment.dice,
                  &out);
}

/// Picks a backend by round robin, with a separate position for each region. With one shared
/// position, requests that alternate between two regions would always get the first backend of each
/// region.
NodeId Picker::pickInRegion(const Candidates& list, Dice& dice, Out& out)
{
    auto& last = m_turn.current[firstInRegionOf(list.front().backend)];
    m_turn.last = NodeId(static_cast<std::uint32_t>(last));
    last = choose(Algorithm::RoundRobin, list, {}, m_turn, {}, 0, dice, &out).value;
    return m_turn.last;
}

NodeId Picker::firstInRegionOf(NodeId backend) const
{
    return *std::ranges::find(m_topology.backends, m_topology.regionOf(backend),
                              [&](NodeId each) { return m_topology.regionOf(each); });
}

/// Moves each rotation to a random position. A restart loses the positions, and a balancer that
/// restarts often would otherwise send nearly all requests to its first backends.
void Picker::beginAtRandom(Dice& dice)
{
    const bool byRegion = parameters().strategy == Strategy::Geography;
    PerNode<Candidates> rotations;
    for (const auto backend : m_topology.backends) {
        if (const auto weight = m_node.weightOf(backend); weight > 0 && m_node.isUsable(backend)) {
            rotations[byRegion ? firstInRegionOf(backend) : NodeId{}].push_back({backend, weight});
        }
    }
    for (const auto& [first, list] : rotations) {
        if (parameters().algorithm == Algorithm::SmoothWeighted) {
            skipToRandomPick(list, m_turn, dice);
        } else if (parameters().algorithm == Algorithm::RoundRobin) {
            const auto next = list[dice.below(list.size())].backend;
            m_turn.last = NodeId(next.value - 1);
            if (byRegion) {
                m_turn.current[first] = m_turn.last.value;
            }
            postponeNextRestart();
        }
    }
}

/// Restarts round robin for a new configuration, unless the last restart was less than
/// `wholeRounds` rounds ago. With frequent restarts, the last backends would never get their turn.
void Picker::restartRoundRobin()
{
    if (parameters().algorithm != Algorithm::RoundRobin) {
        return;
    }
    const auto notBefore = static_cast<std::uint64_t>(m_turn.current[self()]);
    if (m_turn.last && totalPicks() >= notBefore) {
        m_turn = {};
        postponeNextRestart();
    }
}

void Picker::postponeNextRestart()
{
    m_turn.current[self()] =
        static_cast<std::int64_t>(totalPicks() + wholeRounds * m_backends.size());
}

/// Returns the backends that are up, have a positive weight, and can take one more request.
std::vector<Candidate> Picker::candidates(const Moment& moment, NodeId agent) const
{
    Candidates list;
    for (const auto& [backend, upstream] : m_backends) {
        const auto weight = m_node.weightOf(backend);
        if (weight > 0 && m_node.isUsable(backend)
            && !m_node.isSaturated(backend, upstream.inFlight)
            && upstream.inFlight < m_node.inFlightLimit(upstream, moment.now)) {
            list.push_back({backend, weight, upstream.inFlight + upstream.penalties,
                            costOf(upstream, moment.now)});
        }
    }
    return parameters().strategy == Strategy::Geography
        ? filterByRegion(moment, agent, std::move(list))
        : list;
}

/// Returns the candidates in the agent's own region. If that region is down or nearly full, returns
/// those in the next nearest region.
std::vector<Candidate> Picker::filterByRegion(const Moment& moment, NodeId agent,
                                              Candidates list) const
{
    Candidates nearestAtAll;
    for (const auto region : m_topology.regionsByDistance(m_topology.regionOf(agent))) {
        Candidates there;
        std::uint64_t open = 0;
        std::uint64_t room = 0;
        for (const auto& each : list) {
            if (m_topology.regionOf(each.backend) == region) {
                there.push_back(each);
            }
        }
        for (const auto& [backend, upstream] : m_backends) {
            if (m_topology.regionOf(backend) == region && m_node.isUsable(backend)) {
                open += upstream.inFlight;
                room += m_node.inFlightLimit(upstream, moment.now);
            }
        }
        if (!there.empty()
            && static_cast<double>(open) < parameters().spillOver * static_cast<double>(room)) {
            return there;
        }
        if (nearestAtAll.empty()) {
            nearestAtAll = std::move(there);
        }
    }
    return nearestAtAll;
}

/// Removes the backends on which the request has failed or is running, unless no others remain.
void Picker::removeAvoided(const Ask& ask, Candidates& list) const
{
    auto avoid = ask.avoid;
    if (ask.attempt > 1) {
        for (const auto& [ticket, job] : m_forwarded) {
            if (job.request == ask.request) {
                avoid.insert(job.backend);
            }
        }
    }
    if (!avoid.empty()) {
        keepIfAny(list, [&](const Candidate& each) { return !avoid.contains(each.backend); });
    }
}

/// Randomly removes backends in slow start from the candidates. The probability that such a backend
/// stays grows until its slow start ends.
void Picker::thinOutSlowStarters(const Moment& moment, Candidates& list) const
{
    keepIfAny(list, [&](const Candidate& each) {
        const auto& upstream = m_backends.at(each.backend);
        return !upstream.startedSlowlyAt
            || moment.dice.chance(
                std::max(minSlowStartShare, m_node.slowStartRamp(upstream, moment.now)));
    });
}

/// Removes the backends that cost more than `tolerance` times the median cost. This lets a strategy
/// affect the algorithms that ignore costs, such as round robin.
void Picker::removeCostly(Candidates& list) const
{
    const auto strategy = parameters().strategy;
    if (strategy != Strategy::Performance && strategy != Strategy::Load) {
        return;
    }
    std::vector<double> costs;
    for (const auto& each : list) {
        costs.push_back(each.cost);
    }
    const auto middle = costs.begin() + static_cast<std::ptrdiff_t>((costs.size() - 1) / 2);
    std::nth_element(costs.begin(), middle, costs.end());
    const auto maximum = parameters().tolerance * *middle;
    keepIfAny(list, [&](const Candidate& each) { return each.cost <= maximum; });
}

double Picker::costOf(const Upstream& upstream, Instant now) const
{
    const double open = 1.0 + upstream.inFlight + upstream.penalties;
    switch (parameters().strategy) {
    case Strategy::None:
    case Strategy::Geography:
        return open;
    case Strategy::Performance: {
        // The cost is the latency estimate times the open requests, as in Finagle's peak EWMA. A
        // backend without measurements counts as the fastest, so that it gets a request and is
        // measured.
        const auto latency =
            std::max<std::int64_t>(Health(m_node).decayedLatency(upstream, now).count(), 1);
        return static_cast<double>(latency) * open;
    }
    case Strategy::Load: {
        // The cost is the reported load plus this balancer's requests since the report. The
        // requests of other balancers are unknown. With Reports::Probes, this balancer's own
        // requests do not count either, as in the bulletin board model of Mitzenmacher 2000.
        const auto& report = upstream.report;
        const auto own = parameters().reports == Reports::Probes ? 0 : upstream.sinceReport;
        return 1.0 + report.waiting + report.running + own + upstream.penalties
            + report.utilisation;
    }
    }
    return open;
}

const MaglevTable& Picker::maglev()
{
    std::vector<NodeId> up;
    for (const auto& [backend, upstream] : m_backends) {
        if (m_node.isUsable(backend) && m_node.weightOf(backend) > 0) {
            up.push_back(backend);
        }
    }
    if (!m_maglev || m_maglev->first != up) {
        MaglevTable table(up, parameters().tableSize);
        m_maglev = std::make_shared<const std::pair<std::vector<NodeId>, MaglevTable>>(
            std::move(up), std::move(table));
    }
    return m_maglev->second;
}

std::uint64_t Picker::totalPicks() const
{
    std::uint64_t all = 0;
    for (const auto& [each, upstream] : m_backends) {
        all += upstream.chosen;
    }
    return all;
}

void Picker::countPick(NodeId backend)
{
    const auto part = 1.0 / static_cast<double>(std::min(totalPicks() + 1, sharesOf));
    for (auto& [each, upstream] : m_backends) {
        upstream.share += ((each == backend ? 1.0 : 0.0) - upstream.share) * part;
    }
    ++m_backends[backend].chosen;
}

} // namespace lightcone::protocols::load_balancer
