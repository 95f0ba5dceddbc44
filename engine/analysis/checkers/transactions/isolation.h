#pragma once

#include "engine/core/error.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::analysis::checkers {

/// A set of Elle's consistency models. The models form a partial order, and are listed so that no
/// model implies a later one.
enum class Isolation : std::uint16_t {
    None = 0,
    ReadUncommitted = 1U << 0U,
    ReadCommitted = 1U << 1U,
    ReadAtomic = 1U << 2U,
    RepeatableRead = 1U << 3U,
    SnapshotIsolation = 1U << 4U,
    Serializable = 1U << 5U,
    StrongSessionReadUncommitted = 1U << 6U,
    StrongSessionReadCommitted = 1U << 7U,
    StrongSessionSnapshotIsolation = 1U << 8U,
    StrongSessionSerializable = 1U << 9U,
    StrongReadUncommitted = 1U << 10U,
    StrongReadCommitted = 1U << 11U,
    StrongSnapshotIsolation = 1U << 12U,
    StrictSerializable = 1U << 13U,
};

constexpr Isolation operator|(Isolation one, Isolation other)
{
    return static_cast<Isolation>(static_cast<unsigned>(one) | static_cast<unsigned>(other));
}

/// Returns each single model, weakest first.
std::vector<Isolation> allIsolations();

/// Returns true if a history that satisfies all of `models` satisfies at least one of `others`.
bool implies(Isolation models, Isolation others);

/// Returns `models` and all models that they imply, except for the models that imply one of
/// `others`.
Isolation withoutImplying(Isolation models, Isolation others);

/// Returns the comma-separated names of the strongest models in the set, omitting the models that
/// these imply.
std::string nameOf(Isolation);

/// Parses a comma-separated list of model names or aliases, and omits the models that another
/// listed model implies. The error lists the known names.
Result<Isolation> isolationOf(std::string_view names);

/// The kinds of cycles, most severe first. A model that forbids one kind also forbids the more
/// severe kinds.
enum class CycleKind : std::uint8_t { None, G0, G1c, Single, Nonadjacent, G2 };

/// Which ordering edges a cycle may use in addition to data dependencies. Each value includes the
/// previous value.
enum class CycleOrder : std::uint8_t { Data, Process, RealTime };

/// Returns the least severe kind of cycle with this order that the models forbid.
CycleKind forbiddenCycle(Isolation, CycleOrder);

/// Returns true if cycles with this order must be searched. As in Elle, process order is skipped if
/// the search with real-time order finds all of its forbidden cycles.
bool followsOrder(Isolation, CycleOrder);

/// Returns the strongest implied model that has this order, or None if there is no such model.
Isolation modelOfOrder(Isolation, CycleOrder);

/// Returns the models that forbid a cycle of this kind and order.
Isolation modelsForbidding(CycleKind, CycleOrder);

} // namespace lightcone::analysis::checkers
