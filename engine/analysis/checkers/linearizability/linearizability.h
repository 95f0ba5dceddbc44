#pragma once

#include "engine/analysis/checkers/linearizability/operations.h"
#include "engine/analysis/checkers/verdict.h"
#include "engine/core/error.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace lightcone::analysis::checkers {

/// The sequential specification of the objects in a history. Linearizability is local (Herlihy and
/// Wing 1990, theorem 1), so each key is checked separately, as are registers that no transaction
/// connects.
enum class ObjectModel : std::uint8_t {
    Register, ///< read, write
    CasRegister, ///< also compare-and-set
    Kv, ///< also delete; a mismatched operation reports the value that it found
    Append, ///< read, write and append, for texts or lists
    Mutex, ///< acquire, release
    MultiRegister, ///< transactions that read and write several registers
};

std::optional<ObjectModel> modelOf(std::string_view name);
std::string_view nameOf(ObjectModel);

/// Returns the names of all models, for error messages: "register, cas-register, …".
std::string modelNames();

/// Returns the simplest model that supports every operation of the history.
ObjectModel simplestModelFor(const History&);

/// When to stop the search. A step adds one operation to an order.
struct SearchLimits
{
    std::uint64_t steps = std::numeric_limits<std::uint64_t>::max(); ///< for all keys together
    /// Polled periodically; returning true stops the search.
    std::function<bool()> stop = [] { return false; };

    /// The bytes that one search may use for its visited configurations, in addition to the history
    /// itself.
    std::size_t memory = std::numeric_limits<std::size_t>::max();
};

/// How a write that is not in the history affects a response. See outside_writes.h.
enum class OutsideWrite : std::uint8_t {
    None,
    Before, ///< an outside write may have preceded the response
    OfTheValue, ///< only an outside write could have produced the value
};

/// The result for one key. Operations are indexes in the history.
struct KeyResult
{
    std::string key; ///< for a MultiRegister, the names of the registers
    VerdictStatus status = VerdictStatus::Holds;

    /// A linearization that explains all responses. For a violated key, the order that was valid
    /// until the culprit ended. Omits operations with an unknown outcome that need not have
    /// happened.
    std::vector<std::size_t> order;

    /// When order[i] may have taken effect. The points never decrease, and each lies within the
    /// interval of its operation.
    std::vector<Instant> linearizationPoints;

    /// The operation whose end makes the history non-linearizable. The history before this end has
    /// a valid order. Operations that were running then may or may not have taken effect, unless
    /// they later turned out to have changed nothing.
    std::optional<std::size_t> culprit;
    OutsideWrite outside = OutsideWrite::None; ///< applies to the culprit

    /// For a violated key: the values that the key could have had at the culprit, as far as they
    /// were searched.
    std::vector<Datum> possibleValues;

    /// For a violated key, after findInitialValues(): the initial values of keys that would make
    /// the history linearizable.
    std::vector<std::pair<std::string, Datum>> possibleInitialValues;
    std::size_t operations = 0;
    std::size_t completed = 0; ///< how many of the operations certainly happened
    bool hitMemoryLimit = false; ///< a search stopped at SearchLimits::memory
    bool isObserved = false; ///< true if a response depends on the key's value

    /// Why no search can decide the key, whose status is then NotChecked; otherwise empty.
    std::string_view whyUncheckable{};
};

struct LinearizabilityResult
{
    VerdictStatus status = VerdictStatus::Holds;
    std::vector<KeyResult> keys; ///< sorted by key
    std::uint64_t steps = 0;

    /// Sets `status` to a key's status if that is worse. Here NotChecked is worse than Suspect,
    /// because an unchecked key may hide a violation.
    void mergeStatus(VerdictStatus);

    /// Returns the first KeyResult::whyUncheckable that is not empty.
    [[nodiscard]] std::string_view whyUncheckable() const;

    /// Returns the key to report first: among the keys that have a culprit, the key with the worst
    /// status, and then with the earliest culprit. Returns nullptr if no key has a culprit.
    [[nodiscard]] const KeyResult* worstKey(const History&) const;
};

/// Returns the verdict for the history. A violation is described by worstKey().
Verdict verdictOf(const History&, const LinearizabilityResult&);

/// Returns one sentence that says why the history cannot be checked: it has no operations, or no
/// completed ones. Returns nullopt if the history can be checked.
std::optional<std::string> whyNothingToCheck(const History&);

/// Returns true if any response depends on an object's value. Otherwise every order is valid.
bool observesAnyValue(const History&);

/// The reason why linearizability is not checked if no response depends on a value.
inline constexpr std::string_view nothingWasRead =
    "nothing was read: the writes alone can have happened in any order";

/// Checks each key separately, using Wing and Gong's search (1993) with Lowe's memoisation (2017).
/// If the model does not support an operation, the error names that operation and its line.
Result<LinearizabilityResult> checkLinearizability(const History&, ObjectModel,
                                                   const SearchLimits& = {});

/// Fills KeyResult::possibleInitialValues for the violated keys.
void findInitialValues(const History&, ObjectModel, const SearchLimits&, LinearizabilityResult&);

/// Returns the keys of the operations, and the registers of transactions, as EDN texts.
std::set<std::string> keysOf(const History&);

/// Returns one sentence that says why the key's history is not linearizable: "get x gave 1, where x
/// could only have held 2".
std::string violationText(const History&, const KeyResult&);

} // namespace lightcone::analysis::checkers
