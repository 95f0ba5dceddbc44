#pragma once

#include "engine/core/progress.h"
#include "engine/lessons/variation.h"

#include <cstdint>

namespace lightcone::session {
struct Recording;
}

/// The switches and sliders of a lesson, and the figures that compare their choices.
namespace lightcone::lessons {

/// How one figure is measured.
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

/// The value of one figure.
struct MetricValue
{
    std::optional<double> number{}; ///< a time in nanoseconds; none: a latency without answers
    bool isTime = false;
    std::optional<double> whole{};
};

/// What came of one choice.
struct ChoiceMetrics
{
    std::vector<MetricValue>
        values{}; ///< one for each of metricDefinitionsOf(); none after a failure
    std::string failure{}; ///< why the choice could not be run or measured
    bool missesAWait = false; ///< something that the lesson waits for did not happen
};

/// The control's own figures, or else broken promises, latencies and answers.
Result<std::vector<MetricDefinition>> metricDefinitionsOf(const scenario::parser::LessonControl&);

/// Of a figure without a label of its own.
std::string_view labelOf(MetricDefinition::Kind);

/// How long a choice runs on while it is measured.
Result<Duration> measuringTimeOf(const scenario::parser::LessonControl&);

bool isBetter(const MetricDefinition&, const MetricValue&, const MetricValue& than);

/// The number of the text, from 0, from which the control is offered. Nothing if no text has the
/// words of its `from:`.
std::optional<std::size_t> firstTextOf(const scenario::parser::Scenario&,
                                       const scenario::parser::LessonControl&);

/// A setting counts from the beginning; lines are executed at the variation's end.
LessonVariation withChoice(LessonVariation, const scenario::parser::LessonControl&,
                           std::size_t choice);

/// Runs a choice on for the control's span. A setting is measured over the whole run, and lines
/// over the span alone.
ChoiceMetrics measureChoice(const scenario::parser::Scenario& lesson, const LessonEnd&,
                            const LessonVariation& before, const scenario::parser::LessonControl&,
                            std::size_t choice, const Progress& = {});

/// What is wrong in `from:`, `figure:` and `span:` without a run.
Result<void> checkMetricSyntax(const scenario::parser::Scenario&,
                               const scenario::parser::LessonControl&);

/// Runs each choice after a recording of the whole lesson, and each claim for ten more seeds.
Result<void> checkControl(const session::Recording& lesson, const scenario::parser::LessonControl&,
                          const Progress& = {});

} // namespace lightcone::lessons
