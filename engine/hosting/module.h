#pragma once

#include "engine/hosting/challenges/challenges.h"
#include "engine/hosting/challenges/program_watch.h"
#include "engine/hosting/challenges/result.h"
#include "engine/hosting/follow/story.h"
#include "engine/hosting/search/search.h"
#include "engine/hosting/source/programs.h"
#include "engine/hosting/source/real_systems.h"
#include "engine/hosting/systems/watch/watch.h"

namespace lightcone::hosting {

/// The functions for hosted programs, for a program that loads them with modules::load().
struct Module
{
    static constexpr const char* name = "hosting";

    decltype(&session::workloadCards) workloadCards;
    decltype(&session::planPrograms) planPrograms;
    decltype(&session::startPrograms) startPrograms;
    decltype(&session::offeredSystems) offeredSystems;
    decltype(&session::planSystem) planSystem;
    decltype(&session::startSystem) startSystem;
    decltype(&session::recordSystem) recordSystem;
    decltype(&hosting::challenges) challenges;
    decltype(&hosting::targetsIn) targetsIn;
    decltype(&hosting::resultIn) resultIn;
    decltype(&hosting::valueAt) valueAt;
    decltype(&hosting::stampOf) stampOf;
    decltype(&hosting::follow) follow;
    decltype(&hosting::drawStory) drawStory;
    decltype(&hosting::searchSeeds) searchSeeds;
    decltype(&hosting::shrinkFailure) shrinkFailure;
    decltype(&systems::watchableSystems) watchableSystems;
    decltype(&systems::readEndpoints) readEndpoints;
    decltype(&systems::watchSystem) watchSystem;
};

} // namespace lightcone::hosting
