/// Evaluates the lines that can pass or fail: `expect`, `until`, and questions that an event
/// decides.
#include "engine/language/plural.h"
#include "engine/scenario/interpreter/interpreter.h"

#include <fmt/format.h>
#include <utility>

namespace lightcone::scenario::interpreter {

using analysis::checkers::Verdict;
using When = parser::Expect::Kind;

LineQuery& Interpreter::queryOf(std::size_t line)
{
    return m_queries.try_emplace(line, m_lines[line]).first->second;
}

/// Evaluates the line's query. In a real-time run, a query that cannot be evaluated now may succeed
/// later, so an evaluation error counts only when the line ends.
QueryResult Interpreter::evaluateQuery(std::size_t line, RunPort& port,
                                       std::optional<bool> explained)
{
    auto truth = queryOf(line).evaluate(port, explained);
    if (m_options.realTime) {
        truth.problem.clear();
    }
    return truth;
}

/// Returns the reason why a waiting line has not finished.
Interpreter::FailureReason Interpreter::whyNotYet(std::size_t line, std::string what, RunPort& port)
{
    if (const auto* until = statementOf<parser::Until>(m_lines[line]);
        until != nullptr && !until->query) {
        const auto open = port.openRequests();
        return {std::move(what),
                fmt::format("{} {} no answer", open,
                            language::plural(open, "request has", "requests have"))};
    }
    auto& query = queryOf(line);
    return {std::move(what), query.whyNotYet(m_states[line].at, port), query.problem()};
}

void Interpreter::startExpectation(std::size_t line, const parser::Expect& expect, RunPort& port)
{
    completeLine(LineState::Status::Waiting, port);
    const auto last = port.last();
    if (expect.kind == When::NoWriteLost) {
        conclude(line, port.checkLostWrites(), port);
    } else if (expect.kind == When::NoWriteErased) {
        conclude(line, port.checkErasedWrites(), port);
    } else if (expect.kind == When::Violated) {
        if (!m_options.realTime) {
            conclude(line, port.isViolated(m_lines[line]), {"does not hold"}, port);
        }
    } else if (expect.kind == When::Now) {
        auto& query = queryOf(line);
        query.startAfter(EventId(last.value - (last ? 1 : 0)));
        auto truth = query.evaluate(port, false);
        if (query.isEventQuery(port)) {
            truth.values = "it asks about events, and sees only the newest; 'expect eventually', "
                           "'always' and 'never' see the later ones";
        }
        conclude(line, truth.any, {"does not hold", truth.values, truth.problem}, port);
    } else {
        queryOf(line).startAfter(last);
        m_watches.push_back({line});
        if (expect.kind == When::Eventually) {
            m_watches.back().deadline = endOfWait(port.now(), expect.within);
        }
    }
}

void Interpreter::checkWatches(RunPort& port)
{
    for (std::size_t i = 0; i < m_watches.size();) {
        const auto line = m_watches[i].line;
        const auto* expect = statementOf<parser::Expect>(m_lines[line]);
        const auto when = expect != nullptr ? expect->kind : When::Eventually;
        const auto truth = when == When::Eventually
            ? evaluateQuery(line, port)
            : evaluateQuery(line, port, when == When::Never);
        const bool broken =
            (when == When::Always && !truth.all) || (when == When::Never && truth.any);
        const bool kept = when == When::Eventually && truth.any;
        if (!broken && !kept && truth.problem.empty()) {
            ++i;
            continue;
        }
        m_watches.erase(m_watches.begin() + static_cast<std::ptrdiff_t>(i));
        if (expect == nullptr) {
            decideQuestion(line, truth.first ? truth.first : port.newestChange(),
                           {.problem = truth.problem}, port);
        } else {
            conclude(line, kept, {"was broken", truth.values, truth.problem}, port);
        }
    }
}

void Interpreter::handleDeadline(std::size_t line, RunPort& port)
{
    if (const auto* until = statementOf<parser::Until>(m_lines[line]);
        until != nullptr && until->mayTimeOut) {
        m_queries.erase(line);
        completeLine(LineState::Status::NotChecked, port);
        return;
    }
    auto reason = whyNotYet(line, "was not true in time", port);
    if (std::erase_if(m_watches, [line](const WatchedQuery& each) { return each.line == line; })
        == 0) {
        if (!port.canContinue()) {
            reason.what = "can never become true: no further events are possible";
        }
        conclude(line, false, reason, port);
        skipRest();
    } else if (statementOf<parser::Ask>(m_lines[line]) != nullptr) {
        decideQuestion(line, {}, reason, port);
    } else {
        conclude(line, false, reason, port);
    }
}

/// Records an expectation that has not failed. The event says "passed" only if something was
/// examined, and otherwise "not checked".
void Interpreter::concludeWithoutFailure(std::size_t line, std::uint64_t examined, RunPort& port)
{
    const std::uint8_t detail = examined > 0 ? 1 : trace::notCheckedDetail;
    m_states[line] = {LineState::Status::Passed,
                      port.record(trace::Kind::Expect, m_lines[line].text, detail, {})};
    m_states[line].examined = examined;
}

/// Records the result of an expectation. An expectation that could not be evaluated also fails the
/// run.
void Interpreter::conclude(std::size_t line, bool held, const FailureReason& reason, RunPort& port)
{
    const auto& planned = m_lines[line];
    const auto query = m_queries.extract(line);
    if (held && reason.problem.empty()) {
        concludeWithoutFailure(line, query ? query.mapped().examined() : 1, port);
        return;
    }
    auto verdict = reason.problem.empty()
        ? Verdict::violated(fmt::format("'{}' {}{}", planned.text, reason.what, port.timeSuffix()))
        : Verdict::notChecked(fmt::format("'{}' cannot be judged{}: {}", planned.text,
                                          port.timeSuffix(), reason.problem));
    verdict.values = reason.problem.empty() ? reason.values : "";
    // Only a real-time run stores the reason in the event. A simulation recomputes the reason when
    // it is repeated.
    verdict.event = port.record(trace::Kind::Expect,
                                m_options.realTime ? verdict.sentence() : planned.text, 0, {});
    m_states[line] = {LineState::Status::Failed, verdict.event};
    fail(planned, std::move(verdict));
}

/// Records the verdict of an external checker, such as the linearizability checker. A suspect
/// verdict, or a verdict with nothing to examine, causes only a warning.
void Interpreter::conclude(std::size_t line, const Verdict& verdict, RunPort& port)
{
    if (verdict.isViolated()) {
        conclude(line, false, {"does not hold (" + verdict.text + ")"}, port);
        return;
    }
    if (verdict.status() == analysis::checkers::VerdictStatus::NotChecked && !verdict.isVacuous()) {
        conclude(line, false, {.problem = verdict.text}, port);
        return;
    }
    m_queries.erase(line);
    concludeWithoutFailure(line, verdict.examined(), port);
    if (verdict.status() != analysis::checkers::VerdictStatus::Holds) {
        addWarning({m_lines[line].line.position.line, m_states[line].at,
                    fmt::format("'{}' is {}: {}", m_lines[line].text,
                                verdict.status() == analysis::checkers::VerdictStatus::Suspect
                                    ? "suspect"
                                    : "not checked",
                                verdict.text)});
    }
}

void Interpreter::startQuestion(std::size_t line, const parser::Ask& question, RunPort& port)
{
    auto about = port.focusOf(m_lines[line], m_stop.at);
    m_stop = {port.record(trace::Kind::Ask, question.text, 0, {})};
    completeLine(LineState::Status::Done, port);
    m_states[line].about = std::move(about);
    m_asked = line;
    if (!question.when) {
        return;
    }
    queryOf(line).startAfter(port.last());
    if (!m_options.realTime && !queryOf(line).isEventQuery(port)) {
        if (const auto truth = evaluateQuery(line, port, true);
            truth.any || !truth.problem.empty()) {
            decideQuestion(
                line, {},
                {"holds already when the question is asked,", truth.values, truth.problem}, port);
            return;
        }
    }
    m_watches.push_back({line, endOfWait(port.now(), question.within)});
}

/// Records which event decided a question, or why none did.
void Interpreter::decideQuestion(std::size_t line, EventId by, const FailureReason& failed,
                                 RunPort& port)
{
    const auto& [why, values, problem] = failed;
    m_queries.erase(line);
    const auto& question = std::get<parser::Ask>(m_lines[line].line.statement);
    const bool decided = by && problem.empty();
    const auto event = port.record(trace::Kind::Expect, question.when->text, decided ? 1 : 0, by);
    auto& state = m_states[line];
    state.status = decided ? LineState::Status::Passed : LineState::Status::Failed;
    state.decidedAt = decided ? by : EventId{};
    state.verdictAt = event;
    if (decided) {
        state.examined = 1;
        m_stop = {event, line};
        return;
    }
    auto text = fmt::format(
        "nothing decides the question \"{}\": '{}' {}", question.text, question.when->text,
        problem.empty() ? why + port.timeSuffix() : "cannot be judged: " + problem);
    auto verdict = problem.empty() ? Verdict::violated(std::move(text), event)
                                   : Verdict::notChecked(std::move(text), event);
    verdict.values = values;
    fail(m_lines[line], std::move(verdict));
}

/// Stops watching for the events that decide questions, and returns the lines of those questions.
std::vector<std::size_t> Interpreter::takeQuestions()
{
    std::vector<std::size_t> lines;
    std::erase_if(m_watches, [&](const WatchedQuery& watch) {
        const bool isQuestion = statementOf<parser::Ask>(m_lines[watch.line]) != nullptr;
        if (isQuestion) {
            lines.push_back(watch.line);
        }
        return isQuestion;
    });
    return lines;
}

void Interpreter::failQuestions(RunPort& port)
{
    for (const auto line : takeQuestions()) {
        decideQuestion(line, {}, whyNotYet(line, "was not true when the run stopped", port), port);
    }
}

void Interpreter::finish(RunPort& port)
{
    checkWatches(port);
    failQuestions(port);
    m_faultSteps.clear();
    for (const auto& [line, deadline] : std::exchange(m_watches, {})) {
        if (!deadline) {
            conclude(line, true, {.problem = queryOf(line).problem()}, port);
        } else if (!m_stopped) {
            conclude(line, false, whyNotYet(line, "was not true when the run ended", port), port);
        }
    }
    for (std::size_t line = 0; m_options.realTime && line < m_lines.size(); ++line) {
        const auto* expect = statementOf<parser::Expect>(m_lines[line]);
        if (expect != nullptr && expect->kind == When::Violated) {
            conclude(line, port.isViolated(m_lines[line]), {"does not hold"}, port);
        }
    }
    m_next = m_lines.size();
}

bool Interpreter::expectsViolation(std::string_view invariant) const
{
    return std::ranges::any_of(m_lines, [&](const parser::PlannedLine& line) {
        const auto* expect = statementOf<parser::Expect>(line);
        return expect != nullptr && expect->kind == When::Violated
            && (expect->query.text.empty() || expect->query.text == invariant);
    });
}

std::vector<LineReport> Interpreter::report(bool over) const
{
    using LineStatus = LineReport::Status;
    std::map<std::size_t, const Verdict*> failed;
    for (const auto& failure : m_failures) {
        failed.emplace(failure.line, &failure);
    }
    std::vector<LineReport> all;
    all.reserve(m_lines.size());
    for (std::size_t i = 0; i < m_lines.size(); ++i) {
        const auto& state = m_states[i];
        const auto* expect = statementOf<parser::Expect>(m_lines[i]);
        all.push_back({m_lines[i].line.position.line, m_lines[i].text, expect != nullptr,
                       state.status, state.at});
        auto& line = all.back();
        if (const auto length = m_lines[i].line.length) {
            line.text += " for " + toScenarioText(*length);
        }
        if (const auto& repetition = m_lines[i].line.repetition) {
            line.text += " " + toText(*repetition);
        }
        if (state.status == LineStatus::Failed) {
            line.verdict = *failed.at(line.line);
        } else if (state.status == LineStatus::Passed
                   || (state.status == LineStatus::Waiting && over)) {
            const auto query = m_queries.find(i);
            const bool watches =
                query != m_queries.end() && expect != nullptr && expect->kind != When::Eventually;
            line.verdict = state.status == LineStatus::Passed ? Verdict::holds(state.examined)
                : watches ? Verdict::holds(query->second.examined())
                          : Verdict::holds(0, "the run stopped before the expectation was decided");
            line.status = line.verdict.isVacuous() ? LineStatus::NotChecked : LineStatus::Passed;
        }
    }
    return all;
}

} // namespace lightcone::scenario::interpreter
