#include "engine/lessons/lesson_schedule.h"

#include "engine/core/check.h"
#include "engine/lessons/machine.h"
#include "engine/session/library/real_lesson.h"
#include "engine/session/line_results.h"

#include <algorithm>
#include <utility>

namespace lightcone::lessons {
namespace {

/// Returns the snapshot of a session that shows the whole recording, with all questions unanswered.
session::Snapshot snapshotOf(const session::Recording& recording)
{
    session::Snapshot snapshot;
    snapshot.current = session::BranchId(1);
    auto& branch = snapshot.branches.emplace_back(session::Branch{snapshot.current, {}});
    branch.trace = recording.trace;
    branch.events = recording.trace->size();
    branch.now = branch.events > 0 ? (*branch.trace)[EventId(branch.events)].at : Instant{};
    branch.abilities.grow = false;
    if (recording.run) {
        snapshot.lineResults = session::lineResultsOf(*recording.run, {});
    } else {
        const auto scenario = session::realScenarioOf(recording);
        check(scenario.has_value(), "a scenario that was run here, or on a real system");
        snapshot.lineResults = session::recordedLessonLines(recording, *scenario);
    }
    for (auto& line : snapshot.lineResults) {
        line.userAnswer.emplace();
    }
    return snapshot;
}

/// Returns the Expect event that `decided` has caused, or else `decided` itself. The deciding step
/// is then shown completely, as if the engine had just stopped after that step.
EventId endOfDecision(const trace::Trace& trace, EventId decided)
{
    for (auto id = decided; id.value <= trace.size() && trace[id].at == trace[decided].at;
         ++id.value) {
        if (trace[id].kind == trace::Kind::Expect && trace[id].cause == decided) {
            return id;
        }
    }
    return decided;
}

ScheduledText presentTextOf(const LessonMachine& machine, const trace::Trace& trace)
{
    const auto& translate = machine.translations().translate;
    const auto& line = *machine.currentLine();
    ScheduledText text{machine.currentStop()->kind, translate(line.text),
                       machine.eventShownFor(machine.currentStop()->at)};
    text.displayTime = machine.readingTime();
    text.focus = machine.focus();
    text.coveredFields = machine.coveredFields();
    text.answer = line.correctAnswer ? translate(*line.correctAnswer) : std::string();
    for (const auto& choice : line.choices) {
        text.choices.push_back(translate(choice));
    }
    if (text.kind == ScheduledText::Kind::Verdict) {
        text.text = line.because.empty() ? text.answer : translate(line.because);
        text.at = std::max(text.at, endOfDecision(trace, machine.currentStop()->at));
    }
    return text;
}

/// Steps through the lesson as a reader would, and returns its texts in order.
std::vector<ScheduledText> textsOf(const session::Recording& recording,
                                   const scenario::parser::ScenarioTranslation& narration)
{
    LessonMachine machine;
    machine.setAnimated(false);
    machine.setTranslations({[&](const std::string& text) { return narration(text); }});
    machine.open(snapshotOf(recording));
    machine.startOrResume();
    std::vector<ScheduledText> texts;
    while (machine.isOnLessonPath() && !machine.hasEnded()) {
        texts.push_back(presentTextOf(machine, *recording.trace));
        machine.isAwaitingAnswer() ? machine.answer(machine.currentLine()->choices.at(0))
                                   : machine.goForward();
    }
    return texts;
}

} // namespace

LessonSchedule scheduleOf(const session::Recording& recording,
                          const scenario::parser::ScenarioTranslation& narration)
{
    LessonSchedule schedule;
    schedule.texts = textsOf(recording, narration);
    EventId from;
    const auto pass = [&](EventId to) {
        const auto pacing = stagedPacing(recording.trace, from, to);
        schedule.longestWait = std::max(schedule.longestWait, pacing.longestStillTime());
        schedule.length += pacing.length();
        from = to;
    };
    for (auto& text : schedule.texts) {
        pass(text.at);
        text.appearsAfter = schedule.length;
        schedule.length += text.displayTime;
    }
    pass(EventId(recording.trace->size()));
    return schedule;
}

} // namespace lightcone::lessons
