#pragma once

#include "engine/lessons/lesson_schedule.h"
#include "engine/scenario/parser/scenario.h"
#include "engine/web/scenes/page_translations.h"

#include <optional>
#include <string>
#include <vector>

namespace lightcone::web {

using Step = lessons::ScheduledText;

/// Something that people can do in the window. Pages and slides only say it.
struct Suggestion
{
    std::string text;
    std::vector<std::pair<std::string, std::string>> details{}; ///< "Hint", and the hint
};

/// What a page or a set of slides tells. Its texts are translated.
struct Storyboard
{
    session::Recording recording{};
    PageTranslations translations{};
    std::string title{};
    std::string summary{};
    EventId from{}; ///< the event before the first one that is shown
    std::vector<Step> steps{}; ///< at least one, in order; the last one's text may be empty
    std::vector<std::string> learned{}; ///< these two belong to the last step
    std::vector<Suggestion> suggestions{};
    bool isLesson = false; ///< its stage lines apply

    [[nodiscard]] const trace::Trace& trace() const { return *recording.trace; }
    [[nodiscard]] Instant instantOf(EventId event) const
    {
        return event ? trace()[event].at : Instant{};
    }

    /// Names the paper if the step cites one of its sections; otherwise empty.
    [[nodiscard]] std::string paperOf(const Step&) const;

    /// The question that a verdict answers.
    [[nodiscard]] std::optional<std::size_t> questionOf(std::size_t verdict) const;
};

/// A lesson stops at its texts. Any other run stops at its faults, and in between wherever much has
/// happened.
Result<Storyboard> storyboardOf(const ExportSource&, const Progress& = {});

/// A story with one step without a text: the source's last event.
Result<Storyboard> singleStepStoryboardOf(const ExportSource&);

} // namespace lightcone::web
