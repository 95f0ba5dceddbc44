#pragma once

#include "engine/sim/simulation.h"
#include "tests/support/seeds.h"

#include <optional>
#include <string>

/// Checks the clients' responses against the setup's guarantees, without looking at any node.
namespace lightcone::protocols::replication {

/// A description of the violation, or nullopt if there is none.
using Problem = std::optional<std::string>;

/// For synchronous backups and chains.
Problem whyNotLinearizable(const test::History&);

/// For intersecting quorums: a read sees each write that was acknowledged before the read, unless
/// another write may have replaced it. With last writer wins, a read never returns a replaced
/// value. Otherwise an old value may reappear beside newer ones, if a client had tried two nodes.
Problem acknowledgedWritesStay(const sim::Simulation&, const test::History&);

/// For backups that serve reads: a response includes the writes that its client has made or seen,
/// or reports that they are lost.
Problem keepsSessions(const sim::Simulation&, const test::History&);

} // namespace lightcone::protocols::replication
