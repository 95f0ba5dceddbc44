#pragma once

#include "engine/protocols/raft/raft.h"
#include "tests/support/simulated_cluster.h"

namespace lightcone::protocols::raft {

const node::Protocol& raftProtocol();
node::SetupPtr setupOf(const Parameters& parameters);

/// A simulated cluster that checks every invariant after every step.
class Cluster final : public test::SimulatedCluster<Raft>
{
public:
    /// No pre-vote and no check-quorum, so that tests control the elections.
    static Parameters plain();

    explicit Cluster(const Parameters& parameters = plain(),
                     const sim::Settings& settings = steady());

    /// Asks the node to campaign. Uses the second client, because the first may be waiting.
    void campaign(std::uint32_t number) { ask(Campaign{}, number, 2); }

    bool untilLeads(std::uint32_t number);

    /// Makes the node the leader.
    bool elect(std::uint32_t number);
};

} // namespace lightcone::protocols::raft
