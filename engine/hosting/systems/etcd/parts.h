#pragma once

#include "engine/hosting/systems/system.h"

#include <cstddef>
#include <memory>

/// The parts that etcd.cpp joins. Each has a source of its name.
namespace lightcone::hosting::systems::etcd {

/// The log and the store in a state are cut to these sizes, because each state is recorded.
constexpr std::size_t mostShownEntries = 32;
constexpr std::size_t mostShownKeys = 16;

node::Card makeCard();
std::unique_ptr<Client> makeClient(Loop&, const Contact&);
std::unique_ptr<Probe> makeProbe(Loop&, const Contact&, Resolve);
std::unique_ptr<Referee> makeReferee(const Layout&);
std::unique_ptr<Onlooker> makeOnlooker(const Layout&);

} // namespace lightcone::hosting::systems::etcd
