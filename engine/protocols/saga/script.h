#pragma once

#include "engine/core/error.h"
#include "engine/core/time.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// A parsed script: services with their numbers (named values, such as `seats=5`), and sagas as
/// named steps on those services. The manual describes the language.
namespace lightcone::protocols::saga {

using Amount = std::int64_t;

/// The maximum absolute value of a number.
constexpr Amount maxAmount = 1'000'000'000'000'000;

constexpr std::size_t maxScriptLength = 1 << 16;
constexpr std::size_t maxServices = 32;
constexpr std::size_t maxSagas = 32;
constexpr std::size_t maxSteps = 32;
constexpr std::size_t maxOperations = 16;
constexpr std::size_t maxParameters = 8;
constexpr std::uint32_t maxRetries = 100;

/// Richardson, Microservices Patterns, §4.1.3 and §4.3.2.
enum class StepKind : std::uint8_t {
    Compensatable, ///< can be undone by a compensation
    Pivot, ///< once the pivot has run, the saga always continues to its end
    Retriable, ///< follows the pivot and is tried until it succeeds
};

/// One term of a sum.
struct SumTerm
{
    enum class Kind : std::uint8_t { Number, Value, Key };
    Kind kind = Kind::Number;
    bool minus = false;
    Amount number = 0;
    std::string name{}; ///< a parameter, a value that was read, or one of the service's numbers
};
using Sum = std::vector<SumTerm>;

enum class OperationKind : std::uint8_t {
    Add, ///< adds to a number
    Take, ///< subtracts from a number if there is enough, or declines
    Set, ///< overwrites a number
    Read, ///< saves a number's value for later steps
    Need, ///< declines unless a comparison holds
};

enum class Comparison : std::uint8_t { Less, LessEqual, Greater, GreaterEqual, Equal, Unequal };

struct Operation
{
    OperationKind verb = OperationKind::Add;
    std::string key{}; ///< the number's name; empty for Need
    /// True if `key` names a parameter whose value is the number's name.
    bool keyIsParameter = false;
    Sum sum{}; ///< for Need: the left side
    Comparison comparison = Comparison::Equal; ///< for Need
    Sum right{}; ///< for Need
    std::string into{}; ///< for Read
};

/// The attempts at which a failure is injected: all, a random share, or the listed attempts (from
/// 1).
struct InjectedFailures
{
    bool always = false;
    double chance = 0;
    std::vector<std::uint32_t> tries{};

    [[nodiscard]] bool none() const { return !always && chance == 0 && tries.empty(); }
};

/// The operations that a service executes atomically, as a step's action or compensation.
struct LocalTransaction
{
    std::vector<Operation> operations{};
    InjectedFailures fails{}; ///< temporary failures
    InjectedFailures declines{}; ///< permanent refusals

    [[nodiscard]] bool changesData() const;
};

struct StepPlan
{
    std::string name;
    std::size_t service = 0; ///< an index into Script::services
    LocalTransaction action{};
    std::optional<LocalTransaction> undo{};
    StepKind kind = StepKind::Compensatable;
    std::optional<Duration> timeout{};
    std::optional<std::uint32_t> retries{};
    std::optional<Duration> backOff{};
    std::optional<Duration> maxBackOff{};
    /// Counts from 1 through all sagas of the script. A rule's sentence finds the step's name by
    /// it.
    std::uint32_t number = 0;
};

struct ParameterPlan
{
    enum class ValueType : std::uint8_t { None, Number, Key };
    std::string name;
    ValueType valueType = ValueType::None;
    std::optional<std::string> defaultValue{};
};

struct SagaPlan
{
    std::string name;
    std::vector<ParameterPlan> parameters{};
    std::vector<StepPlan> steps{};

    /// The number of steps up to and including the point of no return, after which the saga always
    /// continues to its end. That point is the pivot, or else the last step that is not retriable.
    std::size_t pointOfNoReturn = 0;

    [[nodiscard]] std::optional<std::size_t> indexOf(std::string_view step) const;
};

struct ServicePlan
{
    std::string name;
    std::map<std::string, Amount, std::less<>> data{}; ///< the initial numbers
};

struct Script
{
    std::vector<ServicePlan> services{};
    std::vector<SagaPlan> sagas{};

    /// Returns nullptr if no saga has that name. An empty name means the first saga.
    [[nodiscard]] const SagaPlan* find(std::string_view saga) const;
};

/// Parses a script; any input is safe. The error is one sentence with the column (in bytes, from 1)
/// and what was expected there.
Result<Script> parseScript(std::string_view text);

/// Returns true if the word is a valid name for a number.
bool isScriptName(std::string_view word);

/// Parses an integer. Returns nullopt if the word is none, or exceeds ±maxAmount.
std::optional<Amount> amountOf(std::string_view word);

} // namespace lightcone::protocols::saga
