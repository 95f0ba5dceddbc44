#pragma once

#include "engine/scenario/parser/scenario.h"
#include "engine/trace/trace.h"

#include <optional>
#include <string>
#include <vector>

/// Runs that differ from a lesson. Each is a scenario of its own, so a session shows it as a
/// branch.
namespace lightcone::lessons {

/// Where the lesson's own lines end in a run.
struct LessonEnd
{
    EventId event{};
    Instant at{};
    std::size_t texts = 0; ///< it ends after that many texts and questions; 0: after all its lines
};

struct TimedAct
{
    Duration after{}; ///< since the lesson's end
    std::string line{};
    /// If not 0, how many events since then came before it. That places it within its instant.
    std::uint64_t events = 0;
    friend bool operator==(const TimedAct&, const TimedAct&) = default;
};

/// What a reader did with a lesson, apart from the numbers of its events.
struct LessonVariation
{
    std::vector<scenario::parser::Setting> settings{}; ///< that replace those of the cluster line
    std::vector<TimedAct> acts{};
    Duration length{}; ///< from the lesson's end to the run's
    std::uint64_t events = 0; ///< the same in events, as in TimedAct
    bool continuesTryOrSolution = false; ///< it continues a try or a solution
};

/// The lesson, then the lines, then a text that says `then` unless that is empty. Its run has the
/// events of the lesson, and more. A line `set KEY=VALUE` changes the cluster line instead, as in
/// scenarioOf().
std::string lessonWithLines(const scenario::parser::Scenario&,
                            const std::vector<std::string>& lines, const std::string& then = {});

/// The setting of a line `set KEY=VALUE`; nothing for any other line.
std::optional<scenario::parser::Setting> settingIn(std::string_view line);

/// The lesson, then the acts at their times from its end. With other settings the lesson's acts and
/// waits run as lines, but its texts and expectations are left out: they speak of another run. A
/// wait that does not come true then ends after its time.
std::string scenarioOf(const scenario::parser::Scenario& lesson, const LessonEnd&,
                       const LessonVariation&);

/// Where the lesson ends in a run of it, of lessonWithLines() or of scenarioOf(). `own` is the end
/// in the lesson's own run. Nothing if a line has failed before that.
std::optional<LessonEnd> lessonEndIn(const scenario::parser::Scenario& lesson, const LessonEnd& own,
                                     const trace::Trace&, EventId last);

/// The acts of a run after the lesson's end, up to `last`, with their exact times and places.
std::vector<TimedAct> actsAfter(const trace::Trace&, const LessonEnd&, EventId last);

/// What such a run adds to the lesson, up to `last` and `now`. Only a choice of one of the lesson's
/// controls counts as a setting.
LessonVariation variationIn(const scenario::parser::Scenario& lesson, const LessonEnd& own,
                            const trace::Trace&, EventId last, Instant now);

/// Whether a scenario gives its clients a load.
bool hasLoad(std::string_view text);

} // namespace lightcone::lessons
