#pragma once

#include "engine/core/progress.h"
#include "engine/lessons/variation.h"

#include <cstdint>

namespace lightcone::session {
struct Recording;
}

/// The switches and sliders of a lesson, and the metrics that compare their choices.
namespace lightcone::lessons {

/// How one metric is measured.
struct MetricDefinition
{
    enum class Kind : std::uint8_t { P50, P99, Done, Failed, Violations, State, Events };
    enum class BetterDirection : std::uint8_t { Neither, Less, More };
    Kind kind = Kind::P50;
    BetterDirection better = BetterDirection::Less;
    std::string label{}; ///< empty: the kind's own name
    std::string query{}; ///< for State and Events
    std::string whole{}; ///< the expression after "of"
};

/// The value of one metric.
struct MetricValue
{
    std::optional<double> number{}; ///< times are in ns; nullopt: a latency without responses
    bool isTime = false;
    std::optional<double> whole{};
};

/// The measured result of one choice.
struct ChoiceMetrics
{
    std::vector<MetricValue> values{}; ///< as in metricDefinitionsOf(); empty after a failure
    std::string failure{}; ///< why the choice could not be run or measured
    bool missesAWait = false; ///< true if something that the lesson waits for did not happen
};

/// Returns the control's own metrics, or else the defaults: violations, p50 and p99 latency, and
/// the numbers of succeeded and failed requests.
Result<std::vector<MetricDefinition>> metricDefinitionsOf(const scenario::parser::LessonControl&);

/// Returns the default label for a metric of this kind.
std::string_view labelOf(MetricDefinition::Kind);

/// Returns how long the run continues after a choice while the choice is measured.
Result<Duration> measuringTimeOf(const scenario::parser::LessonControl&);

bool isBetter(const MetricDefinition&, const MetricValue&, const MetricValue& than);

/// Returns the 0-based index of the text from which the control is offered. Returns nullopt if no
/// text contains the words of the control's `from:`.
std::optional<std::size_t> firstTextOf(const scenario::parser::Scenario&,
                                       const scenario::parser::LessonControl&);

/// Adds a choice to the variation. A setting applies from the run's beginning; a choice's lines are
/// executed at the variation's end.
LessonVariation withChoice(LessonVariation, const scenario::parser::LessonControl&,
                           std::size_t choice);

/// Runs a choice for the control's span, and measures it. A setting is measured over the whole run,
/// and lines only over the span.
ChoiceMetrics measureChoice(const scenario::parser::Scenario& lesson, const LessonEnd&,
                            const LessonVariation& before, const scenario::parser::LessonControl&,
                            std::size_t choice, const Progress& = {});

/// Checks `from:`, `figure:` and `span:` for the errors that can be found without a run.
Result<void> checkMetricSyntax(const scenario::parser::Scenario&,
                               const scenario::parser::LessonControl&);

/// Checks a control: runs each choice after a recording of the whole lesson, and tests each claim
/// with ten more seeds.
Result<void> checkControl(const session::Recording& lesson, const scenario::parser::LessonControl&,
                          const Progress& = {});

} // namespace lightcone::lessons
