#include "engine/protocols/load_balancer/ledger.h"

#include <boost/container/small_vector.hpp>

#include <algorithm>
#include <fmt/ranges.h>

// These invariants check that each request gets one response, that limits and retry budgets hold,
// and that a configuration version has the same weights on all balancers.
namespace lightcone::protocols::load_balancer {
namespace {

using RequestSet = boost::container::small_flat_set<RequestId, 8>;

std::string textOf(RequestId request)
{
    return fmt::format("request {} of c{}", request.sequence, request.client.value - firstClient);
}

/// Checks that an open request ends with exactly one response, and that every response either ends
/// a request or repeats an earlier response.
class AnsweredOnce
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        if (!step.isInTier(Tier::Agents)) {
            return std::nullopt;
        }
        if (!m_agents.contains(step.node()) || step.restarted()) {
            // At the first observation and after a restart, copy the open and ended requests from
            // the agent's state.
            m_agents[step.node()] = AgentRequests{openAt(step), endedAt(step)};
            return std::nullopt;
        }
        auto& known = m_agents[step.node()];
        Verdict verdict;
        RequestSet answered;
        step.forEachAnswer([&](RequestId request, node::Answer answer, const Reply* body) {
            const bool ofFetch = answer == node::Answer::Refused
                || (body != nullptr && std::holds_alternative<Fetched>(*body));
            if (!ofFetch || verdict) {
                return;
            }
            const bool done = answer == node::Answer::Done;
            if (!answered.insert(request).second) {
                verdict = fmt::format("{} answers {} twice", step.name(), textOf(request));
            } else if (!known.open.contains(request)) {
                verdict = checkRepetition(step, known, request, done);
            } else {
                known.ended[request] = done;
            }
        });
        auto open = openAt(step);
        for (const auto request : known.open) {
            if (!verdict && !open.contains(request) && !answered.contains(request)) {
                verdict = fmt::format("{} has forgotten {} without an answer", step.name(),
                                      textOf(request));
            }
        }
        known.open = std::move(open);
        forgetOld(step, known);
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_agents); }

private:
    struct AgentRequests
    {
        RequestSet open{};
        boost::container::flat_map<RequestId, bool> ended{};
    };

    static boost::container::flat_map<RequestId, bool> endedAt(const Step& step)
    {
        boost::container::flat_map<RequestId, bool> ended;
        for (const auto& each : step.machine().endedRequests()) {
            ended[each.request] = static_cast<bool>(each.backend);
        }
        return ended;
    }

    static RequestSet openAt(const Step& step)
    {
        RequestSet open;
        for (const auto& [serial, each] : step.machine().openRequests()) {
            open.insert(each.request);
        }
        return open;
    }

    static Verdict checkRepetition(const Step& step, const AgentRequests& known, RequestId request,
                                   bool done)
    {
        const auto before = known.ended.find(request);
        const bool meantForOthers = before == known.ended.end() && !done;
        if (meantForOthers || (before != known.ended.end() && before->second == done)) {
            // The response repeats an earlier response, or refuses a request that was never open,
            // such as an operator's request.
            return std::nullopt;
        }
        return before == known.ended.end()
            ? fmt::format("{} answers {}, which is not open", step.name(), textOf(request))
            : fmt::format("{} answers {} again, and otherwise than before", step.name(),
                          textOf(request));
    }

    /// Forgets old results, so that the checker keeps at most about twice as many as the agent.
    static void forgetOld(const Step& step, AgentRequests& known)
    {
        if (known.ended.size() > 2 * step.machine().endedRequests().size() + 1) {
            known.ended = endedAt(step);
        }
    }

    PerNode<AgentRequests> m_agents;
};

/// Checks that an agent's retries and hedges stay within its budget.
class RetriesWithinBudget
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        if (!step.isInTier(Tier::Agents)) {
            return std::nullopt;
        }
        auto& sent = m_agents[step.node()];
        if (step.restarted()) {
            sent = {};
        }
        step.forEachSent<Ask>(
            [&](NodeId, const Ask& ask) { ++(ask.attempt == 1 ? sent.first : sent.further); });
        const auto& parameters = step.machine().parameters();
        const auto paid = static_cast<std::uint64_t>(1000 * parameters.retryBudget) * sent.first;
        const auto allowed = parameters.retryReserve + paid / 1000;
        if (sent.further <= allowed) {
            return std::nullopt;
        }
        return fmt::format("{} has made {} further attempts at {} requests; its budget is {}",
                           step.name(), sent.further, sent.first, allowed);
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_agents); }

private:
    struct AttemptCounts
    {
        std::uint64_t first = 0;
        std::uint64_t further = 0;
    };
    PerNode<AttemptCounts> m_agents;
};

class InFlightWithinLimits
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        if (step.isInTier(Tier::Balancers)) {
            return checkBalancer(step);
        }
        if (!step.isInTier(Tier::Backends)) {
            return std::nullopt;
        }
        const auto& machine = step.machine();
        const auto& parameters = machine.parameters();
        if (machine.running().size() > parameters.concurrency) {
            return fmt::format("{} works on {} requests at once; its limit is {}", step.name(),
                               machine.running().size(), parameters.concurrency);
        }
        if (machine.waiting().size() > parameters.queueLimit) {
            return fmt::format("{} requests wait at {}; its limit is {}", machine.waiting().size(),
                               step.name(), parameters.queueLimit);
        }
        return std::nullopt;
    }

private:
    static Verdict checkBalancer(const Step& step)
    {
        const auto& machine = step.machine();
        PerNode<std::uint32_t> open;
        if (machine.forwardedRequests().size() > machine.parameters().maxInFlight) {
            for (const auto& [ticket, job] : machine.forwardedRequests()) {
                ++open[job.backend];
            }
        }
        for (const auto& [backend, count] : open) {
            if (count > machine.parameters().maxInFlight) {
                return fmt::format("{} has {} requests open at {}; its limit is {}", step.name(),
                                   count, step.nameOf(backend), machine.parameters().maxInFlight);
            }
        }
        Verdict verdict;
        step.forEachSent<Forward>([&](NodeId to, const Forward& forward) {
            if (!machine.forwardedRequests().contains(forward.ticket)) {
                verdict = fmt::format("{} sends a request to {} and does not count it", step.name(),
                                      step.nameOf(to));
            }
        });
        return verdict;
    }
};

/// Checks that a configuration version has the same weights on all balancers. A version counts only
/// once it is on disk. Until then a crash can undo the version, and no message that depends on it
/// has been sent.
class OneVersionOneSetOfWeights
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        if (!step.isInTier(Tier::Balancers)) {
            return std::nullopt;
        }
        const auto& now = step.machine().configuration();
        const auto& disk = step.disk().configuration;
        if (step.restarted() && step.isReplaced(step.node())) {
            // Only the lost disk had later versions, so their numbers are free again.
            m_versions.erase(m_versions.upper_bound(now.version), m_versions.end());
        }
        auto& seen = m_seen[step.node()];
        const bool settled = now.version == 0 || disk.version == now.version;
        const bool isSame = seen.version == now.version && seen.weights == now.weights;
        if (isSame && (seen.settled || !settled)) {
            return std::nullopt; // Already checked.
        }
        Verdict verdict;
        const auto known = m_versions.find(now.version);
        if (known != m_versions.end() && known->second != now.weights) {
            verdict = sentence(step, now, known->second);
        } else if (!isSame && seen.version == now.version && !step.restarted()) {
            verdict = sentence(step, now, seen.weights);
        }
        seen = {now.version, now.weights, settled};
        if (settled) {
            m_versions.emplace(now.version, now.weights);
        }
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_seen, m_versions); }

private:
    struct ObservedWeights
    {
        std::uint64_t version = ~std::uint64_t{0};
        std::vector<std::uint32_t> weights{};
        bool settled = false;
    };

    static std::string sentence(const Step& step, const Configuration& now,
                                const std::vector<std::uint32_t>& before)
    {
        return fmt::format("{} works with the weights {} as version {}, which was {}", step.name(),
                           textOf(now.weights), now.version, textOf(before));
    }
    static std::string textOf(const std::vector<std::uint32_t>& weights)
    {
        return fmt::format("{}", fmt::join(weights, " "));
    }

    PerNode<ObservedWeights> m_seen;
    boost::container::flat_map<std::uint64_t, std::vector<std::uint32_t>> m_versions;
};

} // namespace

void addRequestInvariants(std::vector<std::unique_ptr<node::Invariant>>& list)
{
    addInvariant<AnsweredOnce>(list, "answered once",
                               "Every request that an agent has accepted gets exactly one "
                               "response, or is reported as failed, unless the agent crashes.",
                               "Site Reliability Engineering, chapter 22");
    addInvariant<RetriesWithinBudget>(
        list, "retries within the budget",
        "An agent retries no more often than its retry budget allows.",
        "Site Reliability Engineering, chapter 21; Bronson et al., HotOS 2021");
    addInvariant<InFlightWithinLimits>(list, "in flight within limits",
                                       "The requests that are in flight to a backend, in service "
                                       "or in its queue never exceed their limits.",
                                       "Site Reliability Engineering, chapter 21");
    addInvariant<OneVersionOneSetOfWeights>(
        list, "one version, one set of weights",
        "A version always means the same weights, on all balancers.",
        "Eisenbud et al. 2016, section 3.2");
}

} // namespace lightcone::protocols::load_balancer
