#pragma once

#include "engine/sim/simulation.h"
#include "tests/support/seeds.h"

#include <optional>
#include <string>

/// Judges the clients' answers by the guarantees of the setup, without looking at any node.
namespace lightcone::protocols::replication {

/// A message if something is wrong.
using Problem = std::optional<std::string>;

/// For synchronous backups and chains.
Problem whyNotLinearizable(const test::History&);

/// For intersecting quorums: a read sees each write acknowledged before it, unless another may have
/// replaced it. With last writer wins, it never returns a replaced value. Otherwise an old value
/// may come back beside newer ones, if a client had tried two nodes.
Problem acknowledgedWritesStay(const sim::Simulation&, const test::History&);

/// For backups that answer reads: a client's answer includes the writes that it has made and seen,
/// or says that they are lost.
Problem keepsSessions(const sim::Simulation&, const test::History&);

} // namespace lightcone::protocols::replication
