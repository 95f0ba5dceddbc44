#pragma once

#include "engine/lessons/machine.h"
#include "engine/render/drawing/vocabulary.h"

namespace lightcone::lessons {

/// Translates the pattern, then fills its places in order. They have names, because a template
/// with {} would also match the texts of people's lessons.
std::string translateAndFill(const render::Vocabulary& vocabulary, std::string_view pattern,
                             std::initializer_list<std::string_view> values = {});

/// The name that the pictures give a node.
std::string nodeDisplayName(const trace::RunInfo&, NodeId, const render::Vocabulary&);

/// One figure of a control's last two choices: the one before, and the present one.
struct ComparedMetric
{
    std::string title;
    std::array<MetricValue, 2> values{};
    std::array<std::string, 2> texts{};
    std::optional<std::size_t> better{}; ///< the side that wins
    double maxValue = 0; ///< the value that fills a bar
};

struct ComparedChoices
{
    std::string title; ///< the control and its present choice
    std::array<std::string, 2> names{};
    std::vector<ComparedMetric> metrics{};
    bool isLessonsOwn = false; ///< the lesson has chosen the figures
    std::vector<std::string> failures{};
    std::vector<std::string> notes{};
};

/// What the window and playable pages say of a task or a control, in the reader's language and with
/// the names that the pictures show.
struct AttemptFormatter
{
    const scenario::parser::Exercises& offers;
    const AttemptState& attempt;
    Translate translate; ///< for the lesson's texts
    render::Vocabulary vocabulary;

    /// Why the open task is not solved: a headline, and perhaps a second line.
    [[nodiscard]] std::string statusText() const;
    /// The open task's solution as a reader would do it, with its buttons and the controls.
    [[nodiscard]] std::vector<std::string> solutionSteps() const;
    /// Nothing before a choice. The texts of figures are "…" while they are measured.
    [[nodiscard]] std::optional<ComparedChoices> comparison() const;
};

} // namespace lightcone::lessons
