#include "engine/lessons/outline.h"

#include "engine/scenario/pacing/reading_time.h"
#include "engine/scenario/parser/stage_director.h"

#include <algorithm>

namespace lightcone::lessons {
namespace {

/// The typical duration of the transition between two texts.
constexpr Duration typicalTransition = std::chrono::seconds(4);

} // namespace

LessonOutline::LessonOutline(const Lines& lines, std::uint64_t events)
{
    const auto reported = [&](EventId event) { return event && event.value <= events; };
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const auto& line = lines[i];
        if (line.kind == session::LineResult::Kind::Expect) {
            continue;
        }
        m_texts.push_back(i);
        if (line.state == session::LineResult::State::NotReached || !reported(line.at)) {
            ++m_ahead;
            continue;
        }
        const bool asks = line.kind == session::LineResult::Kind::Ask;
        m_stops.push_back({asks ? StopPoint::Kind::Question : StopPoint::Kind::Text, i, line.at});
        if (asks && line.isDecidedByEvent && line.userAnswer && reported(line.decidedAt)) {
            m_stops.push_back({StopPoint::Kind::Verdict, i, line.decidedAt});
        }
    }
    std::ranges::stable_sort(m_stops, {}, &StopPoint::at);
}

std::size_t LessonOutline::stopIndexAt(EventId event) const
{
    const auto after = std::ranges::upper_bound(m_stops, event, {}, &StopPoint::at);
    return after == m_stops.begin() ? m_stops.size()
                                    : static_cast<std::size_t>(after - m_stops.begin()) - 1;
}

std::size_t LessonOutline::textIndexOf(const StopPoint& stop) const
{
    return static_cast<std::size_t>(std::ranges::find(m_texts, stop.line) - m_texts.begin());
}

QuizScore scoreOf(const LessonOutline::Lines& lines, const Answers& answers,
                  const std::set<std::size_t>& skipped)
{
    QuizScore score;
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const auto& line = lines[i];
        if (!line.isDecidedByEvent || !line.userAnswer || !line.decidedAt || skipped.contains(i)) {
            continue;
        }
        const auto again = answers.find(i);
        if (again == answers.end() && line.userAnswer->empty()) {
            continue; // This question of a recording has not been answered.
        }
        ++score.decided;
        if ((again != answers.end() ? again->second : *line.userAnswer) == line.correctAnswer) {
            ++score.right;
        } else {
            score.wrong.push_back(i);
        }
    }
    return score;
}

Duration timeToRead(const session::LineResult& line, StopPoint::Kind kind,
                    const Translate& translate)
{
    if (kind == StopPoint::Kind::Verdict) {
        return scenario::pacing::readingTime(translate(line.correctAnswer.value_or("")) + " "
                                             + translate(line.because));
    }
    auto text = translate(line.text);
    for (const auto& choice : line.choices) {
        text += " " + translate(choice);
    }
    return scenario::pacing::readingTime(text);
}

scenario::pacing::Pacing stagedPacing(const trace::TracePtr& trace, EventId from, EventId to)
{
    scenario::parser::StageDirector director(trace);
    const auto isSeen = [&](EventId message) {
        const auto staging = director.stagingAt(std::max(message, EventId(from.value + 1)));
        return !staging || staging->boardPicture || staging->showsMessage(*trace, message);
    };
    return {trace, from, to, isSeen};
}

Duration roundedToTwoDigits(Duration time)
{
    std::int64_t step = 1;
    while (time.count() / step >= 100) {
        step *= 10;
    }
    return Duration((time.count() + step / 2) / step * step);
}

Duration timeLeft(const LessonOutline& outline, const LessonOutline::Lines& lines,
                  std::size_t reported, const Translate& translate)
{
    Duration left{};
    for (auto i = reported; i < outline.texts().size(); ++i) {
        const auto& line = lines[outline.texts()[i]];
        left += typicalTransition + timeToRead(line, StopPoint::Kind::Text, translate);
        if (line.isDecidedByEvent) {
            left += typicalTransition + timeToRead(line, StopPoint::Kind::Verdict, translate);
        }
    }
    return left;
}

} // namespace lightcone::lessons
