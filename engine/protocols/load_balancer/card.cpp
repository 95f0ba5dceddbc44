#include "engine/node/guarantees.h"
#include "engine/protocols/load_balancer/load_balancer.h"
#include "engine/protocols/load_balancer/pictures.h"

#include <algorithm>

namespace lightcone::protocols::load_balancer {
namespace {

std::vector<node::ParameterCard> agentCards()
{
    using namespace std::chrono_literals;
    return {
        {.name = "timeout",
         .text = "How long an agent waits for an attempt. Must be longer than upstreamTimeout.",
         .range = {1us, 24h}},
        {.name = "deadline",
         .text = "The deadline of a request, including all its attempts.",
         .range = {"timeout", 24h}},
        {.name = "attempts",
         .text = "The maximum number of attempts for a request.",
         .range = {1, 100}},
        {.name = "backOff",
         .text = "The maximum backoff before the first retry. The backoff is random, and doubles "
                 "with each failure.",
         .range = {0ns, 24h}},
        {.name = "mostBackOff",
         .text = "The upper limit of the backoff.",
         .range = {"backOff", 24h}},
        {.name = "retryBudget",
         .text = "The number of retries that each request adds to the budget: 0.2 allows one retry "
                 "per five requests.",
         .range = {0, 100}},
        {.name = "retryReserve",
         .text = "The maximum number of retries that the budget can hold; 0 disables retries.",
         .range = {0, 1'000'000}},
        {.name = "hedgeAfter",
         .text = "The time after which an agent sends a hedged attempt in parallel; 0 for never.",
         .range = {0ns, 24h}},
        {.name = "passOnAfter",
         .text = "The number of consecutive failed requests after which an agent redirects clients "
                 "to another agent first; 0 for never.",
         .range = {0, 50}},
        {.name = "cancels",
         .text = "Whether an attempt that is no longer needed is withdrawn from the queue."},
    };
}

std::vector<node::ParameterCard> balancerCards()
{
    using namespace std::chrono_literals;
    return {
        {.name = "algorithm",
         .text = "How a balancer chooses a backend: random, roundRobin, weightedRandom, "
                 "smoothWeighted, leastConnections, twoChoices, boundedHash or maglev."},
        {.name = "strategy",
         .text = "What a balancer considers besides its own pending requests: none, performance "
                 "(peak-EWMA latency), load (backend load reports) or geography."},
        {.name = "weights",
         .text = "The weights of the backends, such as \"5 1 1\", each from 0 to 1000; empty: 1."},
        {.name = "tolerance",
         .text = "With strategy performance or load: algorithms that ignore the cost exclude "
                 "backends that cost more than this many times the median.",
         .range = {1, 1000}},
        {.name = "reports",
         .text = "When backends report their load. With responses, each response carries a report, "
                 "and the balancer adds the requests sent since. With probes, only health checks "
                 "carry a report, and nothing is added."},
        {.name = "latencyMemory",
         .text =
             "The decay time of the latency average: after this time, a sample has the weight 1/e.",
         .range = {1us, 24h}},
        {.name = "regions",
         .text = "The region of each backend, such as \"eu eu us us\". Agents and balancers are "
                 "distributed over the regions in turn."},
        {.name = "distances",
         .text = "The distances between regions, such as \"eu us 40ms, us ap 60ms\"."},
        {.name = "spillOver",
         .text = "With strategy geography: the share of a region's capacity above which requests "
                 "go to the next region.",
         .range = {0.01, 1}},
        {.name = "boundFactor",
         .text = "With boundedHash: the maximum load of a backend as a multiple of the mean.",
         .range = {1.01, 1000}},
        {.name = "virtualNodes",
         .text = "With boundedHash: the number of points of a backend on the ring.",
         .range = {1, 10'000}},
        {.name = "tableSize",
         .text = "With maglev: the size of the lookup table, a prime number.",
         .range = {2, 100'000}},
        {.name = "upstreamTimeout",
         .text = "How long a balancer waits for a backend. Must be less than timeout.",
         .range = {1us, 24h}},
        {.name = "maxInFlight",
         .text = "The circuit breaker: the maximum number of a balancer's pending requests at a "
                 "backend.",
         .range = {1, 1'000'000}},
        {.name = "probeEvery",
         .text = "How often a balancer checks each backend's health.",
         .range = {1us, 24h}},
        {.name = "unhealthyAfter",
         .text = "The number of consecutive failed health checks after which a backend is marked "
                 "down; 0 for never.",
         .range = {0, 1000}},
        {.name = "healthyAfter",
         .text = "The number of successful health checks after which a backend is marked up again.",
         .range = {1, 1000}},
        {.name = "ejectAfter",
         .text = "The number of consecutive failed requests after which a backend is ejected; 0 "
                 "for never.",
         .range = {0, 1000}},
        {.name = "ejectFor",
         .text = "The duration of the first ejection. Each further ejection is longer, up to five "
                 "times as long.",
         .range = {1us, 24h}},
        {.name = "forgiveEvery",
         .text = "How long a backend must be healthy before its next ejection becomes one step "
                 "shorter; 0 for never.",
         .range = {0ns, 24h}},
        {.name = "mostEjected", .text = "The maximum share of ejected backends.", .range = {0, 1}},
        {.name = "slowStart",
         .text = "The time over which a recovered backend ramps up to its full share; 0 disables "
                 "slow start.",
         .range = {0ns, 24h}},
    };
}

std::vector<node::ParameterCard> backendCards()
{
    using namespace std::chrono_literals;
    return {
        {.name = "service",
         .text = "The distribution of service times: constant, exponential, logNormal or bimodal."},
        // Setting `live` keeps real clusters from scaling the service time with their round-trip
        // time, as they do with other durations.
        {.name = "serviceTime",
         .text = "The mean service time.",
         .live = "10ms",
         .range = {1us, 24h}},
        {.name = "spread", .text = "The sigma of logNormal.", .range = {0, 5}},
        {.name = "slowShare", .text = "The share of slow requests with bimodal.", .range = {0, 1}},
        {.name = "slowTimes",
         .text = "With bimodal: the factor by which slow requests are slower.",
         .range = {1, 10'000}},
        {.name = "concurrency",
         .text = "The number of requests that a backend serves at once.",
         .range = {1, 10'000}},
        {.name = "queueLimit",
         .text = "The maximum number of requests that can wait in a backend's queue.",
         .range = {0, 1'000'000}},
        {.name = "warmUp",
         .text = "How long a backend is slower after it has started.",
         .range = {0ns, 24h}},
        {.name = "coldTimes",
         .text = "The factor by which requests take longer at the start of the warm-up.",
         .range = {1, 1000}},
    };
}

std::vector<node::ParameterCard> parameterCards()
{
    std::vector<node::ParameterCard> cards{
        {.name = "agents",
         .text = "The number of agents, which send the clients' requests: a1, a2, …",
         .range = {1, 99}},
        {.name = "balancers", .text = "The number of balancers: lb1, lb2, …", .range = {1, 99}},
        {.name = "backends", .text = "The number of backends: b1, b2, …", .range = {1, 200}},
    };
    for (auto&& more : {balancerCards(), agentCards(), backendCards()}) {
        cards.insert(cards.end(), more.begin(), more.end());
    }
    cards.push_back(
        {.name = "mistake", .text = "Injects a bug that occurs in real implementations."});
    return cards;
}

std::vector<node::RequestCard> requestCards()
{
    return {
        {"fetch", "Fetches the content of a key from the service.", "fetch x", {}, true},
        {.name = "weigh",
         .text = "Sets new weights for all backends at once. Send this request to a balancer.",
         .sample = "weigh [5, 1, 1, 1]",
         .needsOperator = true},
        {.name = "drain",
         .text = "Stops sending new requests to a backend. Send this request to a balancer.",
         .sample = "drain b1",
         .needsOperator = true},
        {.name = "undrain",
         .text = "Resumes sending requests to a drained backend. Send this request to a balancer.",
         .sample = "undrain b1",
         .needsOperator = true},
        {.name = "slow",
         .text = "Makes the backend that receives it slower by this factor; 1 is normal speed.",
         .sample = "slow 10",
         .needsOperator = true},
        {.name = "fail",
         .text = "Makes the backend that receives it fail this share of its requests, from 0 to 1.",
         .sample = "fail 0.5",
         .needsOperator = true},
    };
}

std::vector<node::MistakeCard> mistakeCards()
{
    return {
        {"unlimitedRetries", "Agents ignore their retry budget. Their retries prolong an overload.",
         "retries within the budget"},
        {"failuresLookIdle",
         "A failed request counts as finished, so a backend that fails at once looks idle and "
         "fast.",
         "failures attract no load", "",
         "algorithm=leastConnections ejectAfter=0 unhealthyAfter=0 attempts=1 clients=50 "
         "serviceTime=80ms"},
        {"noSlowStart",
         "A recovered backend gets its full share immediately, although it is still cold.",
         "slow start", "slowStart!=0s", "algorithm=leastConnections warmUp=2s coldTimes=8"},
        {"weightsOneByOne", "New weights are set one backend at a time, with requests in between.",
         "one version, one set of weights", "", "algorithm=smoothWeighted"},
        {"shallowHealthChecks",
         "A health check passes as long as the process is running, and the balancer trusts it more "
         "than failed requests.",
         "failing backends are ejected"},
        {"forgetsDraining", "After a crash, a balancer forgets which backends were drained.",
         "only backends that are up"},
    };
}

std::vector<node::GuaranteeCard> guaranteeCards()
{
    return {
        node::guarantee<Parameters>(
            "crash tolerance", "Fewer crashes are enough to stop the service.",
            [](const Parameters& parameters) {
                return std::min({parameters.agents, parameters.balancers, parameters.backends}) - 1;
            }),
        node::guarantee<Parameters>(
            "removal of failing backends", "A failing backend can keep receiving requests.",
            [](const Parameters& parameters) {
                return (parameters.unhealthyAfter > 0 ? 1 : 0)
                    + (parameters.ejectAfter > 0 && parameters.mostEjected > 0 ? 1 : 0);
            }),
        node::guarantee<Parameters>(
            "slow start", "A recovered backend gets its full share while it is still cold.",
            [](const Parameters& parameters) { return parameters.slowStart > Duration::zero(); }),
    };
}

} // namespace

node::Card LoadBalancer::card()
{
    node::Card card;
    card.id = "load_balancer";
    card.title = "Load balancing";
    card.family = "Traffic";
    card.summary =
        "Agents, balancers and backends with real queues: which backend gets the next request.";
    card.sources = {
        "Michael Mitzenmacher, The Power of Two Choices in Randomized Load Balancing, IEEE "
        "Transactions on Parallel and Distributed Systems 12 (10), 2001",
        "Michael Mitzenmacher, How Useful Is Old Information?, IEEE Transactions on Parallel and "
        "Distributed Systems 11 (1), 2000",
        "Daniel Eisenbud et al., Maglev: A Fast and Reliable Software Network Load Balancer, "
        "USENIX "
        "NSDI 2016",
        "Vahab Mirrokni, Mikkel Thorup, Morteza Zadimoghaddam, Consistent Hashing with Bounded "
        "Loads, ACM-SIAM SODA 2018",
        "Jeffrey Dean, Luiz Andre Barroso, The Tail at Scale, Communications of the ACM 56 (2), "
        "2013",
        "Nathan Bronson et al., Metastable Failures in Distributed Systems, ACM HotOS 2021",
        "Betsy Beyer et al., Site Reliability Engineering, chapters 20 to 22, O'Reilly 2016",
    };
    card.roles = {
        {"agent", "Sends the requests of clients, with timeouts, retries and hedging."},
        {"balancer", "Picks a backend for each attempt, and watches the health of the backends."},
        {"backend", "Serves requests at full speed."},
        {"warming", "A backend that has just started and is slower."},
        {"degraded", "A backend that is slow, or fails requests."},
        {"full", "A backend whose queue is full."},
    };
    card.behaviour = 7;
    card.layout = node::Layout::Tiers;
    card.variables = {
        {"algorithm", "algorithm", "p99"},
        {"backends", "number of backends", "p99"},
        {"timeouts", "attempt timeouts", "p99", {"upstreamTimeout", "timeout", "deadline"}},
    };
    card.parameters = parameterCards();
    card.requests = requestCards();
    card.mistakes = mistakeCards();
    card.guarantees = guaranteeCards();
    describeAlgorithm(card.pictures);
    describeData(card.pictures);
    describeEpisodes(card.pictures);
    describeNodes(card.pictures);
    return card;
}

Result<std::vector<node::Member>> LoadBalancer::members(const Parameters& parameters)
{
    if (auto result = validate(parameters); !result) {
        return result.error();
    }
    const Topology plan(parameters);
    std::vector<node::Member> members;
    for (const auto* tier : {&plan.agents, &plan.balancers, &plan.backends}) {
        for (const auto id : *tier) {
            node::Member member;
            member.id = id;
            member.name = plan.nameOf(id);
            member.tier = static_cast<std::uint32_t>(plan.tierOf(id));
            member.role = member.tier == 0 ? "agent" : member.tier == 1 ? "balancer" : "backend";
            members.push_back(std::move(member));
        }
    }
    return members;
}

} // namespace lightcone::protocols::load_balancer
