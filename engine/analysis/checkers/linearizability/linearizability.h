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

/// The type of the objects. Linearizability is local (Herlihy and Wing 1990, theorem 1), so each
/// key is judged alone. The same holds for registers that no transaction connects.
enum class ObjectModel : std::uint8_t {
    Register, ///< read, write
    CasRegister, ///< also compare-and-set
    Kv, ///< also delete, with the value found by operations that missed
    Append, ///< read, write and append, for texts or lists
    Mutex, ///< acquire, release
    MultiRegister, ///< transactions that read and write several registers
};

std::optional<ObjectModel> modelOf(std::string_view name);
std::string_view nameOf(ObjectModel);

/// The names of all models, for messages: "register, cas-register, …".
std::string modelNames();

/// The simplest model that knows every operation of the history.
ObjectModel simplestModelFor(const History&);

/// When to stop the search. A step adds one operation to an order.
struct SearchLimits
{
    std::uint64_t steps = std::numeric_limits<std::uint64_t>::max(); ///< for all keys together
    std::function<bool()> stop = [] { return false; }; ///< called from time to time

    /// The memory for the configurations that one search has seen, in bytes, in addition to the
    /// history itself.
    std::size_t memory = std::numeric_limits<std::size_t>::max();
};

/// How a write that is not in the history bears on an answer. See outside_writes.h.
enum class OutsideWrite : std::uint8_t {
    None,
    Before, ///< one was seen that may have come before it
    OfTheValue, ///< only one could have written its value
};

/// The result for one key. Operations are indexes in the history.
struct KeyResult
{
    std::string key; ///< for a MultiRegister the names of its registers
    VerdictStatus status = VerdictStatus::Holds;

    /// An order that explains all answers. For an Impossible key, the order that was possible until
    /// the culprit ended. The order omits unknown operations that need not have happened.
    std::vector<std::size_t> order;

    /// When order[i] may have happened; never decreases, and is within the operation's own time.
    std::vector<Instant> linearizationPoints;

    /// The operation whose end makes the history impossible. The history before this end has a
    /// valid order. Operations that were running then may or may not have taken effect, unless they
    /// later turned out to have changed nothing.
    std::optional<std::size_t> culprit;
    OutsideWrite outside = OutsideWrite::None; ///< for the culprit

    /// For an Impossible key: the values that the key could have had instead at the culprit, as far
    /// as they were searched.
    std::vector<Datum> possibleValues;

    /// For an Impossible key, after findInitialValues(): initial values of keys that would explain
    /// everything.
    std::vector<std::pair<std::string, Datum>> possibleInitialValues;
    std::size_t operations = 0;
    std::size_t completed = 0; ///< how many of them certainly happened
    bool hitMemoryLimit = false; ///< a search stopped at SearchLimits::memory
};

struct LinearizabilityResult
{
    VerdictStatus status = VerdictStatus::Holds;
    std::vector<KeyResult> keys; ///< by key
    std::uint64_t steps = 0;

    /// Makes `standing` that of a key, if that is worse. Here not judged is worse than suspect,
    /// because it may hide a breach.
    void mergeStatus(VerdictStatus);

    /// The key to look at first: of the worst with a culprit, the one whose culprit ended first;
    /// nullptr if none has one.
    [[nodiscard]] const KeyResult* worstKey(const History&) const;
};

/// The verdict on the key to look at first.
Verdict verdictOf(const History&, const LinearizabilityResult&);

/// Why the history has nothing to judge, in one sentence: it has no operation, or no answered one.
/// Nothing if it can be judged.
std::optional<std::string> whyNothingToCheck(const History&);

/// Whether any answer depends on an object's value. If none does, every order is possible.
bool observesAnyValue(const History&);

/// Why linearizability is not judged where no answer depends on a value.
inline constexpr std::string_view nothingWasRead =
    "nothing was read: the writes alone can have happened in any order";

/// Wing and Gong's search (1993) with Lowe's memoisation (2017), for each key alone. The error
/// names the operation that the model does not know, with its line.
Result<LinearizabilityResult> checkLinearizability(const History&, ObjectModel,
                                                   const SearchLimits& = {});

/// Searches KeyResult::couldStart for the impossible keys.
void findInitialValues(const History&, ObjectModel, const SearchLimits&, LinearizabilityResult&);

/// The keys of the operations, and the registers of transactions, as EDN texts.
std::set<std::string> keysOf(const History&);

/// Why the key's history is impossible, in one sentence: "get x gave 1, where x could only have
/// held 2".
std::string violationText(const History&, const KeyResult&);

} // namespace lightcone::analysis::checkers
