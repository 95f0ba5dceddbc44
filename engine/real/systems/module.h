#pragma once

#include "engine/real/systems/source/real_systems.h"
#include "engine/real/systems/watch/watch.h"

namespace lightcone::real::systems {

/// The functions for real systems, for a program that loads them with modules::load().
struct Module
{
    static constexpr const char* name = "systems";

    decltype(&systems::supportedSystems) supportedSystems;
    decltype(&systems::planSystem) planSystem;
    decltype(&systems::startSystem) startSystem;
    decltype(&systems::recordSystem) recordSystem;
    decltype(&systems::watchableSystems) watchableSystems;
    decltype(&systems::readEndpoints) readEndpoints;
    decltype(&systems::watchSystem) watchSystem;
};

} // namespace lightcone::real::systems
