#pragma once

#include "engine/faults/actions/stored_act.h"
#include "engine/session/replay/act_timing.h"
#include "engine/session/runner/traced_simulation.h"
#include "engine/session/saving/session_metadata.h"

#include <cstdint>
#include <limits>
#include <map>
#include <string>
#include <vector>

namespace lightcone::session {

/// The value of PastAct::lastsUntil for an act that nothing has undone.
constexpr EventId neverUndone(std::numeric_limits<std::uint64_t>::max());

/// An occurrence of an injected fault that an act has ended.
struct EndedFault
{
    EventId start{};
    faults::actions::Act act{}; ///< with node names
};

/// An act of a simulated run, with everything that a replay must know about it.
struct PastAct
{
    EventId event{};
    Instant at{};
    std::uint64_t position = 0; ///< see positionInInstant()

    faults::actions::Act written{}; ///< as recorded, so it may name a role or a query
    /// The act with the names of the nodes that it hit, and with the number of its message.
    faults::actions::Act pinned{};
    EventAnchor message{}; ///< the event that sent that message
    std::uint32_t rule = 0; ///< the id of the rule that the act added or removed
    std::map<std::string, std::string> roles{}; ///< changingRoles() just before the act

    /// False for an act that the end of a `for` or a repetition of an `every` has made.
    bool hasOwnLine = true;
    bool disturbs = false; ///< see disturbsCluster()
    bool isRepair = false;
    bool hadEffect = true; ///< see hasEffect()

    /// The start of the occurrence that the act begins or joins; unset for other acts.
    EventId occurrence{};
    /// The event that undid the act, or neverUndone. Unset if the act left nothing behind.
    EventId lastsUntil{};
    std::vector<EndedFault> endedFaults{};

    /// Returns true for a repair that must spare overlapping faults: the end of a `for`, or `end`.
    [[nodiscard]] bool endsOnlyItsFault() const
    {
        return isRepair && endedFaults.size() == 1
            && (!hasOwnLine || std::holds_alternative<faults::actions::EndFault>(written));
    }
};

/// Reads the acts among the events (after, last]. The trace's list of faults says what repairs
/// what. Returns an error if cancelled.
Result<std::vector<PastAct>> readPastActs(const SimulationView&, EventId after, EventId last,
                                          PositionPolicy, const Progress& = {});

/// Returns true for every act except the clients' traffic and a reseed: for faults, their repairs,
/// an operator's requests, and acts that steer the run.
bool disturbsCluster(const faults::actions::StoredAct&);

/// Returns false if a possible action would find its work done, such as `heal` without a cut.
bool hasEffect(const sim::Action&, const sim::Simulation&);

} // namespace lightcone::session
