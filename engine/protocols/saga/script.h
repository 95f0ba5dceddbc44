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

/// A saga as users write it: services and their numbers, and sagas as named steps on them.
/// The manual describes the language.
namespace lightcone::protocols::saga {

using Amount = std::int64_t;

/// The absolute limit of numbers.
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
    Pivot, ///< after it, the saga always continues to its end
    Retriable, ///< follows the pivot and is tried until it succeeds
};

/// One part of a sum.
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
    std::string key{}; ///< for Need: none
    bool keyIsParameter = false; ///< the key is the value of that parameter
    Sum sum{}; ///< for Need: the left side
    Comparison comparison = Comparison::Equal; ///< for Need
    Sum right{}; ///< for Need
    std::string into{}; ///< for Read
};

/// Injected failures, by the number of the attempt, from 1.
struct InjectedFailures
{
    bool always = false;
    double chance = 0;
    std::vector<std::uint32_t> tries{};

    [[nodiscard]] bool none() const { return !always && chance == 0 && tries.empty(); }
};

/// What a service does in one local transaction.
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
    std::size_t service = 0; ///< its index in Script::services
    LocalTransaction action{};
    std::optional<LocalTransaction> undo{};
    StepKind kind = StepKind::Compensatable;
    std::optional<Duration> timeout{};
    std::optional<std::uint32_t> retries{};
    std::optional<Duration> backOff{};
    std::optional<Duration> maxBackOff{};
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

    /// The number of steps up to the point of no return, itself included. After them the saga
    /// continues to its end. It is the pivot, or else the last step that is not retriable.
    std::size_t pointOfNoReturn = 0;

    [[nodiscard]] std::optional<std::size_t> indexOf(std::string_view step) const;
};

struct ServicePlan
{
    std::string name;
    std::map<std::string, Amount, std::less<>> data{}; ///< its initial numbers
};

struct Script
{
    std::vector<ServicePlan> services{};
    std::vector<SagaPlan> sagas{};

    /// nullptr if there is none with that name. An empty name means the first saga.
    [[nodiscard]] const SagaPlan* find(std::string_view saga) const;
};

/// Parses a script. The error is one sentence with the column (in bytes, from 1) and what was
/// expected there. Any text is safe.
Result<Script> parseScript(std::string_view text);

/// Whether a word can name a number.
bool isScriptName(std::string_view word);

/// The value of a number word, within maxAmount.
std::optional<Amount> amountOf(std::string_view word);

} // namespace lightcone::protocols::saga
