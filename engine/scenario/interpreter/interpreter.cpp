/// Executes a scenario's lines in order and at their times.
#include "engine/scenario/interpreter/interpreter.h"

#include <array>

namespace lightcone::scenario::interpreter {

std::string_view nameOf(LineReport::Status is)
{
    constexpr std::array<std::string_view, 6> names{"not reached", "waiting", "done",
                                                    "held",        "failed",  "not judged"};
    return names.at(static_cast<std::size_t>(is));
}

std::vector<parser::PlannedLine> unboundLines(const std::vector<parser::Line>& lines)
{
    std::vector<parser::PlannedLine> planned;
    planned.reserve(lines.size());
    for (const auto& line : lines) {
        planned.push_back({line, toText(line.statement)});
    }
    return planned;
}

Interpreter::Interpreter(std::span<const parser::PlannedLine> lines, InterpreterOptions options)
    : m_lines(lines)
    , m_options(options)
    , m_states(lines.size())
{
    for (std::size_t line = 0; line < lines.size(); ++line) {
        if (const auto& query = lines[line].query; query && query->usesPastStates()) {
            m_askPastStates.push_back(line);
        }
    }
}

/// Returns the time for which the next line is scheduled. That time may be in the past.
Instant Interpreter::requestedTime() const
{
    const auto& when = m_lines[m_next].line.when;
    if (!when) {
        return m_arrived;
    }
    return when->kind == parser::LineTiming::Kind::After ? laterBy(m_arrived, when->time)
                                                         : Instant(when->time);
}

bool Interpreter::isReady(Instant now) const
{
    return m_next < m_lines.size() && requestedTime() <= now;
}

Instant Interpreter::endOfWait(Instant from, const std::optional<Duration>& within) const
{
    return laterBy(from, within.value_or(m_options.maxWait));
}

std::optional<Instant> Interpreter::waitEnds(Instant now) const
{
    std::optional<Instant> end;
    if (!isReady(now)) {
        end = m_next < m_lines.size() ? std::optional(requestedTime()) : std::nullopt;
    } else if (const auto* run = statementOf<parser::RunFor>(m_lines[m_next])) {
        end = laterBy(m_began, run->time);
    }
    const auto* step = nextFaultStep();
    return step != nullptr && step->at > now && (!end || step->at < end) ? step->at : end;
}

const parser::PlannedLine* Interpreter::dueLine(Instant now) const
{
    if (const auto* step = nextFaultStep(); step != nullptr && step->at <= now) {
        return &m_lines[step->line];
    }
    const bool isDue = isReady(now) && statementOf<parser::Until>(m_lines[m_next]) == nullptr
        && statementOf<parser::RunFor>(m_lines[m_next]) == nullptr;
    return isDue ? &m_lines[m_next] : nullptr;
}

std::optional<Interpreter::Deadline> Interpreter::deadline(Instant now) const
{
    std::optional<Deadline> first;
    if (const auto* until = isReady(now) ? statementOf<parser::Until>(m_lines[m_next]) : nullptr) {
        first = {std::max(endOfWait(m_began, until->within), now), m_next};
    }
    for (const auto& watch : m_watches) {
        if (watch.deadline && (!first || std::max(*watch.deadline, now) < first->at)) {
            first = {std::max(*watch.deadline, now), watch.line};
        }
    }
    return first;
}

bool Interpreter::isDone() const
{
    return m_next >= m_lines.size() && nextFaultStep() == nullptr
        && std::ranges::none_of(m_watches,
                                [](const WatchedQuery& each) { return bool(each.deadline); });
}

void Interpreter::observe(RunPort& port)
{
    checkWatches(port);
    completeReadyLines(port);
    // Some later lines query past states. Show them the current states now, because these states
    // are no longer available when the lines run.
    for (const auto line : m_askPastStates) {
        if (line >= m_next && m_states[line].status == LineState::Status::NotReached) {
            queryOf(line).observeStates(port);
        }
    }
}

void Interpreter::completeReadyLines(RunPort& port)
{
    for (const auto now = port.now(); isReady(now);) {
        const auto* run = statementOf<parser::RunFor>(m_lines[m_next]);
        const auto* until = statementOf<parser::Until>(m_lines[m_next]);
        if (run == nullptr && until == nullptr) {
            return;
        }
        const bool hasQuery = until != nullptr && until->query;
        if (m_states[m_next].status == LineState::Status::NotReached) {
            m_states[m_next] = {LineState::Status::Waiting, port.last()};
            m_began = now;
            warnIfLate(m_next, requestedTime(), m_earliest, now, port.last());
            if (hasQuery) {
                queryOf(m_next).startAfter(port.last());
            }
        }
        if (hasQuery) {
            const auto truth = evaluateQuery(m_next, port);
            if (!truth.problem.empty()) {
                conclude(m_next, false, {.problem = truth.problem}, port);
                skipRest();
                return;
            }
            if (!truth.any) {
                return;
            }
            m_queries.erase(m_next);
        } else if (run != nullptr ? now < laterBy(m_began, run->time) : port.openRequests() != 0) {
            return;
        }
        completeLine(LineState::Status::Passed, port);
        m_states[m_next - 1].examined = 1;
    }
}

void Interpreter::completeLine(LineState::Status is, RunPort& port)
{
    const auto& line = m_lines[m_next];
    if (const auto& when = line.line.when) {
        m_earliest = when->kind == parser::LineTiming::Kind::After
            ? laterBy(m_earliest, when->time)
            : std::max(m_earliest, Instant(when->time));
    }
    if (const auto* run = statementOf<parser::RunFor>(line)) {
        m_earliest = laterBy(m_earliest, run->time);
    }
    m_states[m_next++] = {is, port.last()};
    m_arrived = port.now();
}

/// Skips all lines after a failed line, because they depend on its result.
void Interpreter::skipRest()
{
    m_next = m_lines.size();
    m_faultSteps.clear();
    takeQuestions();
}

bool Interpreter::performLine(RunPort& port)
{
    if (const auto* step = nextFaultStep(); step != nullptr && step->at <= port.now()) {
        performFaultStep(port);
        return true;
    }
    m_asked.reset();
    const auto index = m_next;
    const auto& line = m_lines[index];
    const auto before = port.last();
    const auto expected = requestedTime();
    const auto earliest = m_earliest;
    const auto began = m_awaitedHistoryEnd ? m_began : port.now();
    const auto* expect = statementOf<parser::Expect>(line);
    if (expect != nullptr && expect->kind == parser::Expect::Kind::Linearizable) {
        m_began = began;
        m_awaitedHistoryEnd = m_awaitedHistoryEnd.value_or(before);
        const auto verdict = port.checkLinearizability(*m_awaitedHistoryEnd);
        if (!verdict) {
            return false;
        }
        m_awaitedHistoryEnd.reset();
        completeLine(LineState::Status::Waiting, port);
        conclude(index, *verdict, port);
    } else if (expect != nullptr) {
        startExpectation(index, *expect, port);
    } else if (const auto* say = statementOf<parser::Say>(line)) {
        auto about = port.focusOf(line, m_stop.at);
        recordNarration(*say, port);
        completeLine(LineState::Status::Done, port);
        m_states[index].about = std::move(about);
    } else if (const auto* question = statementOf<parser::Ask>(line)) {
        startQuestion(index, *question, port);
    } else if (statementOf<parser::Stop>(line) != nullptr) {
        completeLine(LineState::Status::Done, port);
        m_next = m_lines.size();
        m_stopped = true;
        m_faultSteps.clear();
        failQuestions(port);
        port.stop();
    } else if (const auto done = performAct(line, port); done) {
        completeLine(LineState::Status::Done, port);
        scheduleEnd(index, 1, port);
        scheduleRepetition(index, 1, port.now());
    } else {
        auto why = "cannot " + line.text + ": " + done.error().message;
        const auto at = m_options.realTime ? port.record(trace::Kind::Expect, why, 0, {}) : before;
        m_states[index] = {LineState::Status::Failed, at};
        fail(line, analysis::checkers::Verdict::violated(std::move(why), at));
        skipRest();
    }
    warnIfLate(index, expected, earliest, began, std::min(EventId(before.value + 1), port.last()));
    return true;
}

void Interpreter::recordNarration(const parser::Say& say, RunPort& port)
{
    m_stop = {port.record(trace::Kind::Say, say.text, 0, {})};
}

void Interpreter::runDueLines(RunPort& port)
{
    while (true) {
        observe(port);
        const auto now = port.now();
        if (dueLine(now) != nullptr && performLine(port)) {
            continue;
        }
        const auto first = deadline(now);
        if (!first || first->at > now) {
            return;
        }
        handleDeadline(first->line, port);
    }
}

Instant Interpreter::nextDue(Instant now) const
{
    const bool begins = isReady(now) && m_states[m_next].status == LineState::Status::NotReached
        && !m_awaitedHistoryEnd;
    const auto first = deadline(now);
    const auto* step = nextFaultStep();
    return begins || (step != nullptr && step->at <= now)
        ? now
        : std::min(waitEnds(now).value_or(Instant::max()), first ? first->at : Instant::max());
}

void Interpreter::fail(const parser::PlannedLine& line, analysis::checkers::Verdict verdict)
{
    verdict.line = line.line.position.line;
    m_failures.push_back(std::move(verdict).forRule(line.text));
}

bool Interpreter::canAdopt(std::span<const parser::PlannedLine> lines, Instant now) const
{
    const auto looksBack = [](const auto& line) {
        return line.query && line.query->usesPastStates();
    };
    const auto same = static_cast<std::size_t>(std::ranges::mismatch(m_lines, lines, {},
                                                                     &parser::PlannedLine::line,
                                                                     &parser::PlannedLine::line)
                                                   .in1
                                               - m_lines.begin());
    if (m_stopped || m_end || same < m_next || !m_askPastStates.empty()
        || std::ranges::any_of(lines, looksBack)) {
        return false;
    }
    if (same > m_next || m_next == lines.size()) {
        return true;
    }
    const auto& when = lines[m_next].line.when;
    return when && when->kind == parser::LineTiming::Kind::At && Instant(when->time) > now;
}

void Interpreter::adopt(std::span<const parser::PlannedLine> lines)
{
    if (m_next >= std::min(m_lines.size(), lines.size())
        || m_lines[m_next].line != lines[m_next].line) {
        m_states.resize(m_next);
        m_queries.erase(m_next);
    }
    m_lines = lines;
    m_states.resize(lines.size());
    for (auto& [index, query] : m_queries) {
        query.rebind(lines[index]);
    }
}

void Interpreter::skipRemainingLines(EventId at)
{
    m_asked.reset();
    if (m_next < m_lines.size() || nextFaultStep() != nullptr) {
        skipRemainingLines(ScriptEnd{at, m_next});
    }
}

void Interpreter::skipRemainingLines(const ScriptEnd& end)
{
    m_end = end;
    m_next = m_lines.size();
    m_asked.reset();
}

} // namespace lightcone::scenario::interpreter
