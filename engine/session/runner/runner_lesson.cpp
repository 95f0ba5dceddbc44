#include "engine/core/check.h"
#include "engine/scenario/binding.h"
#include "engine/session/runner/runner.h"
#include "engine/session/runner/statement.h"
#include "engine/session/runner/text_focus.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

/// The lines of a scenario that make it a lesson: texts, and questions that an event decides.
namespace lightcone::session {

void Runner::tell(std::size_t line, const scenario::Say& say, const RunOutput& output)
{
    auto about = focusOf(line, say.about, output);
    m_stop = {annotate(trace::Kind::Say, say.text, 0, output)};
    pass(LineState::Is::Done);
    m_lines[line].about = std::move(about);
}

void Runner::leaveScript()
{
    m_asked.reset();
    if (m_nextLine < m_lines.size()) {
        leaveScript({last(), m_nextLine});
    }
}

void Runner::leaveScript(const ScriptEnd& end)
{
    m_scriptEnd = end;
    m_nextLine = m_lines.size();
    m_asked.reset();
}

lesson::Focus focusOfSubjects(const scenario::Plan& plan, const scenario::PlannedLine& line,
                              const std::vector<scenario::Subject>& subjects,
                              const query::Cluster& cluster,
                              const std::function<lesson::Focus(const query::Query&)>& ofEvents)
{
    lesson::Focus focus;
    const scenario::BindingContext context{&plan, &cluster};
    for (std::size_t i = 0; i < subjects.size(); ++i) {
        const auto& subject = subjects[i];
        const auto& query = line.about[i];
        if (query && query->asksEvents()) {
            focus.add(ofEvents(*query));
        } else if (query) {
            for (std::size_t node = 0; node < cluster.size(); ++node) {
                if (query->holdsFor(cluster, node)) {
                    focus.add({{cluster.id(node)}});
                }
            }
        } else if (const auto from = nodeOf(subject.what, context); from && !subject.to) {
            focus.add({{*from}});
        } else if (const auto to = from ? nodeOf(*subject.to, context) : from; to) {
            focus.add({{}, {{*from, *to}}});
        }
    }
    return focus;
}

std::vector<EventId> newestMatches(const query::Query& query, const trace::TracePtr& trace,
                                   EventId after, EventId last)
{
    std::vector<EventId> found;
    query::EventFilter filter(query, trace);
    filter.pass(after);
    while (filter.judged() < last.value) {
        if (filter.next()) {
            found.emplace_back(filter.judged());
        }
    }
    const auto old = found.size() - std::min(found.size(), lesson::mostEvents);
    found.erase(found.begin(), found.begin() + static_cast<std::ptrdiff_t>(old));
    return found;
}

/// nullptr if the text names nothing.
Runner::FocusPtr Runner::focusOf(std::size_t line, const std::vector<scenario::Subject>& subjects,
                                 const RunOutput& output) const
{
    if (subjects.empty()) {
        return nullptr;
    }
    return std::make_shared<const lesson::Focus>(focusOfSubjects(
        *m_plan, m_plan->lines[line], subjects, cluster(), [&](const query::Query& query) {
            const auto events = newestOf(query, output);
            return lesson::focusOn(*output.history, events, last());
        }));
}

/// The newest events since the last text for which a query holds.
std::vector<EventId> Runner::newestOf(const query::Query& query, const RunOutput& output) const
{
    check(output.history != nullptr, "a query about events is asked where there is a history");
    return newestMatches(query, output.history, m_stop.at, last());
}

void Runner::startQuestion(std::size_t line, const scenario::Ask& question, const RunOutput& output)
{
    auto about = focusOf(line, question.about, output);
    m_stop = {annotate(trace::Kind::Ask, question.text, 0, output)};
    pass(LineState::Is::Done);
    m_lines[line].about = std::move(about);
    m_asked = line;
    if (!question.when) {
        return;
    }
    m_judged[line] = last().value;
    if (!m_plan->lines[line].query->asksEvents()) {
        if (const auto truth = ask(line, output, true); truth.any || !truth.problem.empty()) {
            decide(line, {},
                   {"holds already when the question is asked,", truth.values, truth.problem},
                   output);
            return;
        }
    }
    m_watches.push_back({line, now() + question.within.value_or(longestWait)});
}

/// Records which event decided a question, or why none did.
void Runner::decide(std::size_t line, EventId by, const Reason& failed, const RunOutput& output)
{
    const auto& [why, values, problem] = failed;
    forgetQuery(line);
    const auto& planned = m_plan->lines[line];
    const auto& question = *statementOf<scenario::Ask>(planned);
    const bool decided = by && problem.empty();
    const auto event =
        annotate(trace::Kind::Expect, question.when->text, decided ? 1 : 0, output, by);
    auto& state = m_lines[line];
    state.is = decided ? LineState::Is::Held : LineState::Is::Failed;
    state.decidedAt = decided ? by : EventId{};
    state.judgedAt = event;
    if (decided) {
        m_stop = {event, line};
        return;
    }
    const auto reason = problem.empty() ? fmt::format("{} at {}", why, toText(now()))
                                        : "cannot be judged: " + problem;
    m_failures.push_back({planned.line.place.line, event,
                          fmt::format("nothing decides the question \"{}\": '{}' {}", question.text,
                                      question.when->text, reason),
                          values});
}

/// Ends the wait for the events that decide questions, and returns the questions' lines.
std::vector<std::size_t> Runner::takeQuestions()
{
    std::vector<std::size_t> lines;
    std::erase_if(m_watches, [&](const Watch& watch) {
        const bool isQuestion = statementOf<scenario::Ask>(m_plan->lines[watch.line]) != nullptr;
        if (isQuestion) {
            lines.push_back(watch.line);
            forgetQuery(watch.line);
        }
        return isQuestion;
    });
    return lines;
}

/// The event that changed the nodes' states since the queries were last evaluated: a step, or what
/// an act did.
EventId Runner::newestChange(const RunOutput& output) const
{
    if (m_observed > m_moved || !output.history) {
        return m_observed > m_moved ? m_observed : last();
    }
    for (auto number = m_moved.value + 1; number < last().value; ++number) {
        if ((*output.history)[EventId(number)].kind != trace::Kind::Act) {
            return EventId(number);
        }
    }
    return last();
}

} // namespace lightcone::session
