#pragma once

#include "engine/analysis/checkers/transactions/isolation.h"
#include "engine/analysis/history/history.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::analysis::checkers {

/// An operation's outcome and interval. The bounds are positions among all invocations and
/// completions of the history.
struct OperationInterval
{
    std::uint64_t process = 0;
    history::OperationStatus ending = history::OperationStatus::Unknown;
    std::uint64_t invoked = 0;
    std::uint64_t closed = 0;
};

/// An operation that takes part in an anomaly.
struct WitnessOperation
{
    std::size_t operation = 0; ///< the index in the history
    std::string label; ///< the name used in explanations: "T1"
    std::string text; ///< "r 3 [1 2], append 4 7"
};

/// One sentence of an explanation. The sentence links two witnesses, or describes a single witness.
struct AnomalyStep
{
    std::size_t from = 0; ///< an index into Anomaly::witnesses
    std::size_t to = 0;
    std::string text;
};

struct Anomaly
{
    std::string name; ///< as Jepsen and Elle call it: "G1c", "lost-write"
    std::string text{};
    std::vector<WitnessOperation> witnesses{};
    std::vector<AnomalyStep> steps{};
};

/// The result of checking a history for anomalies.
struct AnomalyReport
{
    static constexpr std::size_t maxPerName = 10;

    std::vector<Anomaly> anomalies{}; ///< at most maxPerName of each name
    /// The total number of anomalies, by name.
    std::map<std::string, std::size_t, std::less<>> counts{};
    std::vector<std::string> remarks{}; ///< oddities that violate no rule
    std::string undecided{}; ///< why the history proves nothing; empty if it is conclusive

    /// For each AnomalyKind name, how many reads, pairs or dependencies could have revealed that
    /// anomaly. A kind is omitted if another anomaly may be hiding it.
    std::map<std::string_view, std::uint64_t> examined{};

    /// For transactions: all models that are known to hold, not only the requested models.
    Isolation holding = Isolation::None;

    /// Counts an anomaly. Returns true if the caller should also describe it and add it to
    /// `anomalies`.
    bool count(std::string_view name);
};

/// A kind of anomaly, and the rule that it violates.
struct AnomalyKind
{
    std::string_view name;
    std::string_view rule;
    std::string_view text; ///< the description of the rule
    Isolation from = Isolation::ReadUncommitted; ///< the weakest models that forbid the anomaly
};

/// The suffixes of cycles that use process order or real-time order, as in "G-single-realtime".
/// Each suffix is also the name of the AnomalyKind that covers all such cycles.
inline constexpr std::string_view processSuffix = "-process";
inline constexpr std::string_view realTimeSuffix = "-realtime";

std::span<const AnomalyKind> transactionAnomalies();
std::span<const AnomalyKind> kafkaAnomalies();

/// Returns the kind to which an anomaly's name belongs.
const AnomalyKind& kindOf(std::span<const AnomalyKind>, std::string_view name);

/// Shortens a long key or value for use in a sentence.
std::string truncatedText(std::string_view text, std::size_t longest = 60);

} // namespace lightcone::analysis::checkers
