#pragma once

#include "engine/protocols/saga/state.h"

#include <optional>
#include <string>

/// A `set` that builds on a value of the same number, such as `set cash old - 30`, is a difference.
/// Any other `set` replaces the number.
namespace lightcone::protocols::saga {

/// The value on which a difference builds: `old` in `set cash old - 30`.
struct DifferenceBasis
{
    /// True if the value was read in the same local transaction; the other fields are then unused.
    bool isFresh = true;
    std::string name{}; ///< the name under which the value was saved
    std::uint32_t step = 0; ///< the step whose action read the value
    /// How often that action had changed the number before the read.
    std::uint32_t changesBefore = 0;
};

/// Returns the name of the number that the operation uses. If the script names a parameter there,
/// `values` resolves it.
const std::string& keyOf(const Operation& operation, const Values& values);

/// Returns the basis of a `set`, or nullopt if the set replaces its number. `set` must be an
/// element of the step's action or compensation.
std::optional<DifferenceBasis> basisOf(const SagaPlan& plan, std::uint32_t step,
                                       const Operation& set, const Values& values);

/// Returns true if `deed`, the step's action or compensation, has a `set` that replaces the number
/// `key`.
bool overwritesNumber(const SagaPlan& plan, std::uint32_t step, const LocalTransaction& deed,
                      const std::string& key, const Values& values);

/// Returns true if a `set` that can run after this operation builds on an old value of the same
/// number.
bool isBuiltOnLater(const SagaPlan& plan, std::uint32_t step, const Operation& operation,
                    const Values& values);

} // namespace lightcone::protocols::saga
