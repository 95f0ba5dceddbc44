#pragma once

#include "engine/core/error.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::analysis::checkers {

/// A set of Elle's consistency models. They form a partial order: none implies a later one.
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

/// Each model by itself, from the weakest.
std::vector<Isolation> allIsolations();

/// Whether a history that keeps all of `models` keeps at least one of `others`.
bool implies(Isolation models, Isolation others);

/// The models and all that they imply, without those that imply one of `others`.
Isolation withoutImplying(Isolation models, Isolation others);

/// The names of the models that no other one implies, separated by commas.
std::string nameOf(Isolation);

/// The models with these names or aliases, which are separated by commas, without those that
/// another one implies. The error names the known ones.
Result<Isolation> isolationOf(std::string_view names);

/// The kinds of cycles, from the gravest. A model that forbids one forbids the graver ones too.
enum class CycleKind : std::uint8_t { None, G0, G1c, Single, Nonadjacent, G2 };

/// The order of transactions that a cycle follows besides their data. Each includes the one before.
enum class CycleOrder : std::uint8_t { Data, Process, RealTime };

/// The mildest kind of cycle with this order that the models forbid.
CycleKind forbiddenCycle(Isolation, CycleOrder);

/// Whether cycles with this order must be searched. Those through a process need not be where real
/// time finds them all, as in Elle.
bool followsOrder(Isolation, CycleOrder);

/// The strongest implied model that has this order; None if there is none.
Isolation modelOfOrder(Isolation, CycleOrder);

/// The models that forbid such a cycle.
Isolation modelsForbidding(CycleKind, CycleOrder);

} // namespace lightcone::analysis::checkers
