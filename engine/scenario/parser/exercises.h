#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

/// What a lesson offers after its last text. The opening comments say it, so these types hold the
/// text as it was written. lessons::diagnoseOffers() checks it.
namespace lightcone::scenario::parser {

/// Something to try. With lines it is a button, without them only a text.
struct TrySuggestion
{
    std::string text;
    std::string button{}; ///< a few words; the text if the lesson gives none
    std::vector<std::string> lines{};
    std::string outcomeText{}; ///< says what happened
    std::size_t line = 0; ///< in the scenario's text
};

/// Something that a task asks for or forbids.
struct ConditionSpec
{
    /// A query, "broken", "broken INVARIANT", "not linearizable" or "connected NODES".
    std::string text;
    std::string failureText{}; ///< what people read while it is missing, or once it is violated
    std::size_t line = 0;
};

/// Conditions that must hold at the same moment.
struct TaskStep
{
    std::vector<ConditionSpec> conditions{};
    ConditionSpec duration{}; ///< how long they must hold; without a text, one moment is enough
};

/// Acts that a task offers with one click.
struct TaskButton
{
    std::string label;
    std::vector<std::string> lines{};
    std::size_t line = 0;
};

/// People act freely until they have reached all steps in order, or done what is forbidden.
struct Task
{
    std::string text;
    std::vector<TaskStep> steps{};
    std::vector<ConditionSpec> forbidden{};
    ConditionSpec
        allowedVerbs{}; ///< the verbs of the allowed acts; without a text, all are allowed
    std::vector<TaskButton> buttons{};
    std::string hint{};
    std::vector<std::string> solution{};
    std::size_t line = 0;
    std::size_t solutionLine = 0;
};

struct ControlChoice
{
    std::string value;
    std::string label; ///< the value if the lesson gives none
};

/// "One choice is better than another in this figure."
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
    std::string measure; ///< all after the label
};

/// A switch or a slider.
struct LessonControl
{
    std::string label;
    std::string setting{}; ///< of the cluster line; empty if the control has lines instead
    std::vector<std::string> lines{}; ///< {} stands for the value
    std::vector<ControlChoice> choices{};
    std::size_t initial = 0; ///< the choice with which the lesson ends
    bool isSlider = false;
    std::vector<ExpectedRanking> rankings{};
    std::string from{}; ///< words of the text from which it is offered; empty: the last text
    std::vector<ComparedMetric> metrics{}; ///< what it compares; empty: latencies and answers
    std::string span{}; ///< how long both choices run on while they are measured, as written
    std::size_t line = 0;
};

/// The lines of a control with `do:`, with the value in them.
std::vector<std::string> linesOfChoice(const LessonControl&, const std::string& value);

/// A mistake in the offers, with the line of the scenario's text.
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
        typos{}; ///< what is wrong on the face of the text, without a run

    /// All texts that people read, for translations.
    [[nodiscard]] std::vector<std::string> texts() const;
};

/// A comment "key: text", with the comments "key: text" that are indented below it.
struct HeaderEntry
{
    std::string key;
    std::string text;
    std::vector<HeaderEntry> parts{};
    std::size_t line = 0;
    std::size_t lastLine = 0; ///< of its own text
};

/// The keys of the parts that an entry can have: "try" has "button", "do" and "then".
std::vector<std::string> partsOfEntry(std::string_view key);

Exercises parseExercises(const std::vector<HeaderEntry>&);

/// A scenario's text without the `solution:` parts of its tasks.
std::string withoutSolutions(std::string_view text);

/// The parts between separators that stand outside quotes and brackets, without blanks around them.
std::vector<std::string> splitOutsideQuotes(std::string_view text, char separator);

} // namespace lightcone::scenario::parser
