#pragma once

#include "engine/analysis/checkers/transactions/isolation.h"
#include "engine/analysis/checkers/verdict.h"
#include "engine/analysis/checkers/workloads/names.h"
#include "engine/analysis/history/history.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/node/card.h"
#include "engine/trace/explanation.h"

#include <boost/json/object.hpp>

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace lightcone::analysis::checkers {

/// Maelstrom's :stable-latencies: the time from a value's acknowledgement until every later read
/// contains the value, in whole milliseconds.
struct StableLatencies
{
    std::int64_t min = 0;
    std::int64_t median = 0;
    std::int64_t p95 = 0;
    std::int64_t p99 = 0;
    std::int64_t max = 0;
};

/// Returns nullopt if there are no latencies.
std::optional<StableLatencies> quantilesOf(std::vector<std::int64_t> milliseconds);

/// The settings that a run's generator and checker share.
struct WorkloadSettings
{
    ProgramNames names{};
    std::uint32_t keyCount = 0; ///< keys in use at a time; 0: the workload decides
    std::uint32_t maxTxnLength = 4;
    std::uint32_t maxWritesPerKey = 16;
    std::vector<std::string> consistencyModels{"strict-serializable"};
};

/// An operation with the JSON bodies of its request and response, which define what it does.
/// OperationStatus::Failed means that the operation certainly did not happen.
struct WorkloadOperation : history::Operation
{
    NodeId node{};
    boost::json::object requestBody{};
    boost::json::object responseBody{}; ///< set only if the operation succeeded
    bool isFinalRead = false; ///< true for the reads after the network has healed
    std::uint32_t client = 0; ///< from 0; unchanged when a timeout gives the client a new process

    /// True if a fault in the run, or a timeout shorter than Maelstrom's, can explain a failure of
    /// the operation.
    bool excused = true;
};

/// An observation that is worth reporting, but does not fail the run.
struct Remark
{
    std::string text;
    EventId event{}; ///< the relevant event
    std::string rule{}; ///< the remark satisfies a scenario that expects a violation of this rule
};

struct WorkloadResult
{
    std::vector<Verdict> violations{};
    std::string summary{}; ///< what was checked: "248 values in the last read of 5 nodes"
    std::vector<Remark> remarks{};
    std::string undecided{}; ///< why the run proves nothing: Maelstrom's `:valid? :unknown`
    std::optional<StableLatencies> stable{};

    /// For each rule, how many items could have violated it. A rule is omitted if another violation
    /// may be hiding its own.
    std::map<std::string, std::uint64_t> examined{};
    Isolation holding = Isolation::None; ///< the consistency models that are known to hold
};

/// Checks the operations of one run against the rules of a workload.
class WorkloadChecker
{
public:
    /// addViolation() keeps only the first `maxViolations` violations.
    explicit WorkloadChecker(WorkloadSettings terms, std::size_t maxViolations = 1000)
        : m_settings(std::move(terms))
        , m_maxViolations(maxViolations)
    {
    }
    WorkloadChecker(const WorkloadChecker&) = delete;
    WorkloadChecker& operator=(const WorkloadChecker&) = delete;
    virtual ~WorkloadChecker() = default;

    [[nodiscard]] virtual std::vector<node::InvariantCard> rules() const = 0;
    virtual void onInvoked(const WorkloadOperation&) { }
    virtual void onCompleted(const WorkloadOperation&) = 0;

    /// Returns the result for all operations so far.
    [[nodiscard]] virtual WorkloadResult verdict() const = 0;

    /// Rules of all workloads.
    static constexpr std::string_view formRule = "answers have the workload's form";
    static constexpr std::string_view responseRule = "every kind of request is answered";
    static constexpr std::string_view availabilityRule = "enough requests succeed";

    static node::InvariantCard formCard();

    /// The rules whose violations name a value that can be followed through the run.
    static constexpr std::string_view lostValueRule = "no value is lost";
    static constexpr std::string_view lostAdditionRule = "no addition is lost";

    /// This rule only produces a Remark, but scenarios may expect it as a violation.
    static constexpr std::string_view duplicateRule = "no value comes twice";

protected:
    [[nodiscard]] const WorkloadSettings& workloadSettings() const { return m_settings; }
    [[nodiscard]] std::string nameOf(NodeId node) const { return m_settings.names.nameOf(node); }

    /// Records a violation that is certain without waiting for the end of the run.
    void addViolation(std::string_view rule, EventId, std::string text);

    /// Records that a response lacks what the workload requires.
    void reportMalformed(const WorkloadOperation&, std::string_view expected);

    [[nodiscard]] const std::vector<Verdict>& violations() const { return m_violations; }

private:
    WorkloadSettings m_settings;
    std::size_t m_maxViolations;
    std::vector<Verdict> m_violations;
};

/// The workload that is checked by the linearizability search: registers, texts and mutexes.
inline constexpr std::string_view linearizableWorkload = "lin-kv";

struct WorkloadDefinition
{
    std::string_view name;
    std::unique_ptr<WorkloadChecker> (*makeChecker)(const WorkloadSettings&);
    bool readsAtEnd = false;
};

/// Returns an error that lists the known workloads if the name is unknown.
Result<const WorkloadDefinition*> findWorkloadDefinition(std::string_view name);

/// Parses the lost value from the beginning of a violation's text, where files store it. Returns
/// nullopt for other violations.
std::optional<std::int64_t> lostValueIn(std::string_view violation);

// The checkers that analyse whole histories, for the table of workloads.
std::unique_ptr<WorkloadChecker> makeKafkaChecker(const WorkloadSettings& = {});
std::unique_ptr<WorkloadChecker> makeListAppendChecker(const WorkloadSettings& = {});
std::unique_ptr<WorkloadChecker> makeRwRegisterChecker(const WorkloadSettings& = {});

} // namespace lightcone::analysis::checkers
