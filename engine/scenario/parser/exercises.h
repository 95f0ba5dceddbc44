#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

/// The exercises that a lesson offers after its last text. The scenario's header comments define
/// them, and these types hold the text as written. lessons::diagnoseOffers() validates it.
namespace lightcone::scenario::parser {

/// Something for the reader to try. It is shown as a button if it has lines, otherwise only as
/// text.
struct TrySuggestion
{
    std::string text;
    std::string button{}; ///< a short label; `text` if the lesson gives none
    std::vector<std::string> lines{};
    std::string outcomeText{}; ///< describes what happened
    std::size_t line = 0; ///< the line number in the scenario's text
};

/// A condition that a task requires or forbids.
struct ConditionSpec
{
    /// A query, "broken", "broken INVARIANT", "not linearizable" or "connected NODES".
    std::string text;
    /// Shown while a required condition is unmet, or once a forbidden condition holds.
    std::string failureText{};
    std::size_t line = 0;
};

/// Conditions that must hold at the same moment.
struct TaskStep
{
    std::vector<ConditionSpec> conditions{};
    /// How long the conditions must hold; if its text is empty, one moment is enough.
    ConditionSpec duration{};
};

/// Acts that a task offers with one click.
struct TaskButton
{
    std::string label;
    std::vector<std::string> lines{};
    std::size_t line = 0;
};

/// A task in which the user acts freely until all steps are reached in order, or a forbidden
/// condition holds.
struct Task
{
    std::string text;
    std::vector<TaskStep> steps{};
    std::vector<ConditionSpec> forbidden{};
    ConditionSpec
        allowedVerbs{}; ///< the verbs of the allowed acts; if its text is empty, all are allowed
    std::vector<TaskButton> buttons{};
    std::string hint{};
    std::vector<std::string> solution{};
    std::size_t line = 0;
    std::size_t solutionLine = 0;
    /// The kinds of choices that a puzzle allows, such as "deliver" and "crash n1".
    std::vector<std::string> choices{};
    std::size_t choicesLine = 0;

    /// In a puzzle, the player steps manually to exploit the lesson's injected bug.
    [[nodiscard]] bool isPuzzle() const { return !choices.empty(); }
};

struct ControlChoice
{
    std::string value;
    std::string label; ///< `value` if the lesson gives none
};

/// The claim that one choice of a control is better than another in a metric.
struct ExpectedRanking
{
    std::string better;
    std::string worse;
    std::string metric; ///< "p50", "p99", "failed" or "done"
};

/// One row of a control's comparison: `p99`, or `"Keys that move" less QUERY of QUERY`.
struct ComparedMetric
{
    std::string label; ///< empty for a bare word
    std::string measure; ///< everything after the label
};

/// A switch or a slider.
struct LessonControl
{
    std::string label;
    std::string setting{}; ///< a key of the cluster line; empty if the control has `lines` instead
    std::vector<std::string> lines{}; ///< {} stands for the value
    std::vector<ControlChoice> choices{};
    std::size_t initial = 0; ///< the index of the choice with which the lesson ends
    bool isSlider = false;
    std::vector<ExpectedRanking> rankings{};
    /// Words from the text at which the control first appears; empty for the last text.
    std::string from{};
    /// The metrics to compare; empty for latencies and responses.
    std::vector<ComparedMetric> metrics{};
    std::string span{}; ///< how long both choices run while they are measured, as written
    std::size_t line = 0;
};

/// Returns the `do:` lines of a control, with `value` filled in.
std::vector<std::string> linesOfChoice(const LessonControl&, const std::string& value);

/// An error in the exercises, with its line number in the scenario's text.
struct ExerciseDiagnostic
{
    std::size_t line = 0;
    std::string text; ///< one sentence
};

struct Exercises
{
    std::vector<TrySuggestion> tries{};
    std::vector<Task> tasks{};
    std::vector<LessonControl> controls{};
    std::vector<ExerciseDiagnostic>
        typos{}; ///< the errors that can be found without running the scenario

    /// Returns all user-visible texts, for translation.
    [[nodiscard]] std::vector<std::string> texts() const;
};

/// A comment of the form "key: text", with the comments of the same form that are indented below
/// it.
struct HeaderEntry
{
    std::string key;
    std::string text;
    std::vector<HeaderEntry> parts{};
    std::size_t line = 0;
    std::size_t lastLine = 0; ///< the last line of `text`, without the parts
};

/// Returns the keys of the parts that an entry may have. For example, "try" has "button", "do" and
/// "then".
std::vector<std::string> partsOfEntry(std::string_view key);

Exercises parseExercises(const std::vector<HeaderEntry>&);

/// Returns a scenario's text without the `solution:` parts of its tasks.
std::string withoutSolutions(std::string_view text);

/// Splits the text at the separators outside quotes and brackets, and trims each part.
std::vector<std::string> splitOutsideQuotes(std::string_view text, char separator);

} // namespace lightcone::scenario::parser
