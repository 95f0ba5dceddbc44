#pragma once

#include "engine/analysis/metrics/comparison.h"
#include "engine/core/progress.h"
#include "engine/scenario/interpreter/run_warning.h"
#include "engine/scenario/parser/plan.h"
#include "engine/trace/sink.h"

#include <limits>

namespace lightcone::search::experiment {

/// The value of a run in which the awaited event never happened. It is worse than any other value.
constexpr double never = std::numeric_limits<double>::infinity();

/// The data of a finished run from which a measure is computed.
struct MeasuredRun;

struct MeasureCard // NOLINT(clang-analyzer-optin.performance.Padding): a short, constant table
{
    enum class Needs : std::uint8_t { Requests, OpenLoad, LossWitness, Keys, Query };

    std::string_view name;
    std::string_view label;
    analysis::metrics::Unit unit;
    Needs needs;
    /// Returns nullopt if there was nothing to measure.
    std::optional<double> (*read)(const MeasuredRun&);
    /// Set for a measure that is often zero, and is compared by its mean: the text pattern which
    /// says that {a} of {b} runs are above zero.
    std::string_view incidence{};
    bool moreIsBetter = false;
};

std::span<const MeasureCard> measureCards();

/// Returns an error if the measure cannot be taken on runs of this cluster.
Result<void> checkMeasure(const MeasureCard&, const scenario::parser::Plan& cluster);

/// A sink that records only events. No measure reads marks or reasons, so the protocol need not
/// produce them.
class EventsOnlySink final : public trace::EventSink
{
public:
    explicit EventsOnlySink(trace::Trace& trace)
        : m_trace(trace)
    {
    }
    void record(EventId id, trace::Event event) override { m_trace.record(id, std::move(event)); }

private:
    trace::Trace& m_trace;
};

/// The result of one run. Nothing else of the run is kept.
struct Sample
{
    enum class State : std::uint8_t { Missing, Measured, NotApplied, NoValue };
    struct Problems
    {
        std::string failedCheck{}; ///< the first check or `expect` line that failed
        std::string notApplied{}; ///< why a line could not be executed, or not on time
    };

    State state = State::Missing;
    std::uint32_t events = 0;
    double value = 0;
    /// The share of failed requests; reported beside a latency, because failures can be fast.
    std::uint8_t failedPercent = 0;
    std::shared_ptr<const Problems> trouble{};
    std::shared_ptr<const std::vector<scenario::interpreter::RunWarning>>
        remarks{}; ///< the first warning of each line

    [[nodiscard]] bool isMeasured() const { return state == State::Measured; }
    [[nodiscard]] bool hasFailedCheck() const { return trouble && !trouble->failedCheck.empty(); }
};

/// Rounds to whole nanoseconds or to six decimals, so that a value survives a round trip through a
/// file.
double rounded(double figure, analysis::metrics::Unit);

/// Runs a plan and measures it. A cancelled run gets the state Missing. Returns an error if the run
/// is too long or the query cannot be evaluated.
Result<Sample> runAndMeasure(const scenario::parser::PlanPtr&, const MeasureCard&,
                             const std::optional<analysis::query::Query>&, Instant from,
                             const Progress&);

} // namespace lightcone::search::experiment
