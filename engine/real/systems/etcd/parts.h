#pragma once

#include "engine/real/systems/system.h"

#include <cstddef>
#include <memory>

/// The parts that system.cpp assembles. Each part is defined in the source file of its name.
namespace lightcone::real::systems::etcd {

/// A state's log and store are truncated to these sizes, because every state is recorded.
constexpr std::size_t maxShownEntries = 32;
constexpr std::size_t maxShownKeys = 16;

node::Card makeCard();
std::unique_ptr<Client> makeClient(IoLoop&, const ConnectionConfig&);
std::unique_ptr<Probe> makeProbe(IoLoop&, const ConnectionConfig&, MemberResolver);
std::unique_ptr<Checker> makeChecker(const ClusterLayout&);
std::unique_ptr<MessageObserver> makeObserver(const ClusterLayout&);

} // namespace lightcone::real::systems::etcd
