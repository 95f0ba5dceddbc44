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

/// How an operation ended, and when: positions among all beginnings and ends of its history.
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
    std::size_t operation = 0; ///< its place in the history
    std::string label; ///< what the sentences call it: "T1"
    std::string text; ///< "r 3 [1 2], append 4 7"
};

/// One sentence of an explanation. It leads from one witness to another, or is about only one.
struct AnomalyStep
{
    std::size_t from = 0; ///< a place in Anomaly::witnesses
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

/// What a history shows.
struct AnomalyReport
{
    static constexpr std::size_t maxPerName = 10;

    std::vector<Anomaly> anomalies{}; ///< at most maxPerName of each name
    std::map<std::string, std::size_t, std::less<>> counts{}; ///< all of them, by name
    std::vector<std::string> remarks{}; ///< what is odd, and breaks no rule
    std::string undecided{}; ///< why the history proves nothing; empty if it does

    /// By the name of an AnomalyKind: how many reads, pairs or dependencies could have shown it.
    /// A kind that another anomaly can hide is left out.
    std::map<std::string_view, std::uint64_t> examined{};

    /// Of transactions: the models that are known to hold, whichever were asked for.
    Isolation holding = Isolation::None;

    /// Counts an anomaly. Returns whether it is still worth describing and adding.
    bool count(std::string_view name);
};

/// A kind of anomaly, and the rule that it breaks.
struct AnomalyKind
{
    std::string_view name;
    std::string_view rule;
    std::string_view text; ///< of the rule
    Isolation from = Isolation::ReadUncommitted; ///< the weakest models that forbid it
};

/// The names of the kinds for all cycles through the order of a process, and through real time.
inline constexpr std::string_view processSuffix = "-process";
inline constexpr std::string_view realTimeSuffix = "-realtime";

std::span<const AnomalyKind> transactionAnomalies();
std::span<const AnomalyKind> kafkaAnomalies();

/// The kind of an anomaly's name.
const AnomalyKind& kindOf(std::span<const AnomalyKind>, std::string_view name);

/// A key or value for a sentence: a long one is cut.
std::string truncatedText(std::string_view text, std::size_t longest = 60);

} // namespace lightcone::analysis::checkers
