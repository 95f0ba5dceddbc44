#pragma once

#include "engine/core/error.h"
#include "engine/node/card.h"
#include "engine/scenario/parser/scenario.h"
#include "engine/session/session.h"

#include <memory>
#include <string>
#include <vector>

namespace lightcone::real::systems {
struct RunPlan;
} // namespace lightcone::real::systems

namespace lightcone::real::systems {

/// A real system that this build can start.
struct SupportedSystem
{
    const node::Card* card = nullptr; ///< its id is the word of the cluster line
    std::vector<std::string> missingPackages{}; ///< the Debian packages that it needs and lacks
    bool cutsDropMessages = false; ///< a cut loses messages; otherwise it holds their bytes back
    std::vector<std::string> counts{}; ///< the parameters that say how many members there are
};

std::vector<SupportedSystem> supportedSystems();

/// A run of a real system that has been checked, but not started.
struct SystemPlan
{
    std::string title; ///< "etcd"
    std::vector<std::string> files; ///< the programs, as they were found
    std::uint32_t nodes = 0;
    std::shared_ptr<const RunPlan> plan;
};

/// For a scenario for which scenario::parser::isRealSystem() holds. Starts nothing. If a program is
/// missing, the error names its package.
Result<SystemPlan> planSystem(scenario::parser::Scenario);

/// Starts the programs. Call it only for a plan that the person has seen or typed.
std::unique_ptr<session::Session> startSystem(const SystemPlan&);

/// Likewise, but it returns when the last line has run and the programs have ended. The session is
/// a recording.
Result<std::unique_ptr<session::Session>> recordSystem(const SystemPlan&, const Progress&);

} // namespace lightcone::real::systems
