#pragma once

#include "engine/core/dice.h"
#include "engine/node/marks.h"
#include "engine/protocols/load_balancer/hashing.h"
#include "engine/protocols/load_balancer/state.h"

#include <span>
#include <string_view>

/// The algorithms that choose one of several backends for a request.
namespace lightcone::protocols::load_balancer {

/// A backend that can be chosen.
struct Candidate
{
    NodeId backend{};
    std::uint32_t weight = 1; ///< above 0
    std::uint32_t load = 0; ///< this balancer's open requests
    double cost = 1; ///< the cost of one more request, which the strategy computes from load and
                     ///< latency
};

/// The tables of the hashing algorithms.
struct HashingTables
{
    const Ring* ring = nullptr; ///< of all backends
    const MaglevTable* maglev = nullptr; ///< of the backends that are up
};

/// Chooses one of the candidates; there must be at least one.
NodeId choose(Algorithm, std::span<const Candidate>, std::string_view key, Turn&,
              const HashingTables&, double boundFactor, Dice&, node::Marker* = nullptr);

/// What a backend's credit is counted in.
enum class CreditUnit : std::uint8_t {
    Weights, ///< as in nginx: a request costs the total weight of the candidates
    Requests, ///< a request always costs the same, so credit keeps its worth when candidates change
};

/// nginx's smooth weighted round robin: weights 5, 1, 1 give a a b a c a a. Both kinds of credit
/// give the same choices while the candidates stay the same.
NodeId chooseSmoothWeighted(std::span<const Candidate>, Turn&, CreditUnit = CreditUnit::Requests);

/// The maximum number of open requests of a backend, including one more: its weight's share of all
/// requests times the factor, rounded up (Mirrokni, Thorup, Zadimoghaddam 2018).
std::uint64_t loadBoundOf(const Candidate&, std::span<const Candidate>, double boundFactor);

/// Whether the algorithm uses the cost, so that a strategy need not reduce its candidates.
constexpr bool usesCost(Algorithm algorithm)
{
    return algorithm == Algorithm::LeastConnections || algorithm == Algorithm::TwoChoices;
}

} // namespace lightcone::protocols::load_balancer
