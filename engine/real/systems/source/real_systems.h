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
    const node::Card* card = nullptr; ///< the card's id is the system's name in the cluster line
    /// The required Debian packages that are not installed.
    std::vector<std::string> missingPackages{};
    /// True if a cut drops messages, false if it holds their bytes back.
    bool cutsDropMessages = false;
    std::vector<std::string> counts{}; ///< the parameters that set the number of members
};

std::vector<SupportedSystem> supportedSystems();

/// A run of a real system that has been validated, but not started.
struct SystemPlan
{
    std::string title; ///< "etcd"
    std::vector<std::string> files; ///< the paths at which the programs were found
    std::uint32_t nodes = 0;
    std::shared_ptr<const RunPlan> plan;
};

/// Plans a scenario for which scenario::parser::isRealSystem() is true. Starts nothing. If a
/// program is missing, the error names its package.
Result<SystemPlan> planSystem(scenario::parser::Scenario);

/// Starts the programs. Call it only for a plan that the user has seen or typed.
std::unique_ptr<session::Session> startSystem(const SystemPlan&);

/// Like startSystem(), but returns only when the last line has run and the programs have ended. The
/// session is a recording.
Result<std::unique_ptr<session::Session>> recordSystem(const SystemPlan&, const Progress&);

} // namespace lightcone::real::systems
