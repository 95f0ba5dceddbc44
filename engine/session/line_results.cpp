#include "engine/session/line_results.h"

#include "engine/scenario/interpreter/statement.h"
#include "engine/session/runner/runner.h"

namespace lightcone::session {
namespace {

LineResult questionResult(const ScenarioRunner& run, const Answers& answers, std::size_t line,
                          const scenario::parser::Ask& ask)
{
    using State = LineResult::State;
    const auto& state = run.lines()[line];
    LineResult result{run.plan().lines[line].line.position.line, ask.text};
    result.kind = LineResult::Kind::Ask;
    result.at = state.at;
    result.about = state.about ? *state.about : scenario::pacing::Focus{};
    result.choices = ask.choices;
    result.correctAnswer = ask.answer;
    result.because = ask.because.value_or("");
    result.isDecidedByEvent = ask.when.has_value();
    result.decidedAt = state.decidedAt;
    if (const auto& query = run.plan().lines[line].query) {
        result.hiddenFields = query->stateFields();
    }
    const auto given = answers.find(line);
    if (given != answers.end()) {
        result.userAnswer = given->second;
    }
    if (state.status == scenario::interpreter::LineState::Status::NotReached
        || state.status == scenario::interpreter::LineState::Status::Failed) {
        result.state = state.status == scenario::interpreter::LineState::Status::NotReached
            ? State::NotReached
            : State::Failed;
        return result;
    }
    const bool isOpen = result.isDecidedByEvent && !state.decidedAt && !run.isOver();
    if (run.openQuestion() == line || (result.userAnswer && isOpen)) {
        result.state = State::Waiting;
    } else if (!result.userAnswer || !ask.answer || isOpen) {
        result.state = State::Narrated;
    } else {
        result.state = *result.userAnswer == *ask.answer ? State::Passed : State::Failed;
    }
    return result;
}

} // namespace

std::vector<LineResult> lineResultsOf(const ScenarioRunner& run, const Answers& answers)
{
    std::vector<LineResult> all;
    const auto reports = run.report();
    for (std::size_t i = 0; i < reports.size(); ++i) {
        const auto& planned = run.plan().lines[i];
        const auto& state = run.lines()[i];
        if (const auto* ask = scenario::interpreter::statementOf<scenario::parser::Ask>(planned)) {
            all.push_back(questionResult(run, answers, i, *ask));
        } else if (const auto* say =
                       scenario::interpreter::statementOf<scenario::parser::Say>(planned)) {
            all.push_back({reports[i].line, say->text,
                           state.at ? LineResult::State::Narrated : LineResult::State::NotReached,
                           state.at, LineResult::Kind::Say,
                           state.about ? *state.about : scenario::pacing::Focus{}});
        } else if (auto result = resultOf(reports[i])) {
            all.push_back(std::move(*result));
        }
    }
    return all;
}

std::optional<LineResult> resultOf(const scenario::interpreter::LineReport& line)
{
    using LineStatus = scenario::interpreter::LineReport::Status;
    using State = LineResult::State;
    if (!line.isExpectation && line.status != LineStatus::Failed) {
        return std::nullopt;
    }
    const auto state = line.status == LineStatus::Passed ? State::Passed
        : line.status == LineStatus::Failed              ? State::Failed
        : line.status == LineStatus::NotChecked          ? State::NotChecked
        : line.status == LineStatus::Waiting             ? State::Waiting
                                                         : State::NotReached;
    return LineResult{.line = line.line,
                      .text = line.text,
                      .state = state,
                      .at = line.at,
                      .failureReason = line.verdict.sentence()};
}

void addLineResults(const std::vector<scenario::interpreter::LineReport>& lines,
                    const std::vector<scenario::interpreter::RunWarning>& remarks, EventId shown,
                    Snapshot& snapshot)
{
    for (const auto& line : lines) {
        if (auto result =
                resultOf(line.at > shown ? scenario::interpreter::LineReport{line.line, line.text,
                                                                             line.isExpectation}
                                         : line)) {
            snapshot.lineResults.push_back(std::move(*result));
        }
    }
    for (const auto& remark : remarks) {
        if (remark.at <= shown) {
            snapshot.warnings.push_back(remark);
        }
    }
}

} // namespace lightcone::session
