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
    std::uint32_t weight = 1; ///< greater than 0
    std::uint32_t load = 0; ///< this balancer's open requests to the backend
    double cost = 1; ///< the cost of one more request, which the strategy computes from load and
                     ///< latency
};

/// The tables of the hashing algorithms.
struct HashingTables
{
    const Ring* ring = nullptr; ///< contains all backends
    const MaglevTable* maglev = nullptr; ///< contains the backends that are up
};

/// Chooses one of the candidates; there must be at least one.
NodeId choose(Algorithm, std::span<const Candidate>, std::string_view key, Turn&,
              const HashingTables&, double boundFactor, Dice&, node::Marker* = nullptr);

/// Chooses by nginx's smooth weighted round robin: weights 5, 1, 1 give a a b a c a a. In nginx, a
/// request costs the total weight of the candidates. Here it always costs the same, so credit keeps
/// its value when the candidates change.
NodeId chooseSmoothWeighted(std::span<const Candidate>, Turn&);

/// Sets the candidates' credits to those after a random number of picks, as if smooth weighted
/// round robin had been running for long. Each candidate is then next in proportion to its weight.
void skipToRandomPick(std::span<const Candidate>, Turn&, Dice&);

/// Returns the max open requests that the candidate may have. The bound is the candidate's weighted
/// share of all open requests, including the new one, times boundFactor, rounded up (Mirrokni,
/// Thorup, Zadimoghaddam 2018).
std::uint64_t loadBoundOf(const Candidate&, std::span<const Candidate>, double boundFactor);

/// Returns true if the algorithm compares costs itself, so that costly candidates need not be
/// filtered out first.
constexpr bool usesCost(Algorithm algorithm)
{
    return algorithm == Algorithm::LeastConnections || algorithm == Algorithm::TwoChoices;
}

} // namespace lightcone::protocols::load_balancer
