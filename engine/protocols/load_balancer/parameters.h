#pragma once

#include "engine/core/error.h"
#include "engine/core/flat_set.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"

#include <boost/container/flat_map.hpp>
#include <boost/describe/class.hpp>
#include <boost/describe/enum.hpp>

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::protocols::load_balancer {

using NodeSet = FlatSet<NodeId>;
template <class T>
using PerNode = boost::container::flat_map<NodeId, T>;

/// How a balancer chooses a backend.
enum class Algorithm : std::uint8_t {
    Random, ///< each backend with the same probability
    RoundRobin, ///< one after the other
    WeightedRandom, ///< with a probability proportional to the weight
    SmoothWeighted, ///< by weight, spread evenly (nginx, 2012)
    LeastConnections, ///< the backend with the lowest load
    TwoChoices, ///< the less loaded of two random backends (Mitzenmacher 2001)
    BoundedHash, ///< by key on a ring, skipping full backends (Mirrokni et al. 2018)
    Maglev, ///< by key in a lookup table (Eisenbud et al. 2016)
};
BOOST_DESCRIBE_ENUM(Algorithm, Random, RoundRobin, WeightedRandom, SmoothWeighted, LeastConnections,
                    TwoChoices, BoundedHash, Maglev)

/// What a balancer knows about backends besides its own open requests.
enum class Strategy : std::uint8_t {
    None,
    Performance, ///< their response times: peak-EWMA latency
    Load, ///< their reports: queue and utilisation
    Geography, ///< their distance
};
BOOST_DESCRIBE_ENUM(Strategy, None, Performance, Load, Geography)

/// When backends report their load.
enum class Reports : std::uint8_t {
    /// With each response and probe; the balancer adds the requests that it has sent since.
    Responses,
    Probes, ///< only when probed; later requests are not counted (Mitzenmacher 2000)
};
BOOST_DESCRIBE_ENUM(Reports, Responses, Probes)

/// The distribution of service times.
enum class Service : std::uint8_t { Constant, Exponential, LogNormal, Bimodal };
BOOST_DESCRIBE_ENUM(Service, Constant, Exponential, LogNormal, Bimodal)

/// Injected bugs. Each is a mistake that occurs in real load balancers.
enum class Mistake : std::uint8_t {
    None,
    UnlimitedRetries,
    FailuresLookIdle,
    NoSlowStart,
    WeightsOneByOne,
    ShallowHealthChecks,
    ForgetsDraining,
};
BOOST_DESCRIBE_ENUM(Mistake, None, UnlimitedRetries, FailuresLookIdle, NoSlowStart, WeightsOneByOne,
                    ShallowHealthChecks, ForgetsDraining)

/// The members are sorted by size, to save memory. The card lists them in the order that users see.
struct Parameters
{
    std::string weights{};
    std::string regions{};
    std::string distances{};
    Duration latencyMemory = std::chrono::seconds(1);
    Duration timeout = std::chrono::milliseconds(300);
    Duration deadline = std::chrono::seconds(1);
    Duration backOff = std::chrono::milliseconds(10);
    Duration mostBackOff = std::chrono::milliseconds(160);
    Duration hedgeAfter{};
    Duration upstreamTimeout = std::chrono::milliseconds(200);
    Duration probeEvery = std::chrono::milliseconds(100);
    Duration ejectFor = std::chrono::seconds(1);
    Duration forgiveEvery = std::chrono::seconds(5);
    Duration slowStart = std::chrono::seconds(1);
    Duration serviceTime = std::chrono::milliseconds(10);
    Duration warmUp{};
    double tolerance = 2;
    double spillOver = 0.8;
    double boundFactor = 1.25;
    double retryBudget = 0.2;
    double mostEjected = 0.5;
    double spread = 1;
    double slowShare = 0.1;
    double slowTimes = 10;
    double coldTimes = 4;
    std::uint32_t agents = 1;
    std::uint32_t balancers = 1;
    std::uint32_t backends = 4;
    std::uint32_t virtualNodes = 100;
    std::uint32_t tableSize = 2039;
    std::uint32_t attempts = 3;
    std::uint32_t retryReserve = 10;
    std::uint32_t passOnAfter = 5;
    std::uint32_t maxInFlight = 64;
    std::uint32_t unhealthyAfter = 3;
    std::uint32_t healthyAfter = 2;
    std::uint32_t ejectAfter = 5;
    std::uint32_t concurrency = 1;
    std::uint32_t queueLimit = 32;
    Algorithm algorithm = Algorithm::RoundRobin;
    Strategy strategy = Strategy::None;
    Reports reports = Reports::Responses;
    bool cancels = true;
    Service service = Service::Exponential;
    Mistake mistake = Mistake::None;
};
BOOST_DESCRIBE_STRUCT(Parameters, (),
                      (agents, balancers, backends, algorithm, strategy, weights, tolerance,
                       reports, latencyMemory, regions, distances, spillOver, boundFactor,
                       virtualNodes, tableSize, timeout, deadline, attempts, backOff, mostBackOff,
                       retryBudget, retryReserve, hedgeAfter, cancels, upstreamTimeout, maxInFlight,
                       probeEvery, unhealthyAfter, healthyAfter, ejectAfter, ejectFor, mostEjected,
                       slowStart, service, serviceTime, spread, slowShare, slowTimes, concurrency,
                       queueLimit, warmUp, coldTimes, mistake, forgiveEvery, passOnAfter))

/// Parses one weight for each backend from a text such as "5 1 1". An empty text gives every
/// backend weight 1. An error says what was expected.
Result<std::vector<std::uint32_t>> parseWeights(std::string_view text, std::uint32_t backends);

/// Returns an error if a balancer cannot use these weights.
Result<void> validateWeights(const std::vector<std::uint32_t>& weights, std::size_t backends);

/// The distance between two regions.
struct RegionDistance
{
    std::string from{};
    std::string to{};
    Duration delay{};
};

/// Parses a list such as "eu us 40ms, us ap 60ms".
Result<std::vector<RegionDistance>> parseDistances(std::string_view text);

/// Splits the text into words at blanks.
std::vector<std::string> splitAtBlanks(std::string_view text);

/// Returns an error that describes the first parameter that is out of range.
Result<void> validate(const Parameters&);

} // namespace lightcone::protocols::load_balancer
