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

/// How long values took from their acknowledgement until no read lacked them any more, in whole
/// milliseconds: Maelstrom's :stable-latencies.
struct StableLatencies
{
    std::int64_t min = 0;
    std::int64_t median = 0;
    std::int64_t p95 = 0;
    std::int64_t p99 = 0;
    std::int64_t max = 0;
};

/// Nothing if there are no latencies.
std::optional<StableLatencies> quantilesOf(std::vector<std::int64_t> milliseconds);

/// The settings of a run that its generator and its judge know.
struct WorkloadSettings
{
    ProgramNames names{};
    std::uint32_t keyCount = 0; ///< keys in use at a time; 0: the workload decides
    std::uint32_t maxTxnLength = 4;
    std::uint32_t maxWritesPerKey = 16;
    std::vector<std::string> consistencyModels{"strict-serializable"};
};

/// An operation with the bodies of its request and its answer, which say what it does. Failed: it
/// certainly did not happen.
struct WorkloadOperation : history::Operation
{
    NodeId node{};
    boost::json::object requestBody{};
    boost::json::object responseBody{}; ///< if it ended well
    bool isFinalRead = false; ///< one of the reads after the network has healed
    std::uint32_t client = 0; ///< from 0; it stays when a time-out gives the client a new process

    /// A fault of the run, or a time-out shorter than Maelstrom's, can explain that it failed.
    bool excused = true;
};

/// Something that is worth knowing, but does not make the run bad.
struct Remark
{
    std::string text;
    EventId event{}; ///< where to look
    std::string rule{}; ///< a scenario that expects this to be broken is content with the remark
};

struct WorkloadResult
{
    std::vector<Verdict> violations{};
    std::string summary{}; ///< what was judged: "248 values in the last read of 5 nodes"
    std::vector<Remark> remarks{};
    std::string undecided{}; ///< why the run proves nothing: Maelstrom's `:valid? :unknown`
    std::optional<StableLatencies> stable{};

    /// By rule: how much could have broken it. One whose breach another can hide is left out.
    std::map<std::string, std::uint64_t> examined{};
    Isolation holding = Isolation::None; ///< the models of transactions that are known to hold
};

/// Judges the operations of one run.
class WorkloadChecker
{
public:
    /// mostBreaches: of those that are certain at once, later ones are not kept.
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

    /// The verdict on everything so far.
    [[nodiscard]] virtual WorkloadResult verdict() const = 0;

    /// Rules of all workloads.
    static constexpr std::string_view formRule = "answers have the workload's form";
    static constexpr std::string_view responseRule = "every kind of request is answered";
    static constexpr std::string_view availabilityRule = "enough requests succeed";

    static node::InvariantCard formCard();

    /// The rules whose breaches have a value that can be followed.
    static constexpr std::string_view lostValueRule = "no value is lost";
    static constexpr std::string_view lostAdditionRule = "no addition is lost";

    /// Only a remark, which scenarios may expect as a breach.
    static constexpr std::string_view duplicateRule = "no value comes twice";

protected:
    [[nodiscard]] const WorkloadSettings& workloadSettings() const { return m_settings; }
    [[nodiscard]] std::string nameOf(NodeId node) const { return m_settings.names.nameOf(node); }

    /// Collects a breach that is certain at once.
    void addViolation(std::string_view rule, EventId, std::string text);

    /// The answer lacks what the workload asks for.
    void reportMalformed(const WorkloadOperation&, std::string_view expected);

    [[nodiscard]] const std::vector<Verdict>& violations() const { return m_violations; }

private:
    WorkloadSettings m_settings;
    std::size_t m_maxViolations;
    std::vector<Verdict> m_violations;
};

/// The workload whose histories are searched for an order: registers, texts and mutexes.
inline constexpr std::string_view linearizableWorkload = "lin-kv";

struct WorkloadDefinition
{
    std::string_view name;
    std::unique_ptr<WorkloadChecker> (*makeChecker)(const WorkloadSettings&);
    bool readsAtEnd = false;
};

/// The error names the known workloads.
Result<const WorkloadDefinition*> findWorkloadDefinition(std::string_view name);

/// Files keep the lost value at the beginning of its breach's text; nothing for other breaches.
std::optional<std::int64_t> lostValueIn(std::string_view violation);

// The judges of whole histories, for the table of workloads.
std::unique_ptr<WorkloadChecker> makeKafkaChecker(const WorkloadSettings& = {});
std::unique_ptr<WorkloadChecker> makeListAppendChecker(const WorkloadSettings& = {});
std::unique_ptr<WorkloadChecker> makeRwRegisterChecker(const WorkloadSettings& = {});

} // namespace lightcone::analysis::checkers
