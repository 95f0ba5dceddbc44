#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/scenario/pacing/pacing.h"
#include "engine/session/session.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace lightcone::lessons {

/// Translates a text of the scenario, or returns it unchanged.
using Translate = std::function<std::string(const std::string&)>;

/// A place where a lesson waits for the person.
struct StopPoint
{
    enum class Kind : std::uint8_t { Text, Question, Verdict };
    Kind kind = Kind::Text;
    std::size_t line = 0; ///< its index in Snapshot::lessons
    EventId at{};
    friend bool operator==(const StopPoint&, const StopPoint&) = default;
};

/// The user's answers, by the index of their line in Snapshot::lessons. They override the session's
/// answers.
using Answers = std::map<std::size_t, std::string>;

/// How many of the decided questions were answered right.
struct QuizScore
{
    std::size_t right = 0;
    std::size_t decided = 0;
    std::vector<std::size_t> wrong{}; ///< indices into Snapshot::lessons
};

/// The places of a lesson, read from the lines of its scenario.
class LessonOutline
{
public:
    using Lines = std::vector<session::LineResult>;

    LessonOutline() = default;

    /// The lesson has shown the first `events` events. Later events are still to come.
    LessonOutline(const Lines& lines, std::uint64_t events);

    /// The stops that the lesson has reached, in run order.
    [[nodiscard]] const std::vector<StopPoint>& stops() const { return m_stops; }

    /// All texts and questions in the order of the scenario, as indices into Snapshot::lessons.
    [[nodiscard]] const std::vector<std::size_t>& texts() const { return m_texts; }

    /// The position of a stop's line in texts().
    [[nodiscard]] std::size_t textIndexOf(const StopPoint&) const;

    /// Whether a text or a question is still to come.
    [[nodiscard]] bool hasMore() const { return m_ahead > 0; }

    /// The last place at or before an event, as an index of stops(); stops().size() if there is
    /// none.
    [[nodiscard]] std::size_t stopIndexAt(EventId event) const;

private:
    std::vector<StopPoint> m_stops;
    std::vector<std::size_t> m_texts;
    std::size_t m_ahead = 0;
};

QuizScore scoreOf(const LessonOutline::Lines& lines, const Answers& answers);

/// The time that the texts after the first `told` texts take at the automatic pace.
Duration timeLeft(const LessonOutline& outline, const LessonOutline::Lines& lines,
                  std::size_t reported, const Translate& translate);

/// The pace between two events of a lesson. A message that its stage lines hide takes no time,
/// unless a board shows what it does.
scenario::pacing::Pacing stagedPacing(const trace::TracePtr&, EventId from, EventId to);

/// Two digits are enough for a time that is read in passing: 160 ms, not 162.82 ms.
Duration roundedToTwoDigits(Duration time);

/// The time to read a text, a question with its choices, or a verdict with its answer.
Duration timeToRead(const session::LineResult& line, StopPoint::Kind, const Translate& translate);

} // namespace lightcone::lessons
