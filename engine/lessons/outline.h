#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/scenario/pacing/pacing.h"
#include "engine/session/session.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace lightcone::lessons {

/// Translates a text of the scenario, or returns it unchanged.
using Translate = std::function<std::string(const std::string&)>;

/// A point at which a lesson waits for the reader.
struct StopPoint
{
    enum class Kind : std::uint8_t { Text, Question, Verdict };
    Kind kind = Kind::Text;
    std::size_t line = 0; ///< index in Snapshot::lineResults
    EventId at{};
    friend bool operator==(const StopPoint&, const StopPoint&) = default;
};

/// The reader's answers, by the index of their line in Snapshot::lineResults. They override the
/// session's answers.
using Answers = std::map<std::size_t, std::string>;

/// How many of the decided questions were answered right.
struct QuizScore
{
    std::size_t right = 0;
    std::size_t decided = 0;
    std::vector<std::size_t> wrong{}; ///< indices into Snapshot::lineResults
};

/// The stops of a lesson, read from the lines of its scenario.
class LessonOutline
{
public:
    using Lines = std::vector<session::LineResult>;

    LessonOutline() = default;

    /// `events` is the number of events that the lesson has shown so far.
    LessonOutline(const Lines& lines, std::uint64_t events);

    /// Returns the stops that the lesson has reached, in run order.
    [[nodiscard]] const std::vector<StopPoint>& stops() const { return m_stops; }

    /// Returns all texts and questions in scenario order, as indices into Snapshot::lineResults.
    [[nodiscard]] const std::vector<std::size_t>& texts() const { return m_texts; }

    /// Returns the index of a stop's line in texts().
    [[nodiscard]] std::size_t textIndexOf(const StopPoint&) const;

    /// Returns true if a text or a question is still to come.
    [[nodiscard]] bool hasMore() const { return m_ahead > 0; }

    /// Returns the index in stops() of the last stop at or before an event, or stops().size() if
    /// there is none.
    [[nodiscard]] std::size_t stopIndexAt(EventId event) const;

private:
    std::vector<StopPoint> m_stops;
    std::vector<std::size_t> m_texts;
    std::size_t m_ahead = 0;
};

/// Counts the answers, except those to the questions at the `skipped` lines.
QuizScore scoreOf(const LessonOutline::Lines& lines, const Answers& answers,
                  const std::set<std::size_t>& skipped = {});

/// Estimates how long autoplay takes for the texts after the first `reported` texts.
Duration timeLeft(const LessonOutline& outline, const LessonOutline::Lines& lines,
                  std::size_t reported, const Translate& translate);

/// Returns the pacing between two events of a lesson. A message that the stage lines hide takes no
/// time, unless a board shows its effect.
scenario::pacing::Pacing stagedPacing(const trace::TracePtr&, EventId from, EventId to);

/// Rounds to two significant digits, which suffice for a time read in passing: 160 ms, not 162.82
/// ms.
Duration roundedToTwoDigits(Duration time);

/// Returns the time needed to read a text, a question with its choices, or a verdict with its
/// answer.
Duration timeToRead(const session::LineResult& line, StopPoint::Kind, const Translate& translate);

} // namespace lightcone::lessons
