#pragma once

#include "engine/analysis/metrics/comparison.h"
#include "engine/core/progress.h"
#include "engine/scenario/interpreter/run_warning.h"
#include "engine/scenario/parser/plan.h"
#include "engine/trace/sink.h"

#include <limits>

namespace lightcone::search::experiment {

/// The figure of a run in which the awaited thing did not happen. It is worse than any other.
constexpr double never = std::numeric_limits<double>::infinity();

/// What a measure reads of a finished run.
struct MeasuredRun;

struct MeasureCard // NOLINT(clang-analyzer-optin.performance.Padding): a short, constant table
{
    enum class Needs : std::uint8_t { Requests, OpenLoad, LossWitness, Keys, Query };

    std::string_view name;
    std::string_view label;
    analysis::metrics::Unit unit;
    Needs needs;
    std::optional<double> (*read)(const MeasuredRun&); ///< nothing: there was nothing to measure
    /// Of a measure that is often zero, and whose mean counts: says that {a} of {b} runs have more.
    std::string_view incidence{};
    bool moreIsBetter = false;
};

std::span<const MeasureCard> measureCards();

/// An error unless runs of that cluster can have this measure.
Result<void> checkMeasure(const MeasureCard&, const scenario::parser::Plan& cluster);

/// No measure reads marks or reasons, so the protocol is spared them.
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

/// All that is kept of a run.
struct Sample
{
    enum class State : std::uint8_t { Missing, Measured, NotApplied, NoValue };
    struct Problems
    {
        std::string failedCheck{}; ///< the first check or `expect` line that failed
        std::string notApplied{}; ///< why a line could not be done, or not at its time
    };

    State state = State::Missing;
    std::uint32_t events = 0;
    double value = 0;
    std::uint8_t failedPercent = 0; ///< of its requests, beside a latency: failing can be quick
    std::shared_ptr<const Problems> trouble{};
    std::shared_ptr<const std::vector<scenario::interpreter::RunWarning>>
        remarks{}; ///< the first of each line

    [[nodiscard]] bool isMeasured() const { return state == State::Measured; }
    [[nodiscard]] bool hasFailedCheck() const { return trouble && !trouble->failedCheck.empty(); }
};

/// To whole nanoseconds or to six decimals, so that a figure comes back from a file as it was.
double rounded(double figure, analysis::metrics::Unit);

/// Runs a plan and measures it. A cancelled run is Missing. The error says that the run is too
/// long, or that the query cannot be judged.
Result<Sample> runAndMeasure(const scenario::parser::PlanPtr&, const MeasureCard&,
                             const std::optional<analysis::query::Query>&, Instant from,
                             const Progress&);

/// Whether an act disturbs the cluster or mends it, and is no traffic.
bool isFault(const trace::RunInfo&, const trace::Event&);

} // namespace lightcone::search::experiment
