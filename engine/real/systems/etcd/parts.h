#pragma once

#include "engine/real/systems/system.h"

#include <cstddef>
#include <memory>

/// The parts that system.cpp joins. Each has a source of its name.
namespace lightcone::real::systems::etcd {

/// The log and the store in a state are cut to these sizes, because each state is recorded.
constexpr std::size_t maxShownEntries = 32;
constexpr std::size_t maxShownKeys = 16;

node::Card makeCard();
std::unique_ptr<Client> makeClient(Loop&, const Contact&);
std::unique_ptr<Probe> makeProbe(Loop&, const Contact&, Resolve);
std::unique_ptr<Checker> makeChecker(const Layout&);
std::unique_ptr<Observer> makeObserver(const Layout&);

} // namespace lightcone::real::systems::etcd
