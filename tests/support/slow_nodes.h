#pragma once

#include "engine/core/time.h"

#include <cstdint>
#include <string>
#include <vector>

/// Tests of a cluster in which one node's disk, CPU or links stay 10 to 1,000 times slower.
/// engine/protocols/README.md defines the two properties.
namespace lightcone::test {

struct SlowNodePlan
{
    std::string cluster; ///< the rest of the `cluster` line, without seed, clients and limits
    std::string slow; ///< selects the slow node, which the scenario then calls `sick`
    std::string crashed{}; ///< selects a second node, which crashes two seconds later
    std::string load = "mix=put:1 keys=200 length=200"; ///< further settings of the `load` line
    std::string failure{}; ///< replies whose text contains this are not useful
    Duration timeout = std::chrono::milliseconds(150); ///< the protocol's shortest timeout
};

// These functions return a description and the scenario for each seed that violates the property.
// The seed chooses the resource and the factor. LIGHTCONE_SEEDS scales the number of seeds, and
// LIGHTCONE_SEED selects a single seed.

/// For a node that the protocol can do without: throughput is at least 80 % of the throughput with
/// that node crashed.
std::vector<std::string> runsWorseThanCrash(const SlowNodePlan&, std::uint64_t seeds = 16);

/// For a node that the protocol needs: each load gets at least half of the successes of any lower
/// load, and the queueing delay stops growing. Seeds in which a single client's requests do not fit
/// into the timeouts are not checked, but at least one seed must be checked.
std::vector<std::string> collapsingRuns(const SlowNodePlan&, std::uint64_t seeds = 16);

// These functions fail the test for each such seed.
void expectNoWorseThanCrash(const SlowNodePlan&);
void expectNoCollapse(const SlowNodePlan&);

} // namespace lightcone::test
