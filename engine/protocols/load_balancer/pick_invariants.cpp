#include "engine/protocols/load_balancer/ledger.h"

#include <boost/container/small_vector.hpp>

#include <algorithm>
#include <cmath>
#include <deque>
#include <map>
#include <tuple>
#include <utility>

// These invariants check a balancer's choice of backends: availability, shares, slow start and
// ejection.
namespace lightcone::protocols::load_balancer {
namespace {

bool isUp(Standing status)
{
    return status == Standing::Up || status == Standing::SlowStart;
}

/// Checks that no request goes to a backend that is down, ejected or drained. The check uses the
/// balancer's view from before the step, and the operators' settings on the balancer's disk.
class OnlyBackendsThatAreUp
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        if (!step.isInTier(Tier::Balancers)) {
            return std::nullopt;
        }
        auto& before = m_statuses[step.node()];
        if (step.restarted()) {
            before.clear();
        }
        Verdict verdict;
        step.forEachSent<Forward>([&](NodeId to, const Forward&) {
            const auto known = before.find(to);
            if (isDrained(step, to)) {
                verdict = fmt::format("{} sends a request to {}, which was drained", step.name(),
                                      step.nameOf(to));
            } else if (known != before.end() && !isUp(known->second)) {
                verdict = fmt::format("{} sends a request to {}, which it takes for {}",
                                      step.name(), step.nameOf(to),
                                      known->second == Standing::Down ? "down" : "ejected");
            }
        });
        for (const auto& [backend, upstream] : step.machine().backends()) {
            before[backend] = upstream.standing;
        }
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_statuses); }

private:
    static bool isDrained(const Step& step, NodeId backend)
    {
        const auto& machine = step.machine().configuration();
        const auto& disk = step.disk().configuration;
        const auto& drained = disk.version < machine.version ? machine.drained : disk.drained;
        return drained.contains(backend);
    }

    PerNode<PerNode<Standing>> m_statuses;
};

/// The backends that a balancer can choose from, as of its last step.
struct CandidateSet
{
    boost::container::small_vector<std::pair<NodeId, std::uint32_t>, 8> weights{};
    bool steady = false; ///< true if no backend is in slow start

    static CandidateSet of(const LoadBalancer& machine)
    {
        CandidateSet choices;
        choices.steady = true;
        for (const auto& [backend, upstream] : machine.backends()) {
            const auto weight = machine.weightOf(backend);
            const auto maximum = machine.parameters().maxInFlight;
            if (weight > 0 && isUp(upstream.standing) && upstream.inFlight < maximum
                && !machine.isSaturated(backend, upstream.inFlight)) {
                choices.weights.emplace_back(backend, weight);
                choices.steady = choices.steady && !upstream.startedSlowlyAt;
            }
        }
        return choices;
    }

    [[nodiscard]] std::uint64_t total() const
    {
        std::uint64_t sum = 0;
        for (const auto& [backend, weight] : weights) {
            sum += weight;
        }
        return sum;
    }

    friend bool operator==(const CandidateSet&, const CandidateSet&) = default;
};

/// Checks that each backend gets its share of first attempts, while the set of candidates stays the
/// same.
class SharesFollowWeights
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        if (!step.isInTier(Tier::Balancers) || !applies(step.machine().parameters())) {
            return std::nullopt;
        }
        auto& seen = m_balancers[step.node()];
        Verdict verdict;
        step.forEachSent<Forward>([&](NodeId to, const Forward& forward) {
            // Restart the count after a retry or hedge, which avoids some backends, and during slow
            // start. Both distort the shares.
            if (forward.attempt > 1 || !seen.choices.steady) {
                seen.picked.clear();
                seen.picks = 0;
                return;
            }
            ++seen.picks;
            ++seen.picked[to];
            verdict = checkShares(step, seen);
        });
        auto choices = CandidateSet::of(step.machine());
        if (step.restarted() || !(choices == seen.choices)
            || seen.version != step.machine().configuration().version) {
            seen = {std::move(choices), step.machine().configuration().version, 0, {}};
        }
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_balancers); }

private:
    struct PickCounts
    {
        CandidateSet choices{};
        std::uint64_t version = 0;
        std::uint64_t picks = 0;
        PerNode<std::uint64_t> picked{};
    };

    static bool applies(const Parameters& parameters)
    {
        switch (parameters.algorithm) {
        case Algorithm::Random:
        case Algorithm::RoundRobin:
        case Algorithm::WeightedRandom:
        case Algorithm::SmoothWeighted:
            return parameters.strategy == Strategy::None;
        default:
            return false;
        }
    }

    static Verdict checkShares(const Step& step, PickCounts& seen)
    {
        const auto algorithm = step.machine().parameters().algorithm;
        const bool weighs =
            algorithm == Algorithm::WeightedRandom || algorithm == Algorithm::SmoothWeighted;
        const auto count = static_cast<double>(seen.choices.weights.size());
        const auto total = static_cast<double>(seen.choices.total());
        const auto picks = static_cast<double>(seen.picks);
        for (const auto& [backend, weight] : seen.choices.weights) {
            const auto share = weighs ? weight / total : 1 / count;
            const auto got = static_cast<double>(seen.picked[backend]);
            if (std::abs(got - picks * share) > allowance(algorithm, picks, share, count)) {
                return fmt::format("{} has sent {} of {} requests to {}, whose share is {:.3f}",
                                   step.name(), got, picks, step.nameOf(backend), share);
            }
        }
        return std::nullopt;
    }

    /// Returns the allowed deviation from a backend's expected number of picks. For random choices
    /// it is six standard deviations, plus a constant for small samples.
    static double allowance(Algorithm algorithm, double picks, double share, double count)
    {
        switch (algorithm) {
        case Algorithm::RoundRobin:
            return 0.999; // only the current, incomplete round can deviate
        case Algorithm::SmoothWeighted:
            return 2 + count;
        default:
            return 8 + 6 * std::sqrt(picks * share * (1 - share));
        }
    }

    PerNode<PickCounts> m_balancers;
};

/// Checks that least connections does not favour a backend whose requests all fail. Such a backend
/// may get at most `maxPicks` of any `window` consecutive requests, provided that it has at most a
/// third of the candidates' total weight.
class FailuresAttractNoLoad
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        if (!step.isInTier(Tier::Balancers) || !applies(step.machine().parameters())) {
            return std::nullopt;
        }
        auto& seen = m_balancers[step.node()];
        step.forEachSent<Relay>([&](NodeId, const Relay& relay) {
            if (relay.backend) {
                auto& failures = seen.failures[relay.backend];
                failures = relay.outcome == Outcome::Served ? 0 : failures + 1;
            }
        });
        Verdict verdict;
        step.forEachSent<Forward>([&](NodeId to, const Forward&) {
            seen.picked.push_back(to);
            if (seen.picked.size() > window) {
                seen.picked.pop_front();
            }
            verdict = checkPicks(step, seen, to);
        });
        auto choices = CandidateSet::of(step.machine());
        if (step.restarted() || !(choices == seen.choices) || !choices.steady) {
            seen = {std::move(choices), {}, {}};
        }
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_balancers); }

private:
    static constexpr std::size_t window = 64;
    static constexpr std::ptrdiff_t maxPicks = 48;
    /// A backend counts as always failing after this many consecutive failures.
    static constexpr std::uint64_t nothingBut = 16;

    struct RecentPicks
    {
        CandidateSet choices{};
        std::deque<NodeId> picked{};
        PerNode<std::uint64_t> failures{}; ///< consecutive failures
    };

    static bool applies(const Parameters& parameters)
    {
        return parameters.algorithm == Algorithm::LeastConnections
            && parameters.strategy == Strategy::None;
    }

    static Verdict checkPicks(const Step& step, RecentPicks& seen, NodeId backend)
    {
        const auto& weights = seen.choices.weights;
        const auto own = std::find_if(weights.begin(), weights.end(),
                                      [&](const auto& each) { return each.first == backend; });
        if (seen.picked.size() < window || seen.failures[backend] < nothingBut
            || own == weights.end() || 3ULL * own->second > seen.choices.total()) {
            return std::nullopt;
        }
        const auto got = std::count(seen.picked.begin(), seen.picked.end(), backend);
        if (got <= maxPicks) {
            return std::nullopt;
        }
        return fmt::format("{} has sent {} of the last {} requests to {}, which has failed {} in a "
                           "row",
                           step.name(), got, window, step.nameOf(backend), seen.failures[backend]);
    }

    PerNode<RecentPicks> m_balancers;
};

/// Checks the limit of open requests during slow start. The checker keeps its own record of when
/// each backend came back, on the balancer's clock.
class SlowStart
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        if (!step.isInTier(Tier::Balancers)) {
            return std::nullopt;
        }
        const auto& machine = step.machine();
        auto& seen = m_balancers[step.node()];
        if (step.restarted()) {
            seen = {};
        }
        Verdict verdict;
        step.forEachSent<Forward>(
            [&](NodeId to, const Forward&) { verdict = checkRamp(step, seen, to); });
        for (const auto& [backend, upstream] : machine.backends()) {
            auto& known = seen[backend];
            const bool up = isUp(upstream.standing);
            if (known.seen && up && !known.up) {
                known.since = machine.asOf();
            }
            if (known.since) { // Clocks can be set back.
                known.since = std::min(*known.since, machine.asOf());
            }
            if (!up || (known.since && rampOf(machine, *known.since) >= 1)) {
                known.since.reset();
            }
            known.up = up;
            known.seen = true;
        }
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_balancers); }

private:
    struct BackendUptime
    {
        bool seen = false;
        bool up = false;
        std::optional<Instant> since{};
    };

    static double rampOf(const LoadBalancer& machine, Instant since)
    {
        const auto whole = static_cast<double>(machine.parameters().slowStart.count());
        const auto gone = static_cast<double>((machine.asOf() - since).count());
        return whole <= 0 ? 1 : std::clamp(gone / whole, 0.0, 1.0);
    }

    static Verdict checkRamp(const Step& step, PerNode<BackendUptime>& seen, NodeId backend)
    {
        const auto& machine = step.machine();
        const auto since = seen[backend].since;
        if (!since) {
            return std::nullopt;
        }
        const auto ramp = rampOf(machine, *since);
        const auto maximum = static_cast<std::uint32_t>(ramp * machine.parameters().maxInFlight);
        const auto open =
            std::count_if(machine.forwardedRequests().begin(), machine.forwardedRequests().end(),
                          [&](const auto& each) { return each.second.backend == backend; });
        if (open <= std::max(1U, maximum)) {
            return std::nullopt;
        }
        return fmt::format("{} has {} requests open at {}, which is back since {}; {} are right by "
                           "now",
                           step.name(), open, step.nameOf(backend), toText(machine.asOf() - *since),
                           std::max(1U, maximum));
    }

    PerNode<PerNode<BackendUptime>> m_balancers;
};

/// Checks that a backend is ejected after too many consecutive failures. The checker counts the
/// failures in the results that the balancer returns to agents. It ignores the failure of a request
/// that was sent before the backend last came back into service.
class FailingBackendsAreEjected
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        const auto after =
            step.isInTier(Tier::Balancers) ? step.machine().parameters().ejectAfter : 0;
        if (after == 0) {
            return std::nullopt;
        }
        const auto& machine = step.machine();
        const bool isNew = !m_balancers.contains(step.node());
        auto& seen = m_balancers[step.node()];
        if (step.restarted()) {
            seen = {};
        }
        for (const auto& [backend, upstream] : machine.backends()) {
            auto& known = seen.backends[backend];
            const bool isBack = isUp(upstream.standing) && !known.up;
            if (isBack || upstream.report.boot != known.boot) {
                known.failures = 0;
                ++known.turn;
            }
            known.up = isUp(upstream.standing);
            known.boot = upstream.report.boot;
        }
        if (isNew) {
            initFromState(machine, seen);
        }
        noteSent(step, seen);
        Verdict verdict;
        step.forEachSent<Relay>([&](NodeId agent, const Relay& relay) {
            if (!relay.backend) {
                return;
            }
            auto& known = seen.backends[relay.backend];
            const auto sent = seen.sent.extract({agent, relay.request, relay.attempt});
            const bool isOld = !sent.empty() && sent.mapped() != known.turn;
            if (!isOld || relay.outcome == Outcome::Served) {
                verdict = checkEjections(step, known, relay, after);
            }
        });
        for (const auto& [backend, upstream] : machine.backends()) {
            seen.backends[backend].ejected = upstream.ejected;
        }
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_balancers); }

private:
    struct BackendFailures
    {
        bool up = false;
        bool ejected = false;
        std::uint64_t boot = 0;
        std::uint32_t failures = 0;
        std::uint32_t turn = 0; ///< how often the backend has come back into service
    };

    struct BalancerRecord
    {
        PerNode<BackendFailures> backends{};
        /// The backend's `turn` at the time when each attempt was sent. The key is the agent, the
        /// request and the attempt's number.
        std::map<std::tuple<NodeId, RequestId, std::uint32_t>, std::uint32_t> sent{};
    };

    /// Initialises `seen.sent` at the first observation. The balancer's state shows which open
    /// requests were sent before their backend last came back into service.
    static void initFromState(const LoadBalancer& machine, BalancerRecord& seen)
    {
        for (const auto& [ticket, job] : machine.forwardedRequests()) {
            const bool isOld = job.turn != machine.backends().at(job.backend).turn;
            seen.sent[{job.agent, job.request, job.attempt}] =
                seen.backends[job.backend].turn - (isOld ? 1 : 0);
        }
    }

    static void noteSent(const Step& step, BalancerRecord& seen)
    {
        const auto& jobs = step.machine().forwardedRequests();
        step.forEachSent<Forward>([&](NodeId to, const Forward& forward) {
            const auto found = jobs.find(forward.ticket);
            if (found != jobs.end()) {
                const auto& job = found->second;
                seen.sent[{job.agent, job.request, job.attempt}] = seen.backends[to].turn;
            }
        });
        if (seen.sent.size() <= 2 * jobs.size() + 64) {
            return;
        }
        auto sent = std::exchange(seen.sent, {}); // Prune the entries of cancelled attempts.
        for (const auto& [ticket, task] : jobs) {
            const auto known = sent.extract({task.agent, task.request, task.attempt});
            if (!known.empty()) {
                seen.sent.emplace(known.key(), known.mapped());
            }
        }
    }

    static Verdict checkEjections(const Step& step, BackendFailures& failures, const Relay& relay,
                                  std::uint32_t after)
    {
        const bool isBusy = relay.outcome == Outcome::Overloaded
            || (relay.outcome == Outcome::TimedOut && step.machine().isOnlyBusy(relay.backend));
        if (failures.ejected || isBusy) {
            return std::nullopt;
        }
        failures.failures = relay.outcome == Outcome::Served ? 0 : failures.failures + 1;
        const auto& machine = step.machine();
        const auto& backends = machine.backends();
        const auto ejected = std::count_if(backends.begin(), backends.end(),
                                           [](const auto& each) { return each.second.ejected; });
        const bool full = static_cast<std::size_t>(ejected) >= machine.maxEjected();
        if (failures.failures < after || full || backends.at(relay.backend).ejected) {
            return std::nullopt;
        }
        return fmt::format("{} still trusts {}, which has failed {} requests in a row", step.name(),
                           step.nameOf(relay.backend), failures.failures);
    }

    PerNode<BalancerRecord> m_balancers;
};

} // namespace

void addPickInvariants(std::vector<std::unique_ptr<node::Invariant>>& list)
{
    addInvariant<OnlyBackendsThatAreUp>(
        list, "only backends that are up",
        "No request goes to a backend that is ejected, down or drained.",
        "Site Reliability Engineering, chapter 20");
    addInvariant<SharesFollowWeights>(
        list, "shares follow weights",
        "With strategy=none, weightedRandom and smoothWeighted give each backend the share of its "
        "weight, and random and roundRobin equal shares, apart from random variation.",
        "Katevenis, Sidiropoulos, Courcoubetis 1991; nginx 1.3.1, upstream round robin");
    addInvariant<FailuresAttractNoLoad>(
        list, "failures attract no load",
        "With algorithm=leastConnections and strategy=none, a backend that always fails and has at "
        "most a third of the weights gets at most three quarters of the requests.",
        "Site Reliability Engineering, chapter 20, Least-Loaded Round Robin");
    addInvariant<SlowStart>(
        list, "slow start",
        "A recovered backend gets no more concurrent requests than its slow start allows.",
        "HAProxy Configuration Manual, slowstart");
    addInvariant<FailingBackendsAreEjected>(
        list, "failing backends are ejected",
        "A backend is ejected after ejectAfter failures in a row, unless ejectAfter is 0 or too "
        "many backends are ejected already.",
        "Envoy documentation, outlier detection");
}

std::vector<std::unique_ptr<node::Invariant>> LoadBalancer::invariants(const node::SetupPtr&)
{
    std::vector<std::unique_ptr<node::Invariant>> list;
    addRequestInvariants(list);
    addPickInvariants(list);
    return list;
}

} // namespace lightcone::protocols::load_balancer
