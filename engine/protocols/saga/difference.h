#pragma once

#include "engine/protocols/saga/state.h"

#include <optional>
#include <string>

/// A `set` that builds on its own number, such as `set cash old - 30`, means a difference. Any
/// other `set` replaces the number.
namespace lightcone::protocols::saga {

/// The value on which a difference builds.
struct DifferenceBasis
{
    bool isFresh = true; ///< it was read in the same transaction, and the other fields are unused
    std::string name{}; ///< under which it was saved
    std::uint32_t step = 0; ///< whose action read it
    std::uint32_t changesBefore = 0; ///< how often that action had changed the number by then
};

/// The number that a script's key means for a saga with these values.
const std::string& keyOf(const Operation& operation, const Values& values);

/// Nothing if the set replaces its number. It must be an element of that step's action or undo.
std::optional<DifferenceBasis> basisOf(const SagaPlan& plan, std::uint32_t step,
                                       const Operation& set, const Values& values);

/// Whether this action or undo of the step has a set that replaces the number.
bool overwritesNumber(const SagaPlan& plan, std::uint32_t step, const LocalTransaction& deed,
                      const std::string& key, const Values& values);

/// Whether a set that can run after this operation builds on an old value of the same number.
bool isBuiltOnLater(const SagaPlan& plan, std::uint32_t step, const Operation& operation,
                    const Values& values);

} // namespace lightcone::protocols::saga
