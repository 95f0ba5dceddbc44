#include "engine/session/library/lesson_schedule.h"

#include "engine/core/check.h"
#include "engine/lesson/pacing.h"
#include "engine/lesson/reading_time.h"
#include "engine/session/runner/statement.h"

#include <algorithm>
#include <utility>

namespace lightcone::session {
namespace {

/// A question shows its choices, and its verdict the right answer.
void addQuestion(const scenario::Ask& ask, const LineState& state,
                 const scenario::Narration& narration, std::vector<ToldText>& texts)
{
    ToldText question{ToldText::Kind::Question, narration(ask.text), state.at};
    auto shown = question.text;
    for (const auto& choice : ask.choices) {
        shown += " " + narration(choice);
    }
    question.stands = lesson::readingTime(shown);
    texts.push_back(std::move(question));
    if (state.is != LineState::Is::Held || !ask.answer) {
        return;
    }
    const auto answer = narration(*ask.answer);
    const auto because = ask.because ? narration(*ask.because) : std::string();
    ToldText verdict{ToldText::Kind::Verdict, because.empty() ? answer : because, state.judgedAt};
    verdict.stands = lesson::readingTime(answer + " " + because);
    texts.push_back(std::move(verdict));
}

std::vector<ToldText> textsOf(const Runner& run, const scenario::Narration& narration)
{
    std::vector<ToldText> texts;
    for (std::size_t i = 0; i < run.plan().lines.size(); ++i) {
        const auto& state = run.lines()[i];
        if (!state.at) {
            continue;
        }
        if (const auto* say = statementOf<scenario::Say>(run.plan().lines[i])) {
            ToldText text{ToldText::Kind::Text, narration(say->text), state.at};
            text.stands = lesson::readingTime(text.text);
            texts.push_back(std::move(text));
        } else if (const auto* ask = statementOf<scenario::Ask>(run.plan().lines[i])) {
            addQuestion(*ask, state, narration, texts);
        }
    }
    std::ranges::sort(texts, {}, &ToldText::at); // a verdict can come after later texts
    return texts;
}

} // namespace

LessonSchedule scheduleOf(const Recording& recording, const scenario::Narration& narration)
{
    check(recording.run != nullptr, "a scenario that was run here");
    LessonSchedule schedule;
    schedule.texts = textsOf(*recording.run, narration);
    EventId from;
    const auto pass = [&](EventId to) {
        const lesson::Pacing pacing(recording.trace, from, to);
        schedule.longestWait = std::max(schedule.longestWait, pacing.longestStill());
        schedule.length += pacing.length();
        from = to;
    };
    for (auto& text : schedule.texts) {
        pass(text.at);
        text.comes = schedule.length;
        schedule.length += text.stands;
    }
    pass(EventId(recording.trace->size()));
    return schedule;
}

} // namespace lightcone::session
