#pragma once

#include "engine/lessons/machine.h"
#include "engine/render/drawing/vocabulary.h"

namespace lightcone::lessons {

/// Translates the pattern, then fills its placeholders in order. The placeholders have names, as in
/// "{part} of {whole}", because a template with {} would also match texts in users' lessons.
std::string translateAndFill(const render::Vocabulary& vocabulary, std::string_view pattern,
                             std::initializer_list<std::string_view> values = {});

/// Returns the name that the pictures show for a node.
std::string nodeDisplayName(const trace::RunInfo&, NodeId, const render::Vocabulary&);

/// One metric for a control's previous choice and its current choice.
struct ComparedMetric
{
    std::string title;
    std::array<MetricValue, 2> values{};
    std::array<std::string, 2> texts{};
    std::optional<std::size_t> better{}; ///< the index of the better side
    double maxValue = 0; ///< the value that fills a bar
};

struct ComparedChoices
{
    std::string title; ///< names the control and its current choice
    std::array<std::string, 2> names{};
    std::vector<ComparedMetric> metrics{};
    bool isLessonsOwn = false; ///< true if the lesson has chosen the metrics
    std::vector<std::string> failures{};
    std::vector<std::string> notes{};
};

/// Formats the texts about a task or a control for the window and playable pages, in the reader's
/// language and with the names that the pictures show.
struct AttemptFormatter
{
    const scenario::parser::Exercises& offers;
    const AttemptState& attempt;
    Translate translate; ///< for the lesson's texts
    render::Vocabulary vocabulary;
    /// The shown run. If it is the solution's, steps get the words of the list of choices.
    const trace::Trace* trace = nullptr;

    /// Returns why the open task is not solved: a headline, and perhaps a second line.
    [[nodiscard]] std::string statusText() const;
    /// Returns the open task's solution as the steps that a reader would take with buttons and
    /// controls.
    [[nodiscard]] std::vector<std::string> solutionSteps() const;
    /// Compares the last two choices. Returns nullopt before the first choice. The metrics' texts
    /// are "…" while they are being measured.
    [[nodiscard]] std::optional<ComparedChoices> comparison() const;
};

} // namespace lightcone::lessons
