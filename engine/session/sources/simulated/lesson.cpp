#include "engine/session/sources/simulated/simulated_source.h"

/// Handles the lesson texts and questions of a simulated branch.
namespace lightcone::session {

/// Returns true if the lesson has reached a stopping point since the event `before`.
bool SimulatedSource::reachedText(EventId before) const
{
    const auto& newest = run().newestStop();
    return newest.at > before
        && (!newest.verdictOf || m_inherited.answers->contains(*newest.verdictOf));
}

void SimulatedSource::answer(const std::string& choice)
{
    m_inherited.answers->insert_or_assign(*run().openQuestion(), choice);
    m_simulation->closeQuestion();
}

Result<void> SimulatedSource::runToEnd(const Progress& progress)
{
    for (auto before = last(); !isOver() && m_simulation->advance(); before = last()) {
        m_simulation->closeQuestion();
        if (isMemoryLow(before, last())) {
            return fail("the run is out of memory");
        }
        if (progress.cancelled()) {
            return fail("the run was cancelled");
        }
    }
    return {};
}

/// Closes a question that a replayed run asks again, if the user has already answered it.
void SimulatedSource::closeAnswered(ScenarioRunner& run, const Answers& answers)
{
    if (run.openQuestion() && answers.contains(*run.openQuestion())) {
        run.closeQuestion();
    }
}

std::optional<Question> SimulatedSource::question() const
{
    const auto asked = run().openQuestion();
    if (!asked) {
        return std::nullopt;
    }
    const auto& line = run().plan().lines[*asked].line;
    const auto& ask = std::get<scenario::parser::Ask>(line.statement);
    return Question{line.position.line, ask.text, ask.choices};
}

} // namespace lightcone::session
